/** When the sages step in, and what they then sign (protocol.md §5, "Recovery"). */
import { isOverForAll } from "../../protocol/contest/index.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { COUNCIL_MIN, councilByLot, hasFallback } from "../../protocol/ledger/clusters/attendance.ts";
import { sessionStart } from "../../protocol/ledger/clusters/session-clock.ts";
import {
  LIVING_MAX,
  nextInteger,
  type NodeId,
  type RecoveryStatement,
  sessionOfTerm,
} from "../../protocol/model/index.ts";
import { isLongBreakUnverified, mayBeAhead, mayOverrule } from "../clock/doubt.ts";
import { lastHeardAt } from "../effects.ts";
import { isHeardWithin } from "../liveness/dead-nodes.ts";
import { greet } from "../liveness/greeting.ts";
import { isCouncilFenced } from "../repair/fence.ts";
import type { Live, Machine } from "../state.ts";
import { awaitingReceipt } from "../submissions/attesting.ts";
import { councilsInForce } from "./councils.ts";
import { unloggedOf } from "../unlogged/set.ts";
import { lastBlockTime } from "../council/block-time.ts";

/** silent: no majority of the council answers. failing: it answers, but the contest does not move as it should. */
export type TakeoverCause = "silent" | "failing";

export type RecoveryProposal = Omit<RecoveryStatement, "attempt" | "base">;

/** The interval is shorter or longer only with an unusual `recoveryMs`. */
const CHECK_INTERVAL_MS = 5000;
/** Random members greeted at each look. If the log has forked, one of them will say so. */
const SAMPLED = 4;
/** A council that misses this many looks was out of reach, which is not its failure. */
const MISSED_CHECKS = 3;

const EXCUSED_TIMEOUTS = 3;

/** Long enough for a restart or a change of network, and short enough to judge again within a minute. */
const SAGE_SILENCE_MS = 15_000;

/**
 * How long a council may be silent. One of sages is replaced quickly by a sage that may act alone, because no member
 * can continue the contest meanwhile.
 */
export function silenceLimitMs(m: Machine, council: readonly NodeId[]): number {
  const { seats } = m.joining;
  const { recoveryMs, deadMs } = m.timing;
  const isOfSages = seats?.areMajority([m.self]) === true && council.every((node) => seats.wasSage(node));
  return isOfSages ? Math.min(recoveryMs, Math.max(SAGE_SILENCE_MS, 2 * deadMs)) : recoveryMs;
}

export function checkIntervalMs({ timing }: Machine): number {
  return Math.min(Math.max(CHECK_INTERVAL_MS, timing.recoveryMs / 24), timing.recoveryMs / 8);
}

/** One look at the contest. Returns what this sage proposes, once a roll call has confirmed the trouble. */
export function checkForTakeover(m: Machine, live: Live, sages: readonly NodeId[]): RecoveryProposal | undefined {
  const { recovery, ledger, chain } = live;
  // A sage that was asleep has heard nothing for its own reasons.
  if (m.now - recovery.lookedAt > MISSED_CHECKS * checkIntervalMs(m)) recovery.watchedSince = m.now;
  if (recovery.lookedAt > 0 && m.now - recovery.lookedAt > 2 * checkIntervalMs(m)) recovery.wokeAt = m.now;
  recovery.lookedAt = m.now;
  if (m.now - councilHeardAt(m, live) > MISSED_CHECKS * checkIntervalMs(m)) recovery.unreachableAt = m.now;
  if (isSilent(m, live)) recovery.silentAt = m.now;
  if (councilByLot(ledger).join() === ledger.council.join()) recovery.lotFollowedAt = m.now;
  const leader = live.leader === null ? [] : [live.leader.leader];
  greet(m, live, new Set([...councilsInForce(live).flat(), ...leader, ...sages, ...sample(m, live, SAMPLED)]));

  const cause = takeoverCauseOf(m, live);
  const { rollCall } = recovery;
  if (cause === undefined) {
    recovery.rollCall = null;
    return undefined;
  }
  // A council that has committed a block since the roll call was alive then.
  const isDisproved = cause === "silent" && rollCall?.head !== chain.committed.head.hash;
  if (rollCall === null || isDisproved || m.now - rollCall.at > m.timing.recoveryMs / 2) {
    recovery.rollCall = { at: m.now, head: chain.committed.head.hash };
    greet(m, live, sample(m, live, LIVING_MAX));
    return undefined;
  }
  if (cause === "failing" && mayHaveJustLostCouncil(m, live, rollCall.at)) return undefined;
  // The laptop and its standby notice together. They take turns, so that only one of them takes over.
  const turnMs = checkIntervalMs(m) * (0.5 + Math.min(2, rankAmongLiving(m, sages)));
  const waitedMs = m.now - rollCall.at;
  return waitedMs >= turnMs ? statementOf(m, live, sages, cause, waitedMs) : undefined;
}

/**
 * The council has not answered the roll call, and does not count as out of reach yet. If the link has just failed, it
 * would never learn that it was overruled, and would continue to give receipts.
 */
function mayHaveJustLostCouncil(m: Machine, live: Live, calledAt: number): boolean {
  return councilHeardAt(m, live) < calledAt && live.recovery.unreachableAt < m.now;
}

function rankAmongLiving(m: Machine, sages: readonly NodeId[]): number {
  return sages.filter((sage) => isHeardWithin(m, sage, MISSED_CHECKS * checkIntervalMs(m))).indexOf(m.self);
}

export function sample(m: Machine, { ledger }: Live, count: number): readonly NodeId[] {
  const members = [...ledger.maps.members.keys()];
  if (members.length <= count) return members;
  return Array.from({ length: count }, () => members[nextInteger(m.random, members.length)] as NodeId);
}

/** The last time by which a majority of every council in force had been heard. */
export function councilHeardAt(m: Machine, live: Live): number {
  return Math.min(...councilsInForce(live).map((council) => majorityHeardAt(m, council)));
}

function majorityHeardAt(m: Machine, council: readonly NodeId[]): number {
  const heard = council.map((node) => (node === m.self ? m.now : (lastHeardAt(m, node) ?? 0))).sort((a, b) => b - a);
  return heard[majorityOf(council.length) - 1] as number;
}

export function takeoverCauseOf(m: Machine, live: Live): TakeoverCause | undefined {
  const { recovery, ledger, leader } = live;
  // The organizer is warned, and corrects the clock or vouches for it.
  if (mayBeAhead(m)) return undefined;
  // Its members have said that they cannot vote, so waiting would change nothing.
  if (isCouncilFenced(m, live)) return "silent";
  if (isSilent(m, live)) return isNeeded(m, live) ? "silent" : undefined;
  // Members have replaced a council that this sage could hear, and no sage has overruled them yet.
  if ((recovery.falseReplacement ?? -1) > (ledger.history.recoveries.at(-1)?.index ?? -1)) return "failing";
  // Only a trusted clock can say that the council is late.
  if (!mayOverrule(m)) return undefined;
  const isOverdue = (since: number): boolean => hasHadTime(m, live, since);
  // A session has begun, and the council has elected no leader for it.
  if (isOverdue(sessionStart(live.basis, Math.max(-1, sessionOfTerm(ledger.term)) + 1))) return "failing";
  // The council stays in office although the lot has drawn another.
  if (isOverdue(recovery.lotFollowedAt)) return "failing";
  // Submissions wait, and the council does not replace its dead leader.
  const isLeaderless = leader === null || !isHeardWithin(m, leader.leader, m.timing.recoveryMs);
  if (isLeaderless && ledger.pending.size > 0 && isOverdue(lastBlockTime(m, live))) return "failing";
  // It keeps a command or a submission out of the log.
  // No submission can be logged during a pause, so the council gets its full time after one.
  const resumedAt = ledger.administration.timeline.pauses?.at(-1)?.until ?? 0;
  const unlogged = [...live.watched.values(), ...(isOverdue(resumedAt) ? awaitingReceipt(m, live) : [])];
  return unlogged.some(({ since }) => isOverdue(since)) ? "failing" : undefined;
}

/**
 * While the council changes, each of the two has its own limit. Suppose that the laptop dies just as the members hand
 * the log to it and its standby. No block can be committed, so the standby must not wait as it would for members.
 */
function isSilent(m: Machine, live: Live): boolean {
  const since = Math.max(lastBlockTime(m, live), live.recovery.watchedSince);
  return councilsInForce(live).some(
    (council) => m.now - Math.max(majorityHeardAt(m, council), since) >= silenceLimitMs(m, council),
  );
}

/**
 * A council that was out of reach gets its full time again. But cheaters could pretend to be out of reach for good, and
 * commit just enough blocks not to be silent. So that excuse is limited.
 */
function hasHadTime({ now, timing }: Machine, { recovery }: Live, since: number): boolean {
  const dueSince = Math.max(since, recovery.watchedSince);
  if (now - Math.max(dueSince, recovery.unreachableAt) >= timing.recoveryMs) return true;
  return now - Math.max(dueSince, recovery.silentAt) >= EXCUSED_TIMEOUTS * timing.recoveryMs;
}

/** A sage that is all alone and has nothing to log is most likely offline, and leaves the contest as it is. */
export function isNeeded(m: Machine, live: Live): boolean {
  // Submissions from before a long break have most likely been judged without this machine.
  const pending = isLongBreakUnverified(m) ? 0 : live.ledger.pending.size;
  const waiting =
    pending +
    unloggedOf(m, "request").length +
    m.stamping.decisive.size +
    m.guests.admissions.size +
    awaitingReceipt(m, live).length;
  // A machine that has taken the seat over can do nothing until the log names it.
  if (!live.ledger.administration.seats.isHolder(m.self) && m.config.authorities !== undefined) return true;
  // The contestants have gone home, and the organizer cannot finalize until the confirmations are logged.
  if (live.confirming.isAwaited && (live.confirming.report !== null || !live.confirming.isTrusted)) return true;
  // Until a removal is logged, that machine could extend this log, and there would be no fork for it to lose.
  if (live.ledger.administration.seats.holders().some((node) => m.joining.seats?.departureOf(node)?.head !== undefined))
    return true;
  const isOfSages = silenceLimitMs(m, councilsInForce(live).flat()) < m.timing.recoveryMs;
  if (isOfSages && [...m.peers.values()].some(({ connected }) => connected)) return true;
  return waiting > 0 || m.now - live.recovery.greetedAt < m.timing.recoveryMs;
}

export function statementOf(
  m: Machine,
  live: Live,
  sages: readonly NodeId[],
  cause: TakeoverCause,
  sinceMs: number,
): ReturnType<typeof checkForTakeover> {
  const { maps, administration } = live.ledger;
  const answered = (node: NodeId): boolean => isHeardWithin(m, node, sinceMs);
  const answering = sages.filter(answered).sort().slice(0, 15);
  const council = takesOverAlone(m, cause) ? [m.self] : answering;
  const members = [...maps.members.keys()].filter(answered);
  // The organizer can always finalize, even where the sages may not run the contest alone.
  const mayRun =
    members.length >= COUNCIL_MIN || hasFallback(live.basis.manifest) || isOverForAll(administration.timeline, m.now);
  if (!mayRun || m.joining.seats?.areMajority(council) !== true) return undefined;
  const living = [...new Set([...answering, ...members])].slice(0, LIVING_MAX).sort();
  return { council, living, ...(cause === "failing" ? { overrules: true } : {}) };
}

/** A failing council may commit another block at any moment, and a second sage that has taken it could not vote. */
function takesOverAlone({ joining, self }: Machine, cause: TakeoverCause): boolean {
  return cause === "failing" && joining.seats?.areMajority([self]) === true;
}
