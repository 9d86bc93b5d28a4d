/** Messages and orders that keep tests, sources and frozen verdicts secret (docs/guides/secrecy.md). */
import {
  boolean,
  bytes,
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
} from "../codec.ts";
import type { NodeId } from "../ids.ts";
import { SHARE_BYTES } from "../key-shares.ts";
import { LANGUAGES } from "../language.ts";
import { AUTHORITIES_MAX } from "./authority.ts";
import { ATTEMPTS_MAX, submission } from "./evaluation.ts";
import { PROBLEMS_MAX, SHORT_NAME } from "./manifest.ts";
import { DISPLAY_NAME, DISPLAY_NAME_CHARACTERS_MAX, SLOTS_MAX } from "./registration.ts";

const key = bytes(32, 32);
const problem = text(60, SHORT_NAME);
const judgeName = text(DISPLAY_NAME_CHARACTERS_MAX, DISPLAY_NAME);

/** As many result keys as fit into one order. */
export const OPENED_VERDICTS_MAX = 250;

export const secrecyActions = [
  /** Adds or removes a trusted judge. */
  struct({
    type: literal("judge"),
    node: nodeId,
    trusted: boolean,
    name: judgeName,
    /** Since protocol 6, if no person decided: which invite the judge had. Each new recovery key brings the next. */
    invite: optional(integer(0, AUTHORITIES_MAX)),
  }),
  /** Publishes the keys of verdicts that were encrypted during the freeze. */
  struct({ type: literal("open-verdicts"), keys: list(struct({ submission: hash, key }), OPENED_VERDICTS_MAX, 1) }),
  /** Rejudges a problem with its final tests. The key is null if only trusted judges run them. */
  struct({ type: literal("final-tests"), problem, key: nullable(key) }),
  /** Publishes the root key of every problem, so that anyone can audit and upsolve. */
  struct({ type: literal("publish-keys"), keys: list(struct({ problem, key }), PROBLEMS_MAX, 1) }),
] as const;

/** The most judges that one log entry names as having left, or as being back. */
export const JUDGE_ROLL_MAX = 256;

/** The most tasks that one trusted judge holds at a time. */
export const JUDGE_TASKS_MAX = 256;

/** A trusted judge tells the central leader that it is online, what it can judge, and which tasks it holds. */
export const judgeStatus = struct({
  slots: integer(1, SLOTS_MAX),
  languages: list(oneOf(LANGUAGES), LANGUAGES.length),
  /** Problems for which the judge still lacks a key. */
  locked: list(problem, PROBLEMS_MAX),
  /** A task is `long` once it has paused. */
  tasks: list(
    struct({ submission: hash, attempt: integer(1, ATTEMPTS_MAX), long: optional(literal(true)) }),
    JUDGE_TASKS_MAX,
  ),
  /** Since protocol 6: it is running a verdict again, or has results of that kind which the log lacks. */
  confirming: optional(literal(true)),
});

/** A machine that holds the judges' invite asks a sage to trust it. The proof is bound to the sender's id. */
export const judgeRequest = struct({ name: judgeName, proof: hash });

export const keyRequest = struct({ problems: list(problem, PROBLEMS_MAX, 1) });

export const KEYS_SENT_MAX = 512;
/** Concatenated keys, encrypted for the receiver, which recognizes each by the hash that the log names. */
export const keyDelivery = struct({ nonce: bytes(16, 16), box: bytes(KEYS_SENT_MAX * 32 + 16) });

/** `holder` is the contestant whose share it is, and `keyHash` names the tests. */
export const keyShare = struct({ problem, keyHash: hash, holder: nodeId, value: bytes(SHARE_BYTES, SHARE_BYTES) });
export type KeyShare = ShapeOf<typeof keyShare>;
export const keyShares = list(keyShare, PROBLEMS_MAX, 1);

/** `secret` opens one source, and `reportKey` encrypts its test results. */
const grant = struct({ submission: hash, secret: key, reportKey: key });
export type Grant = ShapeOf<typeof grant>;
export const GRANTS_SENT_MAX = 128;
export const grants = list(grant, GRANTS_SENT_MAX, 1);

export const GRANTS_ASKED_MAX = 64;
export const grantRequest = struct({ submissions: list(submission, GRANTS_ASKED_MAX, 1) });

export const PARCEL_NONCE_BYTES = 16;
export const PARCEL_BYTES_MAX = 32 * 1024;
/** {@link keyShares} or {@link grants}, encrypted for the receiver. */
export const parcel = struct({
  nonce: bytes(PARCEL_NONCE_BYTES, PARCEL_NONCE_BYTES),
  box: bytes(PARCEL_BYTES_MAX - 128),
  /** In a guest's grant, which its host passes on: the source's one-time key, which takes the sender's place. */
  from: optional(nodeId),
});
export type Parcel = ShapeOf<typeof parcel>;

/** A guest's grant for one solver. */
export interface GuestGrant {
  readonly to: NodeId;
  readonly parcel: Parcel;
}
/** A cluster has fewer members, even with those of earlier attempts. */
export const GUEST_GRANTS_MAX = 256;
export const GUEST_GRANT_BYTES_MAX = 512;
