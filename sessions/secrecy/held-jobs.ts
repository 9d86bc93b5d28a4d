/** A solver's job waits outside the queue until its grant and the key of the tests are here. It takes no slot. */
import { PANEL, type TaskId } from "../../protocol/model/index.ts";
import { assignedSolvers } from "../../protocol/ledger/secrecy/grants.ts";
import { testsAt } from "../../protocol/ledger/secrecy/tests.ts";
import { isBusy, setTimer } from "../effects.ts";
import type { EvaluationJob, Live, Machine } from "../state.ts";
import { grantFor, requestGrants } from "./grants.ts";
import { requestKeys } from "./key-exchange.ts";
import { testsKeyFor } from "./keyring.ts";

export const HELD_JOBS_TIMER = "held-jobs";
/** The timer's interval is `deadMs` divided by this: 100 ms by default. */
const TICKS_PER_DEAD = 25;
/** In a rush a late grant is probably in a queue, and requests with their sources would only make that longer. */
const BUSY_SLOWER = 5;
/** A job asks after 2, 4, 8, … ticks. It gives up after these, which is 25 s by default. */
const TICKS_MAX = 256;

function lacksGrant(m: Machine, { task, submitter, submission }: EvaluationJob): boolean {
  return grantFor(m, task.submission, submitter, submission) === undefined;
}

function lacksTests(m: Machine, { ledger }: Live, { submission: { problem }, revision }: EvaluationJob): boolean {
  const { secretTests } = testsAt(ledger, problem, revision);
  return secretTests !== undefined && testsKeyFor(m, problem, secretTests) === undefined;
}

/** Whether something is missing that can still come. No grant exists for what 0.11.0 has encrypted. */
function mustWait(m: Machine, live: Live, job: EvaluationJob): boolean {
  const { ledger } = live;
  if (job.task.cluster !== PANEL || job.submission.oneTimeKey === undefined || ledger.secrecy.rootKeys.size > 0)
    return false;
  if (!lacksGrant(m, job) && !lacksTests(m, live, job)) return false;
  const logged = ledger.submissions.get(job.task.submission);
  return logged !== undefined && assignedSolvers(ledger, logged).includes(m.self);
}

/** Returns whether the job has to wait. A repeated request only replaces the leader that gets the result. */
export function holdForKeys(m: Machine, live: Live, id: TaskId, job: EvaluationJob): boolean {
  const { held } = m.secrets;
  if (!mustWait(m, live, job)) {
    held.delete(id);
    return false;
  }
  if (held.size === 0) startTick(m);
  held.set(id, { job, ticks: held.get(id)?.ticks ?? 0 });
  return true;
}

/** Removes the jobs that need not wait any longer, and returns those that are still wanted. */
export function releaseHeldJobs(m: Machine, live: Live): readonly (readonly [TaskId, EvaluationJob])[] {
  const { held } = m.secrets;
  const released = [...held].filter(([, { job, ticks }]) => ticks >= TICKS_MAX || !mustWait(m, live, job));
  for (const [id] of released) held.delete(id);
  return released.flatMap(([id, { job }]) => (live.ledger.pending.has(job.task.submission) ? [[id, job]] : []));
}

/** Asks for what is late. A holder ignores a request until its own log has the task, so the first ones come quickly. */
export function tickHeldJobs(m: Machine, live: Live): void {
  const { held } = m.secrets;
  const byTurn = new Map<number, EvaluationJob[]>();
  let needsTests = false;
  for (const waiting of held.values()) {
    waiting.ticks += 1;
    const turn = Math.log2(waiting.ticks) - 1;
    if (turn < 0 || !Number.isInteger(turn)) continue;
    needsTests ||= lacksTests(m, live, waiting.job);
    if (lacksGrant(m, waiting.job)) byTurn.set(turn, [...(byTurn.get(turn) ?? []), waiting.job]);
  }
  for (const [turn, jobs] of byTurn) requestGrants(m, live, jobs, turn);
  if (needsTests) requestKeys(m, live);
  if (held.size > 0) startTick(m);
}

function startTick(m: Machine): void {
  setTimer(m, HELD_JOBS_TIMER, (isBusy(m) ? BUSY_SLOWER : 1) * Math.ceil(m.timing.deadMs / TICKS_PER_DEAD));
}
