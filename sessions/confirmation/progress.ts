/** How far the confirmations are, and whether finalizing should wait for them. */
import { missedByRejudgings } from "../../protocol/ledger/administration/rejudging.ts";
import { teamOf } from "../../protocol/ledger/clusters/history.ts";
import { awaitsConfirmation, confirmationCounts, isConfirmed } from "../../protocol/ledger/confirmation/status.ts";
import { mayCount } from "../../protocol/ledger/facts/finalizing.ts";
import { isTrustedJudge } from "../../protocol/ledger/secrecy/judges.ts";
import { costOf } from "../../protocol/ledger/state.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { ConfirmationCounts } from "../../protocol/model/confirmation-counts.ts";
import { counted, type Hash } from "../../protocol/model/index.ts";
import { FALSE_RECEIPT } from "../evaluation/false-receipt.ts";
import { councilsInForce } from "../recovery/councils.ts";
import { checkIntervalMs, councilHeardAt, silenceLimitMs } from "../recovery/takeover.ts";
import { canJudge, type Judge, onlineJudges } from "../secrecy/online-judges.ts";
import type { Live, Machine } from "../state.ts";
import { activeMachines, awaitedAmong, canRerun, dueSubmissions, FAILURES_MAX, isTryingToFinalize } from "./backlog.ts";
import { isReportUnanswered } from "./reporting.ts";
import { NO_SOURCE } from "./sources.ts";
import { isRuledOnByNow } from "../../protocol/ledger/administration/settling.ts";
import { hasConfirmations } from "../../protocol/ledger/views.ts";
import { type Failed, failed, faulty } from "../administration/faults.ts";
import { completeBacklog } from "./duties.ts";
import { sourcesOf } from "../administration/sources.ts";
import { isWithheld, STALLED_AFTER } from "./withheld.ts";
import { timeToClosingMs } from "../recovery/closing.ts";

/** The number of unconfirmable verdicts that are named. */
const STUCK_LISTED_MAX = 20;

const NO_MACHINE = "no machine of the organizer's that can judge it is at work";
const MISSED_REJUDGING = "a rejudging missed it, so it has to be rejudged on the new tests";

/**
 * - runs: this machine is running the programs.
 * - other-machines: only the organizer's other machines can run them.
 * - sources: their sources have not arrived.
 * - log: the results are ready, but the machines that keep the log do not take them. This machine takes over then.
 */
export type ConfirmationWait = "runs" | "other-machines" | "sources" | "log";

export interface ConfirmationProgress extends ConfirmationCounts {
  /** The verdicts that finalizing waits for. */
  readonly waiting: number;
  /** An estimate of how long those will take. */
  readonly remainingMs: number;
  /** What the waiting verdicts need next. Absent if there are none. */
  readonly waitsFor?: ConfirmationWait;
  /** The first verdicts that no machine of the organizer's can confirm now. Waiting would not help. */
  readonly stuck: readonly { readonly submission: Hash; readonly reason: string }[];
}

export function confirmationProgress(m: Machine, live: Live): ConfirmationProgress {
  const { ledger, confirming } = live;
  const stuck: ConfirmationProgress["stuck"][number][] = [];
  const waiting: LedgerSubmission[] = [];
  let workMs = 0;
  for (const submission of awaitedSubmissions(m, live)) {
    const reason = obstacleTo(m, live, submission);
    if (reason === undefined) {
      waiting.push(submission);
      workMs += confirming.runMs ?? costOf(ledger, submission);
    } else if (stuck.length < STUCK_LISTED_MAX && !isRuledOnByNow(ledger, submission))
      stuck.push({ submission: submission.id, reason });
  }
  const missed = confirming.isTrusted ? leftOnOldTests(live) : [];
  for (const { id } of missed.slice(0, STUCK_LISTED_MAX - stuck.length))
    stuck.push({ submission: id, reason: MISSED_REJUDGING });
  const progress = { ...confirmationCounts(ledger), waiting: waiting.length, stuck };
  if (waiting.length === 0) return { ...progress, remainingMs: 0 };
  const waitsFor = waitOf(m, live, waiting);
  const takeoverMs = waitsFor === "log" ? (timeToClosingMs(m, live) ?? timeToTakeoverMs(m, live)) : 0;
  return { ...progress, waitsFor, remainingMs: Math.round(Math.max(workMs / activeSlots(m, live), takeoverMs)) };
}

function waitOf(m: Machine, live: Live, waiting: readonly LedgerSubmission[]): ConfirmationWait {
  if (isReportUnanswered(live)) return "log";
  const available = waiting.filter(({ id }) => !live.uncollected.has(id));
  if (available.length === 0) return "sources";
  return available.some((submission) => canRerun(m, live, submission)) ? "runs" : "other-machines";
}

/** When this machine will replace a council that stays silent. */
function timeToTakeoverMs(m: Machine, live: Live): number {
  const heardAt = Math.max(councilHeardAt(m, live), live.chain.committed.at, live.recovery.watchedSince);
  const limitMs = silenceLimitMs(m, councilsInForce(live).flat());
  // The sage notices at its next check, and then calls the roll.
  return Math.max(0, heardAt + limitMs - m.now) + 2 * checkIntervalMs(m);
}

function awaitedSubmissions(m: Machine, live: Live): readonly LedgerSubmission[] {
  if (!live.confirming.isTrusted) return [];
  return awaitedAmong(live, dueSubmissions(m, live));
}

function noteTryToFinalize(m: Machine, live: Live): void {
  const { ledger, confirming } = live;
  const earlier = isTryingToFinalize(m, live) ? confirming.lateWork : null;
  confirming.lateWork = { receipts: earlier?.receipts ?? ledger.receipts, askedAt: m.now };
}

export function isConfirming(m: Machine, live: Live): boolean {
  const { ledger } = live;
  // A machine that has just taken over begins to confirm when the log names it.
  if (!isTrustedJudge(ledger, m.self)) {
    const due = [...ledger.submissions.values()].filter((each) => mayCount(each) && awaitsConfirmation(ledger, each));
    return awaitedAmong(live, due).length > 0;
  }
  return awaitedSubmissions(m, live).some((each) => obstacleTo(m, live, each) === undefined);
}

/** Why this organizer should not finalize now, unless it chooses to skip the confirmations. */
export function objectionToFinalizing(m: Machine, live: Live): Failed | undefined {
  completeBacklog(m, live);
  noteTryToFinalize(m, live);
  if (isConfirming(m, live)) {
    live.confirming.isAwaited = true;
    return faulty(live.ledger, "confirming", m.now);
  }
  const confirmed = confirmedSoFar(live);
  const suspicious = awaitedSubmissions(m, live).filter((submission) => isSuspicious(m, live, submission, confirmed));
  const [first] = suspicious;
  if (first === undefined) return objectionToOldTests(live);
  const obstacle = obstacleTo(m, live, first);
  const remedy =
    obstacleKind(obstacle) === "no-machine"
      ? "start a trusted judge"
      : "override the result (dikast jury ID --override VERDICT)";
  const objection = failed(
    "unconfirmed",
    `${counted(suspicious.length, "verdict")} could not be confirmed and may be false: ${namesOf(suspicious)} ` +
      `(${obstacle}); ${remedy}, or finalize with --skip-confirmations`,
  );
  if (!suspicious.every((submission) => lacksOnlyJudge(m, live, submission))) return objection;
  return objectionToOldTests(live) ?? { ...objection, details: { lacksOnlyJudge: true } };
}

/** A judge that is online but makes no progress may be held up by cheaters, so it does not count as missing. */
function lacksOnlyJudge(m: Machine, live: Live, submission: LedgerSubmission): boolean {
  if (live.confirming.withheld.has(submission.id) || hasHelpWith(m, live, submission)) return false;
  return obstacleKind(obstacleTo(m, live, submission)) === "no-machine";
}

function namesOf(submissions: readonly LedgerSubmission[]): string {
  const named = submissions.slice(0, STUCK_LISTED_MAX).map(({ id }) => id.slice(0, 8));
  return named.join(", ");
}

/** The submissions that a rejudging on new tests has missed, and that count on the scoreboard. */
export function leftOnOldTests({ ledger }: Live): readonly LedgerSubmission[] {
  if (ledger.administration.finalized !== null || !hasConfirmations(ledger)) return [];
  const { withdrawn = [] } = ledger.standings.rules;
  return missedByRejudgings(ledger).filter(
    (each) => !each.practice && !withdrawn.includes(each.problem) && !isRuledOnByNow(ledger, each),
  );
}

function objectionToOldTests(live: Live): Failed | undefined {
  const missed = leftOnOldTests(live);
  if (missed.length === 0) return undefined;
  return failed(
    "unconfirmed",
    `a rejudging on new tests missed ${counted(missed.length, "submission")}: ${namesOf(missed)}; ` +
      "repeat the rejudging (dikast rejudge --submission ID --apply), or finalize with --skip-confirmations",
  );
}

interface Confirmed {
  /** The receipt number of the last submission with a confirmed verdict, or -1. */
  readonly latest: number;
  readonly languages: ReadonlySet<string>;
}

function confirmedSoFar({ ledger }: Live): Confirmed {
  let latest = -1;
  const languages = new Set<string>();
  for (const submission of ledger.submissions.values()) {
    if (submission.practice || !isConfirmed(submission)) continue;
    latest = Math.max(latest, submission.index);
    languages.add(submission.language);
  }
  return { latest, languages };
}

/**
 * A contest whose organizer has no working judge, or was offline until the sources had gone home, is finalized with
 * unconfirmed verdicts. But cheaters could also make one verdict unconfirmable, so a person decides about those.
 */
function isSuspicious(m: Machine, live: Live, submission: LedgerSubmission, { latest, languages }: Confirmed): boolean {
  const { ledger, confirming } = live;
  const waiting = confirming.backlog.get(submission.id);
  if (waiting === undefined || !mayCount(submission) || isConfirmed(submission) || isRuledOnByNow(ledger, submission))
    return false;
  const obstacle = obstacleKind(obstacleTo(m, live, submission));
  if (obstacle === "false-receipt") return true;
  // The judge that confirmed the others has stopped or is restarting. A contestant with a sage's seat never had one.
  const isOwn = teamOf(ledger.maps, m.self) === submission.submitter;
  if (obstacle === "no-machine" && languages.has(submission.language) && !isOwn) return true;
  // It may be a program that no honest sandbox can judge, since others could be confirmed.
  const hasWorked = confirming.runMs !== null || latest >= 0;
  if (obstacle !== "no-source") return hasWorked && (canRerun(m, live, submission) || hasHelpWith(m, live, submission));
  if (confirming.withheld.has(submission.id) || isWithheld(live, submission.id)) return true;
  // The contestants had not left yet, since a later source arrived. The log shows that after a takeover too.
  if (latest > submission.index) return true;
  // The submitter and the whole council have kept the source from a sage that could reach them.
  const wasOnline = waiting.firstSeenAt - (submission.verdict?.at ?? 0) < STALLED_AFTER * m.timing.deadMs;
  return wasOnline || submission.council.some((node) => m.peers.get(node)?.connected === true);
}

function activeSlots(m: Machine, live: Live): number {
  let slots = m.slots;
  for (const node of activeMachines(m, live)) if (node !== m.self) slots += m.secrets.judges.get(node)?.slots ?? 1;
  return Math.max(1, slots);
}

/** An obstacle is a sentence for the organizer, because a failed run can give any reason. Three of them have rules. */
function obstacleKind(obstacle: string | undefined): "no-machine" | "no-source" | "false-receipt" | undefined {
  if (obstacle === NO_MACHINE) return "no-machine";
  if (obstacle === NO_SOURCE) return "no-source";
  return obstacle === FALSE_RECEIPT ? "false-receipt" : undefined;
}

/** Why waiting would not get this verdict confirmed, or undefined if it would. */
function obstacleTo(m: Machine, live: Live, submission: LedgerSubmission): string | undefined {
  const { backlog, findings, failing, changedAt } = live.confirming;
  // A leader must not be able to outlast a correction by ignoring it.
  if (findings.has(submission.id)) return undefined;
  const isStalled = m.now - changedAt >= STALLED_AFTER * m.timing.deadMs;
  const isSourceLost = live.uncollected.has(submission.id) && (isStalled || hasAskedEveryone(m, live, submission));
  if (hasHelpWith(m, live, submission)) {
    if (isSourceLost) return NO_SOURCE;
    // A long run, or a leader that ignores confirmations, keeps a working judge out of the log for minutes.
    if (!isStalled || helpersWith(m, live, submission).some(([, { confirming }]) => confirming)) return undefined;
  }
  if (!canRerun(m, live, submission)) return NO_MACHINE;
  if (live.uncollected.has(submission.id)) return isSourceLost ? NO_SOURCE : undefined;
  // A broken machine would otherwise fail its way through the whole backlog, three times over.
  if (isStalled && failing !== null && failing.until - failing.since >= STALLED_AFTER * m.timing.deadMs)
    return failing.reason;
  const waiting = backlog.get(submission.id);
  return waiting !== undefined && waiting.failures >= FAILURES_MAX ? waiting.reason : undefined;
}

/** Late submissions can keep the confirmations moving forever, so each missing source has its own deadline too. */
function hasAskedEveryone(m: Machine, live: Live, submission: LedgerSubmission): boolean {
  const waitedMs = m.now - (live.confirming.backlog.get(submission.id)?.firstSeenAt ?? m.now);
  if (waitedMs < STALLED_AFTER * m.timing.deadMs) return false;
  return (live.uncollected.get(submission.id) ?? 0) >= FAILURES_MAX * sourcesOf(m, live, submission).length;
}

function hasHelpWith(m: Machine, live: Live, submission: LedgerSubmission): boolean {
  return activeMachines(m, live).length > 1 || helpersWith(m, live, submission).length > 0;
}

function helpersWith(m: Machine, live: Live, submission: LedgerSubmission): readonly Judge[] {
  return onlineJudges(m, live).filter((judge) => judge[0] !== m.self && canJudge(judge, submission));
}
