/**
 * A judge, or evaluator: it runs the tasks that its cluster's leader asks for, a bounded number at a time (protocol.md
 * §6.5). A task is one attempt to judge a submission, and a job is a task in this judge's queue. A long job runs in
 * turns, and pauses between them. A judge that cannot give a result abstains. `signing-results.ts` sends the outcome.
 *
 * Besides clusters there are the organizer's trusted judges, who decide alone, and panels, which are drawn for one
 * submission and asked by the central leader. `m` is this node's whole state, and `live` is the part that exists once
 * the member list is known.
 *
 * A slot is room for one running job. An idle run is background work in a free slot, which gives way to tasks. A
 * revision is a version of a problem's tests. A sage collects every source.
 */
import {
  type Assignment,
  codec,
  DISPUTE_PANEL,
  type EvaluationOutcome,
  type Event,
  type Hash,
  type JudgeResult,
  type NodeId,
  PANEL,
  RESULT_KIND,
  type Statement,
  type Submission,
  submission as submissionShape,
  SUBMISSION_BYTES_MAX,
  SUBMISSION_KIND,
  submissionIdOf,
  type Task,
} from "../../protocol/model/index.ts";
import { verifySubmission } from "../../protocol/model/submission-header.ts";
import type { JudgingRequest } from "../../protocol/model/messages/evaluation.ts";
import { sameFinding } from "../../protocol/ledger/disputes/finding.ts";
import { addToBatch } from "../batching/lists.ts";
import { challengeVerdict } from "../disputes/challenge.ts";
import type { LedgerSubmission, LedgerVerdict } from "../../protocol/ledger/submission.ts";
import { taskId } from "./task.ts";
import { clearTimer, emit, notify, send, sendAll, setTimer, signed } from "../effects.ts";
import type { EvaluationJob, Live, Machine } from "../state.ts";
import { ACCEPT, ignore, reject, cachingVerifierOf, type Validity } from "../routing.ts";
import { isDecidedAlone, isReservedCluster } from "../../protocol/ledger/secrecy/route.ts";
import { evaluationOf, mayAskDirectly, protectDetail, samplesOf, hidesTests } from "../secrecy/judging.ts";
import { holdForKeys, releaseHeldJobs } from "../secrecy/held-jobs.ts";
import { keepsSecrets } from "../../protocol/ledger/secrecy/judges.ts";
import { silenceLeftMs, timeLeftMs } from "./hung-judges.ts";
import { addJob } from "./task-order.ts";
import { nextTurn, quickLaneOpensInMs } from "./turns.ts";
import type { JudgingPause } from "../../protocol/model/judging-turn.ts";
import { mustAbstain, OTHER_SANDBOX } from "../upgrades/own-sandbox.ts";
import { PENDING_MAX } from "../submissions/admissible.ts";
import { fitIdleRuns, makeRoomForTask } from "./idle.ts";
import { beginTurn, forgetRuns, freshSince, prepareTurn, usesSandbox } from "./running.ts";
import { collect } from "../administration/collecting.ts";
import type { Detail } from "../../protocol/model/secrecy.ts";
import { keepForUnheardHosts } from "../guests/hosts.ts";
import { sendSealedDetail } from "../guests/trimming.ts";
import { conclude, sendResult, abstain, notifyFinished } from "./signing-results.ts";

export const EVALUATION_TIMER_PREFIX = "evaluation/";
/** Takes the place of a task's id in the name of a timer. */
const QUICK_LANE = "quick-lane";
/** The maximum queue length at one evaluator. Beyond it the evaluator abstains, and the leader asks others. */
const QUEUE_MAX = 1024;
/** Sources up to this size take so little memory that all pending submissions fit into the queue. */
const SMALL_BYTES_MAX = 8 * 1024;
const TESTS_REPORTED_MAX = 2000;

/** Returns the submission inside an assignment, or an error code. */
export function openAssignment(m: Machine, body: Pick<Assignment, "submission" | "message">): Submission | string {
  const { message } = body;
  if (message.kind !== SUBMISSION_KIND || submissionIdOf(message) !== body.submission) return "other-submission";
  const opened = codec.decode(submissionShape, message.body, SUBMISSION_BYTES_MAX);
  if (opened === undefined) return "malformed-submission";
  return verifySubmission(cachingVerifierOf(m), m.contest, message) ? opened : "forged-submission";
}

/** A leader asks this node to judge. A repeated request gets the same result, and starts no second run. */
export function onAsked(m: Machine, live: Live, body: JudgingRequest, signer: NodeId): Validity {
  const { submission, attempt, session, cluster } = body;
  const task = { submission, attempt, session, cluster };
  const refusal = objectionToAsking(m, live, task, signer);
  if (refusal !== undefined) {
    if (refusal.code === "not-logged-yet") keepSummons(live, task, body, signer);
    return refusal;
  }

  // A task that this node has already judged, or is judging, only gets a new leader to answer to.
  const id = taskId(task);
  const done = live.evaluator.done.get(id);
  if (done !== undefined) {
    // If the clusters are drawn again, the result is revealed only to the leader that asked last.
    live.evaluator.done.set(id, { ...done, leader: signer });
    sendResult(m, live, done, signer);
    return ACCEPT;
  }
  const { running, queue, unsigned } = live.evaluator;
  const existing = running.get(id) ?? queue.get(id) ?? unsigned.get(id)?.job;
  if (existing !== undefined) {
    existing.leader = signer;
    return ACCEPT;
  }

  // A submission that has its verdict is run again only for a dispute.
  if (cluster !== DISPUTE_PANEL && live.ledger.submissions.get(submission)?.phase === "settled")
    return ignore("settled");
  const message = body.message ?? live.bodies.get(submission);
  const decoded = message && openAssignment(m, { submission, message });
  if (body.message !== undefined && typeof decoded === "string") return reject(decoded);
  if (message === undefined || typeof decoded !== "object") {
    // The leader counted on this node's own copy, which is missing or invalid.
    addToBatch(m, signer, "source-request", task);
    return ACCEPT;
  }
  // A cheater could show its source to the sage only for its first verdict, and hide it from a rejudging.
  if (live.uncollected.has(submission)) collect(m, live, [message]);
  // If this node already has the assignment in its log, that decides which tests are used.
  const assigned = live.ledger.submissions.get(submission)?.assignments[attempt - 1];
  if (assigned !== undefined && assigned.revision !== body.revision) return reject("other-revision");

  const job: EvaluationJob = {
    task,
    revision: body.revision,
    submission: decoded,
    submitter: message.signer,
    leader: signer,
    progressAt: m.now,
  };
  const queueMax = message.body.length <= SMALL_BYTES_MAX ? PENDING_MAX : QUEUE_MAX;
  if (queue.size + m.secrets.held.size >= queueMax) {
    abstain(m, job, "too many evaluations are queued on this node", true);
    return ACCEPT;
  }
  if (holdForKeys(m, live, id, job)) return ACCEPT;
  addJob(live, id, job);
  startNext(m, live);
  return ACCEPT;
}

/** Queues the jobs whose keys have come. One that has waited too long is queued too, and then abstains. */
export function resumeHeldJobs(m: Machine, live: Live): void {
  const released = releaseHeldJobs(m, live);
  for (const [id, job] of released) addJob(live, id, job);
  if (released.length > 0) startNext(m, live);
}

/** Why the signer may not ask this node for this task, or undefined if it may. */
function objectionToAsking(m: Machine, live: Live, task: Task, signer: NodeId): Validity | undefined {
  if (isReservedCluster(task.cluster)) return mayAskDirectly(m, live, task, signer);
  // A solver holds the keys, and its cluster's leader could otherwise have it run anything.
  if (task.cluster !== DISPUTE_PANEL && keepsSecrets(live.ledger)) return ignore("not-assigned");
  return task.cluster === DISPUTE_PANEL
    ? mayAskPanelMember(m, live, task, signer)
    : objectionInCluster(live, task, signer);
}

function objectionInCluster(live: Live, { session, cluster }: Task, signer: NodeId): Validity | undefined {
  const view = live.sessions.find((sessionView) => sessionView.session === session);
  if (view === undefined) return ignore("other-session");
  if (view.cluster !== cluster) return reject("not-my-cluster");
  return view.leaders.get(cluster)?.leader === signer ? undefined : ignore("not-the-leader");
}

/** Returns undefined if the central leader asks and the log puts this node on the dispute's panel, and else why not. */
export function mayAskPanelMember(m: Machine, live: Live, task: Task, signer: NodeId): Validity | undefined {
  if (live.leader?.leader !== signer) return ignore("not-the-leader");
  if (disputePanelIn(live, task)?.includes(m.self) === true) return undefined;
  const loggedAttempts = live.ledger.submissions.get(task.submission)?.assignments.length ?? 0;
  return ignore(loggedAttempts < task.attempt ? "not-logged-yet" : "no-juror");
}

/** In a rush, a judge gets whole lists of tasks before their block. Only a few may have large sources. */
const SUMMONS_MAX = 1024;
const LARGE_SUMMONS_MAX = 64;

/** A summons is a request that came before the block with its assignment. It is kept until that block arrives. */
function keepSummons(live: Live, task: Task, body: JudgingRequest, signer: NodeId): void {
  const { summons } = live.evaluator;
  summons.set(taskId(task), { signer, body });
  const large = hasLargeSource(body) ? [...summons].filter(([, each]) => hasLargeSource(each.body)) : [];
  const [oldest] = large.length > LARGE_SUMMONS_MAX ? large.map(([id]) => id) : summons.keys();
  if (oldest !== undefined && (large.length > LARGE_SUMMONS_MAX || summons.size > SUMMONS_MAX)) summons.delete(oldest);
}

function hasLargeSource({ message }: JudgingRequest): boolean {
  return message !== undefined && message.body.length > SMALL_BYTES_MAX;
}

/** When the log has a task, an evaluator that was asked earlier starts to judge. */
export function onTaskLogged(m: Machine, live: Live, submission: Hash, attempt: number): void {
  const id = `${submission}/${attempt}`;
  const summoned = live.evaluator.summons.get(id);
  if (summoned === undefined) return;
  live.evaluator.summons.delete(id);
  onAsked(m, live, summoned.body, summoned.signer);
}

function disputePanelIn(live: Live, { submission, attempt }: Task): readonly NodeId[] | undefined {
  const { jury: disputePanel } = live.ledger.disputes.open.get(submission) ?? {};
  return disputePanel?.attempt === attempt ? disputePanel.members : undefined;
}

/** Starts queued jobs while there are free slots. */
function startNext(m: Machine, live: Live): void {
  const { queue, running } = live.evaluator;
  // The machine could judge, but its owner has set its slots to 0.
  if (m.slots === 0 && m.config.capabilities.slots > 0) {
    for (const job of queue.values()) abstain(m, job, "this machine's owner has turned judging off", true);
    queue.clear();
  }

  for (let next = nextTurn(m, live); next !== undefined; next = nextTurn(m, live)) {
    const { id, job, turn } = next;
    live.evaluator.lastServed = job.submitter;
    queue.delete(id);
    // The result is a request for the sandbox, or an outcome (which has a `type`) if there is nothing to run.
    const request = mustAbstain(m, live, job.task, [job.submission.language])
      ? ({ type: "abstained", reason: OTHER_SANDBOX, busy: true } as const)
      : evaluationOf(m, live, id, job);
    if ("type" in request) {
      finish(m, live, id, job, request);
      continue;
    }

    const inTurn = turn === undefined ? request : { ...request, turn };
    prepareTurn(m, live, job, inTurn, freshSince(live, job.task));
    if (usesSandbox(job)) makeRoomForTask(m, live);
    running.set(id, job);
    if (job.task.cluster === PANEL && !m.secrets.isTicking) emit(m, { type: "panel-work-started" });
    beginTurn(m, job, inTurn);
    const isQuick = turn?.quickTestMs !== undefined;
    job.run = { spentMs: 0, wastedMs: 0, restarts: 0, ...job.run, turnAt: m.now, aliveAt: m.now, isQuick };
    setTimer(m, EVALUATION_TIMER_PREFIX + id, timeLeftMs(m, live, job));
    if (job.pause === undefined)
      notify(m, { type: "evaluation-started", submission: job.task.submission, attempt: job.task.attempt });
  }

  // The quick lane gives a waiting job a turn that is cut short if a test runs long.
  const opensInMs = quickLaneOpensInMs(m, live) ?? 0;
  if (opensInMs > 0) setTimer(m, EVALUATION_TIMER_PREFIX + QUICK_LANE, opensInMs);
}

/** Changes how many jobs run at a time. Jobs beyond the new number continue until the end of their turn. */
export function setSlots(m: Machine, slots: number): void {
  const { live } = m;
  m.slots = slots;
  if (live === null) return;
  fitIdleRuns(m, live, slots);
  startNext(m, live);
  emit(m, { type: "judge-room-changed" });
}

/** A job's turn has ended. It returns to the queue with a checkpoint, from which its next turn continues. */
export function onEvaluationPaused(m: Machine, live: Live, id: string, pause: JudgingPause): void {
  const job = live.evaluator.running.get(id);
  if (job?.run === undefined) return;
  live.evaluator.running.delete(id);
  clearTimer(m, EVALUATION_TIMER_PREFIX + id);

  // Once a job has had its first turn, a trusted judge has room for a new task.
  if (job.pause === undefined && isDecidedAlone(live.ledger, job.task.cluster)) {
    live.evaluator.madeRoomAt = m.now;
    emit(m, { type: "judge-room-changed" });
  }

  job.run.spentMs += Math.max(0, m.now - job.run.turnAt);
  const interruptions = (job.pause?.interruptions ?? 0) + Number(pause.isInterrupted);
  job.pause = { at: m.now, checkpoint: pause.checkpoint, usedMs: job.run.spentMs, interruptions };
  addJob(live, id, job);
  startNext(m, live);
}

/** Notes that the sandbox is alive, and passes the progress on at most once in `progressMs`. */
export function onEvaluationProgressed(
  m: Machine,
  live: Live,
  event: Extract<Event, { readonly type: "evaluation-progressed" }>,
): void {
  const job = live.evaluator.running.get(event.task);
  if (job?.run !== undefined) job.run.aliveAt = m.now;
  const idleRun = live.evaluator.idle.get(event.task);
  if (idleRun !== undefined) idleRun.aliveAt = m.now;

  if (job === undefined || m.now - job.progressAt < m.timing.progressMs) return;
  // A report after each hidden test would reveal its running time.
  if (keepsSecrets(live.ledger)) return;
  job.progressAt = m.now;
  // The leader must still hear that the judging continues.
  if (hidesTests(live.ledger)) send(m, job.leader, "progress", { ...job.task, done: 0, total: 1 });
  else
    sendAll(m, new Set([job.leader, job.submitter]), "progress", { ...job.task, done: event.done, total: event.total });
}

/**
 * A panel member tells the leader that it is still at work, on a timer that is independent of the tests. Returns
 * whether it has any such work.
 */
export function reportPanelWork(m: Machine, { evaluator }: Live): boolean {
  const paused = [...evaluator.paused.keys()].flatMap((id) => evaluator.queue.get(id) ?? []);
  const jobs = [...evaluator.running.values(), ...paused].filter(({ task }) => task.cluster === PANEL);
  for (const { leader, task } of jobs) send(m, leader, "progress", { ...task, done: 0, total: 0 });
  return jobs.length > 0;
}

export function onEvaluationFinished(m: Machine, live: Live, id: string, outcome: EvaluationOutcome): void {
  const job = live.evaluator.running.get(id);
  if (job === undefined) return;
  live.evaluator.running.delete(id);
  clearTimer(m, EVALUATION_TIMER_PREFIX + id);
  if (job.pause === undefined && isDecidedAlone(live.ledger, job.task.cluster)) live.evaluator.madeRoomAt = m.now;
  finish(m, live, id, job, outcome);
  startNext(m, live);
}

function finish(m: Machine, live: Live, id: string, job: EvaluationJob, outcome: EvaluationOutcome): void {
  if (outcome.type === "judged")
    conclude(m, live, id, { job, result: outcome.result, limits: outcome.limits, languages: outcome.languages ?? [] });
  else abstain(m, job, outcome.reason, outcome.busy);
}

/**
 * A run whose sandbox has been silent for too long is cancelled. It starts over, unless the silences of all its runs
 * add up to the limit, in which case this judge abstains.
 */
export function onEvaluationTimer(m: Machine, live: Live, id: string): void {
  if (id === QUICK_LANE) return startNext(m, live);
  const job = live.evaluator.running.get(id);
  if (job?.run === undefined) return;
  const leftMs = timeLeftMs(m, live, job);
  if (leftMs > 0) return setTimer(m, EVALUATION_TIMER_PREFIX + id, leftMs);

  m.effects.push({ type: "cancel-evaluation", task: id });
  job.run.spentMs += m.now - job.run.turnAt;
  if (silenceLeftMs(m, job) <= 0)
    return onEvaluationFinished(m, live, id, { type: "abstained", reason: "it took far too long", busy: true });

  job.run.wastedMs += m.now - job.run.aliveAt;
  job.run.restarts += 1;
  live.evaluator.running.delete(id);
  addJob(live, id, job);
  notifyFinished(m, job.task, "abstained", "the sandbox did not respond, so the evaluation starts over");
  startNext(m, live);
}

/** The log now confirms the assignment, so results that waited for it are signed. */
export function onAssignmentLogged(m: Machine, live: Live, submission: Hash, attempt: number): void {
  if (live.evaluator.summons.size > 0) onTaskLogged(m, live, submission, attempt);
  if (live.evaluator.unsigned.size === 0) return;
  const id = `${submission}/${attempt}`;
  const waiting = live.evaluator.unsigned.get(id);
  if (waiting === undefined) return;
  live.evaluator.unsigned.delete(id);
  conclude(m, live, id, waiting);
}

/**
 * Called when a submission is settled. It stops redundant work, and the first voter sends the details to the submitter.
 * `verdict` is null if there is no new one.
 */
export function onSettledAtEvaluator(
  m: Machine,
  live: Live,
  logged: LedgerSubmission,
  verdict: LedgerVerdict | null,
): void {
  const { queue, running, done, unsigned, revealed } = live.evaluator;
  // In a large contest, most verdicts belong to other clusters.
  if (queue.size + running.size + done.size + unsigned.size === 0) return;
  const submission = logged.id;
  for (let attempt = 1; attempt <= logged.assignments.length; attempt += 1) {
    const id = `${submission}/${attempt}`;
    live.evaluator.paused.delete(id);
    queue.delete(id);
    unsigned.delete(id);
    revealed.delete(id);
    if (running.delete(id)) {
      m.effects.push({ type: "cancel-evaluation", task: id });
      clearTimer(m, EVALUATION_TIMER_PREFIX + id);
    }

    const ownResult = done.get(id);
    done.delete(id);
    // If this node was outvoted, it asks for a panel to rerun the submission (§7).
    if (ownResult !== undefined && isOutvoted(logged, ownResult.statement)) {
      const { statement } = ownResult;
      challengeVerdict(m, live, logged, { statement, message: signed(m, RESULT_KIND, statement) });
    }
    if (ownResult === undefined || attempt !== verdict?.statement.attempt) continue;
    if (!sameFinding(verdict.statement, ownResult.statement)) forgetRuns(m);
    // Only the first judge that signed the verdict sends the details.
    if (verdict.voters[0] === m.self) sendDetail(m, live, logged, attempt, ownResult);
  }
  startNext(m, live);
}

function isOutvoted({ verdict }: LedgerSubmission, own: Statement): boolean {
  return own.cluster !== DISPUTE_PANEL && verdict !== null && !sameFinding(verdict.statement, own);
}

export function plainDetailOf(
  submission: Hash,
  attempt: number,
  { tests, compileLog }: Pick<JudgeResult, "tests" | "compileLog">,
): Detail {
  return {
    submission,
    attempt,
    tests: tests
      .slice(0, TESTS_REPORTED_MAX)
      .map(({ id, verdict, cost, memoryBytes }) => ({ id, verdict, cost, memoryBytes })),
    compileLog: compileLog.toWellFormed().slice(0, 16_384),
  };
}

/** Sends the submitter each test's result and the compiler's output, which the verdict only summarizes. */
export function sendDetail(
  m: Machine,
  live: Live,
  logged: LedgerSubmission,
  attempt: number,
  result: Pick<JudgeResult, "tests" | "compileLog">,
): void {
  const detail = plainDetailOf(logged.id, attempt, result);

  // If the details must stay secret, they are encrypted (`sealed`).
  const body = protectDetail(m, live, logged, detail);
  if (body.sealed === undefined) send(m, logged.submitter, "detail", body);
  else sendSealedDetail(m, logged.submitter, samplesOf(detail), body);
  // The node that serves a guest may not be known here yet, so a copy is kept.
  if (live.ledger.maps.guests.has(logged.submitter)) keepForUnheardHosts(m, body);
}
