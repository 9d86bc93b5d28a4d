/** Connects the reruns to the machine's events. Its timer runs only at nodes that have a verdict to check. */
import { awaitsMajority } from "../../protocol/ledger/confirmation/majority.ts";
import { isSignedAlone } from "../../protocol/ledger/confirmation/status.ts";
import { isTrustedJudge, keepsSecrets } from "../../protocol/ledger/secrecy/judges.ts";
import type { Ledger, LedgerChange, LedgerSubmission } from "../../protocol/ledger/state.ts";
import {
  decodeMessage,
  type EvaluationOutcome,
  type Hash,
  memo,
  type NodeId,
  type SignedMessage,
  type StoredRecord,
  SUBMISSION_BYTES_MAX,
  type TaskId,
} from "../../protocol/model/index.ts";
import { hasConfirmations } from "../../protocol/ledger/views.ts";
import { notify, setTimer } from "../effects.ts";
import { sendDetail } from "../evaluation/evaluator.ts";
import { stopIdleRun } from "../evaluation/idle.ts";
import { submissionIn } from "../evaluation/task.ts";
import type { InternalEvent, Live, Machine } from "../state.ts";
import { addToBacklog, FAILURES_MAX, isVote, noteChange, renewPlan } from "./backlog.ts";
import { crossCheckersOf } from "./cross-check.ts";
import { deliverSources } from "./delivery.ts";
import { reportFindings } from "./reporting.ts";
import { advanceReruns, concludeRerun } from "./reruns.ts";
import { noteFound, noteRuling, removeOutdatedRulings, reportMissingSources } from "./rulings.ts";
import { acceptSource, requestSource, SOURCE_READ_PREFIX } from "./sources.ts";
import { newConfirming } from "./state.ts";
import { awaitedVoters, mayShiftVotes } from "./votes.ts";
import { isLogBusy } from "../submissions/rush.ts";
import { isHidden } from "../submissions/view.ts";
import { endIdleRun } from "../evaluation/changes.ts";

export const CONFIRMATION_TIMER = "confirmation";
const TICK_MS = 500;
/** A backlog in which nothing has moved for this long is looked at only this often. */
const SLOW_TICK_MS = 15_000;
/** The weight of the latest run in the average that the estimate uses. */
const RUN_WEIGHT = 0.05;

export function onConfirmationTimer(m: Machine, live: Live): void {
  // The clock was set back, so the waits that were measured on it would last too long.
  if (m.now < Math.max(live.confirming.plannedAt, live.confirming.changedAt)) return startOver(m, live);
  live.confirming.wakesAt = null;
  if (isLogBusy(m, live)) live.confirming.deferredAt = m.now;
  renewShare(m, live);
  renewPlan(m, live);
  reportMissingSources(m, live);
  removeOutdatedRulings(m, live);
  advance(m, live);
}

/** Looks through the log for the verdicts that this member should vote on. Those that have failed are tried again. */
function renewShare(m: Machine, live: Live): void {
  const { confirming, ledger } = live;
  if (!confirming.isShareStale) return;
  confirming.isShareStale = false;
  for (const submission of ledger.submissions.values()) {
    if (!awaitsMajority(ledger, submission)) continue;
    const failures = confirming.backlog.get(submission.id)?.failures;
    if (failures === undefined || failures >= FAILURES_MAX) addToBacklog(m, live, submission);
  }
}

function advance(m: Machine, live: Live): void {
  advanceReruns(m, live);
  reportFindings(m, live);
  schedule(m, live);
}

function schedule(m: Machine, { confirming, uncollected, ledger }: Live): void {
  const { backlog, reruns, findings, changedAt, wakesAt, isShareStale } = confirming;
  const isWorking = reruns.size + findings.size > 0 || isShareStale;
  if (backlog.size + uncollected.size + ledger.facts.missingSources.size === 0 && !isWorking) return;
  const inMs = isWorking || m.now - changedAt < SLOW_TICK_MS ? TICK_MS : SLOW_TICK_MS;
  if (wakesAt !== null && wakesAt <= m.now + inMs) return;
  confirming.wakesAt = m.now + inMs;
  setTimer(m, CONFIRMATION_TIMER, inMs);
}

/** Called after the other submodules have handled the event. */
export function onConfirmationEvent(m: Machine, event: InternalEvent): void {
  const { live } = m;
  if (live === null) return;
  if (event.type === "block-committed") deliverSources(m, live, event.changes);
  if (m.config.skipsReruns === true) return;
  if (event.type === "roster-known") startOver(m, live);
  else if (event.type === "block-committed") onBlock(m, live, event.changes);
  else if (event.type === "central-led" && live.confirming.report !== null) live.confirming.report.retryAt = 0;
}

export function confirms(m: Machine, { ledger }: Live): boolean {
  return hasConfirmations(ledger) && isTrustedJudge(ledger, m.self);
}

/** Reads the work from the log: after a restart or a fork, and when this node gains or loses the organizer's trust. */
function startOver(m: Machine, live: Live): void {
  for (const task of live.evaluator.idle.keys()) stopIdleRun(m, live, task);
  const isTrusted = confirms(m, live);
  const { withheld, refusals, ownRefusals } = live.confirming;
  live.confirming = { ...newConfirming(), isTrusted, withheld, refusals, ownRefusals };
  // The log does not say what a member has checked, so it repeats only the latest verdicts.
  const since = isTrusted ? 0 : live.ledger.blockAt - live.basis.manifest.sessionMs;
  for (const submission of live.ledger.submissions.values()) {
    const isLone = isVote(live, submission);
    live.confirming.hasLoneVerdicts ||= isLone;
    if (submission.verdict !== null && (isLone || submission.verdict.at >= since)) addToBacklog(m, live, submission);
    if (isTrusted) noteRuling(m, live, submission);
  }
  schedule(m, live);
}

/** The final results must not depend on `affectedBy` knowing every way in which a verdict can take effect. */
export function completeBacklog(m: Machine, live: Live): void {
  if (!live.confirming.isTrusted) return;
  for (const submission of live.ledger.submissions.values())
    if (!live.confirming.backlog.has(submission.id)) addToBacklog(m, live, submission);
  schedule(m, live);
}

function onBlock(m: Machine, live: Live, changes: readonly LedgerChange[]): void {
  const { ledger, confirming } = live;
  if (confirming.isTrusted !== confirms(m, live)) return startOver(m, live);
  if (confirming.isTrusted) {
    for (const change of changes) {
      for (const submission of affectedBy(ledger, change)) addToBacklog(m, live, submission);
      if (change.type === "heard" && change.heard.confirmedBy === m.self) explainCorrection(m, live, change.submission);
      const action = change.type === "ordered" ? change.order.action : undefined;
      const overridden = action?.type === "override" ? ledger.submissions.get(action.submission) : undefined;
      if (action?.type === "missing-sources") noteFound(live, action.found);
      if (overridden !== undefined) noteRuling(m, live, overridden);
    }
    reportMissingSources(m, live);
    removeOutdatedRulings(m, live);
  } else {
    const { byMember, hasLoneVerdicts } = checksIn(ledger, changes);
    for (const id of byMember.get(m.self) ?? []) addToBacklog(m, live, ledger.submissions.get(id) as LedgerSubmission);
    confirming.hasLoneVerdicts ||= hasLoneVerdicts;
    confirming.isShareStale ||= confirming.hasLoneVerdicts && !keepsSecrets(ledger) && mayShiftVotes(changes);
  }
  schedule(m, live);
}

/** The submissions that may need a run after this change. */
function affectedBy({ administration, submissions }: Ledger, change: LedgerChange): readonly LedgerSubmission[] {
  const { type } = change;
  if (type === "rejudged") return appliedWith(administration, change) ?? [change.submission];
  if (type === "settled" || type === "heard" || type === "contradicted") return [change.submission];
  if (type === "disputed") return [change.hearing.submission];
  if (type === "merged") return [...submissions.values()];
  // A removal takes back the rejudgings that the machine has ordered, and no command names them.
  if (type === "rederived") return inCancelledRejudgings(administration);
  if (type !== "ordered") return [];
  const { action } = change.order;
  return "rejudging" in action ? (administration.rejudgings.get(action.rejudging)?.submissions ?? []) : [];
}

function inCancelledRejudgings({ rejudgings }: Ledger["administration"]): readonly LedgerSubmission[] {
  return [...rejudgings.values()].flatMap(({ status, submissions }) => (status === "cancelled" ? submissions : []));
}

/** A rejudging that was approved on the other side of a fork takes effect with its last verdict, without a command. */
function appliedWith(
  { rejudgings }: Ledger["administration"],
  { submission: { id }, verdict }: Extract<LedgerChange, { readonly type: "rejudged" }>,
): readonly LedgerSubmission[] | undefined {
  for (const { isApproved, status, results, submissions } of rejudgings.values()) {
    if (isApproved !== true || status !== "applied" || results.get(id) !== verdict) continue;
    if ([...results.keys()].at(-1) === id) return submissions;
  }
  return undefined;
}

/** In a large contest most verdicts concern other clusters, so nodes in one process share this table. */
const checks = memo<readonly LedgerChange[], Checks>();

interface Checks {
  readonly byMember: ReadonlyMap<NodeId, ReadonlySet<Hash>>;
  readonly hasLoneVerdicts: boolean;
}

function checksIn(ledger: Ledger, changes: readonly LedgerChange[]): Checks {
  const known = checks.get(changes);
  if (known !== undefined) return known;
  const byMember = new Map<NodeId, Set<Hash>>();
  let hasLoneVerdicts = false;
  for (const submission of changes.filter(bringsVerdicts).flatMap((change) => affectedBy(ledger, change))) {
    const isLone = isSignedAlone(submission);
    hasLoneVerdicts ||= isLone;
    for (const member of isLone ? awaitedVoters(ledger, submission) : crossCheckersOf(submission))
      byMember.set(member, (byMember.get(member) ?? new Set<Hash>()).add(submission.id));
  }
  const found = { byMember, hasLoneVerdicts };
  checks.set(changes, found);
  return found;
}

function bringsVerdicts(change: LedgerChange): boolean {
  if (change.type === "ordered") return change.order.action.type === "rejudge-apply";
  return change.type === "settled" || (change.type === "heard" && isSignedAlone(change.submission));
}

/** The test results that the submitter has are those of the false verdict. */
function explainCorrection(m: Machine, live: Live, submission: LedgerSubmission): void {
  const finding = live.confirming.findings.get(submission.id);
  if (finding === undefined || finding.agrees || submission.verdict === null) return;
  sendDetail(m, live, submission, submission.verdict.statement.attempt, finding.details);
}

export function onConfirmed(m: Machine, live: Live, change: Extract<LedgerChange, { type: "confirmed" }>): void {
  const { by, submissions } = change;
  live.confirming.activeAt.set(by, m.now);
  live.confirming.deferredAt = m.now;
  for (const id of submissions) noteChange(m, live, live.ledger.submissions.get(id) as LedgerSubmission);
  if (m.config.isUnattended === true) return;
  // Verdicts that give points are confirmed first, so the order would hint at frozen ones.
  const shown = submissions.filter((id) => !isHidden(m, live.ledger.submissions.get(id) as LedgerSubmission));
  if (shown.length > 0) notify(m, { type: "verdicts-confirmed", by, submissions: shown });
}

/** Returns whether the run was one of this module. */
export function onRerunFinished(m: Machine, live: Live, task: TaskId, outcome: EvaluationOutcome): boolean {
  const { confirming } = live;
  const startedAt = endIdleRun(live, task);
  if (startedAt === undefined) return false;
  const tookMs = Math.max(0, m.now - startedAt);
  if (outcome.type === "judged")
    confirming.runMs = RUN_WEIGHT * tookMs + (1 - RUN_WEIGHT) * (confirming.runMs ?? tookMs);
  concludeRerun(m, live, submissionIn(task), outcome);
  advance(m, live);
  return true;
}

export function onRerunSourceRead(m: Machine, live: Live, read: string, [record]: readonly StoredRecord[]): void {
  const message = record && decodeMessage(record.value, SUBMISSION_BYTES_MAX + 1024);
  if (message === undefined) requestSource(m, live, read.slice(SOURCE_READ_PREFIX.length) as Hash);
  else onRerunSources(m, live, [message]);
}

export function onRerunSources(m: Machine, live: Live, messages: readonly SignedMessage[]): void {
  if (live.confirming.reruns.size === 0) return;
  for (const message of messages) acceptSource(m, live, message);
  advanceReruns(m, live);
}
