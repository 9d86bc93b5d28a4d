/** Writes WebAssembly functions as nested expressions. Branches name their targets, and `encode` finds the depths. */
import { leb } from "./module.ts";
import { Writer } from "./writer.ts";

export type Label = symbol;
interface Control {
  readonly opcode: number;
  readonly label?: Label | undefined;
}
/** A byte, a sequence, or an instruction that opens, closes or names a block. */
export type Code = number | readonly Code[] | Control;

export const I32 = 0x7f;
export const I64 = 0x7e;
export const F64 = 0x7c;
export type ValueType = typeof I32 | typeof I64 | typeof F64;
const NO_RESULT = 0x40;
const [BLOCK, LOOP, IF, ELSE, BR, BR_IF] = [0x02, 0x03, 0x04, 0x05, 0x0c, 0x0d];

export const END: Code = { opcode: 0x0b };
export const UNREACHABLE: Code = 0x00;
/** In managed code, a hint to the meter about the next instruction (`meter/managed.ts`). */
export const HINT: Code = 0x01;

export function encode(code: Code, out = new Writer()): Writer {
  const labels: (Label | undefined)[] = [];
  const write = (part: Code): void => {
    if (typeof part === "number") return out.byte(part);
    if (!("opcode" in part)) {
      for (let i = 0; i < part.length; i++) write(part[i]!);
      return;
    }
    out.byte(part.opcode);
    if (part === END) labels.pop();
    else if (part.opcode <= IF) labels.push(part.label);
    else {
      const at = labels.lastIndexOf(part.label);
      if (at < 0) throw new TypeError("a branch is outside of its target");
      out.u32(labels.length - 1 - at);
    }
  };
  write(code);
  return out;
}

function signed(value: number | bigint): number[] {
  if (typeof value === "number" && value >= -64 && value < 64) return [value & 0x7f];
  const bytes: number[] = [];
  for (let rest = BigInt(value); ; ) {
    const low = Number(rest & 0x7fn);
    rest >>= 7n;
    if (rest === (low < 64 ? 0n : -1n)) return [...bytes, low];
    bytes.push(low | 0x80);
  }
}

function signed32(value: number): number[] {
  const bytes: number[] = [];
  for (let rest = value | 0; ; ) {
    const low = rest & 0x7f;
    rest >>= 7;
    bytes.push(rest === (low < 64 ? 0 : -1) ? low : low | 0x80);
    if (bytes.at(-1)! < 0x80) return bytes;
  }
}

export const openBlock = (label?: Label, type: number = NO_RESULT): Code => [{ opcode: BLOCK, label }, type];
export const openLoop = (label: Label): Code => [{ opcode: LOOP, label }, NO_RESULT];
export const openIf = (test: Code, type: number = NO_RESULT): Code => [test, { opcode: IF }, type];
export const br = (label: Label): Code => ({ opcode: BR, label });
export const brIf = (label: Label, test: Code): Code => [test, { opcode: BR_IF, label }];
export const when = (test: Code, ...body: readonly Code[]): Code => [openIf(test), body, END];
export const rarely = (test: Code, ...body: readonly Code[]): Code => when([test, HINT], body);
export const either = (test: Code, yes: Code, no: Code, type?: ValueType): Code => [
  openIf(test, type),
  [yes, ELSE, no, END],
];
export const select = (test: Code, yes: Code, no: Code): Code => [yes, no, test, 0x1b];
export const ret = (value: Code = []): Code => [value, 0x0f];
export const drop = (value: Code): Code => [value, 0x1a];
export const call = (index: number, ...args: readonly Code[]): Code => [args, 0x10, leb(index)];
export const callIndirect = (type: number, entry: Code, ...args: readonly Code[]): Code => [
  [args, entry],
  [0x11, leb(type), 0],
];

/** Repeats the body while the test holds. */
export function repeat(test: Code, ...body: readonly Code[]): Code {
  const again = Symbol();
  return [openLoop(again), when(test, body, br(again)), END];
}

/** A local variable. As code, it reads its value. */
export type Local = readonly Code[] & { readonly index: number };
export const local = (index: number): Local => Object.assign([0x20, ...leb(index)], { index });
export const set = ({ index }: Local, value: Code = []): Code => [value, 0x21, leb(index)];
export const tee = ({ index }: Local, value: Code): Code => [value, 0x22, leb(index)];

const unary =
  (opcode: number) =>
  (a: Code): Code => [a, opcode];
const loader =
  (opcode: number) =>
  (address: Code, offset = 0): Code => [address, opcode, 0, leb(offset)];
const storer =
  (opcode: number) =>
  (address: Code, offset: number, value: Code): Code => [address, value, opcode, 0, leb(offset)];

/** A number as the second operand of an operator is a constant, not a byte. */
type Operand = Code | bigint;

function integers(constant: (value: number | bigint) => Code, compare: number, arithmetic: number) {
  const binary =
    (opcode: number) =>
    (a: Code, b: Operand): Code => [a, typeof b === "object" ? b : constant(b), opcode];
  return {
    of: constant,
    eqz: unary(compare),
    eq: binary(compare + 1),
    ne: binary(compare + 2),
    lt: binary(compare + 3),
    ltU: binary(compare + 4),
    gt: binary(compare + 5),
    gtU: binary(compare + 6),
    le: binary(compare + 7),
    leU: binary(compare + 8),
    ge: binary(compare + 9),
    geU: binary(compare + 10),
    clz: unary(arithmetic),
    popcnt: unary(arithmetic + 2),
    add: binary(arithmetic + 3),
    sub: binary(arithmetic + 4),
    mul: binary(arithmetic + 5),
    div: binary(arithmetic + 6),
    divU: binary(arithmetic + 7),
    rem: binary(arithmetic + 8),
    remU: binary(arithmetic + 9),
    and: binary(arithmetic + 10),
    or: binary(arithmetic + 11),
    xor: binary(arithmetic + 12),
    shl: binary(arithmetic + 13),
    shr: binary(arithmetic + 14),
    shrU: binary(arithmetic + 15),
  };
}

export const i32 = {
  ...integers((value) => [0x41, signed32(Number(value))], 0x45, 0x67),
  load: loader(0x28),
  load8S: loader(0x2c),
  load8: loader(0x2d),
  load16S: loader(0x2e),
  load16: loader(0x2f),
  store: storer(0x36),
  store8: storer(0x3a),
  store16: storer(0x3b),
  wrap: unary(0xa7),
};

export const i64 = {
  ...integers((value) => [0x42, signed(value)], 0x50, 0x79),
  load: loader(0x29),
  load32: loader(0x35),
  store: storer(0x37),
  extend: unary(0xac),
  extendU: unary(0xad),
  truncate: unary(0xb0),
  bitsOf: unary(0xbd),
};

const floats =
  (opcode: number) =>
  (a: Code, b: Code): Code => [a, b, opcode];

export const f64 = {
  of: (value: number): Code => {
    const bytes = new DataView(new ArrayBuffer(8));
    // The bits of JavaScript's NaN depend on the machine.
    if (Number.isNaN(value)) bytes.setUint16(6, 0x7ff8, true);
    else bytes.setFloat64(0, value, true);
    return [0x44, ...new Uint8Array(bytes.buffer)];
  },
  load: loader(0x2b),
  store: storer(0x39),
  eq: floats(0x61),
  ne: floats(0x62),
  lt: floats(0x63),
  gt: floats(0x64),
  le: floats(0x65),
  ge: floats(0x66),
  abs: unary(0x99),
  neg: unary(0x9a),
  sqrt: unary(0x9f),
  add: floats(0xa0),
  sub: floats(0xa1),
  mul: floats(0xa2),
  div: floats(0xa3),
  convert: unary(0xb9),
};
