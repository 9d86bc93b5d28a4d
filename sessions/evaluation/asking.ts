/** Which members a task's leader asks to judge, and when it stops waiting for one (protocol.md §6.4). */
import { DISPUTE_PANEL, type NodeId, type Task } from "../../protocol/model/index.ts";
import { electorsOf, isQuarantined } from "../../protocol/ledger/disputes/quarantine.ts";
import { addToBatch } from "../batching/lists.ts";
import { notify } from "../effects.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { CoordinatedTask, Live, Machine, SessionView } from "../state.ts";
import { slownessOf } from "./slow-judges.ts";
import { askingOrder, canJudge, taskId } from "./task.ts";

/** With this many tasks every member has a queue, and asking further members would only add work. */
export const LONG_QUEUE = 64;

export function membersToAsk(view: SessionView, task: Task, submitter: NodeId): readonly NodeId[] {
  return askingOrder(view, task, submitter);
}

/** The members whose results count. In a dispute panel, all do. */
export function electorsIn(live: Live, { task, members, message }: CoordinatedTask): readonly NodeId[] {
  if (task.cluster === DISPUTE_PANEL) return members;
  return electorsOf(live.ledger, task.submission, task.attempt, members, message.signer);
}

/** Quarantined members judge too, so that they can prove themselves (§9). */
export function askProbationers(m: Machine, live: Live, held: CoordinatedTask): void {
  const electors = electorsIn(live, held);
  const tried = held.order.filter(
    (member) =>
      isQuarantined(live.ledger, member) &&
      !electors.includes(member) &&
      canJudge(live, member, held.submission.language),
  );
  if (tried.length > 0) ask(m, live, held, tried);
}

export function ask(m: Machine, live: Live, held: CoordinatedTask, members: readonly NodeId[]): void {
  for (const member of members) {
    const isSourceOmitted = hasSource(m, live, held.task, member);
    held.asked.set(member, { askedAt: m.now, heardAt: m.now, isSourceOmitted });
    if (isSourceOmitted) addToBatch(m, member, "ask", { ...held.task, revision: held.revision });
    else askWithSource(m, held, member);
  }
}

/** The council got the submission with its receipt. By a later attempt, it may have changed or dropped the source. */
function hasSource(m: Machine, { bodies, ledger }: Live, { submission, attempt }: Task, member: NodeId): boolean {
  return member === m.self ? bodies.has(submission) : attempt === 1 && ledger.council.includes(member);
}

export function askWithSource(m: Machine, { task, revision, message }: CoordinatedTask, member: NodeId): void {
  addToBatch(m, member, "ask", { ...task, revision, message });
}

/** A member gets only the source that was left out of its own request, and only once. */
export function onSourceRequest(m: Machine, live: Live, task: Task, signer: NodeId): Validity {
  const held = live.tasks.get(taskId(task));
  const asked = held?.asked.get(signer);
  if (held === undefined || asked?.isSourceOmitted !== true) return ignore("not-asked");
  asked.isSourceOmitted = false;
  askWithSource(m, held, signer);
  return ACCEPT;
}

/** A member that departed after the assignment may be at work on the task, and finishes it. */
function departedBefore({ ledger }: Live, { submission, attempt }: Task, member: NodeId): boolean {
  const departedAt = ledger.attendance.departed.get(member);
  if (departedAt === undefined) return false;
  const assigned = ledger.submissions.get(submission)?.assignments[attempt - 1];
  return assigned === undefined || departedAt <= assigned.index;
}

export function askMore(m: Machine, live: Live, held: CoordinatedTask, count: number, escalated: boolean): void {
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
  ask(m, live, held, fresh);
  const { submission, attempt } = held.task;
  if (escalated) notify(m, { type: "escalated", submission, attempt, asked: held.asked.size });
}

export function isLate(m: Machine, live: Live, member: NodeId, heardAt: number): boolean {
  if (live.suspects.has(member)) return true;
  return m.now - heardAt >= m.timing.evaluationSilentMs && !isWorkingOffQueue(m, live, member);
}

function isWorkingOffQueue(m: Machine, { tasks, evaluator }: Live, member: NodeId): boolean {
  return tasks.size >= LONG_QUEUE && m.now - (evaluator.workedAt.get(member) ?? 0) < m.timing.evaluationSilentMs;
}
