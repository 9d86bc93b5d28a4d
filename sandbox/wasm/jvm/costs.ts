/** How Java programs are metered. The prices are fitted to HotSpot's times by `bench/java.ts`. */
import { COST_TABLE, type CostTable, type MeterOptions } from "../meter/index.ts";
import { createSha256 } from "../host/index.ts";

/** Part of the judge profile. It goes up whenever the same class files would be translated or run differently. */
export const JVM_VERSION = 1;

export const JVM_COST_TABLE: CostTable = {
  ...COST_TABLE,
  instructions: {
    ...COST_TABLE.instructions,
    local: 0,
    constant: 0,
    integer: 10,
    multiply: 30,
    divide32: 300,
    divide64: 380,
    float: 12,
    floatDivide: 90,
    load: 7,
    store: 9,
    branch: 115,
    jump: 0,
    callIndirect: 240,
    throw: 200_000,
    iteration: 22,
  },
  growPage: 1_200_000,
};

/**
 * The prices of a Kotlin program's own code, fitted to `bench/corpus/kotlin`. They assume that `code/probes.ts` has
 * separated the accesses that wait for each other from those that overlap. They go into the pack, so that old packs
 * keep their prices.
 */
export const KOTLIN_COST_TABLE: CostTable = {
  ...JVM_COST_TABLE,
  instructions: { ...JVM_COST_TABLE.instructions, branch: 95, float: 9, floatDivide: 68 },
  scattered: { beyondNear: 900, beyondFar: 2_100 },
  chained: { beyondNear: 7_000, beyondFar: 7_200 },
};

export const JVM_METER_OPTIONS: MeterOptions = {
  costs: JVM_COST_TABLE,
  managed: { unlikelyBranchCost: 4, unwindingCost: 60 },
  keepCustomSections: ["name"],
};

/** What the judge profile records of the translator and the machine. */
export const JVM_PARTS: Readonly<Record<string, string>> = {
  "jvm.version": String(JVM_VERSION),
  "jvm.costs": createSha256().update(JSON.stringify(JVM_METER_OPTIONS)).digest("hex").slice(0, 16),
};
