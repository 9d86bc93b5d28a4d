/** Reads CPython's objects from the host. A damaged object can make the results wrong, but not unbounded. */
import type { GuestMemory } from "../../interpreter/guest-memory.ts";
import { BYTES, CODE, DICT, IMMORTAL, INT, KEYS, OBJECT, STRING, TUPLE, TYPE } from "./layout.ts";
import { DIGIT_BITS, INT_BITS } from "./objects.ts";
import { OPCODES } from "./opcodes.ts";

/** The code is left to the interpreter. */
export class Unsupported extends Error {
  override readonly name = "Unsupported";
}

export interface Instruction {
  readonly name: string;
  readonly form: string;
  readonly operand: number;
  /** Its position in the list. */
  readonly index: number;
  /** The address of its first `EXTENDED_ARG`, or else its own. */
  readonly start: number;
  readonly address: number;
  /** The address that it may jump to. */
  readonly target: number | undefined;
}

export const CODE_UNITS_MAX = 30_000;
export const NAMES_MAX = 4_000;
const TEXT_MAX = 64;
const JUMPS_FORWARD = /^(POP_JUMP_IF_|JUMP_FORWARD|FOR_ITER)/;

export class Heap {
  readonly memory: GuestMemory;
  readonly #pinned = new Set<number>();

  constructor(memory: GuestMemory) {
    this.memory = memory;
  }

  word(address: number, offset = 0): number {
    return this.memory.u32(address + offset);
  }

  half(address: number): number {
    return this.memory.u8(address) | (this.memory.u8(address + 1) << 8);
  }

  typeOf(object: number): number {
    return this.word(object, OBJECT.type);
  }

  sizeOf(object: number): number {
    return this.word(object, OBJECT.size);
  }

  item(tuple: number, index: number): number {
    return this.word(tuple, TUPLE.items + 4 * index);
  }

  /** Keeps the object for the rest of the run, so that its address can stand for it. */
  pin(object: number): number {
    if (!this.#pinned.has(object) && !this.isImmortal(object)) this.memory.setU32(object, this.word(object) + 1);
    this.#pinned.add(object);
    return object;
  }

  isImmortal(object: number): boolean {
    return this.word(object) >= IMMORTAL;
  }

  /** The value of an `int` that can be unboxed. */
  intValue(object: number): bigint | undefined {
    const tag = this.word(object, INT.tag);
    if (tag >>> 3 > 3) return undefined;
    let value = 0n;
    for (let i = (tag >>> 3) - 1; i >= 0; i--)
      value = (value << BigInt(DIGIT_BITS)) | BigInt(this.word(object, INT.digits + 4 * i));
    if (value >> BigInt(INT_BITS) !== 0n) return undefined;
    return (tag & 2) === 0 ? value : -value;
  }

  float(address: number): number {
    const { buffer, byteOffset } = this.memory.bytes(address, 8);
    return new DataView(buffer, byteOffset, 8).getFloat64(0, true);
  }

  /** The beginning of a C string. */
  cText(address: number): string {
    let text = "";
    for (let byte; text.length < TEXT_MAX && (byte = this.memory.u8(address + text.length)) !== 0; )
      text += String.fromCharCode(byte);
    return text;
  }

  /** The beginning of an ASCII string, or nothing for any other. */
  text(string: number): string {
    const isAscii = (this.word(string, STRING.state) & STRING.compactAscii) === STRING.compactAscii;
    return isAscii ? this.cText(string + STRING.asciiData) : "";
  }

  /** The addresses of a namespace's values, by those of their names. It is undefined if some name is not interned. */
  placesIn(dict: number): ReadonlyMap<number, number> | undefined {
    const keys = this.word(dict, DICT.keys);
    const count = this.word(keys, KEYS.entries);
    if (this.typeOf(dict) !== TYPE.dict || this.memory.u8(keys + KEYS.kind) !== 1 || count > NAMES_MAX)
      return undefined;
    const places = new Map<number, number>();
    let entry = keys + KEYS.indices + 2 ** this.memory.u8(keys + KEYS.log2IndexBytes);
    for (let i = 0; i < count; i++, entry += 8) {
      const name = this.word(entry);
      if (name === 0) continue;
      if ((this.word(name, STRING.state) & 3) === 0) return undefined;
      places.set(name, entry + 4);
    }
    return places;
  }

  localKind(code: number, index: number): number {
    return this.memory.u8(this.word(code, CODE.localKinds) + BYTES.data + index);
  }

  /** It is empty for code that is too long or is being traced. */
  instructions(code: number): readonly Instruction[] {
    const units = this.sizeOf(code);
    if (units > CODE_UNITS_MAX) return [];
    const first = code + CODE.instructions;
    const bytes = this.memory.bytes(first, 2 * units);
    const instructions: Instruction[] = [];
    for (let at = 0, start = 0, operand = 0; at < bytes.length; ) {
      const opcode = OPCODES[bytes[at]!];
      if (opcode === undefined) return [];
      const { name, form, caches } = opcode;
      const address = first + at;
      operand = ((operand << 8) | bytes[at + 1]!) & 0xff_ffff;
      at += 2 + 2 * caches;
      if (name === "EXTENDED_ARG") continue;
      const direction = name.startsWith("JUMP_BACKWARD") ? -1 : Number(JUMPS_FORWARD.test(name));
      // An exhausted iterator skips the `END_FOR` at its target.
      const distance = 2 * direction * operand + (name === "FOR_ITER" ? 2 : 0);
      const target = direction === 0 ? undefined : first + at + distance;
      instructions.push({ name, form, operand, index: instructions.length, start: first + start, address, target });
      [start, operand] = [at, 0];
    }
    return instructions;
  }
}

/**
 * The index of each loop's last instruction, by that of its first, in order. A loop that ends with a `while` jumps back
 * from that one's test, so it also takes in the loops that start inside it.
 */
export function loopsOf(instructions: readonly Instruction[]): ReadonlyMap<number, number> {
  const jumps = new Map<number, number>();
  for (const { name, target, index } of instructions) if (name === "JUMP_BACKWARD") jumps.set(target!, index);
  const loops: (readonly [number, number])[] = [];
  const outermost: typeof loops = [];
  for (const { start, index: first } of instructions.toReversed()) {
    let last = jumps.get(start);
    if (last === undefined) continue;
    while (outermost.length > 0 && outermost.at(-1)![0] <= last) last = Math.max(last, outermost.pop()![1]);
    for (const list of [loops, outermost]) list.push([first, last]);
  }
  return new Map(loops.reverse());
}
