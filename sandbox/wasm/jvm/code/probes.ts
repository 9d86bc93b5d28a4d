/**
 * Decides again which array accesses of an innermost loop may wait for memory. The parser guesses that from one
 * expression at a time, so it cannot see what changes between iterations. Only prices depend on the result.
 */
import { KIND } from "../classes/descriptors.ts";
import { type Block, type Place, PROBE, RAW, type Value, WASM } from "./ir.ts";

/** Bounds the work for hostile code. */
const STATEMENTS_MAX = 250;

/** How a value changes between iterations, from the most to the least regular. */
const CHANGE = { never: 0, counts: 1, irregular: 2 } as const;

interface Fact {
  readonly change: number;
  /** The array accesses that the value was computed from, apart from those that always give the same. */
  readonly reads: ReadonlySet<Value>;
}
/** By variable, and by field for all objects together: Kotlin keeps a variable that a lambda assigns in a field. */
type Facts = Map<number | Place, Fact>;

const FIXED: Fact = { change: CHANGE.never, reads: new Set() };
const UNKNOWN: Fact = { ...FIXED, change: CHANGE.irregular };
const KEEPS_COUNTING: ReadonlySet<number> = new Set([WASM.none, WASM.add, WASM.sub, WASM.shl]);

export function refineProbes(blocks: readonly Block[]): void {
  const bodies = Map.groupBy(blocks, (block) => block.loop);
  for (const { loop, outerLoop } of blocks) if (loop !== undefined) bodies.delete(outerLoop);
  for (const [header, body] of bodies) {
    if (header === undefined || body.reduce((sum, block) => sum + block.statements.length + 1, 0) > STATEMENTS_MAX)
      continue;
    const start = changesIn(body);
    const carried = walk(body, start, (access, address) => {
      // A walk along one array is prefetched. A walk down a column reads another array each time.
      if (address.change < CHANGE.irregular) access.probe = PROBE.none;
      else if ([...address.reads].some(({ kind }) => kind === KIND.reference)) access.probe ||= PROBE.element;
    });
    for (const [key, { reads }] of carried) start.set(key, { ...(start.get(key) ?? UNKNOWN), reads });
    walk(body, start, (access, address) => {
      // Each access needs the result of the previous one, so their waits do not overlap.
      if (address.reads.has(access)) access.probe = PROBE.object;
    });
  }
}

/** The variables that the loop assigns. A counter only has constants added to it. */
function changesIn(body: readonly Block[]): Facts {
  const facts: Facts = new Map();
  for (const { type, result, operands } of body.flatMap((block) => block.statements)) {
    const sum = type === "set" ? operands[0]! : undefined;
    const [a, b] = sum?.op === WASM.add || sum?.op === WASM.sub ? sum.operands : [];
    const counts = a?.type === "variable" && a.number === result && b?.type === "constant";
    facts.set(result, counts ? (facts.get(result) ?? { ...FIXED, change: CHANGE.counts }) : UNKNOWN);
  }
  return facts;
}

/** Follows one iteration, shows each array access to `visit`, and returns the facts at the iteration's end. */
function walk(body: readonly Block[], start: Facts, visit: (access: Value, address: Fact) => void): Facts {
  const arriving = new Map([[body[0]!, start]]);
  for (const block of body) {
    const facts = new Map(arriving.get(block));
    if (block === body[0]) arriving.delete(block);
    const factOf = (value: Value): Fact => {
      if (value.type === "variable") return facts.get(value.number) ?? FIXED;
      const stored = typeof value.place === "object" ? facts.get(value.place) : undefined;
      const parts = value.operands.map(factOf).reduce(join, stored ?? FIXED);
      const isElement = value.type === "load" && typeof value.place === "string" && value.place !== RAW;
      if (isElement) visit(value, parts);
      // The loop may overwrite a number at a fixed address, but an array that is kept there rarely changes.
      if (parts.change === CHANGE.never)
        return value.type === "load" && value.kind !== KIND.reference ? UNKNOWN : parts;
      if (value.type === "operation" && KEEPS_COUNTING.has(value.op)) return parts;
      return { change: CHANGE.irregular, reads: isElement ? new Set([...parts.reads, value]) : parts.reads };
    };
    for (const { type, result, place, operands } of block.statements) {
      const last = operands.map(factOf).at(-1);
      if (type === "store" && typeof place === "object") facts.set(place, join(last!, UNKNOWN));
      else facts.set(result, type === "set" ? last! : UNKNOWN);
    }
    if (block.value !== undefined) factOf(block.value);
    for (const target of block.successors) arriving.set(target, joinAll(arriving.get(target), facts));
  }
  return arriving.get(body[0]!) ?? start;
}

function join(a: Fact, b: Fact): Fact {
  if (a === b) return a;
  return {
    change: Math.max(a.change, b.change),
    reads: a.reads.size === 0 ? b.reads : new Set([...a.reads, ...b.reads]),
  };
}

function joinAll(earlier: Facts | undefined, facts: Facts): Facts {
  const joined = new Map(earlier);
  for (const [key, fact] of facts) joined.set(key, join(joined.get(key) ?? fact, fact));
  return joined;
}
