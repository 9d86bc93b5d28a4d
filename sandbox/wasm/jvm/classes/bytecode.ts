/** The JVM's instruction set (JVM specification, §6), and the control flow of a method's bytecode. */
import { malformed } from "../errors.ts";
import type { Code } from "./class-file.ts";

/** Where each kind has an instruction of its own, only the first is listed. */
// prettier-ignore
export const JVM = {
  nop: 0,
  aconstNull: 1,
  iconstM1: 2,
  iconst0: 3,
  lconst0: 9,
  fconst0: 11,
  dconst0: 14,
  bipush: 16,
  sipush: 17,
  ldc: 18,
  ldcW: 19,
  ldc2W: 20,
  iload: 21,
  aload: 25,
  iload0: 26,
  iaload: 46,
  laload: 47,
  istore: 54,
  istore0: 59,
  iastore: 79,
  pop: 87,
  pop2: 88,
  dup: 89,
  dupX1: 90,
  dup2: 92,
  swap: 95,
  iadd: 96,
  imul: 104,
  idiv: 108,
  irem: 112,
  ineg: 116,
  ishl: 120,
  iand: 126,
  iinc: 132,
  i2l: 133,
  l2i: 136,
  i2c: 146,
  lcmp: 148,
  fcmpl: 149,
  dcmpl: 151,
  ifeq: 153,
  ifne: 154,
  ifle: 158,
  ifIcmpeq: 159,
  ifIcmpne: 160,
  ifIcmpgt: 163,
  ifAcmpeq: 165,
  ifAcmpne: 166,
  goto: 167,
  jsr: 168,
  ret: 169,
  tableswitch: 170,
  lookupswitch: 171,
  ireturn: 172,
  return: 177,
  getstatic: 178,
  putstatic: 179,
  getfield: 180,
  putfield: 181,
  invokevirtual: 182,
  invokespecial: 183,
  invokestatic: 184,
  invokeinterface: 185,
  invokedynamic: 186,
  new: 187,
  newarray: 188,
  anewarray: 189,
  arraylength: 190,
  athrow: 191,
  checkcast: 192,
  instanceof: 193,
  monitorenter: 194,
  monitorexit: 195,
  wide: 196,
  multianewarray: 197,
  ifnull: 198,
  ifnonnull: 199,
  gotoW: 200,
} as const;

/** The descriptors of `newarray`'s element types, by operand. */
export const NEW_ARRAY_TYPES = "????ZCFDBSIJ";

const LENGTHS = new Uint8Array(256).fill(1, 0, JVM.gotoW);
LENGTHS.fill(2, JVM.iload, JVM.iload0).fill(2, JVM.istore, JVM.istore0);
LENGTHS.fill(3, JVM.ifeq, JVM.ret).fill(3, JVM.getstatic, JVM.invokeinterface).fill(3, JVM.ifnull, JVM.gotoW);
for (const op of [JVM.bipush, JVM.ldc, JVM.ret, JVM.newarray]) LENGTHS[op] = 2;
for (const op of [JVM.sipush, JVM.ldcW, JVM.ldc2W, JVM.iinc, JVM.new, JVM.anewarray, JVM.checkcast, JVM.instanceof])
  LENGTHS[op] = 3;
LENGTHS[JVM.multianewarray] = 4;
for (const op of [JVM.invokeinterface, JVM.invokedynamic, JVM.gotoW]) LENGTHS[op] = 5;

/** The offset of the instruction after the one at `at`. */
export function nextInstruction(bytes: Buffer, at: number): number {
  const op = bytes[at]!;
  let next = at + LENGTHS[op]!;
  if (op === JVM.wide) next = at + (bytes[at + 1] === JVM.iinc ? 6 : 4);
  else if (op === JVM.tableswitch || op === JVM.lookupswitch) {
    const table = (at + 4) & ~3;
    const first = bytes.readInt32BE(table + 4);
    next = op === JVM.lookupswitch ? table + 8 + 8 * first : table + 16 + 4 * (bytes.readInt32BE(table + 8) - first);
  }
  if (next <= at || next > bytes.length) malformed("an instruction");
  return next;
}

export interface Switch {
  /** In ascending order. */
  readonly keys: readonly number[];
  readonly targets: readonly number[];
  readonly otherwise: number;
}

export function switchAt(bytes: Buffer, at: number): Switch {
  const table = (at + 4) & ~3;
  const end = nextInstruction(bytes, at);
  const dense = bytes[at] === JVM.tableswitch;
  const keys: number[] = [];
  const targets: number[] = [];
  for (let entry = table + 12; entry < end; entry += dense ? 4 : 8) {
    keys.push(dense ? bytes.readInt32BE(table + 4) + keys.length : bytes.readInt32BE(entry - 4));
    targets.push(at + bytes.readInt32BE(entry));
  }
  return { keys, targets, otherwise: at + bytes.readInt32BE(table) };
}

export function isConditional(op: number): boolean {
  return (op >= JVM.ifeq && op <= JVM.ifAcmpne) || op === JVM.ifnull || op === JVM.ifnonnull;
}

/** What is known about a method before it is translated. */
export interface CodeShape {
  /** By offset: how many edges lead to the block that starts there. It is 0 inside a block. */
  readonly entries: ReadonlyMap<number, number>;
  /** The local variables that are assigned. */
  readonly assigned: ReadonlySet<number>;
  /** The local variables that `iinc` changes. */
  readonly counters: ReadonlySet<number>;
  /** The starts of the blocks that end by throwing. */
  readonly throwing: ReadonlySet<number>;
  /** The start and the end of each backward jump, one after the other. */
  readonly loops: readonly number[];
  readonly hasDynamicCall: boolean;
}

/** Small methods are looked at again wherever they are inlined. */
const CACHED_BYTES_MAX = 400;
const shapes = new WeakMap<Code, CodeShape>();

export function shapeOf(code: Code): CodeShape {
  let shape = shapes.get(code);
  if (shape === undefined) {
    shape = findShape(code);
    if (code.bytes.length <= CACHED_BYTES_MAX) shapes.set(code, shape);
  }
  return shape;
}

function findShape({ bytes, handlers }: Code): CodeShape {
  const entries = new Map<number, number>([[0, 1]]);
  const assigned = new Set<number>();
  const counters = new Set<number>();
  const loops: number[] = [];
  const throws: number[] = [];
  let hasDynamicCall = false;
  const enter = (from: number, to: number): void => {
    if (to < 0 || to > bytes.length) malformed("a jump");
    entries.set(to, (entries.get(to) ?? 0) + 1);
    if (to <= from) loops.push(to, from);
  };
  for (const { start, end, target } of handlers) for (const to of [start, end, target, target]) enter(-1, to);
  const fallsInto = new Uint8Array(bytes.length + 1);
  for (let at = 0, next = 0; at < bytes.length; at = next) {
    next = nextInstruction(bytes, at);
    const op = bytes[at]!;
    if (isConditional(op)) {
      enter(at, at + bytes.readInt16BE(at + 1));
      enter(at, next);
    } else if (op === JVM.goto) enter(at, at + bytes.readInt16BE(at + 1));
    else if (op === JVM.gotoW) enter(at, at + bytes.readInt32BE(at + 1));
    else if (op === JVM.tableswitch || op === JVM.lookupswitch) {
      const { targets, otherwise } = switchAt(bytes, at);
      for (const target of [...targets, otherwise]) enter(at, target);
    } else if (op === JVM.athrow) throws.push(at);
    else if (op < JVM.ireturn || op > JVM.return) {
      fallsInto[next] = 1;
      if (op === JVM.iinc) counters.add(bytes[at + 1]!);
      if (op === JVM.invokedynamic) hasDynamicCall = true;
      else if (op >= JVM.istore0 && op < JVM.iastore) assigned.add((op - JVM.istore0) & 3);
      else if (op === JVM.iinc || (op >= JVM.istore && op < JVM.istore0)) assigned.add(bytes[at + 1]!);
      else if (op === JVM.wide && bytes[at + 1]! >= JVM.istore) assigned.add(bytes.readUInt16BE(at + 2));
    }
  }
  for (const [at, count] of entries) if (fallsInto[at] === 1) entries.set(at, count + 1);
  const throwing = new Set<number>();
  let previous = -1;
  for (const at of throws) {
    let start = at;
    while (start > previous && !entries.has(start)) start--;
    if (start > previous) throwing.add(start);
    previous = at;
  }
  return { entries, assigned, counters, throwing, loops, hasDynamicCall };
}
