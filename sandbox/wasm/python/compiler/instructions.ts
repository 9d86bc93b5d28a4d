/** Chooses the translation of an instruction that is not a branch. */
import { ARITHMETIC } from "./arithmetic.ts";
import { ATTRIBUTES } from "./attributes.ts";
import { CALLEES } from "./callees.ts";
import { callMethod, CALLS } from "./calls.ts";
import { CONTAINERS } from "./containers.ts";
import type { Emitter } from "./emitter.ts";
import { type Instruction, Unsupported } from "./heap.ts";
import { inline } from "./inlining.ts";
import { getIterator } from "./iteration.ts";
import { WITHOUT_BUILDING } from "./unbuilt.ts";
import { type Translation, VARIABLES } from "./variables.ts";

export const TRANSLATIONS: Readonly<Record<string, Translation>> = {
  ...VARIABLES,
  ...ARITHMETIC,
  ...CONTAINERS,
  ...ATTRIBUTES,
  ...CALLS,
  GET_ITER: getIterator,
};

/** After this many, a call is no longer inlined. */
const INLINING_FAILURES_MAX = 2;
/** In the operand of `COMPARE_OP`. */
const TO_BOOL = 16;

function inlines(e: Emitter, { name, operand }: Instruction): boolean {
  const { site } = e;
  if (site.inliningFailures >= INLINING_FAILURES_MAX || e.around.program.keepsIdentity) return false;
  return e.attempt(() => {
    const callee = CALLEES[name]!(e, operand);
    if (callee === undefined) throw new Unsupported("it runs no known function");
    const result = inline(e, callee, translateInstruction);
    if (name === "COMPARE_OP" && operand & TO_BOOL && result.kind !== "bool") throw new Unsupported("it is no bool");
    e.finish(callee.operands, result);
    e.around.inlinedCalls.add(e.instruction.index);
  });
}

/** Whether every result of the function is its first argument, as is usual for `__iadd__` and the like. */
function returnsSelf(e: Emitter, code: number): boolean {
  const instructions = e.around.program.instructionsOf(code);
  const targets = new Set(instructions.map(({ target }) => target));
  e.namesRead += instructions.length;
  return instructions.every(({ name, operand, index, start }) => {
    if (name === "STORE_FAST_STORE_FAST" && operand % 16 === 0) return false;
    if (name.startsWith("STORE_FAST")) return operand >= (name === "STORE_FAST" ? 1 : 16);
    if (name !== "RETURN_VALUE") return true;
    const before = instructions[index - 1];
    return before?.operand === 0 && /^LOAD_FAST(_BORROW)?$/.test(before.name) && !targets.has(start);
  });
}

/** A method gets a frame directly if its result is always the instruction's, and never `NotImplemented`. */
function callsMethod(e: Emitter, { name, operand }: Instruction): boolean {
  if (name === "CALL" || name === "COMPARE_OP") return false;
  return e.attempt(() => {
    const callee = CALLEES[name]!(e, operand);
    if (callee === undefined || (callee.mayDecline && (callee.depths[0] === 0 || !returnsSelf(e, callee.code))))
      throw new Unsupported("it runs no known function");
    callMethod(e, callee.callable, callee.code, callee.operands);
  });
}

/** How many values from the top of the stack must be built. */
function operandsOf(e: Emitter, { name, operand }: Instruction): number {
  if (name === "CALL") return operand + 2;
  if (name === "BUILD_TUPLE" || name === "COPY") return operand;
  if (name.endsWith("_OP")) return 2;
  if (/^(LOAD_ATTR|UNPACK_SEQUENCE|TO_BOOL|UNARY_)/.test(name)) return 1;
  return /^(LOAD_|PUSH_NULL|POP_TOP|SWAP|NO)/.test(name) ? 0 : e.depth;
}

export function translateInstruction(e: Emitter): void {
  const { instruction } = e;
  const { name, operand } = instruction;
  if (WITHOUT_BUILDING[name]?.(e, operand)) return;
  const mayRunPython = name in CALLEES && e.site.level === 0;
  if (mayRunPython && inlines(e, instruction)) return;
  e.build(operandsOf(e, instruction), /^(BINARY_OP|COMPARE_OP|CALL|STORE_SUBSCR)$/.test(name));
  if (!mayRunPython || !callsMethod(e, instruction)) TRANSLATIONS[name]!(e, operand);
}
