/** How Java programs are metered. The prices are fitted to HotSpot's times by `bench/java.ts`. */
import { COST_TABLE, type CostTable, type MeterOptions } from "../meter/index.ts";
import { createSha256 } from "../host/index.ts";

/** Part of the judge profile. It goes up whenever the same pack would translate or run a program differently. */
export const JVM_VERSION = 1;

/** The prices of an image that names none: the compilers, and the libraries of 0.10.0 and earlier. */
export const DEFAULT_COST_TABLE: CostTable = {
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
 * The prices of a new library and its submissions, fitted to `bench/corpus/java` and `bench/corpus/kotlin`. They assume
 * that `code/probes.ts` has separated the accesses that wait for each other from those that overlap. They go into the
 * image, so that old packs keep their prices.
 */
export const JVM_COST_TABLE: CostTable = {
  ...DEFAULT_COST_TABLE,
  instructions: {
    ...DEFAULT_COST_TABLE.instructions,
    integer: 17,
    multiply: 45,
    divide32: 340,
    divide64: 430,
    divide32Constant: 96,
    divide64Constant: 113,
    select: 14,
    floatDivide: 77,
    load: 8,
    store: 10,
    branch: 23,
    loopBranch: 9,
    switch: 68,
    call: 40,
    entry: 40,
    iteration: 17,
  },
  scattered: { beyondNear: 730, beyondFar: 1_700 },
  chained: { beyondNear: 5_500, beyondFar: 5_800 },
  misprediction: 1_250,
  cycle: 48,
  addressing: 5,
};

export const JVM_METER_OPTIONS: MeterOptions = {
  costs: DEFAULT_COST_TABLE,
  managed: { unlikelyBranchCost: 4, unwindingCost: 60 },
  keepCustomSections: ["name"],
};

/** What the judge profile records of the translator and the machine. */
export const JVM_PARTS: Readonly<Record<string, string>> = {
  "jvm.version": String(JVM_VERSION),
  "jvm.costs": createSha256().update(JSON.stringify(JVM_METER_OPTIONS)).digest("hex").slice(0, 16),
};
