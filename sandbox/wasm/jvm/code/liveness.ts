/**
 * Decides which references the garbage collector must be shown. Objects never move, so a reference is only written to
 * the shadow stack when it is assigned, and only if a collection can happen before its last use. A caller keeps the
 * arguments of a call alive, so parameters are never written.
 */
import { KIND } from "../classes/descriptors.ts";
import { type Block, type Graph, mayThrow, type Statement, type Value } from "./ir.ts";

type Observer = (statement: Statement, isLive: (variable: number) => boolean) => void;

export interface Roots {
  /** The variables that need a slot. */
  readonly variables: readonly number[];
  /** Goes backwards through a block, and tells for each statement which variables are alive before it. */
  visit(block: Block, observe: Observer): void;
}

/** Marks the statements whose results are roots. */
export function markRoots(graph: Graph, blocks: readonly Block[]): Roots {
  const bits = new Int32Array(graph.kinds.length).fill(-1);
  let count = 0;
  let collects = false;
  for (const block of blocks) {
    collects ||= block.handler !== undefined;
    for (const each of block.statements) {
      collects ||= each.collects;
      if (graph.kinds[each.result] === KIND.reference && bits[each.result]! < 0) bits[each.result] = count++;
    }
  }
  if (!collects || count === 0) return { variables: [], visit: () => undefined };
  const liveness = new Liveness(bits, count, blocks.length);
  const backwards = blocks.toReversed();
  const hasLoops = blocks.some((block) => block.predecessors.some((other) => other.order >= block.order));
  for (let changed = true; changed; changed &&= hasLoops) {
    changed = false;
    for (const block of backwards) changed = liveness.visit(block) || changed;
  }
  return { variables: [...liveness.rooted], visit: (block, observe) => liveness.visit(block, observe) };
}

/** Two sets of variables at each place: those that are used later, and those that are used after a collection. */
class Liveness {
  readonly rooted = new Set<number>();
  /** By variable: its bit in the sets, or -1 if it is never assigned a reference. */
  readonly #bits: Int32Array;
  readonly #words: number;
  /** Both sets at the start of each block, one after the other. */
  readonly #atStart: Int32Array;
  readonly #now: Int32Array;

  constructor(bits: Int32Array, count: number, blockCount: number) {
    this.#bits = bits;
    this.#words = (count + 31) >> 5;
    this.#atStart = new Int32Array(2 * this.#words * blockCount);
    this.#now = new Int32Array(2 * this.#words);
  }

  /** @returns whether the sets at the block's start have changed. */
  visit(block: Block, observe?: Observer): boolean {
    const now = this.#now.fill(0);
    const size = now.length;
    for (const { order } of block.targets) for (let i = 0; i < size; i++) now[i]! |= this.#atStart[order * size + i]!;
    if (block.value !== undefined) this.#use(block.value);
    for (let i = block.statements.length - 1; i >= 0; i--) {
      this.#statement(block.statements[i]!, block.handler);
      observe?.(block.statements[i]!, (variable) => this.#isLive(variable, block.handler));
    }
    let changed = false;
    for (let i = 0, at = block.order * size; i < size; i++, at++) {
      changed ||= this.#atStart[at] !== now[i];
      this.#atStart[at] = now[i]!;
    }
    return changed;
  }

  #statement(statement: Statement, handler: Block | undefined): void {
    const [now, words] = [this.#now, this.#words];
    const bit = this.#bits[statement.result] ?? -1;
    if (bit >= 0) {
      const [word, mask] = [bit >> 5, 1 << (bit & 31)];
      if ((now[words + word]! & mask) !== 0 && !this.#isKeptElsewhere(statement)) {
        statement.rooted = true;
        this.rooted.add(statement.result);
      }
      now[word]! &= ~mask;
      now[words + word]! &= ~mask;
    }
    if (statement.collects) {
      for (const operand of statement.operands) if (operand.kind === KIND.reference) this.#use(operand);
      for (let i = 0; i < words; i++) now[words + i]! |= now[i]!;
    }
    for (const operand of statement.operands) this.#use(operand);
    if (statement.guard !== undefined) this.#use(statement.guard);
    if (handler === undefined || !mayThrow(statement)) return;
    // Making the exception may collect.
    for (let i = 0; i < words; i++) {
      const live = this.#atStart[handler.order * 2 * words + i]!;
      now[i]! |= live;
      now[words + i]! |= live;
    }
  }

  #isLive(variable: number, handler: Block | undefined): boolean {
    const bit = this.#bits[variable]!;
    const inHandler = handler === undefined ? 0 : this.#atStart[handler.order * 2 * this.#words + (bit >> 5)]!;
    return ((this.#now[bit >> 5]! | inHandler) & (1 << (bit & 31))) !== 0;
  }

  /** It assigns a constant, or a parameter that never changes. */
  #isKeptElsewhere({ type, operands: [value] }: Statement): boolean {
    if (type !== "set") return false;
    return value!.type === "constant" || (value!.type === "variable" && this.#bits[value!.number]! < 0);
  }

  #use(value: Value): void {
    if (value.type !== "variable") for (const operand of value.operands) this.#use(operand);
    else {
      const bit = this.#bits[value.number]!;
      if (bit >= 0) this.#now[bit >> 5]! |= 1 << (bit & 31);
    }
  }
}
