/** The judge's side of protocol/model/functions/grader-contract.ts. A reply comes from the contestant's program. */
import { concat } from "../../../protocol/model/bytes.ts";
import { REPLY, REPLY_MARK } from "../../../protocol/model/functions/grader-contract.ts";
import { FIXED_BYTES, LENGTH_BYTES, Value, ValueWriter } from "../../../protocol/model/functions/encoding.ts";
import {
  elementOf,
  isNode,
  kindOf,
  NotationError,
  orMistake,
  type ValueType,
} from "../../../protocol/model/functions/signature.ts";
import { CycleError, parseReturned, parseValue } from "../../../protocol/model/functions/values.ts";

const STRING: ValueType = { scalar: "string", depth: 0 };

/** `values` is a tuple. The number of bytes takes the place of its length. */
export function encodeArguments(values: Value): Uint8Array {
  const bytes = values.bytes().slice();
  new DataView(bytes.buffer).setInt32(0, bytes.length - LENGTH_BYTES, true);
  return bytes;
}

export type Reply =
  /** `hasNull`: a string or list inside it is null. */
  | { readonly type: "value"; readonly value: Value; readonly hasNull: boolean }
  | { readonly type: "other-type"; readonly text: string }
  /** `absent`: the program ended without a whole reply. */
  | { readonly type: "nothing" | "uncallable" | "missing" | "cycle" | "absent" | "too-large" };

/** Separates the grader's reply from what the contestant printed. `bytesMax` limits the result as text. */
export function splitOutput(
  stdout: Uint8Array,
  type: ValueType,
  bytesMax: number,
  freeLevels = 0,
  allowsCycles = false,
): { reply: Reply; printed: Uint8Array } {
  const start = findMark(stdout);
  if (start < 0) return { reply: { type: "absent" }, printed: stdout };
  const before = stdout.subarray(0, start);
  const reader = new ReplyReader(stdout.subarray(start + REPLY_MARK.length), bytesMax);
  try {
    return { reply: reader.reply(type, freeLevels, allowsCycles), printed: concat(before, reader.rest()) };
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

  reply(type: ValueType, freeLevels: number, allowsCycles: boolean): Reply {
    const kind = this.#bytes[this.#advance(1)];
    const isPlain = type.parts === undefined && !isNode(type.scalar) && type.scalar !== "char";
    if (kind === REPLY.value && isPlain) return { type: "value", value: this.#value(type), hasNull: this.#hasNull };
    const text = String(this.#value(STRING).scalar());
    if (kind === REPLY.nothing) return { type: "nothing" };
    if (kind === REPLY.uncallable) return { type: "uncallable" };
    if (kind === REPLY.missing) return { type: "missing" };
    if (kind === REPLY.cycle) return { type: "cycle" };
    if (kind !== REPLY.json && kind !== REPLY.described) return { type: "other-type", text };
    const value = orMistake(() =>
      kind === REPLY.json ? parseValue(text, type) : parseReturned(text, type, freeLevels, allowsCycles),
    );
    if (value instanceof CycleError) return { type: "cycle" };
    return value instanceof NotationError ? { type: "other-type", text } : { type: "value", value, hasNull: false };
  }

  rest(): Uint8Array {
    return this.#bytes.subarray(this.#at);
  }

  #value(type: ValueType): Value {
    const output = new ValueWriter();
    this.#copy(type, output);
    return Value.of(type, output.bytes());
  }

  /** Checks every length, and replaces invalid UTF-8. */
  #copy(type: ValueType, output: ValueWriter): void {
    const kind = kindOf(type);
    const value = new Value(type, this.#view, this.#advance(FIXED_BYTES[kind] ?? LENGTH_BYTES));
    if (kind in FIXED_BYTES) return output.scalar(kind, value.scalar());
    const { length } = value;
    this.#hasNull ||= length < 0;
    if (length < 0) return output.scalar("int", length);
    // As text, an element takes at least a digit, a comma and a space.
    this.#room -= kind === "list" ? 3 * length : length;
    if (this.#room < 0) throw new Unreadable("too-large");
    if (kind === "string") {
      this.#advance(length);
      return output.scalar(kind, value.scalar());
    }
    output.scalar("int", length);
    const element = elementOf(type);
    for (let index = 0; index < length; index += 1) this.#copy(element, output);
  }

  /** Returns where the next `count` bytes start. */
  #advance(count: number): number {
    if (this.#at + count > this.#bytes.length) throw new Unreadable("absent");
    return (this.#at += count) - count;
  }
}
