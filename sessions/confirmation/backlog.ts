/** Which verdicts this node runs again, and in what order. */
import { placeOfTeam, rankingOf } from "../../protocol/contest/index.ts";
import { isRuledOn } from "../../protocol/ledger/administration/settling.ts";
import { teamOf } from "../../protocol/ledger/clusters/history.ts";
import { awaitsVote } from "../../protocol/ledger/confirmation/majority.ts";
import {
  awaitsConfirmation,
  createRelevanceTest,
  isSignedAlone,
  mayScore,
} from "../../protocol/ledger/confirmation/status.ts";
import { mayCount } from "../../protocol/ledger/facts/finalizing.ts";
import { trustedJudges } from "../../protocol/ledger/secrecy/judges.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { Hash, NodeId } from "../../protocol/model/index.ts";
import { canJudgeIn } from "../../protocol/model/language-table.ts";
import type { Live, Machine } from "../state.ts";
import { hasUsableSandbox } from "../upgrades/own-sandbox.ts";
import { needsCrossCheck } from "./cross-check.ts";
import { voteDelayMs, votesFirst } from "./votes.ts";
import { STALLED_AFTER } from "./withheld.ts";

/** An idle machine of the organizer's confirms a verdict within this time, which saves everyone else the run. */
const GRACE_MS = 6000;
/** A machine that has confirmed nothing for this long loses its share to the others. */
const ACTIVE_MS = 60_000;
/** Planning sorts the whole backlog, so a plan is used for this long, and that of a large backlog for longer. */
const PLAN_MS = 5000;
const PLAN_MS_PER_VERDICT = 10;
/** A rush's backlog is not due yet, and an idle machine would otherwise search all of it twice a second. */
const SEARCH_MS_PER_VERDICT = 1;
/** A member checks a verdict after this long, even if the organizer's machines are still on their way to it. */
const DEFERRED_MS_MAX = 300_000;
/** After this many failures a member gives up, and finalizing no longer waits for this machine. */
export const FAILURES_MAX = 3;
const RETRY_MIN_MS = 1000;
const RETRY_MAX_MS = 600_000;

export function isDue(m: Machine, live: Live, submission: LedgerSubmission): boolean {
  const { ledger, confirming } = live;
  if (confirming.isTrusted) return awaitsConfirmation(ledger, submission);
  return isSignedAlone(submission) ? awaitsVote(ledger, submission, m.self) : needsCrossCheck(live, submission, m.self);
}

/** Whether this node's run is a member's vote on a verdict that an organizer's machine gave alone. */
export function isVote({ confirming }: Live, submission: LedgerSubmission | undefined): boolean {
  return !confirming.isTrusted && submission !== undefined && isSignedAlone(submission);
}

export function canRerun(m: Machine, live: Live, { language, submitter }: LedgerSubmission): boolean {
  const { languages } = m.config.capabilities;
  if (m.slots === 0 || !canJudgeIn(languages, language) || !hasUsableSandbox(m, live)) return false;
  return teamOf(live.ledger.maps, m.self) !== submitter;
}

export function addToBacklog(m: Machine, live: Live, submission: LedgerSubmission): void {
  const { confirming } = live;
  if (!isDue(m, live, submission)) return;
  // A sage that cannot run it still has to know that finalizing waits for it.
  if (!confirming.isTrusted && !canRerun(m, live, submission)) return;
  const delayMs = isVote(live, submission) ? voteDelayMs(live, submission, m.self) : GRACE_MS;
  const retryAt = confirming.isTrusted ? 0 : m.now + delayMs;
  const firstSeenAt = confirming.backlog.get(submission.id)?.firstSeenAt ?? m.now;
  confirming.backlog.set(submission.id, { since: m.now, firstSeenAt, failures: 0, reason: "", retryAt });
  noteChange(m, live, submission);
}

/** The submissions among `due` that finalizing waits for. */
export function awaitedAmong(live: Live, due: readonly LedgerSubmission[]): readonly LedgerSubmission[] {
  const { ledger } = live;
  const isRelevant = createRelevanceTest(ledger);
  return due.filter((submission) => {
    // Its confirmation could clear an excluded node.
    if (submission.testimony !== undefined) return true;
    if (isNewerLateWork(live, submission)) return false;
    // An open dispute blocks finalizing, and a confirmation decides it.
    if (ledger.disputes.open.has(submission.id) && !isRuledOn(ledger, submission)) return true;
    return isRelevant(submission);
  });
}

/**
 * Late submissions can count in a grade, but may never stop coming. Finalizing therefore waits only for those that were
 * there when the organizer began.
 */
function isNewerLateWork({ confirming }: Live, submission: LedgerSubmission): boolean {
  return !mayCount(submission) && submission.index >= (confirming.lateWork?.receipts ?? 0);
}

/** A caller that waits repeats its command every few seconds, so a long gap means that it has given up. */
export function isTryingToFinalize(m: Machine, { confirming: { lateWork } }: Live): boolean {
  return lateWork !== null && m.now - lateWork.askedAt < STALLED_AFTER * m.timing.deadMs;
}

/** Finalizing gives up on a verdict once nothing moves, and a trickle of newer late work must not prevent that. */
export function noteChange(m: Machine, live: Live, submission: LedgerSubmission): void {
  if (!isTryingToFinalize(m, live) || !isNewerLateWork(live, submission) || submission.testimony !== undefined)
    live.confirming.changedAt = m.now;
}

export function recordFailure(m: Machine, live: Live, id: Hash, reason: string): void {
  const { confirming, ledger } = live;
  confirming.reruns.delete(id);
  confirming.findings.delete(id);
  const waiting = confirming.backlog.get(id);
  if (waiting === undefined) return;
  waiting.retryAt = m.now + Math.min(RETRY_MAX_MS, RETRY_MIN_MS * 4 ** waiting.failures);
  waiting.failures += 1;
  waiting.reason = reason;
  // A vote keeps waiting, because the nodes that have the source may come back days later.
  const givesUp = !confirming.isTrusted && !isVote(live, ledger.submissions.get(id));
  if (givesUp && waiting.failures >= FAILURES_MAX) confirming.backlog.delete(id);
}

/** The submissions of the backlog that still need a run. It forgets the others. */
export function dueSubmissions(m: Machine, live: Live): readonly LedgerSubmission[] {
  const due: LedgerSubmission[] = [];
  for (const id of live.confirming.backlog.keys()) {
    const submission = live.ledger.submissions.get(id);
    if (submission !== undefined && isDue(m, live, submission)) due.push(submission);
    else live.confirming.backlog.delete(id);
  }
  return due;
}

export function renewPlan(m: Machine, live: Live): void {
  const { confirming } = live;
  const isOutOfWork = confirming.plan.length === 0 && m.config.capabilities.slots > 0;
  const { size } = confirming.backlog;
  const lastsMs = isOutOfWork ? SEARCH_MS_PER_VERDICT * size : Math.max(PLAN_MS, PLAN_MS_PER_VERDICT * size);
  if (m.now - confirming.plannedAt < lastsMs) return;
  const available = dueSubmissions(m, live).filter((submission) => isAvailable(m, live, submission));
  const inOrder = confirming.isTrusted ? inOrderOfUrgency : inMembersOrder;
  const ordered = available.length > 0 ? inOrder(m, live, available) : available;
  confirming.plan = ordered.map(({ id }) => id).reverse();
  confirming.plannedAt = m.now;
}

export function takeNext(m: Machine, live: Live): LedgerSubmission | undefined {
  const { plan } = live.confirming;
  for (let id = plan.pop(); id !== undefined; id = plan.pop()) {
    const submission = live.ledger.submissions.get(id);
    if (submission !== undefined && isDue(m, live, submission) && isAvailable(m, live, submission)) return submission;
  }
  return undefined;
}

function isAvailable(m: Machine, live: Live, submission: LedgerSubmission): boolean {
  const { backlog, reruns, findings } = live.confirming;
  const { id } = submission;
  if (reruns.has(id) || findings.has(id) || (backlog.get(id)?.retryAt ?? 0) > m.now) return false;
  if (isLeftToOrganizer(m, live, submission)) return false;
  // A sage is collecting that source already.
  return !live.uncollected.has(id) && canRerun(m, live, submission);
}

/** A confirmation makes the members' check needless. It comes later in a rush, or behind a backlog. */
function isLeftToOrganizer(m: Machine, live: Live, submission: LedgerSubmission): boolean {
  const { isTrusted, deferredAt, backlog } = live.confirming;
  if (isTrusted || isVote(live, submission) || m.now - deferredAt >= GRACE_MS) return false;
  return m.now - (backlog.get(submission.id)?.firstSeenAt ?? 0) < DEFERRED_MS_MAX;
}

/** Checks can still change a verdict, so they go first. The votes that others should give go last. */
function inMembersOrder(m: Machine, live: Live, available: readonly LedgerSubmission[]): readonly LedgerSubmission[] {
  const kindOf = (submission: LedgerSubmission): "checks" | "votes" | "spare" => {
    if (!isVote(live, submission)) return "checks";
    return votesFirst(live, submission, m.self) ? "votes" : "spare";
  };
  const { checks = [], votes = [], spare = [] } = Object.groupBy(available, kindOf);
  return [...checks, ...votes, ...spare];
}

/** This machine, and the organizer's other machines that have confirmed something lately. Sorted. */
export function activeMachines(m: Machine, { ledger, confirming }: Live): readonly NodeId[] {
  const isActive = (node: NodeId): boolean => m.now - (confirming.activeAt.get(node) ?? 0) < ACTIVE_MS;
  return trustedJudges(ledger).filter((node) => node === m.self || isActive(node));
}

/**
 * The machines split the work by the submissions' hashes, which needs no messages. Each takes its share of the verdicts
 * that give points and then of the rejections, from the top of the scoreboard down. After that it helps the others,
 * from the other end. Verdicts that cannot affect a rank or a grade come last.
 */
function inOrderOfUrgency(m: Machine, live: Live, available: readonly LedgerSubmission[]): readonly LedgerSubmission[] {
  const { ledger, confirming } = live;
  // These standings are the ones in the log, so the order reveals nothing about encrypted verdicts.
  const ranking = available.length > 1 ? rankingOf(ledger.standings, null) : undefined;
  const places = new Map(available.map(({ submitter }) => [submitter, ranking ? placeOfTeam(ranking, submitter) : -1]));
  const placeOf = ({ submitter }: LedgerSubmission): number => {
    const place = places.get(submitter) ?? -1;
    return place < 0 ? ledger.standings.teams.size : place;
  };
  const onTime = available
    .filter(({ practice }) => !practice)
    .sort((a, b) => Number(mayScore(b)) - Number(mayScore(a)) || placeOf(a) - placeOf(b));
  // Finalizing waits for the older late work, so newer work must not overtake it.
  const late = available.filter(({ practice }) => practice).sort((a, b) => a.index - b.index);
  const all = trustedJudges(ledger);
  const active = activeMachines(m, live);
  const own: LedgerSubmission[] = [];
  const others: LedgerSubmission[] = [];
  for (const submission of [...onTime, ...late]) {
    // A machine may be inactive only because there was nothing to do, so new verdicts are shared among all.
    const isNew = m.now - (confirming.backlog.get(submission.id)?.since ?? 0) < GRACE_MS;
    if (ownerAmong(isNew ? all : active, submission.id) === m.self) own.push(submission);
    else if (!isNew) others.push(submission);
  }
  const isRelevant = createRelevanceTest(ledger);
  const { relevant = [], moot = [] } = Object.groupBy([...own, ...others.reverse()], (submission) =>
    isRelevant(submission) || submission.testimony !== undefined || ledger.disputes.open.has(submission.id)
      ? "relevant"
      : "moot",
  );
  return [...relevant, ...moot];
}

function ownerAmong(machines: readonly NodeId[], id: Hash): NodeId | undefined {
  return machines[Number.parseInt(id.slice(0, 8), 16) % machines.length];
}
