/**
 * Gives a Go function real loops and direct branches. Go's compiler sends every jump through one `br_table`, which is
 * slow, takes V8 long to optimize, and hides the loops from the meter.
 *
 * A function may have to resume in the middle of a loop, after a call. Such a loop begins with a look at a *selector*,
 * a local that is zero unless the loop is being entered from the side.
 */
import { Reader } from "../../binary/reader.ts";
import { Writer } from "../../binary/writer.ts";
import { OP } from "../../meter/opcodes.ts";
import { EMPTY_BLOCK, TYPE } from "../../meter/snippets.ts";
import { type BasicBlocks, readBasicBlocks, type Step } from "./basic-blocks.ts";
import { addLocals, readInstruction } from "./instructions.ts";
import { findLoops, type Nesting, type Region } from "./loops.ts";

/** Tells the meter that the branch after it is hardly ever taken (`meter/managed.ts`). */
const UNLIKELY = OP.nop;

type Item = number | Region;

/** How to get to a block: the selectors to set, and the item to branch to or the loop to repeat. */
interface Route {
  readonly selectors: readonly (readonly [loop: Region, value: number])[];
  readonly to: Item;
  readonly repeats: boolean;
}

/** @param deferReturn the value of `$pc` after a recovered panic, or 0. An unknown form stays as it is. */
export function restructure(body: Uint8Array, deferReturn: number): Uint8Array {
  const reader = new Reader(body);
  addLocals(reader, new Writer(64), 0, TYPE.i32);
  // These two copy the stack pointer into a local.
  const { start } = readInstruction(reader);
  const { end } = readInstruction(reader);
  const found = readBasicBlocks(reader);
  if (found === undefined) return body;
  skipEmptyBlocks(found.blocks);
  for (const steps of found.blocks) branchToRareBlock(steps, found);
  const resumable = new Set(found.resumable);
  if (deferReturn > 0) resumable.add(found.blockAt[deferReturn] ?? 0);
  const successors = found.blocks.map((steps) => steps.flatMap((step) => ("target" in step ? [step.target] : [])));
  const nesting = findLoops(successors, [0, ...resumable]);
  if (nesting === undefined) return body;

  const out = new Writer(body.length + 64);
  const depth = [...nesting.regionOf.values()].reduce((deepest, region) => Math.max(deepest, region.depth), 0);
  const firstSelector = addLocals(new Reader(body), out, depth, TYPE.i32);
  out.range(body, start, end);
  new FunctionWriter(body, out, { ...found, resumable }, nesting, firstSelector).write();
  return out.view();
}

function skipEmptyBlocks(blocks: readonly Step[][]): void {
  for (const step of blocks.flat()) {
    if (!("target" in step)) continue;
    // A few rounds are enough, and an empty endless loop must not hang the linker.
    for (let round = 0; round < 4; round++) {
      const first = blocks[step.target]?.[0];
      if (first?.type === "jump") step.target = first.target;
    }
  }
}

/** Makes a check's rare successor the target of the conditional branch, which can be marked as unlikely. */
function branchToRareBlock(steps: Step[], { blocks, rare }: BasicBlocks): void {
  const [check, last] = steps.slice(-2);
  if (check?.type !== "jump if" || last?.type !== "jump" || !rare.has(blocks[last.target] ?? [])) return;
  steps.splice(-2, 2, { type: "jump unless", target: last.target }, { type: "jump", target: check.target });
}

class FunctionWriter {
  readonly #body: Uint8Array;
  readonly #out: Writer;
  readonly #code: BasicBlocks;
  readonly #nesting: Nesting;
  readonly #firstSelector: number;
  /** The items that a branch goes to. Each needs a `block` that ends just before it. */
  readonly #targets = new Set<Item>();
  /** For each loop, the items at which it can be entered from the side, with their selector values. */
  readonly #sideEntries = new Map<Region, Map<Item, number>>();
  /** How many labels are open, and the depth at which each was opened. */
  #depth = 0;
  readonly #blockLabels = new Map<Item, number>();
  readonly #loopLabels = new Map<Item, number>();

  constructor(body: Uint8Array, out: Writer, code: BasicBlocks, nesting: Nesting, firstSelector: number) {
    this.#body = body;
    this.#out = out;
    this.#code = code;
    this.#nesting = nesting;
    this.#firstSelector = firstSelector;
  }

  write(): void {
    const { top } = this.#nesting;
    for (const block of [0, ...this.#code.resumable]) this.#route(top, block);
    this.#planJumps(top);
    this.#open(OP.block);
    this.#region(top);
    this.#out.ops(OP.unreachable, OP.end, OP.i32Const, 1, OP.end);
  }

  #planJumps(region: Region): void {
    for (const [position, item] of region.items.entries()) {
      if (typeof item !== "number") this.#planJumps(item);
      else for (const step of this.#steps(region, position)) if ("target" in step) this.#route(region, step.target);
    }
  }

  /** Leaves out a last jump to the block or loop that comes next anyway. */
  #steps({ items }: Region, position: number): readonly Step[] {
    const steps = this.#code.blocks[items[position] as number] ?? [];
    const [last, next] = [steps.at(-1), items[position + 1]];
    const fallsThrough = last?.type === "jump" && last.target === (typeof next === "object" ? next.items[0] : next);
    return fallsThrough ? steps.slice(0, -1) : steps;
  }

  #route(from: Region, block: number): Route {
    const selectors: [Region, number][] = [];
    let to: Item = block;
    let region = this.#nesting.regionOf.get(block) as Region;
    for (; !contains(region, from); to = region, region = region.parent as Region) {
      if (region.items[0] === to) continue;
      const entries = this.#sideEntries.get(region) ?? new Map<Item, number>();
      this.#sideEntries.set(region, entries.set(to, entries.get(to) ?? entries.size + 1));
      this.#targets.add(to);
      selectors.push([region, entries.get(to) ?? 0]);
    }
    if (region.depth > 0 && region.items[0] === to) return { selectors, to: region, repeats: true };
    this.#targets.add(to);
    return { selectors, to, repeats: false };
  }

  #region(region: Region): void {
    for (const item of region.items.toReversed())
      if (this.#targets.has(item)) this.#blockLabels.set(item, this.#open(OP.block));
    if (region.depth === 0) this.#resume(region);
    else this.#enterFromSide(region);
    for (const [position, item] of region.items.entries()) {
      if (this.#targets.has(item)) this.#close();
      if (typeof item === "number") for (const step of this.#steps(region, position)) this.#step(region, step);
      else {
        this.#loopLabels.set(item, this.#open(OP.loop));
        this.#region(item);
        this.#close();
      }
    }
  }

  /** The start of the function, where `$pc` is zero unless it resumes. */
  #resume(top: Region): void {
    const out = this.#out;
    const { blockAt, resumable } = this.#code;
    if (resumable.size > 0) {
      out.ops(OP.localGet, 0, UNLIKELY);
      const start = this.#open(OP.if);
      const routes = new Map([...resumable].map((block) => [block, this.#route(top, block)]));
      const intoLoops = [...routes.values()].filter(({ selectors }) => selectors.length > 0);
      const stubs = new Map(intoLoops.map((route) => [route, this.#open(OP.block)]));
      out.ops(OP.localGet, 0, OP.brTable);
      out.u32(blockAt.length - 1);
      for (const block of blockAt) {
        const route = routes.get(block);
        out.u32(this.#depth - (route === undefined ? start : (stubs.get(route) ?? this.#labelOf(route))));
      }
      for (const route of intoLoops.toReversed()) {
        this.#close();
        this.#jump(route, OP.br);
      }
      this.#close();
    }
    this.#jump(this.#route(top, 0), OP.br);
  }

  #enterFromSide(loop: Region): void {
    const entries = this.#sideEntries.get(loop);
    if (entries === undefined) return;
    const out = this.#out;
    const selector = this.#firstSelector + loop.depth - 1;
    out.ops(OP.localGet, selector, UNLIKELY);
    this.#open(OP.if);
    out.ops(OP.localGet, selector, OP.i32Const, 0, OP.localSet, selector, OP.brTable);
    out.u32(entries.size);
    out.u32(0);
    for (const to of entries.keys()) out.u32(this.#depth - this.#labelOf({ to, repeats: false }));
    this.#close();
  }

  #step(region: Region, step: Step): void {
    const out = this.#out;
    switch (step.type) {
      case "code":
        return out.range(this.#body, step.start, step.end);
      case "unreachable":
        return out.byte(OP.unreachable);
      case "unwind if":
        out.ops(UNLIKELY, OP.brIf);
        return out.u32(this.#depth - 1);
      case "jump":
        return this.#jump(this.#route(region, step.target), OP.br);
      case "jump if":
      case "jump unless": {
        if (step.type === "jump unless") out.byte(OP.i32Eqz);
        if (this.#code.rare.has(this.#code.blocks[step.target] ?? [])) out.byte(UNLIKELY);
        const route = this.#route(region, step.target);
        if (route.selectors.length === 0) return this.#jump(route, OP.brIf);
        this.#open(OP.if);
        this.#jump(route, OP.br);
        return this.#close();
      }
    }
  }

  #jump(route: Route, opcode: number): void {
    const out = this.#out;
    for (const [loop, value] of route.selectors) {
      out.byte(OP.i32Const);
      out.signed(value);
      out.ops(OP.localSet, this.#firstSelector + loop.depth - 1);
    }
    out.byte(opcode);
    out.u32(this.#depth - this.#labelOf(route));
  }

  #labelOf({ to, repeats }: Pick<Route, "to" | "repeats">): number {
    return (repeats ? this.#loopLabels : this.#blockLabels).get(to) as number;
  }

  #open(opcode: number): number {
    this.#out.ops(opcode, EMPTY_BLOCK);
    return ++this.#depth;
  }

  #close(): void {
    this.#out.byte(OP.end);
    this.#depth--;
  }
}

function contains(outer: Region, inner: Region): boolean {
  let region = inner;
  while (region.depth > outer.depth) region = region.parent as Region;
  return region === outer;
}
