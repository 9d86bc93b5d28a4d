/**
 * Admin commands from the organizer or a sage, and questions from participants. Both are signed, ordered in the log by
 * the central leader, and checked by every follower.
 */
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
  union,
} from "../codec.ts";
import { concat } from "../bytes.ts";
import { hashOf } from "../hashing.ts";
import type { Hash } from "../ids.ts";
import { SUBMISSION_LANGUAGES } from "../language-table.ts";
import type { SignedMessage } from "../signing.ts";
import { VERDICTS } from "../verdict.ts";
import { DURATION_MS_MAX, INSTANT_MAX, lockedBundle, publicBundle, SHORT_NAME } from "./manifest.ts";
import { secrecyActions } from "./secrecy.ts";
import { countersignature } from "./countersignature.ts";
import { teamsAction } from "./teams.ts";
import { juryActions, REASON_CHARACTERS_MAX } from "./jury.ts";
import { type Letter, letter, LETTER_CHARACTERS_MAX, privateReason, SEALED_BYTES_MAX } from "./letter.ts";
import { logHead } from "./election.ts";
import { languageProfiles } from "../judge-profile.ts";

export const ORDER_KIND = "order";
export const QUESTION_KIND = "question";
/** No box has more readers than this. */
const RECIPIENTS_MAX = 40;
/** Two such lists fit into one command. */
export const MISSING_SOURCES_MAX = 128;
export const ORDER_BYTES_MAX = 32 * 1024;
export const REPLACED_MAX = 16;
/** That is room for over a million submissions. */
export const FINALIZATION_PARTS_MAX = 800;
export { type Letter, letter, LETTER_CHARACTERS_MAX, REASON_CHARACTERS_MAX, SEALED_BYTES_MAX };

const reason = text(REASON_CHARACTERS_MAX);
const problem = nullable(text(60, SHORT_NAME));

/** Selects submissions. A null field matches everything. */
export const selection = struct({
  submission: nullable(hash),
  problem,
  language: nullable(oneOf(SUBMISSION_LANGUAGES)),
  verdict: nullable(oneOf(VERDICTS)),
});
export type Selection = ShapeOf<typeof selection>;

export const action = union(
  struct({ type: literal("notice"), problem, text: text(LETTER_CHARACTERS_MAX, /\S/) }),
  /**
   * Since protocol 7: an announcement that only the teams in `to` and the organizers can read. A box has few readers,
   * so a message to many teams takes several commands, which have the same `message` id. `audience` names all of its
   * recipients for people, such as "Room 2".
   */
  struct({
    type: literal("message"),
    message: hash,
    to: list(nodeId, RECIPIENTS_MAX, 1),
    audience: text(REASON_CHARACTERS_MAX),
    problem,
    content: letter,
  }),
  /** With `toAll`, everyone can read the answer, together with the question in `asked` unless that is null. */
  struct({
    type: literal("answer"),
    question: hash,
    toAll: boolean,
    asked: nullable(text(LETTER_CHARACTERS_MAX)),
    content: letter,
  }),
  /**
   * Moves the end by this much. A negative value ends the contest sooner. Since protocol 7 the signer adds the
   * resulting length, and only that counts.
   */
  struct({
    type: literal("extend"),
    byMs: integer(-DURATION_MS_MAX, DURATION_MS_MAX),
    durationMs: optional(integer(0, INSTANT_MAX)),
    /** Since protocol 8, if the end is meant as a time of day: the start that `durationMs` is counted from. */
    startsAt: optional(integer(0, INSTANT_MAX)),
  }),
  /** Since protocol 7: the sages put this start into the member list. Once that is signed, this has no effect. */
  struct({ type: literal("schedule"), startsAt: integer(0, INSTANT_MAX) }),
  struct({ type: literal("pause"), reason }),
  /** Since protocol 7 it says when the pause began, and also when it ended if that was not just now. */
  struct({
    type: literal("resume"),
    from: optional(integer(0, INSTANT_MAX)),
    until: optional(integer(0, INSTANT_MAX)),
  }),
  struct({ type: literal("freeze") }),
  /** Since protocol 7 it says whether the contest was over for every team, because it then lifts any freeze. */
  struct({ type: literal("unfreeze"), isOver: optional(literal(true)) }),
  /** Since protocol 7: the decisions of a removed machine that this one `replaces` stay ignored. */
  struct({ type: literal("discard") }),
  /** Rejudges submissions. The old verdicts stand until `rejudge-apply`. */
  struct({ type: literal("rejudge"), selection, reason }),
  struct({ type: literal("rejudge-apply"), rejudging: hash }),
  struct({ type: literal("rejudge-cancel"), rejudging: hash }),
  /** Retries a dead letter, or all of them if null. */
  struct({ type: literal("replay"), submission: nullable(hash) }),
  /** Since protocol 5: after the end, closes all open disputes as undecided. Their verdicts stand. */
  struct({ type: literal("close-disputes") }),
  /** Removes a dead letter from the scoring or, since protocol 5, any submission without a verdict after the end. */
  struct({ type: literal("dismiss"), submission: hash, reason }),
  /** Since protocol 3: a submission that no node could attest counts at the time that its submitter claims. */
  struct({ type: literal("accept-time"), submission: hash, at: integer(0, INSTANT_MAX), reason }),
  /**
   * Replaces a problem's tests for all later assignments. The contest is running, so the bundle's key need not be
   * withheld.
   */
  struct({
    type: literal("replace"),
    problem: text(60, SHORT_NAME),
    sealedBundle: hash,
    package: nullable(hash),
    key: bytes(32, 32),
    /** Since protocol 7: it was prepared before the start, so `key` works only with the problem's first key. */
    isEarly: optional(literal(true)),
    /** As in the manifest. `key` does not open these. */
    secretTests: optional(lockedBundle),
    finalTests: optional(lockedBundle),
    /** Since protocol 8: the unchanged tests. `sealedBundle` then has only the statement and what runs the samples. */
    publicTests: optional(publicBundle),
    reason,
  }),
  /** Removes a team from the scoreboard and the queue. With `out` false, reinstates it. */
  struct({ type: literal("disqualify"), node: nodeId, out: boolean, reason, privateReason }),
  /**
   * Makes the results final. `board` is the hash of the unfrozen scoreboard. Not every node can compute that while
   * verdicts are encrypted, so since protocol 6 `verdicts` is then a hash of the results as they are logged.
   * Since protocol 7, `parts` names the `findings` that list what counts, and a later finalization replaces this one.
   */
  struct({
    type: literal("finalize"),
    board: hash,
    withholdKeys: optional(literal(true)),
    verdicts: optional(hash),
    parts: optional(list(hash, FINALIZATION_PARTS_MAX, 1)),
    /** The guard did not object, or a person overruled it. The keys and the frozen verdicts may then follow. */
    cleared: optional(literal(true)),
  }),
  /**
   * Since protocol 7: the times from `from` to `until` that rest on a council's word alone are not believed. With
   * `lockedOut`, it rejects all receipts of that machine instead. `out: false` undoes either. Protocol 7 has neither
   * field, and means the times that the machine's stamps name in that outage.
   */
  struct({
    type: literal("reject-outage"),
    machine: nodeId,
    from: integer(0, INSTANT_MAX),
    until: optional(integer(0, INSTANT_MAX)),
    lockedOut: optional(literal(true)),
    out: boolean,
    reason,
  }),
  /** Since protocol 7: adds `byMs` to the times from `from` to `until` that this machine stamped with a wrong clock. */
  struct({
    type: literal("correct-clock"),
    machine: nodeId,
    from: integer(0, INSTANT_MAX),
    until: integer(0, INSTANT_MAX),
    byMs: integer(-INSTANT_MAX, INSTANT_MAX),
    reason,
  }),
  /** Since protocol 5: members judge the tasks of later blocks with this sandbox. A sage gives it automatically. */
  struct({ type: literal("switch-sandbox"), judgeProfile: hash, languages: languageProfiles }),
  /** Since protocol 8: the sources that no machine hands to the signer, and those that have come after all. */
  struct({
    type: literal("missing-sources"),
    missing: list(hash, MISSING_SOURCES_MAX),
    found: list(hash, MISSING_SOURCES_MAX),
  }),
  teamsAction,
  ...secrecyActions,
  ...juryActions,
);
export type Action = ShapeOf<typeof action>;

/** Signed by the organizer, or by the holder of a sage's seat. */
export const order = struct({
  nonce: bytes(16, 16),
  at: integer(0, INSTANT_MAX),
  action,
  /** Since protocol 4, in a command that cannot be undone: the end of the signer's log, which ties it to a branch. */
  head: optional(logHead),
  /**
   * Since protocol 7. `counter` is higher than that of every decision that the signer knew. `previous` is its own last
   * decision, and `replaces` has those that it knew on the same subject.
   */
  decision: optional(
    struct({
      counter: integer(0, Number.MAX_SAFE_INTEGER),
      previous: nullable(hash),
      replaces: list(hash, REPLACED_MAX),
    }),
  ),
});

/** No fork may undo these (protocol.md §5, "Forks"). */
export function isIrreversible({ type }: Pick<Action, "type">): boolean {
  return type === "finalize" || type === "publish-keys";
}

export type Order = ShapeOf<typeof order>;

/**
 * Signed by a member. `again` names an open question that is encrypted again because a sage's seat has a
 * new holder.
 */
export const question = struct({
  nonce: bytes(16, 16),
  at: integer(0, INSTANT_MAX),
  problem,
  content: letter,
  again: nullable(hash),
  /** Since protocol 7: the text is a print request. */
  print: optional(literal(true)),
  login: countersignature,
});
export type Question = ShapeOf<typeof question>;

/** Hashes the signer and the body but not the signature, so a resent request has the same id. */
export function requestIdOf(message: SignedMessage): Hash {
  return hashOf(concat(new TextEncoder().encode(`${message.kind}/${message.signer}`), message.body));
}
