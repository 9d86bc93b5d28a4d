/** Translates a region of bytecode to one WebAssembly function: its control flow, its entry and its exits. */
import {
  br,
  type Code,
  END,
  f64,
  i32,
  I32,
  i64,
  type Label,
  openBlock,
  openLoop,
  ret,
  set,
  UNREACHABLE,
  when,
} from "../../binary/code.ts";
import { popCondition } from "./arithmetic.ts";
import { threadOf } from "./calls.ts";
import { depthLeft, Emitter, type Exit, frame } from "./emitter.ts";
import type { Instruction } from "./heap.ts";
import { translateInstruction, TRANSLATIONS } from "./instructions.ts";
import { nextItem } from "./iteration.ts";
import { Irregular, Joins } from "./joins.ts";
import { CODE, EMPTY, FRAME, STATE, THREAD, WORKSPACE } from "./layout.ts";
import { cpython, type FunctionCode, helper, UNIT_SIGNATURE } from "./linkage.ts";
import { any, word } from "./objects.ts";
import { EXIT_KIND, ITEM, PLACE } from "./runtime/frames.ts";
import type { Surroundings } from "./surroundings.ts";
import { kindFor, unbox } from "./unboxing.ts";
import type { Value } from "./values.ts";

const BRANCHES = /^(POP_JUMP_IF_|JUMP_|FOR_ITER)/;
/** They are compiled even if they were never seen to run. */
const NEEDS_NO_FEEDBACK = /^(POP_|JUMP_|NO|LOAD_CONST|LOAD_SMALL_INT|RETURN_VALUE|SWAP|COPY$|STORE_FAST$|UNARY_NOT)/;
export const isSupported = ({ name }: Instruction): boolean =>
  name in TRANSLATIONS || BRANCHES.test(name) || name === "RESUME";

const PASSES_MAX = 16;
const READS_PER_TRANSLATION = 20;
const DEPTH_MAX = 100;
/** The number of instructions that one pass may translate. */
const INSTRUCTIONS_MAX = 1_500;

/** @param describe stores the words that describe an exit, and returns their address. */
export type Finish = (describe: (words: readonly number[]) => number) => FunctionCode;

/**
 * Returns undefined if the region cannot be compiled.
 * @param pay is told the work of each pass, in instructions.
 */
export function translate(around: Surroundings, pay: (work: number) => void): Finish | undefined {
  const joins = new Joins();
  for (let passes = 0; passes < PASSES_MAX; passes++) {
    const learned = around.names.size + around.scattered.size;
    const pass = new Pass(around, joins);
    try {
      pass.run();
    } catch (error) {
      if (error instanceof Irregular) return undefined;
      throw error;
    } finally {
      pay(pass.work);
    }
    if (!joins.hasChanged && learned === around.names.size + around.scattered.size)
      return (describe) => pass.finish(describe);
  }
  return undefined;
}

interface Loop {
  readonly first: number;
  last: number;
  readonly label: Label;
}

class Pass {
  #translated = 0;
  readonly #around: Surroundings;
  readonly #joins: Joins;
  readonly #e: Emitter;
  readonly #indices = new Map<number, number>();
  readonly #loops = new Map<number, Loop>();
  /** The ends of the blocks that forward jumps leave, by the index of their target. */
  readonly #blocks = new Map<number, Label>();
  /** The innermost loop that has such a target after its first instruction. */
  readonly #loopsAround = new Map<number, Loop | undefined>();
  readonly #open: Loop[] = [];

  constructor(around: Surroundings, joins: Joins) {
    this.#around = around;
    this.#joins = joins;
    const { region, instructions } = around;
    const { depth } = around.siteOf(region.first);
    const stack = Array.from({ length: Math.min(Math.max(0, depth), DEPTH_MAX) }, (): Value => ({ kind: "slot" }));
    this.#e = new Emitter(around, { stack, registers: new Map() });
    for (const { start, index } of instructions) this.#indices.set(start, index);
    joins.beginPass();
  }

  get work(): number {
    const reads = this.#around.instructions.length + this.#e.namesRead;
    return this.#translated + this.#e.inlinedWork + Math.ceil(reads / READS_PER_TRANSLATION);
  }

  #targetOf({ target }: Instruction): number {
    const index = this.#indices.get(target!);
    if (index === undefined) throw new Irregular();
    return index;
  }

  #isInside(index: number): boolean {
    return index >= this.#around.region.first && index <= this.#around.region.last;
  }

  /** Finds the loops among the instructions that can be reached without an exception, and makes them nest. */
  #findStructure(): void {
    const { region, instructions } = this.#around;
    const reached = new Set([region.first]);
    for (let index = region.first; index <= region.last; index++) {
      const instruction = instructions[index]!;
      if (!reached.has(index) || !isSupported(instruction)) continue;
      if (!/^(JUMP_|RETURN_VALUE)/.test(instruction.name)) reached.add(index + 1);
      const target = instruction.target === undefined ? -1 : this.#targetOf(instruction);
      if (!this.#isInside(target)) continue;
      if (target > index) this.#blocks.set(target, Symbol());
      else if (reached.has(target)) this.#loops.set(target, { first: target, last: index, label: Symbol() });
      reached.add(target);
    }
    const loops = [...this.#loops.values()].sort((a, b) => b.first - a.first);
    if (loops.length > DEPTH_MAX || this.#blocks.size > INSTRUCTIONS_MAX / 2) throw new Irregular();
    for (const loop of loops)
      for (const inner of loops.toReversed())
        if (inner.first > loop.first && inner.first <= loop.last) loop.last = Math.max(loop.last, inner.last);
    for (const target of this.#blocks.keys())
      this.#loopsAround.set(
        target,
        loops.find(({ first, last }) => first < target && target <= last),
      );
  }

  #openBlocks(loop: Loop | undefined): void {
    const targets = [...this.#blocks.keys()].filter((target) => this.#loopsAround.get(target) === loop);
    this.#e.emit(targets.sort((a, b) => b - a).map((target) => openBlock(this.#blocks.get(target))));
  }

  run(): void {
    const e = this.#e;
    const { region, instructions } = this.#around;
    this.#findStructure();
    this.#enter();
    this.#openBlocks(undefined);
    let isLive = true;
    for (let index = region.first; index <= region.last; index++) {
      const loop = this.#loops.get(index);
      if (loop !== undefined || this.#blocks.has(index)) {
        if (isLive) this.#arrive(index);
        if (this.#blocks.has(index)) e.emit(END);
        if (loop !== undefined) {
          this.#open.push(loop);
          e.emit(openLoop(loop.label));
          this.#openBlocks(loop);
        }
        isLive = this.#joins.isReached(index);
        if (isLive) e.join(this.#joins.stateAt(e, index));
      }
      if (e.skipped > 0) e.skipped--;
      else if (isLive) isLive = this.#translate(instructions[index]!);
      if (isLive && index === region.last) this.#goTo(index + 1);
      for (; this.#open.at(-1)?.last === index; this.#open.pop()) e.emit(END);
    }
  }

  /** Checks that the frame is one for which the code was made. */
  #enter(): void {
    const e = this.#e;
    const { region, instructions, usesNamespace } = this.#around;
    e.instruction = instructions[region.first]!;
    if (region.isFunction) {
      // The interpreter's own `RESUME` collects and traces. After it, the compiled calls start afresh.
      const isDue = any(
        i32.load(threadOf(e), THREAD.breaker),
        word(region.code + CODE.monitoring),
        i32.lt(depthLeft, 0),
      );
      e.emit(e.leave(EXIT_KIND.ordinary, e.instruction.address, isDue));
    }
    // A function's failures must not resume at its start, which would enter it again.
    e.instruction = instructions[region.first + Number(region.isFunction)]!;
    const expected = [
      [FRAME.globals, region.globals],
      [FRAME.builtins, region.builtins],
      ...(usesNamespace ? [[FRAME.namespace, region.globals]] : []),
    ];
    const isForeign = any(...expected.map(([offset, object]) => i32.ne(i32.load(frame, offset), object!)));
    e.emit(e.leave(EXIT_KIND.ordinary, e.instruction.start, isForeign));
  }

  #arrive(index: number): void {
    const e = this.#e;
    e.begin(this.#around.instructions[index]!);
    // One arm of a conditional expression should not make the other box its number.
    const [top, { seen }] = [e.state.stack.at(-1), e.site.operand(0)];
    const unboxes = e.site.level === 0 && !this.#around.program.keepsIdentity && kindFor(seen) !== undefined;
    if (unboxes && top?.kind === "object" && !top.isOwned) e.replace(0, unbox(e, top, seen));
    this.#joins.arrive(e, index);
  }

  #goTo(index: number): void {
    const e = this.#e;
    const instruction = this.#around.instructions[index];
    if (instruction === undefined) throw new Irregular();
    if (!this.#isInside(index)) return e.emit(e.leave(EXIT_KIND.ordinary, instruction.start));
    const isBackward = index <= e.instruction.index;
    const loop = isBackward ? this.#loops.get(index) : this.#loopsAround.get(index);
    if (loop === undefined ? isBackward : !this.#open.includes(loop)) throw new Irregular();
    this.#arrive(index);
    e.emit(br(isBackward ? loop!.label : this.#blocks.get(index)!));
  }

  /** Returns whether the next instruction can follow. */
  #translate(instruction: Instruction): boolean {
    const e = this.#e;
    const { name, start } = instruction;
    if (name === "RESUME") return true;
    if (++this.#translated > INSTRUCTIONS_MAX || e.depth > DEPTH_MAX) throw new Irregular();
    e.begin(instruction);
    const isKnown = e.site.count > 0 || NEEDS_NO_FEEDBACK.test(name);
    const write = (): void => (BRANCHES.test(name) ? this.#branch(instruction) : translateInstruction(e));
    if (isSupported(instruction) && isKnown && e.attempt(write)) return !/^(JUMP_|RETURN_VALUE)/.test(name);
    e.emit(e.leave(isSupported(instruction) ? EXIT_KIND.failed : EXIT_KIND.ordinary, start));
    return false;
  }

  #branch(instruction: Instruction): void {
    const e = this.#e;
    const target = this.#targetOf(instruction);
    const { name } = instruction;
    if (name === "FOR_ITER") return nextItem(e, () => this.#goTo(target));
    if (name.startsWith("JUMP_")) {
      if (target <= instruction.index && e.lastAllocation >= target) this.#collectIfDue();
      if (target <= instruction.index) e.noteSavings(target);
      return this.#goTo(target);
    }
    const test = popCondition(e);
    e.emit(
      when(
        test,
        e.aside(() => this.#goTo(target)),
      ),
    );
  }

  #collectIfDue(): void {
    const e = this.#e;
    e.secure();
    e.rarelyLetOthersRun(i32.load8(threadOf(e), THREAD.breaker), () =>
      e.raiseIf(cpython._Py_HandlePending(threadOf(e))),
    );
  }

  finish(describe: (words: readonly number[]) => number): FunctionCode {
    const e = this.#e;
    const [site, description, leaving] = [e.named("site", I32), e.named("description", I32), Symbol()];
    const stubs = e.exits.map((exit) => {
      const { stores, words } = this.#describe(exit);
      return [END, set(site), exit.building, stores, set(description, i32.of(describe(words))), br(leaving)];
    });
    // It is as the meter counts a frame.
    const frameBytes = 80 + 8 * e.locals.length;
    const body = [
      // A call without a frame only makes the engine compile the function.
      when(i32.eqz(frame), ret(i64.of(0))),
      set(depthLeft, i32.sub(depthLeft, frameBytes)),
      openBlock(leaving),
      e.exits.toReversed().map(({ label }) => openBlock(label, I32)),
      e.code,
      UNREACHABLE,
      stubs,
      END,
      helper.leave(frame, description, site),
      i64.of(0),
    ];
    return { signature: UNIT_SIGNATURE, locals: e.locals, body };
  }

  /** The stack comes first, because it may have borrowed an object that a variable's new value frees. */
  #describe({ state, kind, at }: Exit): { readonly stores: Code; readonly words: readonly number[] } {
    const e = this.#e;
    const values = i32.of(e.heap.word(STATE.workspace) + WORKSPACE.values);
    const stores: Code[] = [];
    const items: number[] = [];
    const add = (value: Exclude<Value, { kind: "slot" | "long" | "unbuilt" }>, place: number, offset: number): void => {
      const store = value.kind === "int" ? i64.store : value.kind === "float" ? f64.store : i32.store;
      stores.push(store(values, 8 * stores.length, value.kind === "empty" ? i32.of(EMPTY) : value.code));
      const item =
        value.kind === "object"
          ? ITEM[value.isOwned ? "owned" : "borrowed"]
          : ITEM[value.kind === "empty" ? "reference" : value.kind];
      items.push(item + place, offset);
    };
    state.stack.forEach((value, i) => {
      if ("code" in value || value.kind === "empty")
        add(this.#around.boxedConstant(value) ?? value, PLACE.stack, e.slotOffset(i));
    });
    for (const [{ scope, place }, { value, isDirty }] of state.registers) if (isDirty) add(value, PLACE[scope], place);
    return { stores, words: [0, kind, at, e.slotOffset(state.stack.length), stores.length, ...items] };
  }
}
