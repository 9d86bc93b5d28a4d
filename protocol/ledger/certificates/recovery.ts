/** Validates that the sages or the members appointed a new council (protocol.md §5). */
import {
  AUTHORITY_KIND,
  codec,
  decodeBody,
  type ContestId,
  type NodeId,
  RECOVERY_VOTE_KIND,
  type Recovery,
  recoveryStatement,
  type Seats,
  type SignedMessage,
  signingDigest,
  type Verifier,
} from "../../model/index.ts";
import { MEMBER_ATTEMPTS_MAX } from "../../model/messages/recovery.ts";
import { majorityOf } from "./quorum.ts";

/** The holders of the sages' seats, as in the contest's `Seats`. */
export interface SageSeats {
  readonly chain?: readonly SignedMessage[];
  wasSage(node: NodeId): boolean;
  areMajority(nodes: Iterable<NodeId>): boolean;
}

/** The members that may vote after the block `index`. */
export interface Electors {
  readonly index: number;
  /** Those that are present and then those that are absent, each in the order of the council's lot. */
  readonly order: readonly NodeId[];
  readonly present: number;
}

/** One or two members never run a contest alone. */
const VOTERS_MIN = 3;

/**
 * Either of two majorities is enough. Suppose that 20 members registered, 9 came, and the council's three machines
 * fail. The other six are a majority of those present, and the eleven that never came must not block them. If those
 * eleven arrive after the last block instead, the log has them as absent, but they are a majority of all.
 */
export function isElectorMajority({ order, present }: Electors, voters: ReadonlySet<NodeId>): boolean {
  const isMajorityOf = (members: readonly NodeId[]): boolean =>
    members.filter((member) => voters.has(member)).length >= Math.max(VOTERS_MIN, majorityOf(members.length));
  return isMajorityOf(order) || isMajorityOf(order.slice(0, present));
}

function mayReplace(
  electors: Electors | undefined,
  statement: Recovery["statement"],
  voters: ReadonlySet<NodeId>,
): boolean {
  const { attempt, council, living, overrules } = statement;
  if (electors === undefined) return false;
  // With a roll call, a majority could declare the other members absent.
  if (living !== undefined) return false;
  // Overruling discards committed blocks, which only the organizer may decide.
  if (overrules === true) return false;
  // The higher attempts are reserved, so that a sage can always outrank the members.
  if (attempt > MEMBER_ATTEMPTS_MAX) return false;
  return [...voters, ...council].every((node) => electors.order.includes(node)) && isElectorMajority(electors, voters);
}

/** `electors` are those after the statement's base. Without them, only the sages' recoveries are valid. */
export function recoveryHolds(
  verifier: Verifier,
  contest: ContestId,
  seats: SageSeats,
  { statement, votes }: Recovery,
  electors?: Electors,
): boolean {
  const voters = new Set<NodeId>(votes.map((vote) => vote.sage));
  const isEntitled =
    statement.byMembers === true
      ? mayReplace(electors, statement, voters)
      : [...voters].every((voter) => seats.wasSage(voter)) && seats.areMajority(voters);
  if (voters.size !== votes.length) return false;
  if (!isEntitled) return false;
  const digest = signingDigest(RECOVERY_VOTE_KIND, contest, codec.encode(recoveryStatement, statement));
  return votes.every((vote) => verifier.verify(digest, vote.signature, vote.sage));
}

/**
 * Whether the log up to a takeover's base has ended the authority of all its voters. A machine that has been appointed
 * again may need a takeover to get that logged, so `known` has the transfers beside the log too.
 */
export function isByFormerSages({ statement, votes }: Recovery, logged: Seats, known: SageSeats): boolean {
  if (statement.byMembers === true) return false;
  const unlogged = (known.chain ?? []).flatMap((each) =>
    logged.has(each) ? [] : (decodeBody(AUTHORITY_KIND, each.body) ?? []),
  );
  const isAppointedAgain = (node: NodeId): boolean =>
    unlogged.some(({ to, standby }) => to === node && standby !== false);
  return votes.every(({ sage }) => logged.departureOf(sage) !== undefined && !isAppointedAgain(sage));
}
