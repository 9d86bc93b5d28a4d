/**
 * Finds the places in the compiler's module that need instrumenting:
 * - Loop headers and bulk memory instructions, which can run for long without a call. A loop whose every iteration
 * begins with a call of a counted function needs no counter.
 * - Functions, except leaves without loops or calls. Recursive ones check their depth, or the room on the module's own
 * stack, because not every function writes to its frame.
 * - Instructions that query or grow the memory.
 */
import { leb } from "../binary/module.ts";
import { Reader } from "../binary/reader.ts";
import { readerAt, importedFunctions, tableFunctions } from "./module-format.ts";
import { type FunctionShape, unboundedRecursion } from "./recursion.ts";

export type SiteKind = "loop" | "copy" | "fill" | "size" | "grow" | FunctionKind;
/** The classification of a whole function. */
export type FunctionKind = "recursion" | "leaf" | "frame";

export interface Site {
  readonly kind: SiteKind;
  /** The offset of a loop's or function's first instruction, or of the instruction itself. */
  readonly at: number;
}

/** The number of bytes that each kind of replacement covers. */
export const REPLACED_BYTES: Readonly<Record<SiteKind, number>> = {
  loop: 0,
  copy: 4,
  fill: 3,
  size: 2,
  grow: 2,
  recursion: 0,
  leaf: 0,
  frame: 0,
};

const KINDS: readonly SiteKind[] = ["loop", "copy", "fill", "recursion", "leaf", "frame", "size", "grow"];
const KIND_BITS = 3;

const OP = {
  unreachable: 0x00,
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  else: 0x05,
  end: 0x0b,
  br: 0x0c,
  brIf: 0x0d,
  brTable: 0x0e,
  return: 0x0f,
  call: 0x10,
  callIndirect: 0x11,
  localGet: 0x20,
  globalGet: 0x23,
  globalSet: 0x24,
  firstLoad: 0x28,
  lastStore: 0x3e,
  memorySize: 0x3f,
  memoryGrow: 0x40,
  i64Const: 0x42,
  f32Const: 0x43,
  f64Const: 0x44,
  lastNumeric: 0xc4,
  prefix: 0xfc,
} as const;
/** Instructions of two bytes without immediates: conversions that saturate. */
const LAST_CONVERSION = 7;
const MEMORY_COPY = 10;
const MEMORY_FILL = 11;
/** The pointer to the module's own stack is its only global. */
export const STACK_POINTER = 0;
/** `nop`, `drop`, `select`. */
const PLAIN: ReadonlySet<number> = new Set([0x01, 0x1a, 0x1b]);

/**
 * All sites in their order, packed to a fifth of a megabyte. Reads each of the module's instructions: about a second.
 * @throws RangeError when the module has instructions that the compiler's does not have.
 */
export function packedSites(module: Uint8Array): Uint8Array {
  const bodies = bodiesOf(module);
  const recursive = unboundedRecursion(bodies);
  const packed: number[] = [];
  let last = 0;
  const put = ({ kind, at }: Pick<Site, "kind" | "at">): void => {
    packed.push(...leb(((at - last) << KIND_BITS) | KINDS.indexOf(kind)));
    last = at;
  };
  bodies.forEach(({ at, sites, isLeaf, hasFrame }, index) => {
    if (isLeaf) put({ kind: "leaf", at });
    else if (hasFrame) put({ kind: "frame", at });
    else if (recursive.has(index)) put({ kind: "recursion", at });
    for (const site of sites) if (site.firstCall === undefined || bodies[site.firstCall]?.isLeaf === true) put(site);
  });
  return Uint8Array.from(packed);
}

interface Body extends FunctionShape {
  /** Where its first instruction is. */
  readonly at: number;
  readonly sites: readonly PossibleSite[];
  readonly isLeaf: boolean;
}

interface PossibleSite extends Site {
  /** The module's own function that each iteration of the loop calls first. */
  readonly firstCall?: number;
}

function bodiesOf(module: Uint8Array): readonly Body[] {
  if (readerAt(module, "global").u32() !== 1) throw new RangeError("module with more than its stack's pointer");
  const imported = importedFunctions(module);
  const inTable = tableFunctions(module);
  const types = readerAt(module, "function");
  types.u32();
  const reader = readerAt(module, "code");
  return Array.from({ length: reader.u32() }, (_, index) => {
    const size = reader.u32();
    const end = reader.offset + size;
    skipLocals(reader);
    const at = reader.offset;
    const found = readBody(reader, end, imported);
    return { at, type: types.u32(), inTable: inTable.has(imported + index), ...found };
  });
}

export function unpackedSites(packed: Uint8Array): readonly Site[] {
  const reader = new Reader(packed, 0);
  const sites: Site[] = [];
  let at = 0;
  while (reader.offset < packed.length) {
    const value = reader.u32();
    at += value >>> KIND_BITS;
    sites.push({ kind: KINDS[value & ((1 << KIND_BITS) - 1)] as SiteKind, at });
  }
  return sites;
}

/** The declarations that a function's body begins with. */
export function skipLocals(reader: Reader): void {
  for (let groups = reader.u32(); groups > 0; groups--) {
    reader.skipLeb();
    reader.skip(1);
  }
}

function readBody(
  reader: Reader,
  end: number,
  imported: number,
): Pick<Body, "sites" | "hasFrame" | "calls" | "callsIndirectly" | "isLeaf"> {
  const sites: PossibleSite[] = [];
  const ofMemory: PossibleSite[] = [];
  const calls = new Set<number>();
  const callsIndirectly = new Set<number>();
  let hasFrame = false;
  /** Done whenever the function is called. */
  let isPrologue = true;
  /** Loops that began since the last branch or call. The next instruction runs in each of their iterations. */
  let begun: number[] = [];
  const count = (firstCall?: number): void => {
    for (const at of begun)
      sites.push(firstCall === undefined ? { kind: "loop", at } : { kind: "loop", at, firstCall });
    if (begun.length > 0) begun = [];
  };
  while (reader.offset < end) {
    const at = reader.offset;
    const opcode = reader.byte();
    if (opcode <= OP.callIndirect && opcode !== OP.block) isPrologue = false;
    switch (opcode) {
      case OP.loop:
        reader.skipLeb();
        begun.push(reader.offset);
        break;
      case OP.block:
        reader.skipLeb();
        break;
      case OP.call: {
        const callee = reader.u32() - imported;
        if (callee < 0) break;
        calls.add(callee);
        count(callee);
        break;
      }
      case OP.callIndirect:
        callsIndirectly.add(reader.u32());
        reader.skipLeb();
        // Counts the site, whatever the instruction is.
        count();
        break;
      case OP.unreachable:
      case OP.else:
      case OP.end:
      case OP.return:
        count();
        break;
      case OP.if:
      case OP.br:
      case OP.brIf:
        reader.skipLeb();
        count();
        break;
      case OP.brTable:
        for (let targets = reader.u32(); targets >= 0; targets--) reader.skipLeb();
        count();
        break;
      case OP.globalSet:
        // Some functions allocate a stack frame on only some paths.
        if (reader.u32() === STACK_POINTER && isPrologue) hasFrame = true;
        break;
      case OP.memorySize:
      case OP.memoryGrow:
        reader.skip(1);
        ofMemory.push({ kind: opcode === OP.memorySize ? "size" : "grow", at });
        break;
      case OP.f32Const:
        reader.skip(4);
        break;
      case OP.f64Const:
        reader.skip(8);
        break;
      case OP.prefix: {
        const moved = skipPrefixed(reader);
        if (moved === undefined) break;
        // Keeps the sites in order of their offsets.
        count();
        sites.push({ kind: moved, at });
        break;
      }
      default:
        skipImmediate(reader, opcode);
    }
  }
  const isLeaf = calls.size === 0 && callsIndirectly.size === 0 && !sites.some(({ kind }) => kind === "loop");
  return {
    sites: ofMemory.length === 0 ? sites : [...sites, ...ofMemory].sort(byPlace),
    hasFrame,
    calls: [...calls],
    callsIndirectly: [...callsIndirectly],
    isLeaf,
  };
}

/** A loop is counted before its first instruction, whatever that is. */
function byPlace(one: Site, other: Site): number {
  return one.at - other.at || REPLACED_BYTES[one.kind] - REPLACED_BYTES[other.kind];
}

function skipPrefixed(reader: Reader): "copy" | "fill" | undefined {
  const opcode = reader.u32();
  if (opcode <= LAST_CONVERSION) return undefined;
  if (opcode === MEMORY_COPY) {
    reader.skip(2);
    return "copy";
  }
  if (opcode !== MEMORY_FILL) throw new RangeError(`an instruction that the compiler does not have: 0xfc ${opcode}`);
  reader.skip(1);
  return "fill";
}

function skipImmediate(reader: Reader, opcode: number): void {
  const isVariable = opcode >= OP.localGet && opcode <= OP.globalGet;
  if (isVariable || (opcode >= OP.memorySize && opcode <= OP.i64Const)) reader.skipLeb();
  else if (opcode >= OP.firstLoad && opcode <= OP.lastStore) {
    reader.skipLeb();
    reader.skipLeb();
  } else if (!(opcode > OP.f64Const && opcode <= OP.lastNumeric) && !PLAIN.has(opcode))
    throw new RangeError(`an instruction that the compiler does not have: 0x${opcode.toString(16)}`);
}
