/**
 * A processor overlaps instructions, so their prices are low. But an iteration that needs the result of the one before
 * has to wait for it, as in `x = x * a % m`. This finds the longest such *recurrence* of a loop, through its locals.
 * Like `locality.ts`, it is a guess that affects only prices.
 */
import { Reader } from "../binary/reader.ts";
import { COST_CLASSES, type CostClass } from "./cost-table.ts";
import { skipInstruction } from "./immediates.ts";
import type { ModuleShape } from "./module-shape.ts";
import { NUMERIC_TABLE, OP, PLAIN, VECTOR_TABLE } from "./opcodes.ts";

/** The cycles until a result is ready, on a current x86-64 processor. */
const LATENCIES: Partial<Record<CostClass, number>> = {
  integer: 1,
  compare: 1,
  select: 1,
  multiply: 3,
  divide32: 11,
  divide64: 12,
  // Between the quotient, which is a product and a shift, and the remainder, which takes another product.
  divide32Constant: 7,
  divide64Constant: 7,
  float: 3,
  floatCompare: 3,
  floatDivide: 13,
  convert: 4,
  load: 4,
  vector: 2,
  vectorDivide: 13,
};

const AFTER_CONSTANT: Partial<Record<CostClass, CostClass>> = {
  divide32: "divide32Constant",
  divide64: "divide64Constant",
};

/** In a longer loop, the prices of the instructions exceed nearly any recurrence. */
const BYTES_MAX = 1024;
/** Values pass through several locals before their delays grow evenly. Two iterations also cover a swap. */
const ITERATIONS = 2;

/** One instruction that every iteration executes. */
interface Step {
  readonly opcode: number;
  readonly local: number;
  readonly operands: number;
  readonly hasResult: boolean;
  readonly latency: number;
}

/** The cycles of an iteration of the loop whose code is `[start, end)`, or 0 if it has a call or an inner loop. */
export function recurrenceCycles(shape: ModuleShape, start: number, end: number): number {
  const steps = end - start > BYTES_MAX ? undefined : certainSteps(shape, start, end);
  if (steps === undefined) return 0;

  const readyAt = new Map<number, number>();
  for (let i = 0; i < ITERATIONS; i++) iterate(steps, readyAt);
  const before = new Map(readyAt);
  for (let i = 0; i < ITERATIONS; i++) iterate(steps, readyAt);

  const delays = [...readyAt].map(([local, cycle]) => cycle - before.get(local)!);
  return Math.floor(Math.max(0, ...delays) / ITERATIONS);
}

/** Advances the cycle in which each local is ready, as if there were no limit to instructions at once. */
function iterate(steps: readonly Step[], readyAt: Map<number, number>): void {
  const stack: number[] = [];
  for (const { opcode, local, operands, hasResult, latency } of steps) {
    let cycle = opcode === OP.localGet ? (readyAt.get(local) ?? 0) : 0;
    for (let i = 0; i < operands; i++) cycle = Math.max(cycle, stack.pop() ?? 0);
    if (opcode === OP.localSet || opcode === OP.localTee) readyAt.set(local, cycle);
    if (hasResult) stack.push(cycle + latency);
  }
}

/** Leaves out the code that a branch inside of the loop may skip. */
function certainSteps(shape: ModuleShape, start: number, end: number): Step[] | undefined {
  const steps: Step[] = [];
  let depth = 0;
  /** Code may be skipped until the block at this depth ends. The loop itself has depth 0. */
  let skippedDepth = Infinity;
  for (const reader = new Reader(shape.bytes, start, end); !reader.done; ) {
    const opcode = reader.byte();
    if (opcode === OP.loop || (opcode >= OP.call && opcode <= OP.returnCallIndirect)) return undefined;
    const operand = HAS_INDEX.has(opcode) ? new Reader(shape.bytes, reader.offset, end).u32() : 0;
    skipInstruction(reader, opcode, shape);
    if (skippedDepth === Infinity) steps.push(stepOf(opcode, operand, steps.at(-1)));

    if (opcode === OP.block || opcode === OP.if || opcode === OP.try || opcode === OP.tryTable) depth++;
    if (opcode === OP.if) skippedDepth = Math.min(skippedDepth, depth);
    else if (opcode === OP.brTable) skippedDepth = 0;
    else if ((opcode === OP.br || opcode === OP.brIf) && operand <= depth)
      skippedDepth = Math.min(skippedDepth, depth - operand);
    else if ((opcode === OP.end || opcode === OP.delegate) && depth-- === skippedDepth) skippedDepth = Infinity;
  }
  return steps;
}

const HAS_INDEX: ReadonlySet<number> = new Set([
  OP.localGet,
  OP.localSet,
  OP.localTee,
  OP.br,
  OP.brIf,
  OP.prefixNumeric,
  OP.prefixVector,
]);

function stepOf(opcode: number, operand: number, previous: Step | undefined): Step {
  const table = opcode === OP.prefixVector ? VECTOR_TABLE : opcode === OP.prefixNumeric ? NUMERIC_TABLE : PLAIN;
  const index = table === PLAIN ? opcode : operand;
  const plainClass = COST_CLASSES[table.costClass[index]!]!;
  const followsConstant = previous?.opcode === OP.i32Const || previous?.opcode === OP.i64Const;
  const costClass = followsConstant ? (AFTER_CONSTANT[plainClass] ?? plainClass) : plainClass;
  const isStatement = opcode <= OP.drop || opcode === OP.tryTable || opcode === OP.localSet || opcode === OP.globalSet;
  const hasResult = !isStatement && costClass !== "store" && costClass !== "bulk";
  const operands = Number(hasResult) - table.stack[index]!;
  return { opcode, local: operand, operands, hasResult, latency: LATENCIES[costClass] ?? 0 };
}
