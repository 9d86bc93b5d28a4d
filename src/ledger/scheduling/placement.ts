/**
 * Which cluster judges a submission, from protocol 3 on (protocol.md §6.3). The session's lot gives every submitter a
 * home cluster. The submission's bytes, its place in the log and the current loads play no part, because a submitter
 * or a leader could vary them until a friendly cluster comes up.
 */
import { hashOfText, type NodeId } from "../../model/index.ts";
import { majorityOf } from "../certificates/quorum.ts";
import { hasFallback } from "../clusters/attendance.ts";
import { CLUSTER_SIZE_MIN, type ClusterMap } from "../clusters/cluster-map.ts";
import { mapOf } from "../clusters/history.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";
import { capacityOf } from "./work.ts";

/** A new task waits this long for its home cluster to have a leader. */
export const HOME_WAIT_MS = 3000;
/** After that, and for further attempts, it may go to this many clusters, counted from its home. */
const CANDIDATES = 3;
/** They may all be gone, so a task that keeps waiting gains one more each minute. */
const WIDEN_MS = 60_000;

/** The optional fields are absent for a submission whose receipt is in the same block. */
export type Placed = Pick<LedgerSubmission, "submitter" | "language"> &
  Partial<Pick<LedgerSubmission, "loggedAt" | "assignments" | "triesFrom">>;

/** The only cluster that a block of time `at` may name, or undefined if the task must wait. */
export function placeTask(ledger: Ledger, task: Placed, at: number): number | undefined {
  const { clusters, drawn } = ledger.scheduler;
  const tried = (task.assignments ?? []).filter(({ index }) => index > drawn.index).map(({ cluster }) => cluster);
  const waitedMs = at - Math.max(task.loggedAt ?? at, drawn.at);
  const count = tried.length === 0 && waitedMs < HOME_WAIT_MS ? 1 : CANDIDATES + Math.floor(waitedMs / WIDEN_MS);
  const triesOf = (cluster: number): number => tried.filter((each) => each === cluster).length;
  let best: number | undefined;
  for (const cluster of candidatesOf(ledger, task, count)) {
    if (clusters[cluster]?.led === true && (best === undefined || triesOf(cluster) < triesOf(best))) best = cluster;
  }
  return best;
}

/** The first clusters from the submitter's home on that can judge the task. Those with too many liars come last. */
export function candidatesOf(ledger: Ledger, task: Placed, count = CANDIDATES): readonly number[] {
  const { clusters, session, shares } = ledger.scheduler;
  const map = mapOf(ledger.maps, session)?.map;
  if (map === undefined || clusters.length === 0 || isTooSmall(ledger, map.clusters[0] ?? [])) return [];
  const home = homeOf(map, shares, task.submitter);
  const fit: number[] = [];
  const unfit: number[] = [];
  for (let step = 0; step < clusters.length && fit.length < count; step += 1) {
    const index = (home + step) % clusters.length;
    const cluster = clusters[index];
    if (cluster?.languages.has(task.language) === true) (cluster.fit ? fit : unfit).push(index);
  }
  return fit.length > 0 ? fit : unfit.slice(0, count);
}

/** One or two contestants must not decide a verdict where the organizer's machines can. Jurors may. */
function isTooSmall({ basis, maps }: Ledger, members: readonly NodeId[]): boolean {
  if (members.length >= CLUSTER_SIZE_MIN || !hasFallback(basis.manifest)) return false;
  return members.some((member) => maps.members.get(member)?.role !== "juror");
}

/**
 * The clusters share a circle in proportion to their capacity. Members stand on it evenly, opposite their own cluster,
 * so that even a small contest is balanced. Guests and other submitters without a cluster stand where a hash puts them.
 */
function homeOf(map: ClusterMap, shares: readonly number[], submitter: NodeId): number {
  const total = shares.at(-1) ?? 1;
  const own = map.clusterOf.get(submitter);
  const members = map.clusters[own ?? -1];
  let point: number;
  if (own === undefined || members === undefined) {
    point = Number.parseInt(hashOfText(`${map.beacon}/home/${submitter}`).slice(0, 12), 16) % total;
  } else {
    const places = members.length * map.clusters.length;
    const place = own * members.length + members.indexOf(submitter);
    point = Math.floor(((2 * place + 1 + places) * total) / (2 * places)) % total;
  }
  let [low, high] = [0, shares.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((shares[middle] as number) > point) high = middle;
    else low = middle + 1;
  }
  return low;
}

/**
 * The running total of the clusters' capacities. A cluster is as fast as the slowest member of its fastest majority.
 */
export function sharesOf(ledger: Ledger, clusters: ClusterMap["clusters"]): readonly number[] {
  let total = 0;
  return clusters.map((members) => {
    const capacities = members.map((member) => capacityOf(ledger, member)).sort((a, b) => b - a);
    total += capacities[majorityOf(members.length) - 1] as number;
    return total;
  });
}
