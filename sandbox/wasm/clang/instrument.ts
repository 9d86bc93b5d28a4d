/**
 * Bounds the compiler's own module in the same way on every machine. Function entries, loop iterations and copied
 * memory count as steps against a budget, so "the compile took too long" depends on the source and not on the machine.
 * The host provides the memory, and the module sees only as much as it asked for, so one memory can serve many runs
 * with different limits. Recursion ends at the module's own stack limit or, where it uses no stack there, at a depth
 * counter. Both come long before the engine's stack ends, which differs between machines. This is only for the trusted
 * compiler: it assumes a valid module with one memory.
 *
 * WebAssembly core specification 2.0, §5.5.
 */
import {
  type FunctionKind,
  REPLACED_BYTES,
  type Site,
  type SiteKind,
  skipLocals,
  STACK_POINTER,
} from "./counting-sites.ts";
import { HEADER_BYTES, leb, SECTION, sectionsOf, signedLeb } from "../binary/module.ts";
import { readerAt, importedFunctions } from "./module-format.ts";

/** The version of the counting rules. Judges with different versions do not agree. */
export const COUNTING_VERSION = 6;
/** The version of the generated module. Cached machine code is valid for only one version. */
export const INSTRUMENT_VERSION = 7;

/**
 * The names of the added exports. All state that a run changes, apart from memory, is exported so that it can be reset.
 */
export const STEPS_EXPORT = "dikast:steps";
/** Pages that the module has, and may have at most. */
export const PAGES_EXPORT = "dikast:pages";
export const PAGES_MAX_EXPORT = "dikast:pages-max";
const STACK_EXPORT = "dikast:stack";
const DEPTH_EXPORT = "dikast:depth";
/** The whole 32-bit address space. */
const PAGES_MAX = 65_536;
export const MEMORY_IMPORT = { module: "dikast", name: "memory" } as const;

/** Calls are 25 ns apart on average, and an iteration of a loop without calls usually takes at most 6 ns. */
const STEPS_PER_CALL = 4;
const STEPS_PER_ROUND = 1;
/** 64 bytes. */
const MOVED_BYTES_PER_STEP_LOG2 = 6;

/**
 * The depth limit for functions that recurse without using the module's stack. A V8 frame takes a few hundred bytes.
 */
const DEPTH_MAX = 400_000;

export interface InstrumentedModule {
  readonly bytes: Uint8Array;
  /** Pages the module needs at the start. */
  readonly memoryPagesMin: number;
}

function name(text: string): number[] {
  const bytes = [...new TextEncoder().encode(text)];
  return [...leb(bytes.length), ...bytes];
}

/**
 * @param sites of this module.
 * @throws RangeError when the module is not what is expected of the compiler.
 */
export function instrument(module: Uint8Array, sites: readonly Site[]): InstrumentedModule {
  const memory = memoryOf(module);
  const functions = functionsOf(module, sites);
  const moved = functions.filter(({ kind }) => kind === "recursion");
  const added = addedCode(module, memory.min);
  const typesOfAdded = [...added.helpers.map(({ typeIndex }) => leb(typeIndex)), ...moved.map(({ type }) => leb(type))];
  const additions: Readonly<Record<number, readonly [count: number, bytes: readonly number[]]>> = {
    [SECTION.type]: [added.types.length, added.types.flat()],
    [SECTION.import]: [1, [...name(MEMORY_IMPORT.module), ...name(MEMORY_IMPORT.name), 2, ...memory.limits]],
    [SECTION.function]: [typesOfAdded.length, typesOfAdded.flat()],
    [SECTION.global]: [added.globals.length, added.globals.flatMap(({ content }) => content)],
    [SECTION.export]: [
      1 + added.globals.length,
      [
        [...name(STACK_EXPORT), 3, STACK_POINTER],
        ...added.globals.map((each) => [...name(each.name), 3, ...each.index]),
      ].flat(),
    ],
  };
  const parts: Uint8Array[] = [module.subarray(0, HEADER_BYTES)];
  const section = (id: number, ...bodies: Uint8Array[]) => {
    const size = bodies.reduce((sum, body) => sum + body.length, 0);
    parts.push(Uint8Array.of(id, ...leb(size)), ...bodies);
  };
  for (const { id, reader, end } of sectionsOf(module)) {
    const addition = additions[id];
    if (addition !== undefined) {
      const count = reader.u32() + addition[0];
      section(id, Uint8Array.from(leb(count)), module.subarray(reader.offset, end), Uint8Array.from(addition[1]));
    } else if (id === SECTION.code) section(id, countedCode(module, functions, added));
    else if (id !== SECTION.memory && id !== SECTION.custom) section(id, module.subarray(reader.offset, end));
  }
  return { bytes: concat(parts), memoryPagesMin: memory.min };
}

function memoryOf(module: Uint8Array): { min: number; limits: number[] } {
  const reader = readerAt(module, "memory");
  if (reader.u32() !== 1) throw new RangeError("module with several memories");
  reader.byte();
  const min = reader.u32();
  // The host's memory may have any maximum up to the architecture's.
  return { min, limits: [1, ...leb(min), ...leb(PAGES_MAX)] };
}

type InnerSite = Site & { readonly kind: Exclude<SiteKind, FunctionKind> };

const isInner = (site: Site): site is InnerSite => !["recursion", "leaf", "frame"].includes(site.kind);

interface OwnFunction {
  readonly type: number;
  /** The offsets of its local declarations, its instructions, and its end. */
  readonly start: number;
  readonly code: number;
  readonly end: number;
  readonly kind: FunctionKind | undefined;
  readonly sites: readonly InnerSite[];
}

function functionsOf(module: Uint8Array, sites: readonly Site[]): readonly OwnFunction[] {
  const types = readerAt(module, "function");
  types.u32();
  const reader = readerAt(module, "code");
  let next = 0;
  return Array.from({ length: reader.u32() }, () => {
    const size = reader.u32();
    const start = reader.offset;
    const end = start + size;
    skipLocals(reader);
    const code = reader.offset;
    reader.offset = end;
    const first = next;
    while ((sites[next]?.at ?? Infinity) < end) next++;
    const all = sites.slice(first, next);
    const kind = all.find((site) => !isInner(site))?.kind as FunctionKind | undefined;
    return { type: types.u32(), start, code, end, kind, sites: all.filter(isInner) };
  });
}

interface AddedCode {
  readonly types: readonly (readonly number[])[];
  /** With their indexes, as they are written. */
  readonly globals: readonly {
    readonly name: string;
    readonly index: readonly number[];
    readonly content: readonly number[];
  }[];
  readonly atEntry: Readonly<Record<FunctionKind | "plain", Uint8Array>>;
  /** Code that replaces the site's instruction, or precedes the loop's first. */
  readonly atSite: Readonly<Record<Exclude<SiteKind, FunctionKind>, Uint8Array>>;
  /** Functions that charge for bulk memory operations, and one that grows the memory. */
  readonly helpers: readonly { readonly typeIndex: number; readonly body: readonly number[] }[];
  /** Wrappers that count the depth, and call the original function, which was moved to the end. */
  readonly guard: (type: number, index: number) => readonly number[];
}

/** (mut i32) (i32.const value) */
const variable = (value: number) => [0x7f, 1, 0x41, ...signedLeb(value), 0x0b];

function addedCode(module: Uint8Array, memoryPagesMin: number): AddedCode {
  const globals = readerAt(module, "global").u32();
  const stepsLeft = leb(globals);
  const depthLeft = leb(globals + 1);
  const pages = leb(globals + 2);
  const pagesMax = leb(globals + 3);
  const get = [0x23, ...stepsLeft];
  const set = [0x24, ...stepsLeft];
  const trapIf = [0x04, 0x40, 0x00, 0x0b]; // if, unreachable, end
  const trapIfNegative = [0x42, 0, 0x53, ...trapIf]; // i64.const 0, i64.lt_s
  const trapIfUsedUp = [...get, ...trapIfNegative];
  const take = (steps: number) => [...get, 0x42, 0x80 - steps, 0x7c, ...set]; // i64.const -steps, i64.add
  const spend = (steps: number) => [...take(steps), ...trapIfUsedUp];
  // The stack begins at address 0: what is below wraps around. i64.extend_i32_s
  const roomLeft = [0x23, STACK_POINTER, 0xac];
  const atPlainEntry = Uint8Array.from(spend(STEPS_PER_CALL));
  // local.get 2, i32.const, i32.shr_u, i64.extend_i32_u, i64.sub
  const spendForBytes = [...get, 0x20, 2, 0x41, MOVED_BYTES_PER_STEP_LOG2, 0x76, 0xad, 0x7d, ...set, ...trapIfUsedUp];
  const operands = [0x20, 0, 0x20, 1, 0x20, 2];
  const moving = (instruction: readonly number[]) => [0, ...spendForBytes, ...operands, ...instruction, 0x0b];
  const addToDepthLeft = (by: 0x6a | 0x6b) => [0x23, ...depthLeft, 0x41, 1, by, 0x24, ...depthLeft]; // i32.add, i32.sub
  const descend = [0x23, ...depthLeft, 0x45, ...trapIf, ...addToDepthLeft(0x6b)]; // i32.eqz
  const ascend = addToDepthLeft(0x6a);
  const parameters = parameterCounts(module);
  const imported = importedFunctions(module);
  const firstHelper = imported + readerAt(module, "function").u32();
  const [copying, filling, growing] = [0, 1, 2];
  const callHelper = (helper: number) => Uint8Array.of(0x10, ...leb(firstHelper + helper));
  return {
    // (func (param i32 i32 i32)), (func (param i32) (result i32))
    types: [
      [0x60, 3, 0x7f, 0x7f, 0x7f, 0],
      [0x60, 1, 0x7f, 1, 0x7f],
    ],
    globals: [
      { name: STEPS_EXPORT, index: stepsLeft, content: [0x7e, 1, 0x42, 0, 0x0b] },
      { name: DEPTH_EXPORT, index: depthLeft, content: variable(DEPTH_MAX) },
      { name: PAGES_EXPORT, index: pages, content: variable(memoryPagesMin) },
      { name: PAGES_MAX_EXPORT, index: pagesMax, content: variable(PAGES_MAX) },
    ],
    atEntry: {
      plain: atPlainEntry,
      recursion: atPlainEntry,
      frame: Uint8Array.from([...take(STEPS_PER_CALL), ...get, ...roomLeft, 0x84, ...trapIfNegative]), // i64.or
      leaf: new Uint8Array(0),
    },
    atSite: {
      loop: Uint8Array.from(spend(STEPS_PER_ROUND)),
      copy: callHelper(copying),
      fill: callHelper(filling),
      size: Uint8Array.of(0x23, ...pages),
      grow: callHelper(growing),
    },
    helpers: [
      { typeIndex: parameters.length, body: moving([0xfc, 10, 0, 0]) },
      { typeIndex: parameters.length, body: moving([0xfc, 11, 0]) },
      { typeIndex: parameters.length + 1, body: growth(pages, pagesMax) },
    ],
    guard(type, index) {
      const handedOn = Array.from({ length: parameters[type] ?? 0 }, (_, i) => [0x20, ...leb(i)]).flat();
      return [0, ...descend, ...handedOn, 0x10, ...leb(imported + index), ...ascend, 0x0b];
    },
  };
}

/**
 * The replacement for `memory.grow`. It uses pages that the instance already has, and grows the memory only if they are
 * not enough.
 */
function growth(pages: readonly number[], pagesMax: readonly number[]): readonly number[] {
  const refuseIf = [0x04, 0x40, 0x41, 0x7f, 0x0f, 0x0b]; // if, i32.const -1, return, end
  const wanted = [0x23, ...pages, 0x20, 0, 0x6a]; // global.get, local.get 0, i32.add
  const missing = [...wanted, 0x3f, 0, 0x6b]; // memory.size, i32.sub
  return [
    // if (delta > pagesMax - pages) return -1, unsigned
    [0, 0x20, 0, 0x23, ...pagesMax, 0x23, ...pages, 0x6b, 0x4b, ...refuseIf],
    // if (pages + delta > memory.size && memory.grow(missing) == -1) return -1
    [...wanted, 0x3f, 0, 0x4b, 0x04, 0x40, ...missing, 0x40, 0, 0x41, 0x7f, 0x46, ...refuseIf, 0x0b],
    // The old number stays on the stack as the result.
    [0x23, ...pages, ...wanted, 0x24, ...pages, 0x0b],
  ].flat();
}

/** By the index of the function's type. */
function parameterCounts(module: Uint8Array): readonly number[] {
  const reader = readerAt(module, "type");
  return Array.from({ length: reader.u32() }, () => {
    reader.byte();
    const count = reader.skipBytes();
    reader.skipBytes();
    return count;
  });
}

/** The functions in order, then the helpers, then the originals that a depth guard calls. */
function countedCode(module: Uint8Array, functions: readonly OwnFunction[], added: AddedCode): Uint8Array {
  const { atEntry, atSite, helpers, guard } = added;
  const moved = functions.filter(({ kind }) => kind === "recursion");
  const sizeOf = (own: OwnFunction): number =>
    own.sites.reduce(
      (sum, { kind }) => sum + atSite[kind].length - REPLACED_BYTES[kind],
      own.end - own.start + atEntry[own.kind ?? "plain"].length,
    );
  const additions = 5 + 80 * helpers.length + 60 * moved.length;
  const out = new Uint8Array(functions.reduce((sum, own) => sum + sizeOf(own) + 5, additions));
  let at = 0;
  const put = (bytes: ArrayLike<number>): void => {
    out.set(bytes, at);
    at += bytes.length;
  };
  const putBody = (body: readonly number[]): void => {
    put(leb(body.length));
    put(body);
  };
  const putCounted = (own: OwnFunction): void => {
    put(leb(sizeOf(own)));
    put(module.subarray(own.start, own.code));
    put(atEntry[own.kind ?? "plain"]);
    let from = own.code;
    for (const site of own.sites) {
      put(module.subarray(from, site.at));
      put(atSite[site.kind]);
      from = site.at + REPLACED_BYTES[site.kind];
    }
    put(module.subarray(from, own.end));
  };
  put(leb(functions.length + helpers.length + moved.length));
  let index = functions.length + helpers.length;
  for (const own of functions)
    if (own.kind === "recursion") putBody(guard(own.type, index++));
    else putCounted(own);
  for (const { body } of helpers) putBody(body);
  moved.forEach(putCounted);
  return out.subarray(0, at);
}

function concat(parts: readonly Uint8Array[]): Uint8Array {
  const out = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    out.set(part, at);
    at += part.length;
  }
  return out;
}
