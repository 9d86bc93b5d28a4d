/**
 * The leader of the assigned cluster: asks members, gathers equal results, makes the verdict certificate (protocol.md
 * §6.4–6.6).
 */
import {
  abstention,
  type Assignment,
  type assignments,
  type BodyOf,
  codec,
  type commitment,
  COMMITMENT_SET_KIND,
  commitmentOf,
  type CommitmentSet,
  DISPUTE_PANEL,
  equalBytes,
  type NodeId,
  PANEL,
  RESULT_KIND,
  rule,
  type SignedMessage,
  type Statement,
  statement,
  type Submission,
  type Task,
  type VerdictCertificate,
} from "../../protocol/model/index.ts";
import { teamOf } from "../../protocol/ledger/clusters/history.ts";
import { challengeVerdict } from "../disputes/challenge.ts";
import { electorsOf, isQuarantined } from "../../protocol/ledger/disputes/quarantine.ts";
import { reportTrial } from "../disputes/trial.ts";
import { sameFinding } from "../../protocol/ledger/disputes/finding.ts";
import type { DisputePanel } from "../../protocol/ledger/disputes/state.ts";
import { clearTimer, forward, buggify, notify, send, sendAll, setTimer } from "../effects.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { CoordinatedTask, Live, Machine, SessionView, SignedStatement } from "../state.ts";
import { accuse } from "../evidence/accusation.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import { largestAgreement } from "./agreement.ts";
import { openAssignment } from "./evaluator.ts";
import { isStalled, markHungMembers, noteWork } from "./hung-judges.ts";
import { failureReason } from "./no-verdict-reason.ts";
import { dropDeputyTask, deputiesOf } from "./deputy.ts";
import { areFarBehind, hedgeAfterMs, markOutpaced, noteCommitted, slownessOf } from "./slow-judges.ts";
import { askingOrder, canJudge, taskId } from "./task.ts";
import { queueWaitMs } from "../submissions/retries.ts";
import { slackMs } from "../line.ts";

export const TASK_TIMER_PREFIX = "task/";
export const HEDGE_TIMER_PREFIX = "hedge/";
/**
 * The maximum number of tasks at one cluster leader. The central leader spreads them, so more would indicate a fault.
 */
const TASKS_MAX = 20_000;
/** How often a leader checks a waiting task within its timeout. */
const CHECKS_PER_TIMEOUT = 4;

/** A rejected assignment does not affect the others. */
export function onAssignments(
  m: Machine,
  live: Live,
  body: codec.ShapeOf<typeof assignments>,
  signer: NodeId,
): Validity {
  const answers = body.assignments.map((each) => onAssigned(m, live, each, signer));
  const [first = ACCEPT] = answers;
  return (
    answers.find((each) => each.outcome === "reject") ?? answers.find((each) => each.outcome === "accept") ?? first
  );
}

function onAssigned(m: Machine, live: Live, body: Assignment, signer: NodeId): Validity {
  const { submission, attempt, session, cluster } = body;
  const task = { submission, attempt, session, cluster };
  const view = live.sessions.find((each) => each.session === session);
  if (view === undefined) return ignore("other-session");
  if (view.cluster !== cluster || view.leaders.get(cluster)?.leader !== m.self) return ignore("not-leading");
  if (signer !== live.leader?.leader) return ignore("not-the-central-leader");
  const id = taskId(task);
  const known = live.tasks.get(id);
  // A late joiner may have entered the cluster since. If so, it is asked too.
  const isRefilled = known?.certificate === null && known.members.join() !== view.members.join();
  if (known !== undefined && !isRefilled) {
    if (known.certificate !== null) sendVerdict(m, live, known.certificate);
    return ACCEPT;
  }
  if (live.ledger.submissions.get(submission)?.phase === "settled") return ignore("settled");
  if (live.tasks.size >= TASKS_MAX) return ignore("too-many-tasks");
  const opened = openAssignment(m, body);
  if (typeof opened === "string") return reject(opened);
  begin(m, live, view, task, body, opened);
  return ACCEPT;
}

function begin(
  m: Machine,
  live: Live,
  view: SessionView,
  task: Task,
  { message, revision }: Assignment,
  submission: Submission,
): void {
  const order = membersToAsk(live, view, task, message.signer);
  const held: CoordinatedTask = {
    task,
    revision,
    message,
    submission,
    members: view.members,
    quorum: majorityOf(view.members.length),
    // The submitter's own result would not count: it is never asked.
    order: order.filter((member) => teamOf(live.ledger.maps, member) !== message.signer),
    ...emptyProgress(),
  };
  live.tasks.set(taskId(task), held);
  const majority = majorityOf(view.members.length);
  const usual = Math.max(majority, live.basis.manifest.redundancy ?? majority);
  const first = buggify(m, "ask-everybody") ? view.members.length : usual;
  askMore(m, live, held, first, false);
  askProbationers(m, live, held);
  setTimer(m, TASK_TIMER_PREFIX + taskId(task), m.timing.evaluationSilentMs / CHECKS_PER_TIMEOUT);
}

export const membersToAsk = rule((_live: Live, view: SessionView, task: Task, submitter: NodeId): readonly NodeId[] => {
  return askingOrder(view, task, submitter);
});

function emptyProgress(): Pick<
  CoordinatedTask,
  "asked" | "fastestMs" | "commitments" | "results" | "abstained" | "noVerdictReason" | "certificate" | "retries"
> {
  return {
    asked: new Map(),
    fastestMs: null,
    commitments: new Map(),
    results: new Map(),
    abstained: new Map(),
    noVerdictReason: "",
    certificate: null,
    retries: 0,
  };
}

/** At the central leader, asks all members of a dispute panel at once (§7). */
export function coordinateMembers(
  m: Machine,
  live: Live,
  body: Assignment,
  disputePanel: Pick<DisputePanel, "members" | "quorum">,
  asked = disputePanel.members.length,
): void {
  const { submission: of, attempt, session, cluster, revision, message } = body;
  const task = { submission: of, attempt, session, cluster };
  const submission = openAssignment(m, body);
  if (typeof submission === "string" || live.tasks.size >= TASKS_MAX) return;
  const { members, quorum } = disputePanel;
  const held = { task, revision, message, submission, members, quorum, order: members, ...emptyProgress() };
  live.tasks.set(taskId(task), held);
  askMore(m, live, held, asked, false);
  setTimer(m, TASK_TIMER_PREFIX + taskId(task), m.timing.evaluationSilentMs / CHECKS_PER_TIMEOUT);
}

/** The members whose results count. In a dispute panel, all do. */
function electorsIn(live: Live, { task, members, message }: CoordinatedTask): readonly NodeId[] {
  if (task.cluster === DISPUTE_PANEL) return members;
  return electorsOf(live.ledger, task.submission, task.attempt, members, message.signer);
}

/** Quarantined members judge too, so that they can prove themselves (§9). */
function askProbationers(m: Machine, live: Live, held: CoordinatedTask): void {
  const electors = electorsIn(live, held);
  const tried = held.order.filter(
    (member) =>
      isQuarantined(live.ledger, member) &&
      !electors.includes(member) &&
      canJudge(live, member, held.submission.language),
  );
  if (tried.length > 0) ask(m, held, tried);
}

function ask(m: Machine, held: CoordinatedTask, members: readonly NodeId[]): void {
  for (const member of members) held.asked.set(member, { askedAt: m.now, heardAt: m.now });
  sendAll(m, members, "ask", { ...held.task, revision: held.revision, message: held.message });
}

/** A member that departed after the assignment may be at work on the task, and finishes it. */
function departedBefore({ ledger }: Live, { submission, attempt }: Task, member: NodeId): boolean {
  const departedAt = ledger.attendance.departed.get(member);
  if (departedAt === undefined) return false;
  const assigned = ledger.submissions.get(submission)?.assignments[attempt - 1];
  return assigned === undefined || departedAt <= assigned.index;
}

function askMore(m: Machine, live: Live, held: CoordinatedTask, count: number, escalated: boolean): void {
  const electors = electorsIn(live, held);
  const able = held.order.filter(
    (member) => electors.includes(member) && canJudge(live, member, held.submission.language),
  );
  const isLast = (member: NodeId): boolean =>
    live.suspects.has(member) || live.ledger.excluded.has(member) || departedBefore(live, held.task, member);
  const rankOf = (member: NodeId): number => (isLast(member) ? Number.MAX_SAFE_INTEGER : slownessOf(m, live, member));
  const fresh = able
    .sort((a, b) => rankOf(a) - rankOf(b))
    .filter((member) => !held.asked.has(member))
    .slice(0, count);
  if (fresh.length === 0) return;
  ask(m, held, fresh);
  const { submission, attempt } = held.task;
  if (escalated) notify(m, { type: "escalated", submission, attempt, asked: held.asked.size });
}

/** An evaluator is done, and its result is still secret. Commitments after the freeze never count. */
export function onCommitment(
  m: Machine,
  live: Live,
  body: codec.ShapeOf<typeof commitment>,
  signer: NodeId,
  signature: Uint8Array,
): Validity {
  const held = live.tasks.get(taskId(body));
  if (held === undefined || held.certificate !== null) return ignore("unknown-task");
  if (body.session !== held.task.session || body.cluster !== held.task.cluster) return reject("other-task");
  const asked = held.asked.get(signer);
  if (asked === undefined) return ignore("not-asked");
  asked.heardAt = m.now;
  const known = held.commitments.get(signer);
  if (known?.frozen === true) {
    // The evaluator lost the set, or has restarted.
    sendSet(m, live, held, [signer]);
    return ACCEPT;
  }
  held.commitments.set(signer, { commitment: body.commitment, signature, frozen: false });
  held.abstained.delete(signer);
  const tookMs = m.now - asked.askedAt;
  held.fastestMs ??= tookMs;
  noteWork(m, live, signer);
  noteCommitted(live, held, signer, tookMs);
  if (held.allowedMs === undefined && live.tasks.size < LONG_QUEUE) {
    held.allowedMs = hedgeAfterMs(m, held, tookMs);
    if (held.allowedMs !== undefined) setTimer(m, HEDGE_TIMER_PREFIX + taskId(body), held.allowedMs - tookMs);
    markOutpaced(m, live, held);
  }
  advance(m, live, held);
  return ACCEPT;
}

export function onHedgeTimer(m: Machine, live: Live, id: string): void {
  const held = live.tasks.get(id);
  if (held?.allowedMs === undefined || live.tasks.size >= LONG_QUEUE) return;
  markOutpaced(m, live, held);
  advance(m, live, held);
  // The checks become rarer, because a task that lacks its majority may wait for minutes.
  const waitedMs = m.now - Math.max(...[...held.asked.values()].map(({ askedAt }) => askedAt));
  if (held.certificate === null) setTimer(m, HEDGE_TIMER_PREFIX + id, Math.max(held.allowedMs, waitedMs) / 4);
}

/** A reveal. The signature was checked: it goes into the certificate. */
export function onResult(m: Machine, live: Live, body: Statement, message: SignedMessage): Validity {
  const { signer, signature } = message;
  const held = live.tasks.get(taskId(body));
  if (held === undefined) return ignore("unknown-task");
  if (body.session !== held.task.session || body.cluster !== held.task.cluster) return reject("other-task");
  const before = held.results.get(signer);
  if (before !== undefined) {
    const again = resultMessage(signer, before);
    if (!equalBytes(again.body, message.body)) accuse(m, live, "double-result", signer, [again, message]);
    return ignore("known");
  }
  const committed = held.commitments.get(signer);
  if (committed?.frozen !== true) return ignore("not-committed");
  if (committed.commitment !== commitmentOf(message)) return reject("other-than-committed");
  held.results.set(signer, { statement: body, signature });
  const { submission, attempt, verdict, digest } = body;
  notify(m, { type: "result-received", submission, attempt, evaluator: signer, verdict, digest });
  // A result that is too late to count may still contradict the verdict (§7).
  advance(m, live, held);
  return ACCEPT;
}

function resultMessage(signer: NodeId, { statement: value, signature }: SignedStatement): SignedMessage {
  return { kind: RESULT_KIND, signer, body: codec.encode(statement, value), signature };
}

/** Also forwards the abstention, with a short reason, to the central leader. */
export function onAbstention(
  m: Machine,
  live: Live,
  body: codec.ShapeOf<typeof abstention>,
  signer: NodeId,
  message: SignedMessage,
): Validity {
  const held = live.tasks.get(taskId(body));
  if (held === undefined || !held.asked.has(signer)) return ignore("unknown-task");
  if (!held.commitments.has(signer)) held.abstained.set(signer, body.reason);
  advance(m, live, held);
  reportNoVerdictReason(m, live, held);
  if (live.leader !== null && live.leader.leader !== m.self) forward(m, live.leader.leader, message);
  return ACCEPT;
}

export function onTaskProgress(m: Machine, live: Live, body: BodyOf<"progress">, signer: NodeId): void {
  const asked = live.tasks.get(taskId(body))?.asked.get(signer);
  if (asked === undefined) return;
  asked.heardAt = m.now;
  // A panel member reports on a timer, whatever its sandbox does.
  if (body.total > 0) noteWork(m, live, signer);
}

/**
 * Certifies a verdict when enough agree, freezes when enough have committed, and asks more members when neither is
 * possible.
 */
function advance(m: Machine, live: Live, held: CoordinatedTask): void {
  if (held.certificate !== null) return;
  const needed = held.quorum;
  const electors = electorsIn(live, held);
  const counted = [...held.results].filter(([member]) => electors.includes(member));
  const agreed = largestAgreement(counted);
  if (agreed.length >= needed) {
    conclude(m, live, held, agreed);
    return;
  }
  const isOut = (member: NodeId): boolean => isLate(m, live, member, held.asked.get(member)?.heardAt ?? m.now);
  let fresh = 0;
  let unrevealed = 0;
  let working = 0;
  let slow = 0;
  for (const [member, { isOutpaced }] of held.asked) {
    if (!electors.includes(member)) continue;
    const committed = held.commitments.get(member);
    if (committed === undefined) {
      if (held.abstained.has(member) || isOut(member) || live.evaluator.hung.has(member)) continue;
      if (isOutpaced === true) slow += 1;
      else working += 1;
    } else if (!committed.frozen) fresh += 1;
    else if (!held.results.has(member) && !isOut(member)) unrevealed += 1;
  }
  const possible = agreed.length + unrevealed + fresh;
  // A spare is not waited for if the slow judge answers first.
  const isHedged = [...held.asked.values()].some(({ isOutpaced }) => isOutpaced === true);
  if (fresh > 0 && (working === 0 || isHedged) && possible >= needed) freeze(m, live, held);
  else if (possible + working < needed) {
    const asked = held.asked.size;
    askMore(m, live, held, needed - possible - working, slow === 0);
    // No one is left to break a tie, or to stand in for a slow judge.
    const needsHelp = slow === 0 ? agreed.length < counted.length : areFarBehind(m, live, held);
    if (held.asked.size === asked && needsHelp) reportStalled(m, live, held);
  }
}

/** Asks the central leader to let the organizer's machines judge a cluster's task. */
function reportStalled(m: Machine, { leader }: Live, { task }: CoordinatedTask): void {
  if (task.cluster < DISPUTE_PANEL && leader !== null) send(m, leader.leader, "stalled", task);
}

/** From now on only these commitments count, and their evaluators may reveal their results. */
function freeze(m: Machine, live: Live, held: CoordinatedTask): void {
  for (const [member, committed] of held.commitments) {
    committed.frozen = true;
    const asked = held.asked.get(member);
    if (asked !== undefined) asked.heardAt = m.now;
  }
  const view = live.sessions.find((each) => each.session === held.task.session);
  const deputies = view === undefined ? [] : deputiesOf(view, held.task, m.self);
  sendSet(m, live, held, new Set([...held.commitments.keys(), ...deputies]));
}

function sendSet(m: Machine, _live: Live, held: CoordinatedTask, to: Iterable<NodeId>): void {
  sendAll(m, to, COMMITMENT_SET_KIND, frozenSet(held));
}

function frozenSet(held: CoordinatedTask): CommitmentSet {
  const commitments = [...held.commitments]
    .filter(([, committed]) => committed.frozen)
    .map(([evaluator, { commitment: value, signature }]) => ({ evaluator, commitment: value, signature }));
  return { ...held.task, commitments };
}

function conclude(
  m: Machine,
  live: Live,
  held: CoordinatedTask,
  agreed: readonly (readonly [NodeId, SignedStatement])[],
): void {
  const [first] = agreed;
  if (first === undefined) return;
  const votes = agreed.map(([evaluator, { signature }]) => ({ evaluator, signature }));
  held.certificate = { statement: first[1].statement, votes };
  sendVerdict(m, live, held.certificate);
  setTimer(m, TASK_TIMER_PREFIX + taskId(held.task), verdictRetryMs(m, 0));
}

function verdictRetryMs(m: Machine, retries: number): number {
  return (
    Math.min(m.timing.retryMaxMs, Math.max(m.timing.retryMinMs, queueWaitMs(m)) * 2 ** Math.min(retries, 10)) +
    slackMs(m)
  );
}

function sendVerdict(m: Machine, live: Live, certificate: VerdictCertificate): void {
  if (live.leader !== null) send(m, live.leader.leader, "verdict", certificate);
}

/**
 * Reports to the central leader why there is no verdict, so that a dead letter carries the reason. Only changes are
 * sent.
 */
function reportNoVerdictReason(m: Machine, live: Live, held: CoordinatedTask): void {
  const reason = failureReason(held);
  const isBusy = isStillJudged(live, held);
  const report = reason === "" ? "" : `${reason}/${isBusy}`;
  if (held.certificate !== null || held.task.cluster === DISPUTE_PANEL || report === held.noVerdictReason) return;
  held.noVerdictReason = report;
  if (live.leader !== null)
    send(m, live.leader.leader, "hindrance", { ...held.task, reason, ...(isBusy ? { busy: true } : {}) });
}

export const isStillJudged = rule(({ suspects }: Live, { asked, commitments, abstained }: CoordinatedTask): boolean => {
  return [...asked.keys()].some(
    (member) => !commitments.has(member) && !abstained.has(member) && !suspects.has(member),
  );
});

/** Skips late members, and resends a finished verdict until it is in the log. */
export function onTaskTimer(m: Machine, live: Live, id: string): void {
  const held = live.tasks.get(id);
  if (held === undefined) return;
  held.retries += 1;
  if (held.certificate !== null) {
    sendVerdict(m, live, held.certificate);
    setTimer(m, TASK_TIMER_PREFIX + id, verdictRetryMs(m, held.retries));
    return;
  }
  if ((held.task.cluster === DISPUTE_PANEL || held.task.cluster === PANEL) && live.leader?.leader !== m.self) {
    // Panel members answer only the central leader, and the next leader asks them again.
    live.tasks.delete(id);
    return;
  }
  remindLate(m, live, held);
  markHungMembers(m, live, held);
  advance(m, live, held);
  if (isStalled(m, live, held)) reportStalled(m, live, held);
  reportNoVerdictReason(m, live, held);
  setTimer(m, TASK_TIMER_PREFIX + id, m.timing.evaluationSilentMs / CHECKS_PER_TIMEOUT);
}

/** They may have lost the assignment or the commitment set. */
function remindLate(m: Machine, live: Live, held: CoordinatedTask): void {
  // Behind a long queue, the first reminder waits for a whole timeout, and the intervals double.
  const timeouts = held.retries / CHECKS_PER_TIMEOUT;
  if (live.tasks.size >= LONG_QUEUE && (timeouts < 1 || !Number.isInteger(Math.log2(timeouts)))) return;
  for (const [member, asked] of held.asked) {
    if (held.results.has(member) || held.abstained.has(member)) continue;
    if (m.now - asked.heardAt < m.timing.evaluationSilentMs / CHECKS_PER_TIMEOUT) continue;
    if (held.commitments.get(member)?.frozen === true) sendSet(m, live, held, [member]);
    else if (!held.commitments.has(member)) {
      const { task, revision, message } = held;
      send(m, member, "ask", { ...task, revision, message });
    }
  }
}

function isLate(m: Machine, live: Live, member: NodeId, heardAt: number): boolean {
  if (live.suspects.has(member)) return true;
  return m.now - heardAt >= m.timing.evaluationSilentMs && !isWorkingOffQueue(m, live, member);
}

/** With this many tasks every member has a queue, and asking further members would only add work. */
const LONG_QUEUE = 64;

function isWorkingOffQueue(m: Machine, { tasks, evaluator }: Live, member: NodeId): boolean {
  return tasks.size >= LONG_QUEUE && m.now - (evaluator.workedAt.get(member) ?? 0) < m.timing.evaluationSilentMs;
}

/** Gives a dead member's tasks to others at once. */
export function onMemberDied(m: Machine, live: Live, member: NodeId): void {
  for (const held of live.tasks.values()) {
    if (held.certificate === null && held.asked.has(member) && !held.results.has(member)) advance(m, live, held);
  }
}

/** Called when the verdict is in the log. Dissenting evaluators' signed results are kept as evidence. */
export function dropTask(m: Machine, live: Live, submission: LedgerSubmission): void {
  if (live.tasks.size + live.deputyTasks.size === 0) return;
  for (let attempt = 1; attempt <= submission.assignments.length; attempt += 1) {
    const id = `${submission.id}/${attempt}`;
    const held = live.tasks.get(id);
    for (const [signer, result] of held?.results ?? []) {
      const isOnProbation = live.ledger.quarantine.trials.has(signer);
      // The result almost always agrees with the verdict.
      if (!isOnProbation && submission.verdict !== null && sameFinding(submission.verdict.statement, result.statement))
        continue;
      const message = resultMessage(signer, result);
      challengeVerdict(m, live, submission, { ...result, message });
      if (held !== undefined) reportTrial(m, live, frozenSet(held), message);
    }
    if (live.tasks.delete(id)) clearTimer(m, TASK_TIMER_PREFIX + id);
    dropDeputyTask(m, live, id);
  }
}
