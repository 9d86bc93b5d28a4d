/** The keys that have an effect only together with others. */
import { clusterSizesOf, designOf } from "./effective.ts";
import { EVALUATOR_ROLES } from "./role-keys.ts";
import type { Point } from "./study.ts";
import { KEY_OF } from "./vocabulary.ts";

interface Dependency {
  readonly keys: readonly string[];
  /** Continues the sentence "KEY has no effect …". */
  readonly when: string;
  readonly isIgnored: (point: Point) => boolean;
}

const isOff = (value: unknown): boolean => value === "none" || value === 0 || value === false;

function needs(keys: readonly string[], ...anyOf: readonly string[]): Dependency {
  return { keys, when: `without ${anyOf.join(" or ")}`, isIgnored: (point) => anyOf.every((key) => isOff(point[key])) };
}

function ignoredWith(keys: readonly string[], other: string, value: string | number): Dependency {
  return { keys, when: `with ${other}: ${value}`, isIgnored: (point) => point[other] === value };
}

const DEPENDENCIES: readonly Dependency[] = [
  {
    keys: ["submissions", "accepted", "arrivals", "problems"],
    when: "with a workload",
    isIgnored: (point) => point["workload"] !== "none",
  },
  needs(["workloadFrom", "speedUp", "untimedTries"], "workload"),
  ignoredWith(["submissions", "accepted", "arrivals"], "problems", "twelve"),
  ignoredWith(["keepRegions", "regionLatency"], "regions", 1),
  ignoredWith(["electionDelay", "electionWaits"], "electionOrder", "lot"),
  ignoredWith(["scheduling", "redundancy", "checks", "disputes", "reruns"], "evaluators", "organizers"),
  ignoredWith(Object.keys(EVALUATOR_ROLES), "evaluators", "organizers"),
  ...["organizers", "solvers"].map((judges) => ignoredWith(["voting", "reputation"], "evaluators", judges)),
  ignoredWith(["appeals"], "evaluators", "organizers"),
  {
    keys: ["redundancy"],
    when: "with a voting rule of your own",
    isIgnored: (point) => point["voting"] !== "majority",
  },
  {
    keys: ["scheduling"],
    when: "with only one cluster",
    isIgnored: (point) => point["clustering"] === "lot" && clusterSizesOf(point).length === 1,
  },
  ...["exponential", "fixed"].flatMap((distribution) => [
    ignoredWith(["upShape"], "upTimes", distribution),
    ignoredWith(["downShape"], "downTimes", distribution),
  ]),
  { keys: ["latency", "regionLatency"], when: "with a matrix", isIgnored: (point) => point["matrix"] !== "none" },
  ignoredWith(["sageUplink", "punching", "relayed", "lobby"], "connections", "ideal"),
  needs(["strongSlots"], "strongMachines"),
  needs(["unit"], "matrix"),
  needs(["slowdown"], "messageCost"),
  needs(["cheatersWait"], "cheating", "conspiring"),
  needs(["cartelAttack"], "cartel"),
  needs(["downtime"], "crashLeader", "crashClusterLeader"),
  needs(["departureAfter"], "departure"),
  needs(["churnDown"], "churnUp"),
  needs(["sageDown"], "sageUp"),
  needs(["upTimes", "downTimes", "upShape", "downShape"], "churnUp", "sageUp"),
  needs(["laptopClosedAfter"], "laptopClosedFor"),
  needs(["lostSagesAfter"], "lostSages"),
  needs(["partitionFor", "partitionShare", "partitionSage"], "partitionEvery"),
  needs(["stallFor", "stallTarget"], "stallEvery"),
  needs(["clockError"], "wrongClocks", "wrongSageClock"),
];

/** The baselines run none of dikast's code, so they have no clocks, disks, clusters or messages with a size. */
const ONLY_IN_DIKAST: ReadonlySet<string> = new Set([
  "guests",
  "freeRiders",
  "strongMachines",
  "strongSlots",
  "uplink",
  "sageUplink",
  "punching",
  "relayed",
  "sourceBytes",
  "messageCost",
  "slowdown",
  "disk",
  "crashClusterLeader",
  "clockSkew",
  "clockDrift",
  "wrongClocks",
  "wrongSageClock",
  "clockError",
  "cheatersWait",
  "cartelAttack",
]);

function isIgnoredByBaseline(key: string, isSingle: boolean): boolean {
  const section = KEY_OF.get(key)?.section;
  // Only an extension's roles are not in the table.
  const isJudgeRole = section === undefined || Object.hasOwn(EVALUATOR_ROLES, key);
  if (key === "nodes" || key === "design") return false;
  if (isJudgeRole || ["clusterSize", "jurors", "evaluationSilent"].includes(key)) return !isSingle;
  return section === "contest" || section === "roles" || section === "protocol" || ONLY_IN_DIKAST.has(key);
}

/** Says when the key has no effect, if this point is such a case. */
export function whenIgnored(point: Point, key: string): string | undefined {
  const design = designOf(point);
  if (design !== "dikast" && isIgnoredByBaseline(key, design === "single"))
    return design === "single" ? "with clusterSize: 1" : "with design: central";
  return DEPENDENCIES.find(({ keys, isIgnored }) => keys.includes(key) && isIgnored(point))?.when;
}
