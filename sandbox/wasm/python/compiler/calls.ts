/** Calls and returns. Below the arguments, the stack has the callable, and then a receiver or nothing. */
import { type Code, either, HINT, i32, I32, i64, I64, rarely, ret, set, when } from "../../binary/code.ts";
import { CLASSES, FUNCTIONS, METHODS, quotientAndRest, readsInts } from "./builtins.ts";
import { asArray } from "./containers.ts";
import { depthLeft, type Emitter, frame } from "./emitter.ts";
import { INTS, isOnly } from "./feedback.ts";
import { type Instruction, Unsupported } from "./heap.ts";
import type { Known } from "./known.ts";
import {
  ADDRESS,
  BUILTIN,
  CLASS,
  CODE,
  CODE_FLAG,
  DEFINITION,
  DESCRIPTOR,
  EMPTY,
  FRAME,
  FUNCTION,
  METHOD,
  THREAD,
  TUPLE,
  TYPE,
} from "./layout.ts";
import { callUnit, cpython, helper } from "./linkage.ts";
import { any, at, decref, increase, INT_BITS, sizeOf, untagged } from "./objects.ts";
import { EXIT_KIND } from "./runtime/frames.ts";
import type { Program } from "./surroundings.ts";
import { intAt, objectAt, operandAt, seenAt, typeAt, unboxInt } from "./unboxing.ts";
import { borrowed, MAY_BE_INFINITE, owned, type Value } from "./values.ts";
import type { Translation } from "./variables.ts";

const ARGUMENTS_MAX = 30;
const CONVENTION = { noArguments: 4, oneArgument: 8, array: 0x80 } as const;
/** `METH_COEXIST` does not change how a function is called. */
const CONVENTION_BITS = ~0x40;
const ARGUMENTS_OFFSET = 2 ** 31;
const ZERO = i32.of(0);

export const threadOf = (e: Emitter): Code => i32.of(e.heap.word(ADDRESS.currentThread));

/** The instructions before a function's `RESUME`, which its caller performs. It is undefined if there are others. */
export function prologueOf(program: Program, code: number): readonly Instruction[] | undefined {
  const flags = program.heap.word(code, CODE.flags);
  const instructions = program.instructionsOf(code);
  const length = instructions.findIndex(({ name }) => name !== "MAKE_CELL" && name !== "COPY_FREE_VARS");
  const isPlain =
    flags & CODE_FLAG.optimized && !(flags & CODE_FLAG.suspends) && instructions[length]?.name === "RESUME";
  return isPlain && length <= ARGUMENTS_MAX ? instructions.slice(0, length) : undefined;
}

/** The code or definition of the callable, as in `Operand.identity`. */
export function identityAt(e: Emitter, depth: number): number {
  const value = e.peek(depth);
  if (value.kind !== "object" || value.constant === undefined) return operandAt(e, depth).identity;
  if (value.type === TYPE.function) return e.heap.pin(e.heap.word(value.constant, FUNCTION.code));
  if (value.type === TYPE.builtin) return e.heap.word(value.constant, BUILTIN.definition);
  if (value.type === TYPE.descriptor) return e.heap.word(value.constant, DESCRIPTOR.definition);
  return value.type === TYPE.type ? value.constant : -1;
}

function performPrologue(e: Emitter, code: number, callee: Code, callable: Code): void {
  const localCount = e.heap.word(code, CODE.localCount);
  for (const { name, operand } of prologueOf(e.around.program, code)!) {
    if (name === "MAKE_CELL") {
      const old = e.temporary(I32, i32.load(callee, FRAME.locals + 4 * operand));
      e.emit(i32.store(callee, FRAME.locals + 4 * operand, cpython.PyCell_New(untagged(old))));
      e.emit(when(i32.eqz(i32.and(old, 1)), decref(old, [])));
      continue;
    }
    // The function keeps its cells alive, so the frame can borrow them.
    const closure = e.temporary(I32, i32.load(callable, FUNCTION.closure));
    for (let i = 0; i < operand; i++)
      e.emit(
        i32.store(
          callee,
          FRAME.locals + 4 * (localCount - operand + i),
          i32.or(i32.load(closure, TUPLE.items + 4 * i), 1),
        ),
      );
  }
}

/** The last default values of a function, after a guard that it has so many. */
export function defaultsOf(e: Emitter, callable: Code, count: number): readonly Value[] {
  if (count === 0) return [];
  const defaults = e.temporary(I32, i32.load(callable, FUNCTION.defaults));
  e.guardNot(any(i32.eqz(defaults), i32.lt(sizeOf(defaults), count)));
  const first = at(defaults, i32.sub(sizeOf(defaults), count));
  return Array.from({ length: count }, (_, i) => borrowed(e.temporary(I32, i32.load(first, TUPLE.items + 4 * i))));
}

/** The values of all parameters, for a call without keywords. It takes over the references of the arguments. */
function bind(e: Emitter, code: number, args: readonly Value[]): readonly Value[] {
  const [flags, named] = [e.heap.word(code, CODE.flags), e.heap.word(code, CODE.argumentCount)];
  const values = args.slice(0, named);
  if (flags & CODE_FLAG.moreArguments)
    values.push({ kind: "unbuilt", type: TYPE.tuple, items: args.slice(named), fields: [] });
  if (flags & CODE_FLAG.moreKeywords) values.push(owned(e.temporary(I32, cpython.PyDict_New())));
  return values;
}

/** Pushes a frame as the interpreter would, and calls the function's entry of the table. */
function callFunction(e: Emitter, count: number, code: number, entry: number, keywords: number): void {
  const { heap } = e;
  const thread = threadOf(e);
  const callable = objectAt(e, count + 1, TYPE.function);
  e.guardNot(i32.ne(i32.load(callable, FUNCTION.code), code));
  e.guardNot(i32.lt(i32.load(thread, THREAD.callsLeft), 2));
  const missing = heap.word(code, CODE.argumentCount) - count - Number(e.peek(count).kind !== "empty");
  const isPlain =
    keywords === 0 &&
    heap.word(code, CODE.keywordOnlyCount) === 0 &&
    (missing >= 0 || (heap.word(code, CODE.flags) & CODE_FLAG.moreArguments) !== 0);
  const defaults = isPlain ? defaultsOf(e, callable, Math.max(0, missing)) : [];
  const [called, ...given] = e.pop(count + 2).filter(({ kind }) => kind !== "empty");
  const referenceOf = (value: Value): Code => e.temporary(I32, e.reference(value));
  const self = referenceOf(called!);
  const held = given.map((value) => e.hold(value));
  e.letOthersRun();
  const [localCount, frameBytes] = [heap.word(code, CODE.localCount), 4 * heap.word(code, CODE.frameWords)];
  const callee = e.temporary(I32, i32.load(thread, THREAD.top));
  const fields: readonly (readonly [number, Code])[] = [
    [FRAME.code, i32.of(code | 1)],
    [FRAME.previous, frame],
    [FRAME.function, self],
    [FRAME.globals, i32.load(callable, FUNCTION.globals)],
    [FRAME.builtins, i32.load(callable, FUNCTION.builtins)],
    [FRAME.namespace, ZERO],
    [FRAME.object, ZERO],
    [FRAME.stack, i32.add(callee, FRAME.locals + 4 * localCount)],
    [FRAME.returnOffset, ZERO],
  ];
  const directly = (): void => {
    const args = bind(e, code, [...held, ...defaults]).map(referenceOf);
    e.emit(i32.store(thread, THREAD.top, i32.add(callee, frameBytes)));
    e.emit(fields.map(([offset, value]) => i32.store(callee, offset, value)));
    for (let i = 0; i < localCount; i++) e.emit(i32.store(callee, FRAME.locals + 4 * i, args[i] ?? i32.of(EMPTY)));
  };
  const generally = e.aside(() => {
    const args = asArray(e, held.map(referenceOf));
    const positional = i32.of(held.length - (keywords === 0 ? 0 : heap.sizeOf(keywords)));
    e.emit(set(callee, cpython._PyEvalFramePushAndInit(thread, self, ZERO, args, positional, i32.of(keywords), frame)));
    e.raiseIf(i32.eqz(callee));
  });
  const isFull = i32.geU(i32.add(callee, frameBytes), i32.load(thread, THREAD.limit));
  e.emit(isPlain ? either([isFull, HINT], generally, e.aside(directly)) : generally);
  performPrologue(e, code, callee, callable);
  const resume = e.around.program.instructionsOf(code)[prologueOf(e.around.program, code)!.length]!;
  e.emit(i32.store(callee, FRAME.instruction, i32.of(resume.address)));
  e.emit(i32.store(thread, THREAD.frame, callee), increase(thread, THREAD.callsLeft, -1));
  const result = e.temporary(I64, callUnit(i32.of(entry), callee, depthLeft));
  const units = (e.around.instructions[e.instruction.index + 1]!.start - e.instruction.address) / 2;
  e.emit(e.leave(EXIT_KIND.waiting + units, e.instruction.address, i64.eqz(result)));
  pushResult(e, result);
}

/** Calls a function with the instruction's operands, and takes its result for the instruction's. */
export function callMethod(e: Emitter, callable: Code, code: number, operands: number): void {
  const entry = e.around.program.entryOf(code);
  if (entry === undefined) throw new Unsupported("the function has no entry");
  e.push(borrowed(callable, TYPE.function), { kind: "empty" }, ...e.pop(operands));
  callFunction(e, operands, code, entry, 0);
}

function pushResult(e: Emitter, result: Code): void {
  const [isInt, address] = [i32.and(i32.wrap(result), 1), i32.wrap(i64.shrU(result, 1))];
  const { seen } = e.nextSite.operand(0);
  if (!isOnly(seen, INTS) || e.nextSite.level > 0 || e.around.program.keepsIdentity)
    return e.push(owned(e.temporary(I32, either(isInt, helper.newInt(i64.shr(result, 1)), address, I32))));
  const code = e.temporary(I64, i64.shr(result, 1));
  const unboxing = e.aside(() => {
    const object = owned(e.temporary(I32, address));
    e.push(object);
    e.begin(e.around.instructions[e.instruction.index + 1]!);
    e.emit(set(code, unboxInt(e, object, seen).code));
    e.releaseNow([object]);
  });
  e.emit(rarely(i32.eqz(isInt), unboxing));
  e.push({ kind: "int", code, bits: INT_BITS, isScattered: true });
}

function callsFunction(e: Emitter, count: number, keywords: number): boolean {
  const [type, code] = [typeAt(e, count + 1), identityAt(e, count + 1)];
  const callable = e.peek(count + 1);
  const isBound =
    type === TYPE.method && e.peek(count).kind === "empty" && callable.kind === "object" && !callable.isOwned;
  if (code <= 0 || (type !== TYPE.function && !isBound)) return false;
  const entry = e.around.program.entryOf(code);
  if (entry === undefined) return false;
  if (isBound) {
    const method = objectAt(e, count + 1, type);
    e.replace(count + 1, borrowed(e.temporary(I32, i32.load(method, METHOD.function))));
    e.replace(count, borrowed(e.temporary(I32, i32.load(method, METHOD.self))));
  }
  callFunction(e, count, code, entry, keywords);
  return true;
}

function isSubclass(e: Emitter, type: number, base: number): boolean {
  for (let each = type, left = 20; each !== 0 && left > 0; each = e.heap.word(each, CLASS.base), left--)
    if (each === base) return true;
  return false;
}

/** Calls a C function by its address, if its convention allows that. */
function callsDirectly(e: Emitter, count: number, definition: number, isBound: boolean): boolean {
  const convention = e.heap.word(definition, DEFINITION.flags) & CONVENTION_BITS;
  const usual = count === 0 ? CONVENTION.noArguments : count === 1 ? CONVENTION.oneArgument : CONVENTION.array;
  if (convention !== usual && convention !== CONVENTION.array) return false;
  if (!isBound) {
    const [descriptor, type] = [e.peek(count + 1), typeAt(e, count)];
    if (descriptor.kind !== "object" || descriptor.constant === undefined || type === undefined) return false;
    if (!isSubclass(e, type, e.heap.word(descriptor.constant, DESCRIPTOR.owner))) return false;
    objectAt(e, count, type);
  }
  const pointer = i32.of(e.heap.word(definition, DEFINITION.function));
  e.computeObject(count + 2, (callable, receiver, ...args) => {
    const self = isBound ? i32.load(callable, BUILTIN.self) : receiver;
    if (convention === CONVENTION.array) return cpython.callPointer(pointer, self, asArray(e, args), i32.of(count));
    return cpython.callPointer(pointer, self, args[0] ?? ZERO, ZERO);
  });
  return true;
}

function callsBuiltin(e: Emitter, count: number): boolean {
  const [type, identity, callable] = [typeAt(e, count + 1), identityAt(e, count + 1), e.peek(count + 1)];
  const hasReceiver = e.peek(count).kind !== "empty";
  const isExpected = hasReceiver
    ? type === TYPE.descriptor
    : type === TYPE.builtin || (type === TYPE.type && identity in CLASSES);
  if (identity <= 0 || !isExpected || callable.kind !== "object") return false;
  if (callable.constant === undefined && type === TYPE.type) e.guardNot(i32.ne(callable.code, identity));
  else if (callable.constant === undefined)
    e.guardNot(
      i32.ne(
        i32.load(objectAt(e, count + 1, type), hasReceiver ? DESCRIPTOR.definition : BUILTIN.definition),
        identity,
      ),
    );
  const { known } = e.around.program;
  const name = (Object.keys(known) as (keyof Known)[]).find((each) => known[each] === identity);
  const next = e.around.instructions[e.instruction.index + 1];
  if (hasReceiver && (name === "split" || name === "splitBytes") && readsInts(e, count)) return true;
  const pair =
    name === "divmod" && next?.name === "UNPACK_SEQUENCE" && next.operand === 2 && !e.around.isJoin(next)
      ? quotientAndRest(e, count)
      : undefined;
  if (pair !== undefined) {
    e.finish(count + 2, ...pair);
    e.skipped = 1;
    return true;
  }
  const method = name && METHODS[name];
  const { stack } = e.state;
  if (method && !hasReceiver) e.replace(count, borrowed(e.temporary(I32, i32.load(callable.code, BUILTIN.self))));
  const special = type === TYPE.type ? CLASSES[identity] : (method ?? (name && FUNCTIONS[name]));
  const result = special?.(e, count);
  if (result !== undefined) {
    e.finish(count + 2, result);
    return true;
  }
  e.setStack(stack);
  return type !== TYPE.type && callsDirectly(e, count, identity, !hasReceiver);
}

/** @param keywords the address of the tuple of their names, or 0. */
function call(e: Emitter, count: number, keywords: number): void {
  if (count > ARGUMENTS_MAX) throw new Unsupported("a call has many arguments");
  const callee = e.peek(count + 1);
  const isSeen =
    e.site.level === 0 && !(callee.kind === "object" && callee.isUnseen && operandAt(e, count).type !== -1);
  if (isSeen && (callsFunction(e, count, keywords) || (keywords === 0 && callsBuiltin(e, count)))) return;
  const hasReceiver = e.peek(count).kind !== "empty";
  e.computeObject(count + 2, (callable, ...rest) => {
    const args = hasReceiver ? rest : rest.slice(1);
    const positional = args.length - (keywords === 0 ? 0 : e.heap.sizeOf(keywords));
    return cpython.PyObject_Vectorcall(
      callable,
      asArray(e, args, 1),
      i32.of(positional + ARGUMENTS_OFFSET),
      i32.of(keywords),
    );
  });
}

function returnValue(e: Emitter): void {
  if (e.depth !== 1 || e.heap.word(e.around.code, CODE.flags) & CODE_FLAG.suspends)
    throw new Unsupported("a generator ends");
  // A frame object outlives the call, with the variables.
  e.emit(e.leave(EXIT_KIND.ordinary, e.instruction.start, i32.load(frame, FRAME.object)));
  const top = e.peek();
  const isInt =
    top.kind === "int"
      ? top.bits < MAY_BE_INFINITE
      : top.kind === "object" && !top.isOwned && isOnly(seenAt(e, 0), INTS);
  const result =
    isInt && e.site.level === 0 && !e.around.program.keepsIdentity
      ? i64.or(i64.shl(intAt(e, 0).code, 1), 1)
      : i64.shl(i64.extendU(e.own(top).code), 1);
  e.pop(1);
  for (const variable of e.state.registers.keys()) if (variable.scope !== "local") e.flush(variable);
  e.noteSavings(e.around.region.first);
  e.act(helper.popFrame(frame), ret(result));
}

/** The offsets of what `SET_FUNCTION_ATTRIBUTE` sets, by its operand. */
const FUNCTION_ATTRIBUTES: Readonly<Record<number, number>> = { 1: FUNCTION.defaults, 8: FUNCTION.closure };

export const CALLS: Readonly<Record<string, Translation>> = {
  CALL: (e, count) => call(e, count, 0),
  CALL_KW: (e, count) => {
    const [names] = e.pop(1);
    if (names?.kind !== "object" || names.constant === undefined)
      throw new Unsupported("the keywords are not constant");
    call(e, count, names.constant);
  },
  CALL_FUNCTION_EX: (e) => {
    const type = typeAt(e, 1);
    if (e.peek().kind !== "empty" || e.site.level > 0 || (type !== TYPE.tuple && type !== TYPE.list))
      throw new Unsupported("the arguments are unusual");
    objectAt(e, 1, type);
    e.pop(1);
    if (type === TYPE.list) e.computeObject(1, cpython.PyList_AsTuple);
    e.computeObject(3, (callable, _, args) => cpython.PyObject_Call(callable, args, ZERO));
  },
  RETURN_VALUE: returnValue,
  MAKE_FUNCTION: (e) => {
    const code = objectAt(e, 0);
    e.computeObject(1, () => cpython.PyFunction_New(code, i32.load(frame, FRAME.globals)));
    e.emit(cpython._PyFunction_SetVersion(objectAt(e, 0), i32.load(code, CODE.version)));
  },
  SET_FUNCTION_ATTRIBUTE: (e, attribute) => {
    const offset = FUNCTION_ATTRIBUTES[attribute];
    if (offset === undefined) throw new Unsupported("a function has annotations or keywords");
    const made = objectAt(e, 0);
    const [value, result] = e.pop(2);
    e.act(i32.store(made, offset, e.own(value!).code));
    e.push(result!);
  },
};
