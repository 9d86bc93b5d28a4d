/**
 * A judge, or evaluator: it runs the tasks that its cluster's leader asks for, a bounded number at a time, and signs
 * the results (protocol.md §6.5). A task is one attempt to judge a submission, and a job is a task in this judge's
 * queue. A long job runs in turns, and pauses between them. A judge that cannot give a result abstains.
 *
 * A result is signed only once the log confirms the assignment. The leader first gets a commitment, which is a hash of
 * the signed result, so that no judge can copy another's. Besides clusters there are the organizer's trusted judges,
 * who decide alone, and panels, which are drawn for one submission and asked by the central leader.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known. Read `rule(f)` as
 * `f`: it only lets older contests replace the function.
 */
import {
  type Assignment,
  codec,
  COMMITMENT_KIND,
  commitmentOf,
  DISPUTE_PANEL,
  equalBytes,
  type EvaluationOutcome,
  type Event,
  type Hash,
  type JudgeResult,
  type NodeId,
  PANEL,
  parseHash,
  rule,
  type SignedMessage,
  type Statement,
  type Submission,
  submission as submissionShape,
  SUBMISSION_BYTES_MAX,
  SUBMISSION_KIND,
  submissionIdOf,
  type Task,
  verifyMessage,
} from "../../protocol/model/index.ts";
import { challengeVerdict } from "../disputes/challenge.ts";
import type { LedgerSubmission, LedgerVerdict } from "../../protocol/ledger/submission.ts";
import { taskId } from "./task.ts";
import { clearTimer, emit, isBusy, notify, openCycle, send, sendAll, setTimer } from "../effects.ts";
import type { EvaluationDone, EvaluationJob, Live, Machine } from "../state.ts";
import { ACCEPT, ignore, reject, cachingVerifierOf, type Validity } from "../routing.ts";
import { isDecidedAlone, isReservedCluster } from "../../protocol/ledger/secrecy/route.ts";
import {
  evaluationOf,
  mayAskDirectly,
  protectDetail,
  samplesOf,
  NO_KEY,
  protectStatement,
  publicReason,
  hidesTests,
} from "../secrecy/judging.ts";
import type { UnsignedResult } from "./state.ts";
import { keepsSecrets } from "../../protocol/ledger/secrecy/judges.ts";
import { hashIn } from "../../protocol/ledger/forks.ts";
import { silenceLeftMs, timeLeftMs } from "./hung-judges.ts";
import { signResults } from "./signing.ts";
import { statementOf } from "./statement.ts";
import { addJob } from "./task-order.ts";
import { nextTurn, quickLaneOpensInMs } from "./turns.ts";
import type { JudgingPause } from "../../protocol/model/judging-turn.ts";
import { mustAbstain, OTHER_SANDBOX, profileField } from "../upgrades/own-sandbox.ts";
import { PENDING_MAX } from "../submissions/admissible.ts";
import { makeRoomForTask, stopIdleRun } from "./idle.ts";
import { FALSE_RECEIPT, matchesReceipt } from "./false-receipt.ts";
import { collect } from "../administration/collecting.ts";
import { keepForUnheardHosts } from "../guests/hosts.ts";
import { sendSealedDetail } from "../guests/trimming.ts";

export const EVALUATION_TIMER_PREFIX = "evaluation/";
/** Takes the place of a task's id in the name of a timer. */
const QUICK_LANE = "quick-lane";
/** The maximum queue length at one evaluator. Beyond it the evaluator abstains, and the leader asks others. */
const QUEUE_MAX = 1024;
/** Sources up to this size take so little memory that all pending submissions fit into the queue. */
const SMALL_BYTES_MAX = 8 * 1024;
/** The number of results that are kept for the submitter, and for a new leader that asks again. */
const DONE_MAX = 4096;
const TESTS_REPORTED_MAX = 2000;

/** Returns the submission inside an assignment, or an error code. */
export function openAssignment(m: Machine, body: Assignment): Submission | string {
  const { message } = body;
  if (message.kind !== SUBMISSION_KIND || submissionIdOf(message) !== body.submission) return "other-submission";
  const opened = codec.decode(submissionShape, message.body, SUBMISSION_BYTES_MAX);
  if (opened === undefined) return "malformed-submission";
  return verifyMessage(cachingVerifierOf(m), m.contest, message) ? opened : "forged-submission";
}

/** A leader asks this node to judge. A repeated request gets the same result, and starts no second run. */
export function onAsked(m: Machine, live: Live, body: Assignment, signer: NodeId): Validity {
  const { submission, attempt, session, cluster } = body;
  const task = { submission, attempt, session, cluster };
  const refusal = objectionToAsking(m, live, task, signer);
  if (refusal !== undefined) {
    if (refusal.code === "not-logged-yet") keepSummons(live, task, body, signer);
    return refusal;
  }

  const id = taskId(task);
  const done = live.evaluator.done.get(id);
  if (done !== undefined) {
    // If the clusters are drawn again, the result is revealed only to the leader that asked last.
    live.evaluator.done.set(id, { ...done, leader: signer });
    sendResult(m, live, done, signer);
    return ACCEPT;
  }
  const existing =
    live.evaluator.running.get(id) ?? live.evaluator.queue.get(id) ?? live.evaluator.finished.get(id)?.job;
  if (existing !== undefined) {
    existing.leader = signer;
    return ACCEPT;
  }

  if (cluster !== DISPUTE_PANEL && live.ledger.submissions.get(submission)?.phase === "settled")
    return ignore("settled");
  const decoded = openAssignment(m, body);
  if (typeof decoded === "string") return reject(decoded);
  // A cheater could show its source to the sage only for its first verdict, and hide it from a rejudging.
  if (live.uncollected.has(submission)) collect(m, live, [body.message]);
  // If this node already has the assignment in its log, that decides which tests are used.
  const assigned = live.ledger.submissions.get(submission)?.assignments[attempt - 1];
  if (assigned !== undefined && assigned.revision !== body.revision) return reject("other-revision");

  const job: EvaluationJob = {
    task,
    revision: body.revision,
    submission: decoded,
    submitter: body.message.signer,
    leader: signer,
    progressAt: m.now,
  };
  const queueMax = body.message.body.length <= SMALL_BYTES_MAX ? PENDING_MAX : QUEUE_MAX;
  if (live.evaluator.queue.size >= queueMax) {
    abstain(m, job, "too many evaluations are queued on this node", true);
    return ACCEPT;
  }
  addJob(live, id, job);
  startNext(m, live);
  return ACCEPT;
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

const SUMMONS_MAX = 64;

/** A summons is a request that came before the block with its assignment. It is kept until that block arrives. */
function keepSummons(live: Live, task: Task, body: Assignment, signer: NodeId): void {
  const { summons } = live.evaluator;
  const [oldest] = summons.keys();
  if (summons.size >= SUMMONS_MAX && oldest !== undefined) summons.delete(oldest);
  summons.set(taskId(task), { signer, body });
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
  if (m.slots === 0 && m.config.capabilities.slots > 0) {
    for (const job of queue.values()) abstain(m, job, "this machine's owner has turned judging off", true);
    queue.clear();
  }

  for (let next = nextTurn(m, live); next !== undefined; next = nextTurn(m, live)) {
    const { id, job, turn } = next;
    live.evaluator.lastServed = job.submitter;
    queue.delete(id);
    const request = mustAbstain(m, live, job.task, [job.submission.language])
      ? ({ type: "abstained", reason: OTHER_SANDBOX, busy: true } as const)
      : evaluationOf(m, live, id, job);
    if ("type" in request) {
      finish(m, live, id, job, request);
      continue;
    }

    makeRoomForTask(m, live);
    running.set(id, job);
    if (job.task.cluster === PANEL && !m.secrets.isTicking) emit(m, { type: "panel-work-started" });
    m.effects.push({ type: "evaluate", request: turn === undefined ? request : { ...request, turn } });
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

/** Evaluations beyond the new number continue until the end of their turn. */
export function setSlots(m: Machine, slots: number): void {
  const { live } = m;
  m.slots = slots;
  if (live === null) return;
  const { idle, running } = live.evaluator;
  for (const task of [...idle.keys()].slice(Math.max(0, slots - running.size))) stopIdleRun(m, live, task);
  startNext(m, live);
  emit(m, { type: "judge-room-changed" });
}

export function onEvaluationPaused(m: Machine, live: Live, id: string, pause: JudgingPause): void {
  const job = live.evaluator.running.get(id);
  if (job?.run === undefined) return;
  live.evaluator.running.delete(id);
  clearTimer(m, EVALUATION_TIMER_PREFIX + id);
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

/** A panel member tells the leader that it is still at work, on a timer that is independent of the tests. */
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

/** A run is overdue, so it is cancelled. It starts over if the sandbox was silent, and else this judge abstains. */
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

function conclude(m: Machine, live: Live, id: string, judged: UnsignedResult): void {
  live.evaluator.finished.set(id, judged);
  if (signsAfterCycle(m, live, judged.job.task)) openCycle(m);
  else signFinished(m, live);
}

/** A busy node signs many results at once. A trusted judge does not, since its next task follows this verdict. */
export const signsAfterCycle = rule((m: Machine, { ledger }: Live, { cluster }: Task): boolean => {
  return isBusy(m) && !isDecidedAlone(ledger, cluster);
});

/** Signs the finished results together, and commits to them. */
export function signFinished(m: Machine, live: Live): void {
  const { finished, done } = live.evaluator;
  const ready = [...finished].flatMap(([id, judged]) => {
    const statement = statementToSign(m, live, id, judged);
    return statement === undefined ? [] : [{ id, judged, statement }];
  });
  finished.clear();

  const messages = signResults(
    m,
    live,
    ready.map(({ statement }) => statement),
  );
  for (const [index, { id, judged, statement }] of ready.entries()) {
    const fresh = messages[index] as SignedMessage;
    // If the task was judged twice, the leader may have frozen the commitment to the first signature.
    const earlier = done.get(id)?.message;
    const message = earlier !== undefined && equalBytes(earlier.body, fresh.body) ? earlier : fresh;
    const { job, result } = judged;
    rememberDone(live, id, { message, statement }, job, result);
    notifyFinished(m, job.task, result.verdict, null);
    sendResult(m, live, { message, statement }, job.leader);
  }
}

/** Returns undefined if this node abstains, or has to wait for the log. */
export const statementToSign = rule(
  (m: Machine, live: Live, id: string, judged: UnsignedResult): Statement | undefined => {
    const { job, result, limits, languages } = judged;
    const digest = parseHash(result.digest);
    // A judge error is this machine's fault and not the contestant's, so the machine abstains.
    if (result.verdict === "JE" || digest === undefined) {
      abstain(m, job, digest === undefined ? "the sandbox gave no digest" : "the judge could not decide");
      return undefined;
    }
    const logged = live.ledger.submissions.get(job.task.submission);
    const assigned = logged?.assignments[job.task.attempt - 1];
    if (logged === undefined || assigned === undefined) {
      postpone(live, id, judged);
      return undefined;
    }
    if (!matchesReceipt(m, logged, job.submitter, job.submission)) {
      abstain(m, job, FALSE_RECEIPT);
      return undefined;
    }
    // A leader that names other test data or another task than the log could make an honest evaluator sign a wrong
    // result.
    if (!isAssigned(job, assigned)) {
      abstain(m, job, "the log assigns another task");
      return undefined;
    }

    const { language } = job.submission;
    if (mustAbstain(m, live, job.task, [language, ...languages])) {
      abstain(m, job, OTHER_SANDBOX, true);
      return undefined;
    }
    const statement = {
      ...statementOf(job.task, result, digest, live.basis.manifest.deterministic),
      ...profileField(m, live, job.task, language, languages),
    };
    const protectedStatement = protectStatement(m, live, withAssigningBlock(live, statement, assigned), limits);
    if (protectedStatement === undefined) abstain(m, job, NO_KEY);
    return protectedStatement;
  },
);

/** After a fork, the same task can be assigned again with other tests. The block tells the two results apart. */
export const withAssigningBlock = rule(
  ({ ledger, chain }: Live, statement: Statement, { index }: LoggedAssignment): Statement => {
    const block = hashIn(ledger.history, index, chain.committed.head);
    return block === undefined ? statement : { ...statement, block };
  },
);

type LoggedAssignment = LedgerSubmission["assignments"][number];

function isAssigned({ task, revision }: EvaluationJob, assigned: LoggedAssignment): boolean {
  return assigned.session === task.session && assigned.cluster === task.cluster && assigned.revision === revision;
}

/** Waits for the block with the assignment to arrive. */
function postpone(live: Live, id: string, waiting: UnsignedResult): void {
  const { unsigned } = live.evaluator;
  const [oldest] = unsigned.keys();
  if (unsigned.size >= DONE_MAX && oldest !== undefined) unsigned.delete(oldest);
  unsigned.set(id, waiting);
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

/** An evaluator first sends only a commitment (protocol.md §6.5). A trusted judge's signature is the certificate. */
function sendResult(m: Machine, live: Live, done: Pick<EvaluationDone, "message" | "statement">, leader: NodeId): void {
  const { message, statement } = done;
  const { submission, attempt, session, cluster } = statement;
  if (isDecidedAlone(live.ledger, cluster)) {
    const votes = [{ evaluator: m.self, signature: message.signature }];
    send(m, live.leader?.leader ?? leader, "verdict", { statement, votes });
  } else send(m, leader, COMMITMENT_KIND, { submission, attempt, session, cluster, commitment: commitmentOf(message) });
}

function rememberDone(
  live: Live,
  id: string,
  signedResult: Pick<EvaluationDone, "message" | "statement">,
  job: EvaluationJob,
  result: JudgeResult,
): void {
  const { done } = live.evaluator;
  const [oldest] = done.keys();
  if (done.size >= DONE_MAX && oldest !== undefined) done.delete(oldest);
  const { submitter, leader } = job;
  done.set(id, { ...signedResult, submitter, leader, tests: result.tests, compileLog: result.compileLog });
}

export const abstain = rule((m: Machine, job: EvaluationJob, reason: string, isOverloaded: boolean = false): void => {
  const busy = isOverloaded ? ({ busy: true } as const) : {};
  notifyFinished(m, job.task, "abstained", reason);
  send(m, job.leader, "abstention", { ...job.task, reason: publicReason(m, reason).slice(0, 300), ...busy });
});

function notifyFinished(
  m: Machine,
  task: Task,
  verdict: JudgeResult["verdict"] | "abstained",
  reason: string | null,
): void {
  const { submission, attempt } = task;
  notify(m, { type: "evaluation-finished", submission, attempt, verdict, reason });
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
  const { queue, running, done, unsigned, finished } = live.evaluator;
  // In a large contest, most verdicts belong to other clusters.
  if (queue.size + running.size + done.size + unsigned.size + finished.size === 0) return;
  const submission = logged.id;
  for (let attempt = 1; attempt <= logged.assignments.length; attempt += 1) {
    const id = `${submission}/${attempt}`;
    live.evaluator.paused.delete(id);
    queue.delete(id);
    unsigned.delete(id);
    finished.delete(id);
    if (running.delete(id)) {
      m.effects.push({ type: "cancel-evaluation", task: id });
      clearTimer(m, EVALUATION_TIMER_PREFIX + id);
    }

    const ownResult = done.get(id);
    done.delete(id);
    // If this node was outvoted, it asks for a panel to rerun the submission (§7).
    if (ownResult !== undefined && ownResult.statement.cluster !== DISPUTE_PANEL)
      challengeVerdict(m, live, logged, ownResult);
    if (ownResult !== undefined && attempt === verdict?.statement.attempt && verdict.voters[0] === m.self)
      sendDetail(m, live, logged, attempt, ownResult);
  }
  startNext(m, live);
}

/** Sends the submitter each test's result and the compiler's output, which the verdict only summarizes. */
export function sendDetail(
  m: Machine,
  live: Live,
  logged: LedgerSubmission,
  attempt: number,
  { tests, compileLog }: Pick<JudgeResult, "tests" | "compileLog">,
): void {
  const detail = {
    submission: logged.id,
    attempt,
    tests: tests
      .slice(0, TESTS_REPORTED_MAX)
      .map(({ id, verdict, cost, memoryBytes }) => ({ id, verdict, cost, memoryBytes })),
    compileLog: compileLog.toWellFormed().slice(0, 16_384),
  };
  const body = protectDetail(m, live, logged, detail);
  if (body.sealed === undefined) send(m, logged.submitter, "detail", body);
  else sendSealedDetail(m, logged.submitter, samplesOf(detail), body);
  if (live.ledger.maps.guests.has(logged.submitter)) keepForUnheardHosts(m, body);
}
