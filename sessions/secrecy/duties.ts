/** One timer drives all that secrecy asks of a node. It runs only at nodes that have something to do. */
import { type Hash } from "../../protocol/model/index.ts";
import { JUDGE_TASKS_MAX } from "../../protocol/model/messages/secrecy.ts";
import { nodeOf } from "../../protocol/ledger/clusters/mandates.ts";
import { isTrustedJudge, keepsSecrets } from "../../protocol/ledger/secrecy/judges.ts";
import { isReservedCluster } from "../../protocol/ledger/secrecy/route.ts";
import type { LedgerChange } from "../../protocol/ledger/state.ts";
import { hasWorkInHand } from "../confirmation/state.ts";
import { sendAll, setTimer } from "../effects.ts";
import type { InternalEvent, Live, Machine } from "../state.ts";
import { requestApproval } from "./approval.ts";
import { owesFreeze, sendAutomaticCommand } from "./automatic-orders.ts";
import { offerGrants } from "./grants.ts";
import { expireJudges, feedJudges, lineUp, watchJudges } from "./judge-queue.ts";
import { lockedProblems, requestKeys } from "./key-exchange.ts";
import { dealShares } from "./shares.ts";
import { reportPanelWork } from "../evaluation/evaluator.ts";
import { hasUsableSandbox } from "../upgrades/own-sandbox.ts";

export const SECRECY_TIMER = "secrecy";

export function onSecrecyTimer(m: Machine): void {
  const { live } = m;
  const isBusy = [requestApproval(m), ...(live === null ? [] : duties(m, live))].includes(true);
  m.secrets.isTicking = isBusy;
  if (isBusy) setTimer(m, SECRECY_TIMER, m.timing.deadMs / 2);
}

/** Carries them out. Each element says whether that duty continues. */
export function duties(m: Machine, live: Live): readonly boolean[] {
  const { ledger, basis } = live;
  const hasLocks = basis.manifest.problems.some(({ rootKeyHash }) => rootKeyHash !== undefined);
  const isSage = (hasLocks || owesFreeze(m, live)) && ledger.administration.seats.isHolder(m.self);
  if (isSage) sendAutomaticCommand(m, live);
  expireJudges(m, live);
  const isLeading = live.leading !== null && keepsSecrets(ledger);
  return [isSage, isLeading, ...watchKeysAndJudges(m, live)];
}

function watchKeysAndJudges(m: Machine, live: Live): readonly boolean[] {
  return [requestKeys(m, live), reportStatus(m, live), watchJudges(m, live), reportPanelWork(m, live)];
}

/** The leader needs the report to hand out tasks, and the sages show it to the organizer. */
export function reportStatus(m: Machine, live: Live): boolean {
  const { ledger, basis, evaluator, leader } = live;
  const { slots } = m;
  const { languages } = m.config.capabilities;
  if (!isTrustedJudge(ledger, m.self) || slots === 0 || !hasUsableSandbox(m, live)) return false;
  // Any other judge still confirms verdicts, and would count as having left.
  if (!keepsSecrets(ledger) && basis.manifest.fallback === false && !ledger.secrecy.judges.has(m.self)) return false;
  const tasks = [...evaluator.running.keys(), ...evaluator.queue.keys(), ...evaluator.unsigned.keys()]
    .slice(0, JUDGE_TASKS_MAX)
    .map((id) => {
      const [submission, attempt] = id.split("/");
      const task = { submission: submission as Hash, attempt: Number(attempt) };
      // The leader then sends a further task, for the quick lane.
      return evaluator.paused.has(id) ? { ...task, long: true as const } : task;
    });
  const receivers = new Set([...(leader === null ? [] : [leader.leader]), ...ledger.administration.seats.holders()]);
  sendAll(m, receivers, "judge-status", {
    slots,
    languages: m.stopping === null ? languages : [],
    locked: lockedProblems(m, live),
    tasks,
    ...(hasWorkInHand(live.confirming) ? { confirming: true as const } : {}),
  });
  return true;
}

/** Called after the other submodules have handled the event. */
export function onSecrecyEvent(m: Machine, event: InternalEvent): void {
  const { live } = m;
  if (live === null) return;
  if (event.type === "block-committed") onBlock(m, live, event.changes);
  else if (event.type === "body-kept" && live.ledger.submissions.has(event.submission)) feedJudges(m, live);
  else if (
    event.type === "roster-known" ||
    event.type === "central-led" ||
    event.type === "term-opened" ||
    event.type === "judge-room-changed" ||
    event.type === "panel-work-started"
  )
    onSecrecyTimer(m);
}

function onBlock(m: Machine, live: Live, changes: readonly LedgerChange[]): void {
  const isInvolved = live.leading !== null || isTrustedJudge(live.ledger, m.self);
  if (!isInvolved && !keepsSecrets(live.ledger)) return;
  offerGrants(
    m,
    live,
    changes.flatMap((change) => (change.type === "assigned" ? [change.submission] : [])),
  );
  dealShares(m, live, changes);
  let [isDue, hasWork] = [false, false];
  for (const change of changes) {
    if (change.type === "ordered" || change.type === "authority" || change.type === "merged") isDue = true;
    if (change.type === "settled" || change.type === "heard")
      isDue ||= nodeOf(live.ledger, change.submission.submitter) === m.self;
    // A node that takes its team's mandate inherits the team's solves.
    if (change.type === "present") isDue ||= change.node === m.self;
    if (change.type === "jury") lineUp(live, m.secrets.queue, change.hearing.submission);
    if (change.type !== "assigned" || !isReservedCluster(change.submission.assignments.at(-1)?.cluster)) continue;
    lineUp(live, m.secrets.queue, change.submission);
    isDue ||= isInvolved && !m.secrets.isTicking;
    hasWork ||= change.submission.assignments.at(-1)?.jury?.includes(m.self) === true;
  }
  // This node may have become a solver, or have been given its first work.
  isDue ||= (hasWork || !m.secrets.isTicking) && changes.length > 0 && lockedProblems(m, live).length > 0;
  if (isDue) onSecrecyTimer(m);
  else if (m.secrets.isTicking) feedJudges(m, live);
}
