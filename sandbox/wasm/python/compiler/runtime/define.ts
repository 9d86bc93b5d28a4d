/** How the runtime's helpers are written. */
import { type Code, F64, I32, I64, local, type Local, type ValueType } from "../../../binary/code.ts";
import type { HelperName } from "../linkage.ts";

export interface Definition {
  readonly locals: readonly ValueType[];
  readonly body: Code;
}
export type Definitions = Partial<Record<HelperName, Definition>>;

type Eight = [Local, Local, Local, Local, Local, Local, Local, Local];
const TYPES: Readonly<Record<string, ValueType>> = { i: I32, l: I64, d: F64 };

/** @param locals a letter for each local, as in a signature. `body` gets the parameters, and then these. */
export function define(locals: string, body: (...all: [...Eight, ...Eight]) => Code): Definition {
  const all = Array.from({ length: 16 }, (_, index) => local(index)) as [...Eight, ...Eight];
  return { locals: Array.from(locals, (letter) => TYPES[letter]!), body: body(...all) };
}
