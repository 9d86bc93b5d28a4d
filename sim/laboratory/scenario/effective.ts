/** The values that really run. Some differ from the requested ones, because nodes are whole and dikast has minimums. */
import { CLUSTER_SIZE_MIN, clusterSizes, COUNCIL_MIN } from "../../index.ts";
import type { Point } from "./study.ts";
import { KEY_OF } from "./vocabulary.ts";

export type Design = "dikast" | "central" | "single";

export function designOf(point: Point): Design {
  if (point["design"] === "central") return "central";
  return point["clusterSize"] === 1 ? "single" : "dikast";
}

/** The nodes that can be drawn into a cluster. Free riders have no slots, and are in none. */
export function judgesOf(point: Point): number {
  const riders = designOf(point) === "dikast" ? nodesWith(point, "freeRiders") : 0;
  return Number(point["nodes"]) + Number(point["jurors"]) - riders;
}

/** The number of contestants' nodes that a share stands for. */
export function nodesWith(point: Point, key: "freeRiders" | "strongMachines"): number {
  const riders = Math.round(Number(point["freeRiders"] ?? 0) * Number(point["nodes"]));
  if (key === "freeRiders") return riders;
  return Math.min(Number(point["nodes"]) - riders, Math.round(Number(point[key] ?? 0) * Number(point["nodes"])));
}

/** The size of each cluster while every node is present. */
export function clusterSizesOf(point: Point): readonly number[] {
  const members = judgesOf(point);
  if (designOf(point) === "single") return Array.from({ length: members }, () => 1);
  return clusterSizes(members, Number(point["clusterSize"]));
}

/** The number of nodes in each role. The running total is rounded, so that shares of 100 % in all cover every node. */
export function roleCountsOf(point: Point, roles: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  let share = 0;
  let assigned = 0;
  for (const role of roles) {
    share += Number(point[role] ?? 0);
    const count = Math.round(share * Number(point["nodes"])) - assigned;
    counts.set(role, count);
    assigned += count;
  }
  return counts;
}

/** The built-in roles, followed by those of an extension. */
export function rolesWith(own: readonly string[]): readonly string[] {
  const builtIn = [...KEY_OF.values()].filter(({ section }) => section === "roles").map(({ name }) => name);
  return [...new Set([...builtIn, ...own])];
}

export interface Effective {
  /** There are several if the clusters differ. */
  readonly values: readonly number[];
  readonly reason: string;
}

const WHOLE_NODES = "nodes are whole";

function clusterSizeReason(point: Point, requested: number): string {
  const judges = judgesOf(point);
  if (requested < CLUSTER_SIZE_MIN) return `a cluster has at least ${CLUSTER_SIZE_MIN} members`;
  if (judges < requested) return `only ${judges} nodes can judge`;
  return `${judges} nodes are divided evenly into clusters of at least ${requested}`;
}

/** Returns undefined for a key that always runs as requested. */
export function effectiveOf(point: Point, key: string, roles: readonly string[]): Effective | undefined {
  const requested = point[key];
  if (typeof requested !== "number") return undefined;
  const nodes = Number(point["nodes"]);
  const inRole = roles.includes(key) ? roleCountsOf(point, roles).get(key) : undefined;
  if (inRole !== undefined) return { values: [inRole / nodes], reason: WHOLE_NODES };
  switch (key) {
    case "clusterSize":
      if (point["clustering"] !== "lot") return undefined;
      return { values: clusterSizesOf(point), reason: clusterSizeReason(point, requested) };
    case "councilSize":
      return {
        values: [Math.min(nodes + Number(point["jurors"]), Math.max(COUNCIL_MIN, requested))],
        reason: `a council has at least ${COUNCIL_MIN} members, and at most all nodes`,
      };
    case "redundancy":
      return {
        values: clusterSizesOf(point).map((size) => Math.min(size, Math.max(Math.floor(size / 2) + 1, requested))),
        reason: "at least a majority is asked, and at most the whole cluster",
      };
    case "checks":
      return { values: [Math.round(requested * 100) / 100], reason: "a contest stores a whole percentage" };
    case "punching": {
      const others = nodes - Math.round(Number(point["relayed"]) * nodes);
      return {
        values: [Math.min(others, Math.round(requested * nodes)) / nodes],
        reason: `${WHOLE_NODES}, and relayed ones cannot punch`,
      };
    }
    case "relayed":
    case "departure":
    case "partitionShare":
    case "wrongClocks":
      return { values: [Math.round(requested * nodes) / nodes], reason: WHOLE_NODES };
    case "freeRiders":
      return { values: [nodesWith(point, key) / nodes], reason: WHOLE_NODES };
    case "strongMachines":
      return { values: [nodesWith(point, key) / nodes], reason: `${WHOLE_NODES}, and free riders are not strong` };
    case "mapLead":
      return {
        values: [Math.min(requested, Number(point["sessionLength"]) / 4)],
        reason: "it is at most a quarter of the session",
      };
    case "electionSpreadMin":
    case "electionTimeoutMin":
    case "retryMin": {
      const limit = key.replace(/Min$/, "Max");
      return { values: [Math.min(requested, Number(point[limit]))], reason: `${limit} limits it` };
    }
    default:
      return undefined;
  }
}
