/**
 * The central leader's side of judging: it sends out committed assignments, receives verdicts, and reassigns overdue
 * tasks (protocol.md §6.3, §6.7, §6.8).
 *
 * An assignment is the log entry that gives a submission to a cluster, a group of judges with a leader of its own. Each
 * assignment is one attempt, or task. Clusters are drawn again for each session, a period of the contest. A reserved
 * cluster number stands for the organizer's trusted judges, a dispute's panel, or a cluster of solvers.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known. `leading` is the
 * central leader's state, and `leading.settling` has the submissions whose verdicts are queued for the log.
 *
 * A submission is pending until a verdict settles it. Its phase is `accepted` before it is assigned, and `assigned`
 * afterwards. A dead letter is one that no one could judge. To fall back is to give a task to the trusted judges.
 */
import {
  DISPUTE_PANEL,
  type Hash,
  type NodeId,
  PANEL,
  requestIdOf,
  sessionOfTerm,
  type Task,
  TRUSTED,
  type VerdictCertificate,
} from "../../protocol/model/index.ts";
import { judgesOf, mapOf } from "../../protocol/ledger/clusters/history.ts";
import { clearTimer, setTimer } from "../effects.ts";
import { addToBatch } from "../batching/lists.ts";
import { enqueue, pump } from "../council/leading.ts";
import { validateDisputeVerdict } from "../../protocol/ledger/disputes/fold.ts";
import { hearNow } from "../disputes/hearing.ts";
import type { LedgerChange, LedgerSubmission } from "../../protocol/ledger/state.ts";
import { type Leading, type Live, type Machine } from "../state.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import { lookAgainMs, waitsForMachines, watchMachines } from "./shortage.ts";
import { validateClusterVerdict } from "../../protocol/ledger/poll.ts";
import { isSealedAsRequired } from "../../protocol/ledger/secrecy/freeze.ts";
import { isReservedCluster, validateReservedVerdict } from "../../protocol/ledger/secrecy/route.ts";
import { isShort, mayFallBack, placementFor } from "./fallback.ts";
import { judgingTimeoutMs } from "./hung-judges.ts";
import { proofOfDecline } from "./no-verdict-reason.ts";
import { coordinateSolvers } from "./opening.ts";
import { loadOfSolvers } from "../../protocol/ledger/scheduling/scheduler.ts";
import { namesItsBlock } from "../../protocol/ledger/forks.ts";
import { fitsProblem } from "../../protocol/ledger/disputes/finding.ts";
import { problemOf } from "../../protocol/ledger/secrecy/tests.ts";
import { hasAllowedProfile } from "../../protocol/ledger/profiles.ts";
import { ASSIGNMENT_TIMER_PREFIX, forgetRequest, queueReassignment } from "../council/state.ts";

/** Reacts to a change that a committed block has made, if this node is the central leader. */
export function onChange(m: Machine, live: Live, change: LedgerChange): void {
  const { leading } = live;
  if (leading === null) return;
  switch (change.type) {
    // `forgetRequest` notes that a request has left the leader's queue, because the log has it now.
    case "received":
      forgetRequest(leading, change.submission.id);
      // With too few machines online the submission is never assigned, so the leader checks on them.
      watchMachines(m, live);
      return;
    case "assigned":
      sendAssignment(m, live, change.submission);
      return;
    case "settled":
    case "rejudged":
    case "dead-letter":
      leading.settling.delete(change.submission.id);
      leading.abstained.delete(change.submission.id);
      leading.stillJudged.delete(change.submission.id);
      clearTimer(m, ASSIGNMENT_TIMER_PREFIX + change.submission.id);
      return;
    // `jury` names the panel that reruns a disputed submission, and `heard` is that panel's verdict.
    case "jury":
      hearNow(m, live, change.hearing);
      return;
    case "heard":
      leading.settling.delete(change.submission.id);
      return;
    case "cluster-leader":
      onClusterLeaderLogged(m, live, change.certificate.cluster as number);
      return;
    case "ordered":
      forgetRequest(leading, change.order.id);
      return;
    case "contradicted":
      forgetRequest(leading, change.challenge);
      return;
    case "disputed":
      if (change.challenge !== null) forgetRequest(leading, change.challenge);
      return;
    case "asked":
      forgetRequest(leading, change.question.id);
      return;
    case "resealed":
    case "confirmed":
    case "voted":
      forgetRequest(leading, change.request);
      return;
    case "authority":
      forgetRequest(leading, requestIdOf(change.message));
      return;
    case "void":
      // A signer was banned or removed as a trusted judge while the verdict waited. Others must be able to settle it.
      if (change.entry === "verdict") leading.settling.clear();
      return;
    case "map": {
      // A map says who is in which cluster. A new one for this session can leave tasks without their judges.
      const { drawn, session } = live.ledger.scheduler;
      const isCurrentMap = drawn.index >= 0 && change.session === session;
      if (isCurrentMap && leading.status === "active") resumePending(m, live);
      return;
    }
    // The remaining changes need nothing here.
    case "attested":
    case "merged":
    case "rederived":
    case "started":
    case "admitted":
    case "term":
    case "absent":
    case "present":
    case "retimed":
    case "retried":
    case "excluded":
    case "quarantined":
    case "released":
    case "recovered":
  }
}

/** Sends a submission's latest assignment to its cluster's leader, and starts the timeout. */
export function sendAssignment(m: Machine, live: Live, submission: LedgerSubmission): void {
  const last = submission.assignments.at(-1);
  // sessions/secrecy hands out the tasks of trusted judges.
  if (last === undefined || last.cluster === TRUSTED) return;
  setTimer(m, ASSIGNMENT_TIMER_PREFIX + submission.id, timeLeft(m, live, submission));
  watchMachines(m, live);
  if (last.cluster === PANEL) coordinateSolvers(m, live, submission);
  else sendToClusterLeader(m, live, submission, last);
}

/** Does nothing if the source or the cluster's leader is unknown. */
function sendToClusterLeader(m: Machine, live: Live, submission: LedgerSubmission, last: Assigned): void {
  const { session, cluster, revision } = last;
  const message = live.bodies.get(submission.id);
  const leader = live.sessions.find((view) => view.session === session)?.leaders.get(cluster)?.leader;
  if (message === undefined || leader === undefined || isRedrawn(live, last)) return;
  const attempt = submission.assignments.length;
  addToBatch(m, leader, "assign", { submission: submission.id, attempt, session, cluster, revision, message });
}

/** Only a few assignments are resent at once, because in a rush the oldest tasks are more likely queued than lost. */
const RESENT_MAX = 64;

/** A full inbox can drop an assignment, which would otherwise wait for its timeout. A second copy does no harm. */
export function resendOldAssignments(m: Machine, live: Live): void {
  let resent = 0;
  for (const id of live.ledger.scheduler.assigned.keys()) {
    const submission = live.ledger.pending.get(id);
    const last = submission?.assignments.at(-1);
    if (submission === undefined || last === undefined) continue;
    // This runs once in `lookAgainMs`, so each task is resent about twice.
    const overdueMs = m.now - last.at - m.timing.evaluationSilentMs;
    if (overdueMs < 0 || overdueMs >= 2 * lookAgainMs(m)) continue;
    sendToClusterLeader(m, live, submission, last);
    resent += 1;
    if (resent === RESENT_MAX) return;
  }
}

/**
 * The time until the task is reassigned. It runs from the logged assignment, so that a task does not wait forever
 * however often leaders change. The cluster's load, in milliseconds of work, is added.
 */
function timeLeft(m: Machine, live: Live, submission: LedgerSubmission): number {
  const { assignments, triesFrom } = submission;
  const assigned = assignments.at(-1) as Assigned;
  const { scheduler } = live.ledger;
  // A trusted judge could have taken it at once, so solvers get little more time than the run should take.
  if (assigned.cluster === PANEL) {
    const allowedMs = judgingTimeoutMs(m, live, submission) + loadOfSolvers(scheduler, assigned.jury ?? []);
    return Math.max(m.timing.suspectMs, assigned.at + allowedMs - m.now);
  }
  const load = assigned.session === scheduler.session ? (scheduler.clusters[assigned.cluster]?.load ?? 0) : 0;
  const timeoutMs = attemptTimeoutMs(m, assignments.length - triesFrom);
  return Math.max(m.timing.suspectMs, assigned.at + timeoutMs + load - m.now);
}

const DOUBLINGS_MAX = 3;

/** The timeout doubles with each attempt, because every attempt adds to the load that made the last one slow. */
function attemptTimeoutMs({ timing }: Machine, attempts: number): number {
  return timing.assignmentMs * 2 ** Math.min(DOUBLINGS_MAX, Math.max(0, attempts - 1));
}

type Assigned = LedgerSubmission["assignments"][number];

/** Whether the task's session has had other clusters since, so that its number now means other members. */
function isRedrawn({ ledger }: Live, { session, cluster, members }: Assigned): boolean {
  const currentMembers = mapOf(ledger.maps, session)?.map.clusters[cluster];
  return members !== undefined && members !== currentMembers && members.join() !== currentMembers?.join();
}

/** Moves tasks out of clusters that have lost their majority, without waiting for their timeouts. */
export function moveStrandedTasks(m: Machine, live: Live, leading: Leading): void {
  for (const [id, task] of live.ledger.scheduler.assigned) {
    const submission = live.ledger.pending.get(id);
    if (submission === undefined || leading.settling.has(id) || !isShort(m, live, submission, task)) continue;
    const next = placementFor(m, live, submission, m.now);
    if (next.cluster === TRUSTED || (next.cluster !== undefined && !isShort(m, live, submission, next))) {
      queueReassignment(leading, id, submission.assignments.length);
    }
  }
}

/**
 * A new cluster leader gets its predecessor's tasks, and tasks that were waiting for any leader are assigned. The
 * timeouts keep running, or a leader could hold a task forever by calling one election after another.
 */
function onClusterLeaderLogged(m: Machine, live: Live, cluster: number): void {
  const { scheduler, pending } = live.ledger;
  for (const [id, task] of scheduler.assigned) {
    const submission = task.cluster === cluster ? pending.get(id) : undefined;
    const last = submission?.assignments.at(-1);
    if (submission !== undefined && last !== undefined) sendToClusterLeader(m, live, submission, last);
  }
  assignUnassigned(m, live);
}

/** Queues an assignment for each submission that has none, except those in the background queue, such as practice. */
export function assignUnassigned(m: Machine, live: Live): void {
  const { leading, ledger } = live;
  if (leading?.status !== "active") return;
  for (const submission of ledger.pending.values()) {
    const isAssignable = submission.phase === "accepted" && !ledger.administration.waiting.has(submission.id);
    if (isAssignable) queueReassignment(leading, submission.id, submission.assignments.length);
  }
  pump(m, live);
}

/** At the start of a term, resumes every pending submission. */
export function resumePending(m: Machine, live: Live): void {
  const session = sessionOfTerm(live.ledger.term);
  if (live.ledger.pending.size > 0) watchMachines(m, live);
  for (const submission of live.ledger.pending.values()) {
    const last = submission.assignments.at(-1);
    if (last === undefined || submission.phase !== "assigned") continue;
    if (last.cluster === PANEL) {
      sendAssignment(m, live, submission);
      continue;
    }
    const hasLeader =
      !isRedrawn(live, last) &&
      live.sessions.some((view) => view.session === last.session && view.leaders.has(last.cluster));

    if (hasLeader) sendAssignment(m, live, submission);
    // An older session's clusters may finish their tasks, but their members may all be gone.
    if (!hasLeader && haveAllLeft(live, last)) setTimer(m, ASSIGNMENT_TIMER_PREFIX + submission.id, 0);
    else if (last.session !== session || !hasLeader) {
      const waitMs = Math.min(timeLeft(m, live, submission), m.timing.suspectMs * OLD_SESSION_TIMEOUT_FACTOR);
      setTimer(m, ASSIGNMENT_TIMER_PREFIX + submission.id, waitMs);
    }
  }
  assignUnassigned(m, live);
}

/** A task from an older session, or without a cluster leader, is reassigned after at most this many `suspectMs`. */
const OLD_SESSION_TIMEOUT_FACTOR = 4;

/** Whether the log marks all of the task's judges as absent, as it does once everyone has left after the end. */
function haveAllLeft({ ledger }: Live, { members }: Assigned): boolean {
  return members?.every((member) => ledger.attendance.absent.has(member)) === true;
}

/** A task is overdue. It is reassigned, unless too few machines are online and no trusted judge can step in. */
export function onAssignmentTimer(m: Machine, live: Live, id: Hash): void {
  const submission = live.ledger.pending.get(id);
  if (live.leading === null || submission === undefined) return;
  const holder = submission.phase === "assigned" ? submission.assignments.at(-1)?.cluster : undefined;
  if (holder === TRUSTED) return;
  if (holder === PANEL) return onSolversOverdue(m, live, submission);

  // `waited` has the submissions that are overdue only because too few machines were online.
  const { waited } = live.leading;
  if (!mayFallBack(m, live, submission) && waitsForMachines(m, live, submission)) {
    waited.add(id);
    setTimer(m, ASSIGNMENT_TIMER_PREFIX + id, lookAgainMs(m));
    return;
  }

  // If the machines are back and their cluster still has the task, its timeout starts now.
  const last = submission.assignments.at(-1);
  if (waited.delete(id) && last?.session === live.ledger.scheduler.session && !isRedrawn(live, last)) {
    setTimer(m, ASSIGNMENT_TIMER_PREFIX + id, m.timing.evaluationSilentMs);
    return;
  }

  // The commit sets the timer again. This one is for the case that no cluster can take the task yet.
  setTimer(m, ASSIGNMENT_TIMER_PREFIX + id, reassignAgainMs(m));
  enqueue(m, live, { type: "assign", id, after: submission.assignments.length });
}

/** The solvers keep working, and the first verdict counts. With no one else to ask, the task just stays with them. */
function onSolversOverdue(m: Machine, live: Live, submission: LedgerSubmission): void {
  const { id, assignments } = submission;
  setTimer(m, ASSIGNMENT_TIMER_PREFIX + id, reassignAgainMs(m));
  if (live.leading?.settling.has(id) === true) return;
  const hasDeclined = proofOfDecline(live, id) !== undefined;
  const { jury } = placementFor(m, live, submission, m.now, hasDeclined);
  if (!hasDeclined && jury?.join() === assignments.at(-1)?.jury?.join()) coordinateSolvers(m, live, submission);
  else enqueue(m, live, { type: "assign", id, after: assignments.length });
}

function reassignAgainMs(m: Machine): number {
  return lookAgainMs(m);
}

/** A cluster cannot complete its majority, so the organizer's machines judge too. The first verdict counts. */
export function onStalled(m: Machine, live: Live, { submission: id, attempt }: Task, signer: NodeId): Validity {
  const submission = live.ledger.pending.get(id);
  const last = submission?.assignments.at(-1);
  // The report matters only if it is about the latest attempt, and no verdict is queued.
  if (
    live.leading === null ||
    live.leading.settling.has(id) ||
    submission?.assignments.length !== attempt ||
    last === undefined
  )
    return ignore("not-pending");
  const view = live.sessions.find(({ session }) => session === last.session);
  const coordinator = last.cluster === PANEL ? m.self : view?.leaders.get(last.cluster)?.leader;
  if (coordinator !== signer) return ignore("not-leading");

  const isQueued = live.leading.queue.some((proposal) => proposal.type === "assign" && proposal.id === id);
  if (!isQueued && mayFallBack(m, live, submission))
    enqueue(m, live, { type: "assign", id, after: attempt, isStalled: true });
  return ACCEPT;
}

/**
 * Checks a verdict certificate and queues it for the log. Anyone may send one, because the judges' signatures prove it.
 */
export function onVerdict(m: Machine, live: Live, body: VerdictCertificate): Validity {
  const { leading } = live;
  const id = body.statement.submission;
  if (leading === null) return ignore("not-leading");
  if (body.statement.cluster === DISPUTE_PANEL) return onDisputeVerdict(m, live, body);
  const submission = live.ledger.pending.get(id);
  if (submission === undefined || leading.settling.has(id)) return ignore("not-pending");

  // The result must answer a logged assignment: on this side of any fork, and not from before a rejudging.
  const { session, cluster, attempt } = body.statement;
  const assigned = submission.assignments[attempt - 1];
  if (assigned?.session !== session || assigned.cluster !== cluster) return ignore("not-assigned");
  if (!namesItsBlock(live.ledger, body.statement, assigned, live.chain.committed.head)) return ignore("other-branch");
  if (attempt <= submission.validFrom) return ignore("judged-before");

  // It must be encrypted exactly if the scoreboard's freeze hides it, come from an allowed sandbox, and fit the
  // problem.
  if (!isSealedAsRequired(submission, body.statement)) return reject("wrongly-sealed");
  if (!hasAllowedProfile(live.ledger, submission, body.statement)) return ignore("other-profile");
  if (!fitsProblem(problemOf(live.ledger, submission.problem), body.statement)) return reject("wrong-figures");

  if (isReservedCluster(cluster)) {
    const error = validateReservedVerdict(live.ledger, live.rules, body, submission, assigned);
    if (error !== undefined) return ignore(error);
    leading.settling.add(id);
    enqueue(m, live, { type: "verdict", certificate: body });
    return ACCEPT;
  }

  // A cluster's verdict needs a majority of its electors, the members whose results count for this submission.
  const members = judgesOf(live.ledger.maps, assigned);
  if (members === undefined) return ignore("unknown-cluster");
  const fault = validateClusterVerdict(live.ledger, live.rules, body, submission, members);
  if (fault !== undefined) return reject(fault);
  leading.settling.add(id);
  enqueue(m, live, { type: "verdict", certificate: body });
  return ACCEPT;
}

/** Like `onVerdict`, for the panel that has run a disputed submission again. */
function onDisputeVerdict(m: Machine, live: Live, body: VerdictCertificate): Validity {
  const { leading, ledger } = live;
  const id = body.statement.submission;
  if (leading === null || leading.settling.has(id)) return ignore("settling");
  const fault = validateDisputeVerdict(ledger, body, live.rules.verifier, live.chain.committed.head);
  if (fault !== undefined) return ignore(fault);
  leading.settling.add(id);
  enqueue(m, live, { type: "verdict", certificate: body });
  return ACCEPT;
}
