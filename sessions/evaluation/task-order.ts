/** Which of the waiting tasks an evaluator starts next. */
import { type Instant, DISPUTE_PANEL } from "../../src/model/index.ts";
import { isInDebt } from "../../src/ledger/scheduling/work.ts";
import type { EvaluationJob, Live } from "../state.ts";

/** A low-priority task waits at most this long for live tasks. After that it would be reassigned needlessly. */
const LANE_WAIT_MAX_MS = 10_000;
/** A submitter that has used more judging than it gave lets contributors go first for this long. */
const DEBT_WAIT_MAX_MS = 60_000;

/**
 * Live tasks go before rejudgings, practice and disputes, unless those have waited long. Within a queue, the least
 * recently served participant goes first, so one that submits a lot delays no one else (§6.2).
 */
export function fairest(live: Live, now: Instant): readonly [string, EvaluationJob] | undefined {
  const { queue, served } = live.evaluator;
  if (queue.size === 0) return undefined;
  const order = new Map([...served].map((submitter, index) => [submitter, index]));
  let best: readonly [string, EvaluationJob] | undefined;
  let bestTurn = Number.POSITIVE_INFINITY;
  for (const [id, job] of queue) {
    const owes = isInDebt(live.ledger, job.submitter) && now - job.progressAt < DEBT_WAIT_MAX_MS;
    const lane = isBehind(live, job, now) ? 2 : owes ? 1 : 0;
    const turn = (order.get(job.submitter) ?? -1) + lane * (served.size + 1);
    if (turn < bestTurn) [best, bestTurn] = [[id, job], turn];
    if (turn < 0) break;
  }
  return best;
}

/** Whether it is a background task, of which the leader assigns only a few at a time. */
function isBehind(live: Live, { task, progressAt }: EvaluationJob, now: Instant): boolean {
  const isBackground = task.cluster === DISPUTE_PANEL || live.ledger.administration.inWork.has(task.submission);
  return isBackground && now - progressAt < LANE_WAIT_MAX_MS;
}
