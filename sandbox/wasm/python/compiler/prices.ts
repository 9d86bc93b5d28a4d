/** What compiled code and compiling cost, in the interpreter's fuel. All of it is part of the judge profile. */
import { LANGUAGE_RATES } from "../../interpreter/options.ts";
import { COST_PER_VIRTUAL_MS, COST_TABLE, type CostTable, type MeterOptions } from "../../meter/index.ts";
import { IMPORT_MODULE } from "./linkage.ts";

/** Raise this whenever the same program would be compiled or charged differently. */
export const COMPILER_VERSION = 5;

const FUEL_PER_UNIT = LANGUAGE_RATES.python.denominator / LANGUAGE_RATES.python.numerator;
export const FUEL_PER_MS = COST_PER_VIRTUAL_MS * FUEL_PER_UNIT;
const microseconds = (count: number): number => Math.round((count * FUEL_PER_MS) / 1_000);

/** Such code is mostly loads and well-predicted branches, which a processor overlaps. */
const COSTS: CostTable = {
  ...COST_TABLE,
  instructions: {
    ...COST_TABLE.instructions,
    local: 0,
    constant: 0,
    integer: 25,
    compare: 15,
    multiply: 100,
    divide32: 1_500,
    divide64: 2_000,
    divide32Constant: 300,
    divide64Constant: 300,
    select: 30,
    float: 80,
    floatCompare: 60,
    floatDivide: 500,
    convert: 30,
    load: 40,
    store: 50,
    branch: 150,
    loopBranch: 40,
    jump: 20,
    call: 300,
    callIndirect: 600,
    entry: 100,
    loop: 200,
    iteration: 50,
  },
  steadyPercent: 100,
  scattered: { beyondNear: 3_000, beyondFar: 24_000 },
  chained: { beyondNear: 3_000, beyondFar: 24_000 },
  hostCall: 600,
};

export const METER_OPTIONS: MeterOptions = {
  costs: COSTS,
  copies: false,
  prepays: false,
  managed: { unlikelyBranchCost: 20, stateFrom: IMPORT_MODULE },
};

export const PRICES = {
  hostCall: microseconds(0.2),
  record: microseconds(0.05),
  /** What an instruction that is compiled saves at least. */
  saved: microseconds(0.0004),
  /** For each instruction or name that the host reads. */
  read: microseconds(0.05),
  unit: microseconds(400),
  /** For each instruction of each pass. */
  translate: microseconds(2),
  /** For each byte of WebAssembly. */
  byte: microseconds(0.2),
  /** The engine needs more than linear time, so the price of a byte is double in a unit of this size. */
  doublingBytes: 32_768,
} as const;
