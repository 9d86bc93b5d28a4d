/**
 * Notices an evaluator whose node answers while its sandbox does not (protocol.md §6.8). It cannot be told from a slow
 * one, so it keeps its task, and another machine is asked as well.
 */
import { isDecidedAlone } from "../../protocol/ledger/secrecy/route.ts";
import { costOf, firstGuess } from "../../protocol/ledger/state.ts";
import { type NodeId, PANEL } from "../../protocol/model/index.ts";
import type { CoordinatedTask, EvaluationJob, Live, Machine } from "../state.ts";

/** The log's average includes waiting, so after an outage it says nothing. It counts up to this many time limits. */
const TIME_LIMITS_MAX = 10;

/** Five seconds by default. Checking, and handing the task on, take up to another five. */
function slackMs({ timing }: Machine): number {
  return timing.evaluationSilentMs / 3;
}

type Kind = Parameters<typeof costOf>[1];

/** How long a judge may take before another one is asked. */
export function judgingTimeoutMs(m: Machine, { ledger, evaluator }: Live, task: Kind): number {
  const loggedMs = Math.min(costOf(ledger, task), TIME_LIMITS_MAX * firstGuess(ledger, task));
  return 2 * Math.max(loggedMs, evaluator.tookMs.get(`${task.problem}/${task.language}`) ?? 0) + slackMs(m);
}

/**
 * The log measures only clusters, so the leader times the trusted judges itself. Its estimate rises at once and falls
 * slowly, or busy judges would run every slow submission twice.
 */
export function noteJudgingTime({ evaluator: { tookMs } }: Live, { problem, language }: Kind, ms: number): void {
  const kind = `${problem}/${language}`;
  tookMs.set(kind, Math.max(ms, (3 * (tookMs.get(kind) ?? 0) + ms) / 4));
}

/** A member has finished a test or a task. */
export function noteWork(m: Machine, { evaluator }: Live, member: NodeId): void {
  evaluator.workedAt.set(member, m.now);
  evaluator.hung.delete(member);
}

function owing({ asked, commitments, abstained }: CoordinatedTask): readonly NodeId[] {
  return [...asked.keys()].filter((member) => !commitments.has(member) && !abstained.has(member));
}

/** A cluster's member that works on other tasks has this one in its queue. A panel's member reports no tests. */
function silentMs(m: Machine, { evaluator }: Live, { asked, task }: CoordinatedTask, member: NodeId): number {
  const workedAt = task.cluster === PANEL ? 0 : (evaluator.workedAt.get(member) ?? 0);
  return m.now - Math.max(asked.get(member)?.askedAt ?? m.now, workedAt);
}

/** A marked member is still asked, but no task waits for it until it shows work again. */
export function markHungMembers(m: Machine, live: Live, held: CoordinatedTask): void {
  const timeoutMs = judgingTimeoutMs(m, live, held.submission);
  for (const member of owing(held)) if (silentMs(m, live, held, member) >= timeoutMs) live.evaluator.hung.add(member);
}

/** Whether only hung members are left, although another member has judged the same task in less than half the time. */
export function isStalled(m: Machine, live: Live, held: CoordinatedTask): boolean {
  const { certificate, fastestMs, commitments, quorum } = held;
  if (certificate !== null || fastestMs === null || commitments.size >= quorum) return false;
  const isHung = (member: NodeId): boolean =>
    live.evaluator.hung.has(member) && silentMs(m, live, held, member) >= 2 * fastestMs + slackMs(m) / 2;
  return owing(held).length > 0 && owing(held).every(isHung);
}

/** How long the job's sandbox may be silent before the evaluator abstains, counting the runs that were started over. */
export function silenceLeftMs(m: Machine, { run }: EvaluationJob): number {
  const { aliveAt = m.now, wastedMs = 0 } = run ?? {};
  return aliveAt + m.timing.evaluationMaxMs - wastedMs - m.now;
}

/**
 * How much longer an evaluator waits for its own sandbox. Only silence counts: one test can take hours if its limit is
 * long, and the sandbox reports meanwhile that it runs. A trusted judge may be the only one, so it starts a silent
 * run over. That throws work away, so it waits long enough for a first compilation, and twice as long each time.
 */
export function timeLeftMs(m: Machine, live: Live, job: EvaluationJob): number {
  const { aliveAt = m.now, restarts = 0 } = job.run ?? {};
  const leftMs = silenceLeftMs(m, job);
  if (!isDecidedAlone(live.ledger, job.task.cluster)) return Math.max(0, leftMs);
  const silenceMs = (judgingTimeoutMs(m, live, job.submission) + m.timing.assignmentMs) * 2 ** restarts;
  return Math.max(0, Math.min(leftMs, aliveAt + silenceMs - m.now));
}
