/**
 * The central leader's queue for trusted judges. Judges report what they hold, and the leader gives each as many tasks
 * as it can run, plus one. Long tasks leave room for new ones, which the judge tries in its quick lane. In a rush, a
 * judge also gets as many as it has lately finished, so that its tasks and verdicts travel in batches.
 * A task for which no judge is online waits without using up an attempt.
 */
import {
  type BodyOf,
  type Instant,
  DISPUTE_PANEL,
  type NodeId,
  type SignedMessage,
  type Task,
  TRUSTED,
  type VerdictCertificate,
} from "../../protocol/model/index.ts";
import { JUDGE_TASKS_MAX } from "../../protocol/model/messages/secrecy.ts";
import { isTrustedJudge, keepsSecrets } from "../../protocol/ledger/secrecy/judges.ts";
import { isDecidedAlone } from "../../protocol/ledger/secrecy/route.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { addToBatch } from "../batching/lists.ts";
import { enqueue } from "../council/leading.ts";
import { isBusy, notify, send } from "../effects.ts";
import { placementFor } from "../evaluation/fallback.ts";
import { judgingTimeoutMs, noteJudgingTime, noteWork } from "../evaluation/hung-judges.ts";
import { lookAgainMs } from "../evaluation/shortage.ts";
import { submissionIn, taskId } from "../evaluation/task.ts";
import { heavySubmitters } from "../evaluation/turns.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { canJudge, type Judge, onlineJudges } from "./online-judges.ts";
import type { JudgeQueue, QueuedTask } from "./state.ts";
import { WaitingLine } from "./waiting-line.ts";
import { markHung, noteJudgeAbstained } from "../evaluation/changes.ts";

/** The most submitters that are told at a time why they wait. */
const WARNED_MAX = 256;
/** Tasks behind this many that no free judge can take wait for `watchJudges`, which looks at the whole line. */
const SKIPS_MAX = 64;
/** Longer than the cycles in which a verdict reaches a busy leader and the next task reaches the judge. */
const ROUND_TRIP_MS = 1000;

interface Awaited {
  readonly id: string;
  readonly task: Task;
  readonly submission: LedgerSubmission;
}

function queueOf(m: Machine, { leading }: Live): JudgeQueue | null {
  if (leading?.status !== "active") m.secrets.queue = null;
  else if (m.secrets.queue?.term !== leading.term) {
    // Judges get one `deadMs` to report to the new leader before submitters are warned.
    const warnedAt = (m.now + m.timing.deadMs - lookAgainMs(m)) as Instant;
    m.secrets.queue = {
      term: leading.term,
      tasks: new Map(),
      line: new WaitingLine(),
      verdictTimes: new Map(),
      warnedAt,
    };
    // Tasks that an earlier leader handed out would otherwise be judged twice, and hold up new ones.
    for (const [judge, { tasks }] of m.secrets.judges)
      for (const { submission, attempt } of tasks) hold(m.secrets.queue, `${submission}/${attempt}`, judge, m.now);
  }
  return m.secrets.queue;
}

/** The submission's current task, if a trusted judge must decide it and no verdict is on its way into the log. */
function awaitedOf({ ledger, leading }: Live, submission: LedgerSubmission): Awaited | undefined {
  const { id, assignments, phase } = submission;
  const last = assignments.at(-1);
  if (last === undefined || !isDecidedAlone(ledger, last.cluster) || leading?.settling.has(id) === true)
    return undefined;
  const attempt = assignments.length;
  const isOpen =
    last.cluster === DISPUTE_PANEL ? ledger.disputes.open.get(id)?.jury?.attempt === attempt : phase === "assigned";
  const task = { submission: id, attempt, session: last.session, cluster: last.cluster };
  return isOpen ? { id: taskId(task), task, submission } : undefined;
}

function awaitedTasks(live: Live): readonly Awaited[] {
  const { pending, disputes } = live.ledger;
  const disputed = [...disputes.open.values()].map(({ submission }) => submission);
  return [...new Set([...pending.values(), ...disputed])].flatMap((submission) => awaitedOf(live, submission) ?? []);
}

function canTake(judge: Judge, { submission, task }: Awaited): boolean {
  const isOnPanel = submission.assignments[task.attempt - 1]?.jury?.includes(judge[0]) ?? true;
  return isOnPanel && canJudge(judge, submission);
}

function isUntried({ tasks }: JudgeQueue, judge: Judge, awaited: Awaited): boolean {
  const held = tasks.get(awaited.id);
  return canTake(judge, awaited) && held?.declined.has(judge[0]) !== true && held?.overdue.has(judge[0]) !== true;
}

/** A task that takes too long is offered to the other judges too. Its judge is asked last until it finishes one. */
function reofferOverdueTasks(m: Machine, live: Live, queue: JudgeQueue): void {
  for (const [id, held] of queue.tasks) {
    const submission = live.ledger.submissions.get(submissionIn(id));
    if (held.judge === null || submission === undefined) continue;
    if (m.now - held.askedAt < judgingTimeoutMs(m, live, submission)) continue;
    markHung(live, held.judge);
    held.overdue.set(held.judge, held.askedAt);
    held.judge = null;
  }
}

/** Forgets finished tasks, takes tasks away from offline judges, and counts what each judge holds. */
function loadsOf(live: Live, queue: JudgeQueue, judges: readonly Judge[]): Map<NodeId, number> {
  const loads = new Map(judges.map(([node]) => [node, 0]));
  for (const [id, held] of queue.tasks) {
    const submission = live.ledger.submissions.get(submissionIn(id));
    const load = held.judge === null ? undefined : loads.get(held.judge);
    if (submission === undefined || awaitedOf(live, submission)?.id !== id) {
      queue.tasks.delete(id);
      continue;
    }
    if (held.judge === null || load === undefined) held.judge = null;
    else loads.set(held.judge, load + 1);
    if (held.judge === null) lineUp(live, queue, submission);
    for (const node of held.overdue.keys()) if (loads.has(node)) loads.set(node, (loads.get(node) ?? 0) + 1);
  }
  return loads;
}

function longTasksOf({ tasks }: JudgeQueue): Map<NodeId, number> {
  const counts = new Map<NodeId, number>();
  for (const { isLong, judge, overdue } of tasks.values()) {
    if (!isLong) continue;
    for (const node of [judge ?? [], ...overdue.keys()].flat()) counts.set(node, (counts.get(node) ?? 0) + 1);
  }
  return counts;
}

function submittersOfLongTasks({ ledger }: Live, { tasks }: JudgeQueue): readonly NodeId[] {
  const long = [...tasks].filter(([, { isLong }]) => isLong);
  return long.flatMap(([id]) => ledger.submissions.get(submissionIn(id))?.submitter ?? []);
}

function isBackgroundTask({ ledger }: Live, { task }: Awaited): boolean {
  return task.cluster === DISPUTE_PANEL || ledger.administration.inWork.has(task.submission);
}

/** When the judge's verdicts of the last round trip arrived. Older ones are dropped. */
function recentVerdicts({ now }: Machine, { verdictTimes }: JudgeQueue, judge: NodeId): Instant[] {
  const times = verdictTimes.get(judge) ?? [];
  verdictTimes.set(judge, times);
  while (times.length > JUDGE_TASKS_MAX || Math.abs(now - (times[0] ?? now)) >= ROUND_TRIP_MS) times.shift();
  return times;
}

/** Gives waiting tasks to judges that have room. */
export function feedJudges(m: Machine, live: Live, skipsMax = SKIPS_MAX): void {
  const queue = queueOf(m, live);
  const judges = queue === null ? [] : onlineJudges(m, live);
  if (queue === null || judges.length === 0) return;
  const loads = loadsOf(live, queue, judges);
  const { hung } = live.evaluator;
  const loadOf = ([node]: Judge): number => loads.get(node) ?? 0;
  const longTasks = longTasksOf(queue);
  const hasSlot = (judge: Judge): boolean => loadOf(judge) <= judge[1].slots;
  const limitOf = ([node, { slots }]: Judge): number =>
    slots + 1 + (longTasks.get(node) ?? 0) + (isBusy(m) ? recentVerdicts(m, queue, node).length : 0);
  const limits = new Map(judges.map((judge) => [judge, Math.min(JUDGE_TASKS_MAX, limitOf(judge))]));
  const withRoom = (): Judge[] =>
    judges
      .filter((judge) => loadOf(judge) < (limits.get(judge) ?? 0))
      .sort(
        (a, b) => Number(hung.has(a[0])) - Number(hung.has(b[0])) || loadOf(a) / a[1].slots - loadOf(b) / b[1].slots,
      );
  for (;;) {
    const next = nextTask(live, queue, withRoom(), hasSlot, skipsMax);
    if (next === undefined) return;
    const { id, task, submission, judge, message } = next;
    hold(queue, id, judge[0], m.now);
    loads.set(judge[0], loadOf(judge) + 1);
    queue.line.serve(submission.id, submission.submitter);
    const revision = submission.assignments[task.attempt - 1]?.revision ?? 0;
    addToBatch(m, judge[0], "ask", { ...task, revision, message });
  }
}

/** The first task in the line that one of these judges can take. */
function nextTask(
  live: Live,
  queue: JudgeQueue,
  free: readonly Judge[],
  hasSlot: (judge: Judge) => boolean,
  skipsMax: number,
): (Awaited & { readonly judge: Judge; readonly message: SignedMessage }) | undefined {
  if (free.length === 0) return undefined;
  let skipped = 0;
  const heavy = heavySubmitters(submittersOfLongTasks(live, queue));
  // Their tasks must not use up the skips, or everyone behind them would wait.
  for (const id of queue.line.candidates(free.some(hasSlot) ? new Set() : heavy)) {
    const submission = live.ledger.submissions.get(id);
    const awaited = submission && awaitedOf(live, submission);
    if (awaited === undefined || queue.tasks.get(awaited.id)?.judge != null) {
      queue.line.remove(id);
      continue;
    }
    const message = live.bodies.get(id);
    // Otherwise every busy judge would end up with a copy of each long task, or with a whole rejudging.
    const isLong = queue.tasks.get(awaited.id)?.isLong === true;
    const needsSlot = isLong || isBackgroundTask(live, awaited) || heavy.has(awaited.submission.submitter);
    const able = free.filter((judge) => isUntried(queue, judge, awaited) && (!needsSlot || hasSlot(judge)));
    // A dispute goes to another machine than the one that judged, if there is one.
    const judge = able.find(([node]) => submission?.verdict?.voters.includes(node) !== true) ?? able[0];
    if (message !== undefined && judge !== undefined) return { ...awaited, judge, message };
    // Overdue tasks head the line while their judge still holds them, and there are only as many as judges hold.
    if ((queue.tasks.get(awaited.id)?.overdue.size ?? 0) === 0) skipped += 1;
    if (skipped >= skipsMax) break;
  }
  return undefined;
}

/** Puts a submission in the line, if it waits for a trusted judge. */
export function lineUp(live: Live, queue: JudgeQueue | null, submission: LedgerSubmission): void {
  const awaited = queue === null ? undefined : awaitedOf(live, submission);
  if (queue === null || awaited === undefined) return;
  const held = queue.tasks.get(awaited.id);
  if (held?.judge != null) return;
  const priority = (held?.overdue.size ?? 0) > 0 ? "overdue" : "live";
  queue.line.add(submission.id, submission.submitter, isBackgroundTask(live, awaited) ? "background" : priority);
}

function hold({ tasks }: JudgeQueue, id: string, judge: NodeId | null, askedAt: Instant): QueuedTask {
  const held = {
    declined: new Set<NodeId>(),
    overdue: new Map<NodeId, Instant>(),
    isGivenUp: false,
    isLong: false,
    ...tasks.get(id),
    judge,
    askedAt,
  };
  tasks.set(id, held);
  return held;
}

/** Forgets the judges that have fallen silent. */
export function expireJudges(m: Machine, live: Live): void {
  const online = new Map(onlineJudges(m, live));
  if (online.size === m.secrets.judges.size) return;
  for (const node of m.secrets.judges.keys()) if (!online.has(node)) m.secrets.judges.delete(node);
  reportJudges(m, live);
}

function reportJudges(m: Machine, { ledger }: Live): void {
  if (keepsSecrets(ledger) && ledger.administration.seats.isHolder(m.self)) notify(m, { type: "judges-changed" });
}

export function onJudgeStatus(
  m: Machine,
  live: Live,
  { tasks, ...report }: BodyOf<"judge-status">,
  signer: NodeId,
): Validity {
  if (!isTrustedJudge(live.ledger, signer)) return ignore("not-a-judge");
  if (!m.secrets.judges.has(signer)) reportJudges(m, live);
  m.secrets.judges.set(signer, { ...report, tasks, at: m.now });
  const queue = queueOf(m, live);
  if (queue === null) return ACCEPT;
  const inHand = new Set(tasks.map(({ submission, attempt }) => `${submission}/${attempt}`));
  // The request or the verdict was lost, or the judge has restarted.
  for (const [id, held] of queue.tasks) {
    if (inHand.has(id)) continue;
    if (held.judge === signer && m.now - held.askedAt > m.timing.deadMs) held.judge = null;
    // A judge that is stopping offers no languages, and returns what it has not begun.
    if (held.judge === signer && report.languages.length === 0) held.judge = null;
    held.overdue.delete(signer);
  }
  // An earlier leader handed these out.
  for (const id of inHand) if (!queue.tasks.has(id)) hold(queue, id, signer, m.now);
  for (const { submission, attempt, long } of tasks) {
    const held = queue.tasks.get(`${submission}/${attempt}`);
    if (held !== undefined && long === true) held.isLong = true;
  }
  feedJudges(m, live);
  return ACCEPT;
}

/** Called with a verdict that the leader has accepted. */
export function onJudgeFinished(m: Machine, live: Live, { statement, votes: [vote] }: VerdictCertificate): void {
  const { queue } = m.secrets;
  const held = queue?.tasks.get(taskId(statement));
  const submission = live.ledger.submissions.get(statement.submission);
  if (queue === null || held === undefined || submission === undefined || vote === undefined) return;
  recentVerdicts(m, queue, vote.evaluator).push(m.now);
  const askedAt = held.judge === vote.evaluator ? held.askedAt : held.overdue.get(vote.evaluator);
  noteWork(m, live, vote.evaluator);
  if (askedAt !== undefined) noteJudgingTime(live, submission, m.now - askedAt);
}

/** Returns whether the abstention was about a task of this queue. */
export function onJudgeAbstained(m: Machine, live: Live, body: BodyOf<"abstention">, signer: NodeId): boolean {
  const held = queueOf(m, live)?.tasks.get(taskId(body));
  if (held === undefined || (held.judge !== signer && !held.overdue.delete(signer))) return false;
  if (held.judge === signer) held.judge = null;
  held.declined.add(signer);
  if (live.leading !== null) noteJudgeAbstained(live.leading, body.submission, body.reason, body.busy === true);
  feedJudges(m, live);
  return true;
}

/** Runs every second or so. Returns whether any task is left. */
export function watchJudges(m: Machine, live: Live): boolean {
  const queue = queueOf(m, live);
  if (queue === null) return false;
  reofferOverdueTasks(m, live, queue);
  // A new term, a merge or a void verdict brings tasks without an assignment.
  const all = awaitedTasks(live);
  for (const { submission } of all) lineUp(live, queue, submission);
  feedJudges(m, live, Number.POSITIVE_INFINITY);
  const judges = onlineJudges(m, live);
  const awaited = all.filter(({ task }) => task.cluster === TRUSTED);
  const unserved: Awaited[] = [];
  for (const each of awaited) {
    const able = judges.filter((judge) => canTake(judge, each));
    const declined = queue.tasks.get(each.id)?.declined;
    const assignedAt = each.submission.assignments.at(-1)?.at ?? m.now;
    if (able.length === 0) unserved.push(each);
    const mayRecover = able.length === 0 || !haveClustersDeclined(live, each.submission);
    if (mayRecover && m.now - assignedAt < m.timing.evaluationSilentMs) continue;
    // Without an able judge a task waits, unless the clusters may take it.
    const isHopeless =
      able.length === 0
        ? !keepsSecrets(live.ledger) || placementFor(m, live, each.submission, m.now).cluster !== TRUSTED
        : able.every(([node]) => declined?.has(node) === true);
    if (isHopeless) giveUp(m, live, queue, each);
  }
  if (m.now - queue.warnedAt >= lookAgainMs(m)) {
    queue.warnedAt = m.now;
    for (const { submission } of unserved.slice(0, WARNED_MAX))
      send(m, submission.submitter, "shortage", { submission: submission.id, there: 0, needed: 1, trusted: true });
  }
  return awaited.length > 0;
}

/** The fault is then the submission's or the problem's, so a judge that declines it too needs no time to recover. */
function haveClustersDeclined({ leading }: Live, { id, assignments }: LedgerSubmission): boolean {
  const abstained = leading?.abstained.get(id);
  return abstained?.attempt === assignments.length - 1 && abstained.moved && !abstained.isBusy;
}

function giveUp(m: Machine, live: Live, queue: JudgeQueue, { id, submission }: Awaited): void {
  const held = queue.tasks.get(id) ?? hold(queue, id, null, m.now);
  if (held.isGivenUp && m.now - held.askedAt < m.timing.evaluationSilentMs) return;
  held.isGivenUp = true;
  held.askedAt = m.now;
  enqueue(m, live, { type: "assign", id: submission.id });
}
