/**
 * Guesses whether a program could notice how the compiler keeps numbers. Only speed depends on the guess: if a program
 * is about to notice after all, a guard of `watching.ts` starts it again, and it is then compiled `EXACT`.
 */
import type { Heap, Instruction } from "./heap.ts";
import { CODE, TYPE } from "./layout.ts";

export interface Introspection {
  /** It may tell two equal numbers apart, with `is` or `id`. Each must then be the object that the interpreter has. */
  readonly keepsIdentity: boolean;
  /** It may look at a running function's local variables, so these are written back before every call. */
  readonly seesLocals: boolean;
}

export const EXACT: Introspection = { keepsIdentity: true, seesLocals: true };

const CLASS_NAMES = /^(int|float|str|bool|list|tuple|dict|set|bytes|NotImplemented)$/;
/** The built-ins, attributes and modules that lead to local variables. */
const LOCALS_NAMES =
  /^(vars|dir|eval|exec|breakpoint|builtins|__builtins__|inspect|traceback|get_referents|get_referrers)$|locals|frame$|^f_back$/;
const USES_NAME = /^(LOAD_(NAME|GLOBAL|ATTR)|IMPORT_(NAME|FROM))$/;
const CODES_MAX = 2_000;

/** It looks at the code and at all that is defined inside it. */
export function introspectionOf(
  heap: Heap,
  outermost: number,
  instructionsOf: (code: number) => readonly Instruction[],
): Introspection {
  const found = { keepsIdentity: false, seesLocals: false };
  const codes = new Set([outermost]);
  for (const code of codes) {
    const instructions = instructionsOf(code);
    if (instructions.length === 0 || codes.size > CODES_MAX) return EXACT;
    for (const { name, operand, index } of instructions) {
      const hasFlag = name === "LOAD_GLOBAL" || name === "LOAD_ATTR";
      const used = USES_NAME.test(name)
        ? heap.text(heap.item(heap.word(code, CODE.names), hasFlag ? operand >> 1 : operand))
        : "";
      const constant = name === "LOAD_CONST" ? heap.item(heap.word(code, CODE.constants), operand) : undefined;
      const type = constant === undefined ? undefined : heap.typeOf(constant);
      const next = instructions[index + 1]?.name;
      const isNotNumeric =
        name === "LOAD_COMMON_CONSTANT" ||
        name === "LOAD_SMALL_INT" ||
        (type === undefined ? CLASS_NAMES.test(used) : type !== TYPE.int && type !== TYPE.float);
      const isCalled = name === "LOAD_GLOBAL" ? (operand & 1) === 1 : name === "LOAD_NAME" && next === "PUSH_NULL";
      found.keepsIdentity ||= (next === "IS_OP" && !isNotNumeric) || (isCalled && used === "id");
      found.seesLocals ||= LOCALS_NAMES.test(type === TYPE.str ? heap.text(constant!) : used);
      if (type === TYPE.code) codes.add(constant!);
    }
  }
  return found;
}
