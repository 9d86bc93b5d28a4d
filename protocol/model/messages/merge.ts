/** What a sage carries from the losing branch of a fork into the log (protocol.md §5, "Forks"). Since protocol 4. */
import {
  hash,
  integer,
  list,
  literal,
  nodeId,
  nullable,
  oneOf,
  optional,
  type ShapeOf,
  struct,
  text,
  union,
} from "../codec.ts";
import { SUBMISSION_LANGUAGES } from "../language-table.ts";
import { signedMessage } from "../signing.ts";
import { BLOCKS_MAX } from "./election.ts";
import { REVISIONS_MAX } from "./evaluation.ts";
import { COUNCIL_MAX } from "./log.ts";
import { INSTANT_MAX, SHORT_NAME, SPARE_SOURCE_KEYS } from "./manifest.ts";

export const MERGE_KIND = "merge";
/** Two blocks that hold one of these each are still small enough to be evidence. */
export const MERGE_BYTES_MAX = 128 * 1024;
export const FACTS_MAX = 1024;

export const DECISIONS = ["confirm", "discard"] as const;
export type Decision = (typeof DECISIONS)[number];

const instant = integer(0, INSTANT_MAX);

/** A submission as the losing branch had it. */
export const receiptFact = struct({
  type: literal("receipt"),
  submission: hash,
  submitter: nodeId,
  problem: text(60, SHORT_NAME),
  language: oneOf(SUBMISSION_LANGUAGES),
  at: instant,
  claimedAt: optional(instant),
  login: optional(nodeId),
  practice: optional(literal(true)),
  sealed: optional(literal(true)),
  keyIndex: optional(integer(1, SPARE_SOURCE_KEYS)),
  /** If it had a verdict: the revision of the tests behind the first one. */
  revision: optional(integer(0, REVISIONS_MAX)),
  /** The nodes that stored its source. */
  council: list(nodeId, COUNCIL_MAX),
});
export type ReceiptFact = ShapeOf<typeof receiptFact>;

/** An admin command, start, question, admission or transfer of a seat, and the time at which it took effect. */
const signedFact = struct({ type: literal("signed"), at: instant, message: signedMessage });
export type SignedFact = ShapeOf<typeof signedFact>;

export const fact = union(receiptFact, signedFact);
export type Fact = ShapeOf<typeof fact>;

/** Signed by a seat holder that has folded the losing branch. A long branch takes several parts. */
export const merge = struct({
  /** The first block in which the branches differ. */
  fork: integer(0, BLOCKS_MAX),
  /** When it was signed. With `part`, this gives the order in which its signer sends the parts. */
  at: instant,
  part: integer(0, BLOCKS_MAX),
  /** The start of the freeze, if the scoreboard was frozen at the end of the branch. */
  frozenFrom: nullable(instant),
  /** In their original order. */
  facts: list(fact, FACTS_MAX),
  /** Since protocol 6: the facts are held commands of a removed machine, and this is what a person has decided. */
  decision: optional(oneOf(DECISIONS)),
});
