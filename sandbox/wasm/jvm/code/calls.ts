/** Calls: the initialization of classes, virtual dispatch, and the decision to inline. */
import { shapeOf } from "../classes/bytecode.ts";
import { ACCESS } from "../classes/class-file.ts";
import { KIND } from "../classes/descriptors.ts";
import { Unavailable } from "../errors.ts";
import { RECORD } from "../layout.ts";
import { HEAP } from "../link/loader.ts";
import type { JavaClass, Method } from "../link/model.ts";
import { LINKED_INLINE_BYTES_MAX } from "../link/reachability.ts";
import type { Frame } from "./frame.ts";
import { foldedCall, intrinsicOf, trap } from "./intrinsics.ts";
import { constant, fixedWord, int, intOperation, load, PROBE, type Value, WASM, ZERO } from "./ir.ts";
import type { Unit } from "./unit.ts";

/** The longest bytecode that is inlined. Trivial methods are shorter than a call of them. */
const INLINE_BYTES = { trivial: 6, hot: 48, inLoop: LINKED_INLINE_BYTES_MAX } as const;
const INLINE_DEPTH_MAX = 8;
/** Beyond this much inlined bytecode, a function takes longer to compile than it gains. */
const INLINED_BYTES_MAX = { library: 500, tool: 500, submission: 3_000 } as const;

export function isInitialized({ image, mainClass }: Unit, type: JavaClass): boolean {
  if (mainClass?.supertypes.has(type) === true && !type.isInterface) return true;
  return type.inImage && type.record !== 0 && image!.isInitialized(type.record);
}

/** Runs the static initializers of a class and its superclasses, unless that is known to have begun. */
export function initialize(frame: Frame, type: JavaClass): void {
  const { unit, graph } = frame;
  const first = type.firstWithInitializer;
  if (first === undefined || isInitialized(unit, first)) return;
  for (let at: Frame | undefined = frame; at !== undefined; at = at.caller) {
    const { owner } = at.method;
    if (owner === first || (owner.supertypes.has(first) && !first.isInterface)) return;
  }
  const record = unit.data.recordOf(first);
  if (graph.knows(~record)) return;
  // The library's initializers run without collections, so these calls need no roots and can be removed afterwards.
  const collects = unit.role === "submission" && !first.inImage;
  const flag = record + RECORD.initialized;
  const guard = intOperation(WASM.eqz, load(KIND.int, WASM.load, ZERO, flag));
  frame.call(unit.loader.helper(collects ? "initialize" : "initializeLibrary"), [int(record)], {
    guard,
    collects,
    number: flag,
  });
  graph.learn(~record);
}

/** Calls exactly this method. @throws Unavailable */
export function invoke(frame: Frame, method: Method, args: readonly Value[]): Value | undefined {
  const intrinsic = intrinsicOf(method);
  if (intrinsic !== undefined) return intrinsic(frame, args, method);
  const folded = foldedCall(frame, method, args);
  if (folded !== undefined) return folded;
  if (method.inImage && method.tableIndex === 0) throw new Unavailable(method.fullName);
  if (!shouldInline(frame, method)) return frame.call(method, args);
  const atoms = args.map((value) => frame.atom(value));
  frame.settleLoads();
  return frame.graph.inline(frame, method, atoms);
}

function shouldInline(frame: Frame, method: Method): boolean {
  const { code } = method;
  if (code === undefined || code.handlers.length > 0 || code.bytes.length > INLINE_BYTES.inLoop) return false;
  const { graph, unit } = frame;
  let depth = 0;
  for (let at: Frame | undefined = frame; at !== undefined; at = at.caller)
    if (at.method === method || ++depth > INLINE_DEPTH_MAX) return false;
  const shape = shapeOf(code);
  if (method.inImage && (shape.hasDynamicCall || method.tableIndex === 0)) return false;
  if (code.bytes.length <= INLINE_BYTES.trivial) return true;
  if (!graph.hot || graph.block.cold || graph.inlinedBytes > INLINED_BYTES_MAX[unit.role]) return false;
  if (shape.throwing.has(0) || shape.loops.length > 0) return false;
  return code.bytes.length <= INLINE_BYTES.hot || frame.inLoop || method.owner.name === HEAP;
}

/** Calls the method that the first argument's class has for `declared`. @throws Unavailable */
export function invokeVirtual(
  frame: Frame,
  receiver: JavaClass,
  declared: Method,
  args: readonly Value[],
): Value | undefined {
  const { unit, graph } = frame;
  const plan = unit.dispatch.plan(receiver, declared);
  if (plan.type === "direct") return invoke(frame, plan.method, args);
  const kind = declared.resultKind;
  if (plan.type === "never") {
    trap(frame);
    return kind === KIND.void ? undefined : constant(kind, 0);
  }
  const record = fixedWord(args[0]!, 0);
  if (graph.isFirstTouch(args[0]!)) record.probe = PROBE.object;
  const entry =
    plan.type === "slot"
      ? fixedWord(record, unit.data.tableOffset + 4 * plan.index)
      : fixedWord(fixedWord(record, RECORD.row), 4 * plan.index);
  const type = unit.functions.typeOf(declared);
  const { likely } = plan;
  const worthGuard = likely !== undefined && graph.hot && !graph.block.cold && !likely.is(ACCESS.native);
  if (!worthGuard || !(shouldInline(frame, likely) || (unit.role === "submission" && !likely.inImage)))
    return frame.callTable(type, kind, args, entry);

  const atoms = args.map((value) => frame.atom(value));
  const target = frame.atom(entry);
  frame.settleLoads();
  const facts = graph.lastingFacts();
  const result = kind === KIND.void ? undefined : frame.temporary(kind);
  const [expected, other, after] = [graph.newBlock(), graph.newBlock(), graph.newBlock()];
  other.cold = true;
  graph.block.end("branch", intOperation(WASM.ne, target, int(unit.functions.tableIndexOf(likely))), other, expected);
  for (const block of [expected, other]) {
    graph.block = block;
    const value = block === other ? frame.callTable(type, kind, atoms, target) : invoke(frame, likely, atoms);
    if (result !== undefined) frame.assign(result, value!);
    graph.block.end("goto", undefined, after);
    graph.facts = facts;
  }
  graph.block = after;
  return result;
}
