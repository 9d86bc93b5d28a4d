/** What the instructions of a Go program cost. */
import { COST_TABLE, type CostTable } from "../meter/index.ts";

/**
 * The prices of a pack that names none, as those of release 0.3.0. Go's code for WebAssembly computes every address
 * step by step and passes arguments in memory, which its native code does not. So integer instructions and calls are
 * cheaper than for C++, and the rounds of loops carry more of the price.
 */
export const DEFAULT_COST_TABLE: CostTable = {
  ...COST_TABLE,
  instructions: {
    ...COST_TABLE.instructions,
    local: 0,
    constant: 0,
    integer: 5,
    compare: 1,
    select: 1,
    multiply: 17,
    divide32: 227,
    divide64: 274,
    divide32Constant: 15,
    divide64Constant: 16,
    float: 12,
    floatCompare: 20,
    floatDivide: 73,
    convert: 20,
    branch: 38,
    switch: 32,
    loopBranch: 28,
    jump: 16,
    loop: 94,
    iteration: 21,
    call: 5,
    entry: 5,
    callIndirect: 77,
  },
  scattered: { beyondNear: 2_700, beyondFar: 10_000 },
  chained: { beyondNear: 2_600, beyondFar: 4_700 },
};

/** What goes into a new pack. It is fitted to the fastest native runs of the programs in `bench/corpus/go`. */
export const GO_COST_TABLE: CostTable = {
  ...DEFAULT_COST_TABLE,
  instructions: {
    ...DEFAULT_COST_TABLE.instructions,
    branch: 12,
    switch: 12,
    loopBranch: 30,
    jump: 17,
    iteration: 22,
  },
  scattered: { beyondNear: 2_900, beyondFar: 10_800 },
  chained: { beyondNear: 1_900, beyondFar: 3_400 },
  misprediction: 900,
};

/** A check of bounds, of nil or of the stack, which the processor predicts. */
export const CHECK_COST = 0;
