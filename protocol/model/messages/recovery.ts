/**
 * Recovery (protocol.md §5): a majority of a council is gone for good, and the sages or the members name another one.
 */
import { bytes, integer, list, literal, nodeId, optional, type ShapeOf, struct } from "../codec.ts";
import { SIGNATURE_BYTES } from "../signing.ts";
import { logHead } from "./election.ts";

export const RECOVERY_VOTE_KIND = "recovery-vote";
export const RECOVERIES_MAX = 1_000_000;
const RECOVERY_COUNCIL_MAX = 15;
/** In a larger contest, this many members are drawn by lot to vote. It is also more than there can be sages. */
export const ELECTORS_MAX = 101;
/** Members cannot use up the attempts that a sage needs to outrank them. */
export const MEMBER_ATTEMPTS_MAX = RECOVERIES_MAX / 2;
/** Members that one recovery can name as present. Any others report back on their own. */
export const LIVING_MAX = 2000;
export const RECOVERY_BYTES_MAX = 128 * 1024;

/** The statement that a voter signs: from this committed head on, the log continues with this council. */
export const recoveryStatement = struct({
  /** A higher attempt replaces a lower one for the same head. */
  attempt: integer(1, RECOVERIES_MAX),
  base: logHead,
  /** Sorted. */
  council: list(nodeId, RECOVERY_COUNCIL_MAX, 1),
  /** Since protocol 3: the members and sages that answered the roll call, sorted. Everybody else is absent. */
  living: optional(list(nodeId, LIVING_MAX)),
  /** The old council is reachable but does not do its job, so whatever it commits after `base` is discarded. */
  overrules: optional(literal(true)),
  /** Since protocol 5: the voters are members. They cannot overrule a council, and hold no roll call. */
  byMembers: optional(literal(true)),
});
export type RecoveryStatement = ShapeOf<typeof recoveryStatement>;

/** Signed by holders of a majority of the sages' seats, or by a majority of the members. */
export const recovery = struct({
  statement: recoveryStatement,
  votes: list(struct({ sage: nodeId, signature: bytes(SIGNATURE_BYTES, SIGNATURE_BYTES) }), ELECTORS_MAX, 1),
});
export type Recovery = ShapeOf<typeof recovery>;
