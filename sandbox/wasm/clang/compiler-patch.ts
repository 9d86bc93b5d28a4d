/**
 * Two changes to the shipped compiler. Each patched function keeps its length, so no other offset moves.
 *
 * To find out whether a global array of structs can be initialized at compile time, clang builds a value for every
 * element, outside its limit of evaluation steps. That takes 200 bytes for each element, so `struct { int l, r; }
 * tree[20000000];` exhausts its memory. The patch charges each element against the step limit before the array is
 * built. If the steps do not suffice, the evaluation fails in the usual way, and the array is zeroed or initialized at
 * run time (clang/lib/AST/ExprConstant.cpp).
 *
 * Where the standard leaves the order open, GCC on x86-64 evaluates arguments from right to left. Generators and
 * solutions depend on that, as in `make_pair(rng(), rng())`. The patch selects the same order, which clang already has
 * for Microsoft's ABI and for assignments (clang/lib/CodeGen/CGCall.cpp and CGExprCXX.cpp).
 */
import { SandboxError } from "../../sandbox.ts";
import { leb, signedLeb } from "../binary/module.ts";
import { createSha256 } from "../host/index.ts";

/** Each element costs 2^3 steps. */
const STEPS_PER_ELEMENT_LOG2 = 3;
/** The offset of `EvalInfo::StepsLeft`. An evaluator's first field refers to its `EvalInfo`. */
const STEPS_LEFT = 32;
/** `ExprEvaluatorBase::Error(expression, diagnostic)`, and the diagnostic "subexpression not valid". */
const ERROR_FUNCTION = 74_605;
const NOT_CONSTANT = 108;
/** In both functions, local 0 is the evaluator, 1 the expression, 5 the stack frame and 9 the array's length (i64). */
const LOCAL = { evaluator: 0, expression: 1, frame: 5, length: 9 } as const;

const [NOP, IF, END, BR, RETURN, CALL, EMPTY] = [0x01, 0x04, 0x0b, 0x0c, 0x0f, 0x10, 0x40];
const [GET, SET_GLOBAL, LOAD, STORE, CONST] = [0x20, 0x24, 0x28, 0x36, 0x41];
const [I64_GT_U, ADD, SUB, SHL, SHR_U, WRAP, EXTEND_U] = [0x56, 0x6a, 0x6b, 0x74, 0x76, 0xa7, 0xad];

function chargeElements(frameBytes: number): number[] {
  const info = [GET, LOCAL.evaluator, LOAD, 2, 0];
  const steps = [...info, LOAD, 2, STEPS_LEFT];
  return [
    // if (length > steps >> 3) { Error(expression, NOT_CONSTANT); return false; }
    [GET, LOCAL.length, ...steps, CONST, STEPS_PER_ELEMENT_LOG2, SHR_U, EXTEND_U, I64_GT_U, IF, EMPTY],
    [GET, LOCAL.evaluator, GET, LOCAL.expression, CONST, ...signedLeb(NOT_CONSTANT), CALL, ...leb(ERROR_FUNCTION)],
    [GET, LOCAL.frame, CONST, ...signedLeb(frameBytes), ADD, SET_GLOBAL, 0, CONST, 0, RETURN, END],
    // steps -= length << 3;
    [...info, ...steps, GET, LOCAL.length, WRAP, CONST, STEPS_PER_ELEMENT_LOG2, SHL, SUB, STORE, 2, STEPS_LEFT],
  ].flat();
}

const [DROP, I64_CONST, AND, I64_SHR_U] = [0x1a, 0x42, 0x71, 0x88];

/** The start of clang's `OverloadedOperatorKind`. */
const OPERATORS =
  "none new delete new[] delete[] + - * / % ^ & | ~ ! = < > += -= *= /= %= ^= &= |= << >> <<= >>= == != <= >= <=>";
const OPERATOR_LOCAL = 11;

/** Replaces the operator's kind on the stack by whether its right operand is evaluated first. */
function startsOnTheRight(): number[] {
  const bits = OPERATORS.split(" ").map((name, kind) => (/^(?:\w|(?:<<|>>|~|!)$)/.test(name) ? 0 : 2 ** kind));
  const mask = bits.reduce((sum, bit) => sum + bit);
  // The mask has 35 bits, and `signedLeb` takes 32.
  const encoded = [0x80 + (mask % 0x80), ...signedLeb(Math.floor(mask / 0x80))];
  return [DROP, I64_CONST, ...encoded, GET, OPERATOR_LOCAL, EXTEND_U, I64_SHR_U, WRAP, CONST, 1, AND];
}

interface FunctionPatch {
  /** Where the function's body starts in the module. All other offsets are relative to it. */
  readonly body: number;
  /** The range that `code` replaces. */
  readonly replaced: readonly [number, number];
  readonly code: readonly number[];
  /** A later range that is removed to make room. */
  readonly removed: readonly [number, number];
}

const PATCHES: readonly FunctionPatch[] = [
  // ArrayExprEvaluator::VisitCXXConstructExpr. The removed shortcut for trivial constructors copies whole rows for
  // free.
  { body: 38_716_973, replaced: [0x76, 0x76], code: chargeElements(304), removed: [0x3fb, 0x44c] },
  // ArrayExprEvaluator::VisitCXXParenListOrInitListExpr, where `= {}` constructs every element. Debug output is
  // removed.
  {
    body: 38_725_563,
    replaced: [0x109, 0x10b],
    code: [IF, EMPTY, ...chargeElements(336), BR, 4, END],
    removed: [0x197, 0x1fa],
  },
  // CodeGenFunction::EmitCallArgs. The replaced value says that the ABI is not Microsoft's.
  { body: 10_070_952, replaced: [0x77a, 0x77c], code: [CONST, 0], removed: [0x77c, 0x77c] },
  // CodeGenFunction::EmitCXXMemberOrOperatorMemberCallExpr. The two ranges are the halves of `isAssignmentOp()`.
  { body: 10_942_796, replaced: [0x2ca, 0x2d0], code: startsOnTheRight(), removed: [0x333, 0x33e] },
];
/** SHA-256 of the bytes from each body's start to the end of its removed range. */
const ORIGINAL_HASH = "2f8ff1ed42ba7c4434f604bc4dee9b345a1a436cc8d1b48b7bf9cdb59c29d9e9";

/** Part of the compiler's hash in the judge profile. */
export const COMPILER_PATCH_PARTS = JSON.stringify(PATCHES);

/** Patches the module in place and returns it. @throws SandboxError if it is another build of the compiler. */
export function patchCompiler(module: Uint8Array): Uint8Array {
  const hash = createSha256();
  for (const { body, removed } of PATCHES) hash.update(module.subarray(body, body + removed[1]));
  if (hash.digest("hex") !== ORIGINAL_HASH)
    throw new SandboxError("DIKAST_SANDBOX_COMPILER", "the installed compiler is not the version that dikast needs");
  for (const { body, replaced, code, removed } of PATCHES) {
    const between = module.slice(body + replaced[1], body + removed[0]);
    const patched = Uint8Array.from([...code, ...between]);
    module.fill(NOP, body + replaced[0], body + removed[1]).set(patched, body + replaced[0]);
  }
  return module;
}
