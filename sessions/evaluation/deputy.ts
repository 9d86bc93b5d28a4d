/**
 * Two members stand by for their leader. An evaluator whose result has not led to a verdict in time reveals it to them
 * too, and they publish the verdict (protocol.md §6.6).
 */
import type { NodeId, Task } from "../../protocol/model/index.ts";
import { electorsOf } from "../../protocol/ledger/disputes/quarantine.ts";
import { addToBatch } from "../batching/lists.ts";
import { clearTimer, buggify, setTimer } from "../effects.ts";
import type { Live, Machine, SessionView, SignedStatement, DeputyTask } from "../state.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { askingOrder, taskId } from "./task.ts";
import { largestAgreement } from "./agreement.ts";
import { votingRuleFor } from "./study-voting.ts";
import { logShowsRush } from "../submissions/rush.ts";
import { slackMs } from "../line.ts";

export const DEPUTY_TIMER_PREFIX = "deputy/";
export const LATE_VERDICTS_TIMER = "late-verdicts";
const DEPUTIES = 2;
/** Beyond this the oldest task is dropped. The leader and the other deputy still have it. */
const DEPUTY_TASKS_MAX = 2048;
/** In a rush the leader's verdict is most likely in a queue, where two more copies would only join it. */
const RUSH_FACTOR = 5;

function deputyMs(m: Machine, live: Live): number {
  return m.timing.standbyMs * (logShowsRush(m, live) ? RUSH_FACTOR : 1) + slackMs(m);
}

/** The deputies are the last two members to be asked, because they are the least likely to be judging the task. */
function deputiesOf(view: SessionView, task: Task, leader: NodeId): readonly NodeId[] {
  return askingOrder(view, task)
    .filter((member) => member !== leader)
    .slice(-DEPUTIES);
}

/** At an evaluator that has revealed a result. One timer serves all of them. */
export function awaitVerdict(m: Machine, live: Live, id: string): void {
  const { revealed } = live.evaluator;
  if (revealed.size === 0) setTimer(m, LATE_VERDICTS_TIMER, deputyMs(m, live));
  if (!revealed.has(id)) revealed.set(id, m.now);
  if (buggify(m, "deputy-at-once")) revealToDeputies(m, live, id);
}

export function onLateVerdictsTimer(m: Machine, live: Live): void {
  const { revealed } = live.evaluator;
  for (const [id, at] of revealed) {
    const leftMs = at + deputyMs(m, live) - m.now;
    if (leftMs > 0) return setTimer(m, LATE_VERDICTS_TIMER, leftMs);
    revealed.delete(id);
    revealToDeputies(m, live, id);
  }
}

function revealToDeputies(m: Machine, live: Live, id: string): void {
  const done = live.evaluator.done.get(id);
  const view = live.sessions.find(({ session }) => session === done?.statement.session);
  if (done === undefined || view === undefined) return;
  for (const deputy of deputiesOf(view, done.statement, done.leader)) addToBatch(m, deputy, "results", done);
}

function deputyTask(m: Machine, live: Live, view: SessionView, task: Task): DeputyTask {
  const id = taskId(task);
  let held = live.deputyTasks.get(id);
  if (held === undefined) {
    const [oldest] = live.deputyTasks.keys();
    if (live.deputyTasks.size >= DEPUTY_TASKS_MAX && oldest !== undefined) dropDeputyTask(m, live, oldest);
    held = { task, members: view.members, results: new Map(), retries: 0 };
    live.deputyTasks.set(id, held);
    setTimer(m, DEPUTY_TIMER_PREFIX + id, deputyMs(m, live));
  }
  return held;
}

/** Returns whether this node takes the result as a deputy. The signature was checked. */
export function onDeputyResult(m: Machine, live: Live, result: SignedStatement, signer: NodeId): boolean {
  const { submission, attempt, session, cluster } = result.statement;
  const view = live.sessions.find((each) => each.session === session);
  if (view?.cluster !== cluster || !view.members.includes(signer)) return false;
  const logged = live.ledger.submissions.get(submission);
  if (logged?.phase === "settled") return false;
  const held = deputyTask(m, live, view, { submission, attempt, session, cluster });
  if (held.results.has(signer)) return true;
  held.results.set(signer, result);
  publishVerdict(m, live, held, logged?.submitter);
  return true;
}

/** A deputy resends the verdict until it is logged. */
export function onDeputyTimer(m: Machine, live: Live, id: string): void {
  const held = live.deputyTasks.get(id);
  if (held === undefined) return;
  held.retries += 1;
  const submission = live.ledger.submissions.get(held.task.submission);
  if (submission?.phase === "settled" || held.retries > RETRIES_MAX) {
    dropDeputyTask(m, live, id);
    return;
  }
  publishVerdict(m, live, held, submission?.submitter);
  setTimer(m, DEPUTY_TIMER_PREFIX + id, deputyMs(m, live) * 2 ** Math.min(held.retries, 5));
}

const RETRIES_MAX = 12;

function publishVerdict(m: Machine, live: Live, held: DeputyTask, submitter: NodeId | undefined): void {
  // A study's voting rule may want more than a majority, and only the leader knows how the vote went.
  if (live.leader === null || votingRuleFor(live, held.task) !== undefined) return;
  const { submission, attempt } = held.task;
  const electors = electorsOf(live.ledger, submission, attempt, held.members, submitter ?? ("" as NodeId));
  const revealed = [...held.results].filter(([evaluator]) => electors.includes(evaluator));
  const agreed = largestAgreement(revealed);
  const [first] = agreed;
  if (first === undefined || agreed.length < majorityOf(held.members.length)) return;
  const votes = agreed.map(([evaluator, { signature }]) => ({ evaluator, signature }));
  addToBatch(m, live.leader.leader, "verdict", { statement: first[1].statement, votes });
}

export function dropDeputyTask(m: Machine, live: Live, id: string): void {
  if (live.deputyTasks.delete(id)) clearTimer(m, DEPUTY_TIMER_PREFIX + id);
}
