/**
 * The central leader counts abstentions. When the remaining members cannot form a majority, it reassigns the task
 * before its timeout (protocol.md §6.8). Each abstention is signed by its member, so a cluster leader cannot give up a
 * task alone.
 */
import { type BodyOf, type NodeId, PANEL, type SignedMessage } from "../../protocol/model/index.ts";
import { setTimer } from "../effects.ts";
import { electorate } from "../../protocol/ledger/disputes/quarantine.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { Live, Machine } from "../state.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { clusterMembersOf, placementOf, placeTask } from "../../protocol/ledger/scheduling/placement.ts";
import { onAssignmentTimer } from "./dispatch.ts";
import { canJudge } from "./task.ts";
import { enqueue } from "../council/leading.ts";
import { isSandboxMismatch } from "../upgrades/own-sandbox.ts";
import { mayFallBack } from "./fallback.ts";
import { ASSIGNMENT_TIMER_PREFIX } from "../council/state.ts";

/** Returns whether the abstention was for a task in progress. */
export function countAbstention(m: Machine, live: Live, task: BodyOf<"abstention">, message: SignedMessage): boolean {
  const member = message.signer;
  const { leading, ledger } = live;
  const submission = ledger.pending.get(task.submission);
  const assigned = submission?.assignments.at(-1);
  if (leading === null || submission === undefined || assigned === undefined) return false;
  const { id, assignments, language, submitter } = submission;
  const isAtWork =
    task.attempt === assignments.length && task.session === assigned.session && task.cluster === assigned.cluster;
  const members = clusterMembersOf(ledger, assigned);
  if (!isAtWork || members?.includes(member) !== true) return false;
  let known = leading.abstained.get(id);
  if (known?.attempt !== task.attempt) {
    known = { attempt: task.attempt, members: new Map(), isBusy: false, moved: false };
    leading.abstained.set(id, known);
  }
  known.members.set(member, message);
  known.isBusy ||= task.busy === true;
  const { members: out } = known;
  const left = electorate(ledger, members, submitter, assigned.index).filter(
    (elector) => !out.has(elector) && canJudge(live, elector, language),
  );
  if (known.moved || left.length >= majorityOf(members.length)) return true;
  known.moved = true;
  // Waiting does not help a cluster that is halfway through an upgrade.
  if (isSandboxMismatch(task.reason)) {
    const hasCluster =
      assignments.length - submission.triesFrom < live.basis.manifest.attemptsMax &&
      isWorthHurrying(m, live, submission);
    if (hasCluster || mayFallBack(m, live, submission)) {
      enqueue(m, live, { type: "assign", id, after: task.attempt, ...(hasCluster ? {} : { isStalled: true }) });
      return true;
    }
  }
  const isUrgent =
    assigned.cluster === PANEL
      ? hasOtherJudges(m, live, submission, members)
      : !known.isBusy && isWorthHurrying(m, live, submission);
  const waitMs = isUrgent ? 0 : assigned.at + m.timing.evaluationSilentMs - m.now;
  if (waitMs > 0) setTimer(m, ASSIGNMENT_TIMER_PREFIX + id, waitMs);
  else onAssignmentTimer(m, live, id);
  return true;
}

function hasOtherJudges(m: Machine, live: Live, submission: LedgerSubmission, solvers: readonly NodeId[]): boolean {
  const { jury = solvers } = placementOf(live.ledger, submission, m.now, true);
  return mayFallBack(m, live, submission) || jury.join() !== solvers.join();
}

/** Hurries if another cluster could take the task, or after the last attempt. The same cluster gets time to recover. */
function isWorthHurrying(m: Machine, live: Live, submission: LedgerSubmission): boolean {
  const { ledger, basis } = live;
  const { assignments, triesFrom } = submission;
  if (assignments.length - triesFrom >= basis.manifest.attemptsMax) return true;
  const { scheduler } = ledger;
  const tried = assignments.filter(({ session }) => session === scheduler.session).map(({ cluster }) => cluster);
  const next = clusterAfterDecline(m, live, submission);
  return next !== undefined && !tried.includes(next);
}

function clusterAfterDecline({ now }: Machine, { ledger }: Live, submission: LedgerSubmission): number | undefined {
  return placeTask(ledger, submission, now, true);
}
