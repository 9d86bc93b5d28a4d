/** A submission counts at the time when a sage or a council first attested it (protocol.md §6.2). */
import { isOverFor, isPaused } from "../contest/index.ts";
import { decodeBody, type Hash, type Instant, type NodeId, rule, type SignedMessage } from "../model/index.ts";
import { agrees } from "../result/times.ts";
import { keepsVouching } from "./administration/authority.ts";
import { majorityOf } from "./certificates/quorum.ts";
import { councilByLot } from "./clusters/attendance.ts";
import { limitFault } from "./scheduling/limits.ts";
import type { Ledger } from "./state.ts";
import type { LedgerSubmission } from "./submission.ts";
import { isBeforeWindow } from "./administration/windows.ts";
import { isBeforeReopening, isClaimDeclined } from "./administration/announced.ts";

/** The clocks of a council member and of the leader that put it on the council differ a little. */
const CLOCK_SLACK_MS = 15_000;

/** The earliest time that these attestations prove in a block of time `now`. The caller checks the signatures. */
export function attestedTime(
  ledger: Ledger,
  submission: Hash,
  messages: Iterable<SignedMessage>,
  now: number,
  councils: readonly Council[] = recentCouncils(ledger, now),
): number | undefined {
  const times = new Map<NodeId, number>();
  for (const { kind, signer, body } of messages) {
    const attestation = kind === "attestation" ? decodeBody("attestation", body) : undefined;
    if (attestation?.submission === submission) times.set(signer, attestation.at);
  }
  const isSage = (node: NodeId): boolean => ledger.administration.seats.isHolder(node) || keepsVouching(ledger, node);
  const proved = [...times].flatMap(([signer, at]) =>
    isSage(signer) || isLockedOutReceipt(ledger, submission, signer, at) ? [timeOfSage(ledger, at)] : [],
  );
  for (const { council, at: from } of councils) {
    const sorted = council.flatMap((member) => times.get(member) ?? []).sort((a, b) => a - b);
    const at = sorted[majorityOf(council.length) - 1];
    if (at !== undefined && at >= from - CLOCK_SLACK_MS) proved.push(at);
  }
  return proved.length === 0 ? undefined : Math.min(...proved);
}

/** A team may hold nothing but the attestation of a machine that has since been locked out. */
export const isLockedOutReceipt = rule(({ facts }: Ledger, submission: Hash, signer: NodeId, at: number): boolean => {
  const { authority, teamFacts } = facts.result;
  const fact = teamFacts.get(submission);
  return authority.departures.has(signer) && fact !== undefined && agrees(fact, at);
});

/** A sage may have started the contest earlier, with a member list that has since given way to this one. */
export const timeOfSage = rule(({ basis }: Ledger, at: number): number => {
  return Math.max(at, basis.startsAt);
});

/** The small group of nodes that stores each block first. A block is committed once a majority has acknowledged it. */
export type Council = Ledger["history"]["councils"][number];

const COUNCIL_ATTESTS_MS = 600_000;

/**
 * The councils that were in force in the last ten minutes. Only they can attest, and only for their time in office.
 * Otherwise a council that once had a dishonest majority could backdate submissions for the rest of the contest.
 */
export function recentCouncils(ledger: Ledger, now: number): Ledger["history"]["councils"] {
  const { councils } = ledger.history;
  if (councils.length === 0) return [{ index: -1, at: ledger.basis.startsAt, council: councilByLot(ledger) }];
  return councils.slice(
    Math.max(
      0,
      councils.findLastIndex(({ at }) => at < now - COUNCIL_ATTESTS_MS),
    ),
  );
}

export type RetimeError = "finalized" | "not-earlier" | "not-started" | "paused" | "too-many";

/** Why a submission cannot count at this time, which its submitter claims. */
export const validateTime = rule(
  (ledger: Ledger, submission: LedgerSubmission, at: number): RetimeError | undefined => {
    const { administration, basis } = ledger;
    if (at >= submission.at) return "not-earlier";
    if (at < basis.startsAt || isBeforeWindow(administration.timeline, submission.submitter, at)) return "not-started";
    if (isPaused(administration.timeline, at)) return "paused";
    return exceedsLimitAt(ledger, submission, at) ? "too-many" : undefined;
  },
);

/** Whether a practice submission would be one attempt too many if it counted at this time. */
export function exceedsLimitAt(
  { administration, basis, limits }: Ledger,
  submission: LedgerSubmission,
  at: number,
): boolean {
  const becomesLive = submission.practice && !isOverFor(administration.timeline, submission.submitter, at);
  return becomesLive && limitFault(limits, basis.manifest, submission)?.code === "too-many";
}

/** A smaller difference between the submitter's time and the receipt's is just the network and the clocks. */
export const CLAIM_MIN_MS = 3000;
/** A delay below this is not worth an organizer's attention, unless the contest ended in between. */
const NOTABLE_DELAY_MS = 60_000;

/**
 * The time that the submitter claims, if no one attested or declined it, and the difference could affect the score.
 * @param attestedAt the time of an attestation that the log does not have yet
 */
export function unattestedClaim(
  ledger: Ledger,
  { id, claimedAt, at, practice, submitter, heldOut }: LedgerSubmission,
  attestedAt = at,
  notableMs = NOTABLE_DELAY_MS,
): Instant | undefined {
  const { timeline } = ledger.administration;
  if (claimedAt === undefined || isOverFor(timeline, submitter, claimedAt)) return undefined;
  if (isBeforeReopening(ledger, submitter, claimedAt) || isClaimDeclined(ledger, id)) return undefined;
  // Work that only waits for another finalization was in time, so an earlier time would not help it.
  const isTooLate = practice && heldOut !== "not-finalized";
  const isPractice = isTooLate && (attestedAt >= at || isOverFor(timeline, submitter, attestedAt));
  return isPractice || Math.min(at, attestedAt) - claimedAt >= notableMs ? claimedAt : undefined;
}

/**
 * The time that an organizer is offered for a delayed submission. The team's previous attempt may have been delayed
 * too, but by too little to be offered. Overtaking it would change the penalty, or which submission is the last.
 */
export function timeToAccept(ledger: Ledger, submission: LedgerSubmission, notableMs?: number): Instant | undefined {
  const claimOf = (each: LedgerSubmission): Instant | undefined => unattestedClaim(ledger, each, each.at, notableMs);
  const claim = claimOf(submission);
  if (claim === undefined) return undefined;
  const { timeline } = ledger.administration;
  // The team's room may have started the contest earlier, or its Start may have been delayed too.
  let at = Math.max(claim, timeline.starts?.[submission.submitter] ?? timeline.startsAt);
  for (const { id } of ledger.standings.submissions.get(submission.submitter) ?? []) {
    const other = ledger.submissions.get(id);
    if (other?.problem !== submission.problem || claimOf(other) !== undefined) continue;
    const wasSentBefore =
      other.claimedAt === undefined
        ? other.index < submission.index && other.at - CLAIM_MIN_MS < claim
        : other.claimedAt < claim;
    if (wasSentBefore) at = Math.max(at, other.at + 1);
  }
  if (at === claim) return claim;
  // The previous attempt may have been attested during a pause, but a claimed time cannot be accepted there.
  const pause = timeline.pauses?.find(({ from, until }) => from <= at && at < (until ?? from));
  return (pause?.until ?? at) as Instant;
}
