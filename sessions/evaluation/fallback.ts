/** The central leader turns to the organizer's machines when the clusters cannot judge a task (protocol.md §6.8). */
import { FREE_ATTEMPTS_MAX } from "../../protocol/ledger/attempts.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { hasFallback } from "../../protocol/ledger/clusters/attendance.ts";
import { mapOf } from "../../protocol/ledger/clusters/history.ts";
import { type Placed, placeTask, presentJudges } from "../../protocol/ledger/scheduling/placement.ts";
import { TRUSTED } from "../../protocol/model/index.ts";
import { isClusterLost } from "../liveness/dead-nodes.ts";
import { hasJudgeFor } from "../secrecy/online-judges.ts";
import type { Live, Machine } from "../state.ts";

type Task = Placed & { readonly problem: string };

/** The organizer's machines may fail too. A task is offered to them this often in a session. */
const OFFERS_MAX = 2;

/** The cluster that the log gives, or `TRUSTED` if that cluster is unlikely to deliver. Undefined: the task waits. */
export function clusterFor(m: Machine, live: Live, task: Task, at: number, declined = false): number | undefined {
  const placed = placeTask(live.ledger, task, at, declined);
  const isStranded = placed === undefined || hasNoAttemptToSpare(live, task) || isShort(m, live, task, placed);
  return isStranded && mayFallBack(m, live, task) ? TRUSTED : placed;
}

function hasNoAttemptToSpare({ basis }: Live, { assignments = [], triesFrom = 0 }: Task): boolean {
  // From here on the log allows no attempt after the clusters', so cheaters could abstain until it is given up.
  if (assignments.length + 1 >= FREE_ATTEMPTS_MAX) return true;
  return assignments.length - triesFrom >= basis.manifest.attemptsMax;
}

export function mayFallBack(m: Machine, live: Live, task: Task): boolean {
  const { ledger, basis } = live;
  const { assignments = [], triesFrom = 0 } = task;
  if (!hasFallback(basis.manifest)) return false;
  // A rejudging starts afresh.
  const offers = assignments
    .slice(triesFrom)
    .filter(({ cluster, session }) => cluster === TRUSTED && session === ledger.scheduler.session);
  return offers.length < OFFERS_MAX && hasJudgeFor(m, live, task);
}

/** Whether too few members of a current cluster are there to reach a verdict on this task. */
export function isShort(m: Machine, live: Live, task: Placed, cluster: number): boolean {
  const { ledger } = live;
  const members = mapOf(ledger.maps, ledger.scheduler.session)?.map.clusters[cluster] ?? [];
  const able = presentJudges(ledger, members, task).filter(
    (member) => !live.dead.has(member) && !live.reportedDead.has(member),
  );
  return able.length < majorityOf(members.length) || isClusterLost(m, live, cluster);
}
