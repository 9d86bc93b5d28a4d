/** Which of the new tasks an evaluator starts next. `turns.ts` orders those that have paused. */
import { type Instant, DISPUTE_PANEL, type NodeId } from "../../protocol/model/index.ts";
import { isInDebt } from "../../protocol/ledger/scheduling/work.ts";
import type { EvaluationJob, Live } from "../state.ts";

/** A low-priority task waits at most this long for live tasks. After that it would be reassigned needlessly. */
const LANE_WAIT_MAX_MS = 10_000;
/** A submitter that has used more judging than it gave lets contributors go first for this long. */
const DEBT_WAIT_MAX_MS = 60_000;

type Lane = Map<NodeId, string[]>;
type JobFilter = (job: EvaluationJob) => boolean;
export type Waiting = readonly [string, EvaluationJob];

/** A job starts in the first lane, because the block that makes it a background task may still be on its way. */
export function addJob({ evaluator }: Live, id: string, job: EvaluationJob): void {
  evaluator.queue.set(id, job);
  if (job.pause === undefined) join(evaluator.lanes, 0, [id, job]);
  else evaluator.paused.set(id, job);
}

/**
 * Live tasks go before rejudgings, practice and disputes, unless those have waited long. Within a lane, participants
 * take turns, so one that submits a lot delays no one else (§6.2). Only the heads of the lanes are looked at.
 * @param mayStart if it refuses a submitter's next job, that submitter is passed over.
 */
export function fairest(live: Live, now: Instant, mayStart: JobFilter = () => true): Waiting | undefined {
  const { lanes, lastServed } = live.evaluator;
  for (const lane of lanes) if (lastServed !== null) moveToBack(lane, lastServed);
  // This moves up the jobs that have waited long enough.
  for (let index = lanes.length - 1; index > 0; index -= 1) headOf(live, index, now, mayStart);
  for (const index of lanes.keys()) {
    const head = headOf(live, index, now, mayStart);
    if (head !== undefined) return head;
  }
  return undefined;
}

/** The first job that belongs in a lane. Those before it have left the queue, or are moved to their own lanes. */
function headOf(live: Live, index: number, now: Instant, mayStart: JobFilter): Waiting | undefined {
  const { lanes, queue } = live.evaluator;
  const lane = lanes[index] as Lane;
  for (const [submitter, ids] of lane) {
    for (; ids[0] !== undefined; ids.shift()) {
      const job = queue.get(ids[0]);
      if (job === undefined || job.pause !== undefined) continue;
      if (!mayStart(job)) break;
      const wanted = laneOf(live, job, now);
      if (wanted === index) return [ids[0], job];
      join(lanes, wanted, [ids[0], job]);
    }
    if (ids.length === 0) lane.delete(submitter);
  }
  return undefined;
}

function join(lanes: Lane[], index: number, [id, { submitter }]: Waiting): void {
  while (lanes.length <= index) lanes.push(new Map());
  const lane = lanes[index] as Lane;
  if (!lane.has(submitter)) lane.set(submitter, []);
  lane.get(submitter)?.push(id);
}

function moveToBack(lane: Lane, submitter: NodeId): void {
  const ids = lane.get(submitter);
  lane.delete(submitter);
  if (ids !== undefined) lane.set(submitter, ids);
}

function laneOf(live: Live, job: EvaluationJob, now: Instant): number {
  if (isBehind(live, job, now)) return 2;
  return isInDebt(live.ledger, job.submitter) && now - job.progressAt < DEBT_WAIT_MAX_MS ? 1 : 0;
}

/** Whether it is a background task, of which the leader assigns only a few at a time. */
function isBehind(live: Live, { task, progressAt }: EvaluationJob, now: Instant): boolean {
  const isBackground = task.cluster === DISPUTE_PANEL || live.ledger.administration.inWork.has(task.submission);
  return isBackground && now - progressAt < LANE_WAIT_MAX_MS;
}
