/**
 * The cost of every class of instruction. One unit is 0.01 ns on the reference machine. The figures were fitted to a
 * corpus's native times (`bench/cost-fit.ts`) and rounded. They are part of the judge profile, so changing one changes
 * verdicts and must raise `COST_TABLE_VERSION`.
 */
export const COST_CLASSES = [
  "none",
  "local",
  "constant",
  "integer",
  "compare",
  "multiply",
  "divide32",
  "divide64",
  /** Division by a constant that the instruction before put on the stack: compilers multiply instead. */
  "divide32Constant",
  "divide64Constant",
  "select",
  "float",
  "floatCompare",
  "floatDivide",
  "convert",
  "load",
  "store",
  "global",
  "table",
  "branch",
  /** A conditional branch that controls a loop. Processors predict it, except at the exit. */
  "loopBranch",
  "jump",
  "switch",
  "call",
  "callIndirect",
  "throw",
  "bulk",
  "vector",
  "vectorDivide",
  /** Entering a function, in addition to the call itself. */
  "entry",
  /** Entering a loop, which will end with a mispredicted branch. */
  "loop",
  /** One iteration of a loop. */
  "iteration",
  /** In addition to the price of the new entries, because the engine copies the whole table. */
  "tableGrow",
] as const;
export type CostClass = (typeof COST_CLASSES)[number];

/** The cost of a line that misses the near caches, and of one that misses all caches. */
export interface CacheCosts {
  readonly beyondNear: number;
  readonly beyondFar: number;
}

export interface CostTable {
  /** Units per executed instruction of the class; integers ≥ 0. */
  readonly instructions: Readonly<Record<CostClass, number>>;
  /**
   * The cost of an iteration of a prepaid loop with independent iterations, as a percentage of its instructions,
   * rounded down. A processor overlaps several such iterations.
   */
  readonly steadyPercent: number;
  /** Units per 2^`bulkShift` bytes that a bulk instruction touches, rounded down; an entry of a table counts as 256. */
  readonly bulkUnits: number;
  readonly bulkShift: number;
  /** Accesses that can overlap, and accesses that depend on each other. */
  readonly scattered: CacheCosts;
  readonly chained: CacheCosts;
  /**
   * How many lines share a set in the model of caches. With 1, the default, two busy lines can evict each other at
   * every access, so a program that fits a real cache may be charged for millions of misses.
   */
  readonly cacheWays?: 1 | 2;
  readonly growPage: number;
  /** Every call of a host function, before what the function charges by size. */
  readonly hostCall: number;
  /**
   * What a branch costs in addition when it is mispredicted. Without this, the meter predicts nothing, and the price of
   * each branch includes an average share.
   */
  readonly misprediction?: number;
  /** An iteration costs at least this much for each cycle that it waits for the one before (`recurrence.ts`). */
  readonly cycle?: number;
  /** Replaces `integer` for `i32.add`, and for `i32.shl` by a constant. Most of them are part of a native address. */
  readonly addressing?: number;
  /**
   * For 4 KiB of memory, when a large fill or copy is the first to write them, or when the heap gains them for small
   * blocks. Reserving a large block stays cheap.
   */
  readonly freshPage?: number;
  /** In addition to `hostCall`, for `fd_write`. Natively that enters the kernel, unlike reading the clock. */
  readonly writeCall?: number;
}

/** Raise this whenever a figure below changes. */
export const COST_TABLE_VERSION = 7;
/** 0.01 ns each. */
export const COST_PER_VIRTUAL_MS = 100_000_000;

/** For C and C++ in contests that began with 0.10.0 or earlier. It is also the basis of the other tables. */
export const COST_TABLE: CostTable = {
  instructions: {
    none: 0,
    local: 1,
    constant: 1,
    integer: 21,
    compare: 2,
    multiply: 86,
    divide32: 454,
    divide64: 548,
    divide32Constant: 72,
    divide64Constant: 78,
    select: 2,
    float: 20,
    floatCompare: 34,
    floatDivide: 123,
    convert: 34,
    load: 2,
    store: 12,
    global: 8,
    table: 60,
    branch: 190,
    loopBranch: 12,
    jump: 7,
    switch: 200,
    call: 17,
    callIndirect: 264,
    throw: 100_000,
    bulk: 300,
    vector: 20,
    vectorDivide: 300,
    entry: 17,
    loop: 40,
    iteration: 9,
    tableGrow: 500_000_000,
  },
  steadyPercent: 59,
  bulkUnits: 48,
  bulkShift: 4,
  scattered: { beyondNear: 900, beyondFar: 5_875 },
  chained: { beyondNear: 5_989, beyondFar: 6_160 },
  growPage: 500_000,
  hostCall: 5_000,
};

/** For C and C++. Its prices are for code that is predicted and overlaps. Waiting is charged separately. */
export const C_COST_TABLE: CostTable = {
  ...COST_TABLE,
  instructions: {
    ...COST_TABLE.instructions,
    integer: 11,
    compare: 3,
    multiply: 30,
    divide32: 260,
    divide64: 320,
    divide32Constant: 70,
    divide64Constant: 135,
    select: 32,
    float: 23,
    floatCompare: 28,
    floatDivide: 150,
    load: 5,
    store: 28,
    branch: 12,
    loopBranch: 6,
    switch: 62,
    call: 52,
    callIndirect: 175,
    entry: 52,
    loop: 28,
    iteration: 6,
  },
  steadyPercent: 70,
  bulkUnits: 36,
  scattered: { beyondNear: 480, beyondFar: 4_300 },
  chained: { beyondNear: 2_100, beyondFar: 12_000 },
  cacheWays: 2,
  misprediction: 1_150,
  cycle: 56,
  addressing: 3,
  freshPage: 260_000,
  writeCall: 70_000,
};

/** For the instructions of a function that has a fixed price. */
export const FREE_COST_TABLE: CostTable = {
  ...COST_TABLE,
  instructions: Object.fromEntries(COST_CLASSES.map((name) => [name, 0])) as CostTable["instructions"],
};

/**
 * For QuickJS, which is metered without the cache model and whose rate was fitted to these figures. It is also the
 * basis of CPython's table.
 */
export const INTERPRETER_COST_TABLE: CostTable = {
  ...COST_TABLE,
  steadyPercent: 100,
  bulkUnits: 160,
  instructions: {
    ...COST_TABLE.instructions,
    constant: 2,
    integer: 9,
    compare: 8,
    multiply: 32,
    divide32: 590,
    divide64: 690,
    divide32Constant: 62,
    divide64Constant: 96,
    select: 10,
    float: 15,
    floatCompare: 30,
    floatDivide: 140,
    convert: 41,
    load: 9,
    store: 13,
    global: 14,
    branch: 152,
    loopBranch: 152,
    jump: 8,
    switch: 101,
    call: 61,
    callIndirect: 330,
    entry: 169,
    loop: 0,
    iteration: 11,
  },
};

/**
 * For CPython, with the cache model, because its objects are scattered and programs with many of them mostly wait for
 * memory. Fuel costs a sixth here (`LANGUAGE_RATES`), and copying costs what it costs the host.
 */
export const PYTHON_COST_TABLE: CostTable = {
  ...INTERPRETER_COST_TABLE,
  bulkUnits: 480,
  scattered: { beyondNear: 0, beyondFar: 192_000 },
  chained: { beyondNear: 0, beyondFar: 192_000 },
};
