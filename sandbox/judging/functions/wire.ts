/** The judge's side of src/model/functions/grader-contract.ts. A reply comes from the contestant's program. */
import { concat } from "../../../src/model/bytes.ts";
import { REPLY, REPLY_MARK } from "../../../src/model/functions/grader-contract.ts";
import {
  elementOf,
  NotationError,
  orMistake,
  type ScalarType,
  type Signature,
  type ValueType,
} from "../../../src/model/functions/signature.ts";
import { isList, parseValue, type Value } from "../../../src/model/functions/values.ts";

const UTF8_BYTES_PER_UNIT_MAX = 3;
const STRING: ValueType = { scalar: "string", depth: 0 };
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

export function encodeArguments({ parameters }: Signature, values: readonly Value[]): Uint8Array {
  const bytes = new Uint8Array(bytesMaxOf(values));
  const view = new DataView(bytes.buffer);
  const encoder = new TextEncoder();
  let at = 4;
  const advance = (count: number): number => (at += count) - count;
  const write = (value: Value, scalar: ScalarType): void => {
    if (isList(value)) {
      view.setInt32(advance(4), value.length, true);
      for (const each of value) write(each, scalar);
    } else if (typeof value === "string") {
      const { written } = encoder.encodeInto(value, bytes.subarray(at + 4));
      view.setInt32(advance(4 + written), written, true);
    } else if (typeof value === "bigint") view.setBigInt64(advance(8), value, true);
    else if (scalar === "bool") view.setUint8(advance(1), Number(value));
    else if (scalar === "int") view.setInt32(advance(4), Number(value), true);
    // Engines may store any of the NaNs, and every judge must pass the same bytes.
    else if (Number.isNaN(value)) view.setBigUint64(advance(8), 0x7ff8n << 48n, true);
    else view.setFloat64(advance(8), Number(value), true);
  };
  parameters.forEach(({ type }, index) => write(values[index] ?? null, type.scalar));
  view.setInt32(0, at - 4, true);
  return bytes.slice(0, at);
}

function bytesMaxOf(value: Value): number {
  if (isList(value)) return value.reduce<number>((sum, each) => sum + bytesMaxOf(each), 4);
  return typeof value === "string" ? 4 + UTF8_BYTES_PER_UNIT_MAX * value.length : 8;
}

export type Reply =
  /** `hasNull`: a string or list inside it is null. */
  | { readonly type: "value"; readonly value: Value; readonly hasNull: boolean }
  | { readonly type: "other-type"; readonly text: string }
  /** `absent`: the program ended without a whole reply. */
  | { readonly type: "nothing" | "uncallable" | "absent" | "too-large" };

/** Separates the grader's reply from what the contestant printed. `bytesMax` limits the result as text. */
export function splitOutput(
  stdout: Uint8Array,
  type: ValueType,
  bytesMax: number,
): { reply: Reply; printed: Uint8Array } {
  const start = findMark(stdout);
  if (start < 0) return { reply: { type: "absent" }, printed: stdout };
  const before = stdout.subarray(0, start);
  const reader = new ReplyReader(stdout.subarray(start + REPLY_MARK.length), bytesMax);
  try {
    return { reply: reader.reply(type), printed: concat(before, reader.rest()) };
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    return { reply: error.reply, printed: before };
  }
}

function findMark(bytes: Uint8Array): number {
  for (let at = 0, matched = 0; at < bytes.length; at += 1) {
    // The mark's first byte does not occur in it again.
    matched = bytes[at] === REPLY_MARK[matched] ? matched + 1 : Number(bytes[at] === REPLY_MARK[0]);
    if (matched === REPLY_MARK.length) return at + 1 - matched;
  }
  return -1;
}

class Unreadable extends Error {
  readonly reply: Reply;
  constructor(type: "absent" | "too-large") {
    super(type);
    this.reply = { type };
  }
}

class ReplyReader {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #at = 0;
  #room: number;
  #hasNull = false;

  constructor(bytes: Uint8Array, room: number) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    this.#room = room;
  }

  reply(type: ValueType): Reply {
    const kind = this.#bytes[this.#advance(1)];
    if (kind === REPLY.value) return { type: "value", value: this.#value(type), hasNull: this.#hasNull };
    const text = String(this.#value(STRING));
    if (kind === REPLY.nothing) return { type: "nothing" };
    if (kind === REPLY.uncallable) return { type: "uncallable" };
    if (kind !== REPLY.json) return { type: "other-type", text };
    const value = orMistake(() => parseValue(text, type));
    return value instanceof NotationError ? { type: "other-type", text } : { type: "value", value, hasNull: false };
  }

  rest(): Uint8Array {
    return this.#bytes.subarray(this.#at);
  }

  #value(type: ValueType): Value {
    const view = this.#view;
    const kind = type.depth > 0 ? "list" : type.scalar;
    if (kind === "bool") return view.getUint8(this.#advance(1)) !== 0;
    if (kind === "long") return view.getBigInt64(this.#advance(8), true);
    if (kind === "float") return view.getFloat64(this.#advance(8), true);
    const number = view.getInt32(this.#advance(4), true);
    if (kind === "int") return number;
    this.#hasNull ||= number < 0;
    if (number < 0) return null;
    // As text, an element takes at least a digit, a comma and a space.
    this.#room -= kind === "list" ? 3 * number : number;
    if (this.#room < 0) throw new Unreadable("too-large");
    if (kind === "string") return decoder.decode(this.#bytes.subarray(this.#advance(number), this.#at));
    const element = elementOf(type);
    const values: Value[] = [];
    while (values.length < number) values.push(this.#value(element));
    return values;
  }

  /** Returns where the next `count` bytes start. */
  #advance(count: number): number {
    if (this.#at + count > this.#bytes.length) throw new Unreadable("absent");
    return (this.#at += count) - count;
  }
}
