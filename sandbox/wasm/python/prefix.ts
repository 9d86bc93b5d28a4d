/** Code that is put at the start of a function of CPython. Unless it returns, the function continues as before. */
import { callIndirect, type Code, encode, i32, I32, I64, local, type Local } from "../binary/code.ts";
import { leb } from "../binary/module.ts";
import { Reader } from "../binary/reader.ts";

type Six = [Local, Local, Local, Local, Local, Local];

export interface Prefix {
  /** A letter for each local of its own: `i` for i32 and `l` for i64. */
  readonly locals: string;
  /** It gets the function's parameters, and then its own locals. */
  readonly write: (...all: [...Six, ...Six, ...Six]) => Code;
}
/** By the index of the function. */
export type Prefixes = Readonly<Record<number, Prefix>>;

export const prefix = (locals: string, write: Prefix["write"]): Prefix => ({ locals, write });

/** The indices of the types that take this many `i32` and return one. */
export const TYPE_BY_ARITY = [8, 2, 0, 1] as const;

/** Calls one of `HOOK`. */
export const callHook = (entry: number, a: Code, b: Code = i32.of(0), c: Code = i32.of(0)): Code =>
  callIndirect(TYPE_BY_ARITY[3], i32.of(entry), a, b, c);

const STACK_POINTER = leb(280);
export const cStack: Code = [0x23, STACK_POINTER];
export const moveCStack = (bytes: number): Code => [i32.add(cStack, bytes), 0x24, STACK_POINTER];

/** Moves from the start of a function's body to its first instruction. */
export function skipLocals(reader: Reader): void {
  for (let groups = reader.u32(); groups > 0; groups--) {
    reader.u32();
    reader.byte();
  }
}

export function withPrefix(body: Uint8Array, parameters: number, { locals, write }: Prefix): Uint8Array {
  const reader = new Reader(body);
  const groups = reader.u32();
  const start = reader.offset;
  let count = parameters;
  for (let i = 0; i < groups; i++) {
    count += reader.u32();
    reader.byte();
  }
  const all = Array.from({ length: 18 }, (_, i) => local(i < parameters ? i : count + i - parameters));
  const out = encode([
    leb(groups + locals.length),
    [...body.subarray(start, reader.offset)],
    Array.from(locals, (letter) => [1, letter === "l" ? I64 : I32]),
    write(...(all as [...Six, ...Six, ...Six])),
  ]);
  out.raw(body.subarray(reader.offset));
  return out.finish();
}
