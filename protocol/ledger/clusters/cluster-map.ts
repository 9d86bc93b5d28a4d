/**
 * Which nodes evaluate together in a session: a pure function of the session's beacon, the member list, the nodes known
 * to be away, and region hints (protocol.md §3). Anyone recomputes it.
 */
import {
  CLUSTERS_MAX,
  type Hash,
  hashOfText,
  type Manifest,
  type NodeId,
  type ListedMember,
} from "../../model/index.ts";

/** No cluster is smaller if there are enough nodes, because two of three can outvote one. */
export const CLUSTER_SIZE_MIN = 3;

/** One session's clusters. A cluster is a small group of judges, whose majority decides a verdict. */
export interface ClusterMap {
  readonly beacon: Hash;
  /** Members of each cluster, in sortition order. */
  readonly clusters: readonly (readonly NodeId[])[];
  readonly clusterOf: ReadonlyMap<NodeId, number>;
}

export interface ClusterMapInputs {
  readonly beacon: Hash;
  readonly members: readonly ListedMember[];
  /** Dead or excluded nodes. */
  readonly away: ReadonlySet<NodeId>;
  readonly clusterSize: number;
  readonly keepRegions: boolean;
  readonly evaluators: Manifest["evaluators"];
  /** A node with another judge profile does not evaluate (§7). */
  readonly judgeProfile: Hash;
}

/** A node's rank in a session's draw. Lower ranks come first. */
export function sortitionRank(beacon: Hash, node: NodeId): Hash {
  return hashOfText(`${beacon}/${node}`);
}

/** Sorts nodes by their rank in the session's draw. */
export function bySortition(beacon: Hash, nodes: readonly NodeId[]): readonly NodeId[] {
  const ranked = nodes.map((node) => ({ node, rank: sortitionRank(beacon, node) }));
  ranked.sort((a, b) => compareText(a.rank, b.rank));
  return ranked.map(({ node }) => node);
}

export function drawClusters(inputs: ClusterMapInputs): ClusterMap {
  const drawn = evaluatorsOf(inputs).map((member) => ({
    id: member.id,
    region: inputs.keepRegions ? member.region : "",
    rank: sortitionRank(inputs.beacon, member.id),
  }));
  drawn.sort((a, b) => compareText(a.region, b.region) || compareText(a.rank, b.rank));
  const order = drawn.map((member) => member.id);
  return divide(inputs.beacon, order, inputs.clusterSize);
}

/** Divides nodes that are in the order of a session's lot into clusters. */
export function divide(beacon: Hash, order: readonly NodeId[], clusterSize: number): ClusterMap {
  const clusters: NodeId[][] = [];
  let from = 0;
  for (const size of clusterSizes(order.length, clusterSize)) {
    clusters.push(order.slice(from, from + size));
    from += size;
  }
  return clusterMapOf(beacon, clusters);
}

export function clusterMapOf(beacon: Hash, clusters: ClusterMap["clusters"]): ClusterMap {
  const clusterOf = new Map<NodeId, number>();
  for (const [index, members] of clusters.entries()) for (const member of members) clusterOf.set(member, index);
  return { beacon, clusters, clusterOf };
}

/** Cluster sizes differ by at most one, and are at least `wanted` unless there are too few nodes. */
export function clusterSizes(nodes: number, wanted: number): readonly number[] {
  if (nodes === 0) return [];
  const count = Math.min(CLUSTERS_MAX, Math.max(1, Math.floor(nodes / Math.max(CLUSTER_SIZE_MIN, wanted))));
  const small = Math.floor(nodes / count);
  return Array.from({ length: count }, (_, index) => small + (index < nodes % count ? 1 : 0));
}

/**
 * The eligible evaluators: nodes with a language and a role that the manifest allows. Only jurors, if there are enough
 * of them.
 */
export function evaluatorsOf(inputs: Omit<ClusterMapInputs, "beacon">): readonly ListedMember[] {
  const able = inputs.members.filter(
    ({ id, capabilities }) =>
      !inputs.away.has(id) && capabilities.languages.length > 0 && capabilities.judgeProfile === inputs.judgeProfile,
  );
  const jurors = able.filter((member) => member.role === "juror");
  switch (inputs.evaluators) {
    // At the secret levels the clusters elect the leaders, and their order divides the solvers.
    case "organizers":
    case "solvers":
    case "all":
      return able;
    case "jurors":
      return jurors;
    case "jurors-first":
      return jurors.length >= Math.max(CLUSTER_SIZE_MIN, inputs.clusterSize) ? jurors : able;
  }
}

export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
