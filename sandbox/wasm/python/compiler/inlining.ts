/**
 * Translates a small function in the place of its call, without a frame. The function must have no effect: if one of
 * its guards fails, the interpreter makes the whole call. Each path through it is translated separately.
 */
import { type Code, either, i32, I32, i64, set, UNREACHABLE } from "../../binary/code.ts";
import { popCondition } from "./arithmetic.ts";
import type { Callee } from "./callees.ts";
import { defaultsOf, prologueOf, threadOf } from "./calls.ts";
import { classAt, guardClassAt, isOwnClass } from "./classes.ts";
import type { Emitter } from "./emitter.ts";
import { type Instruction, Unsupported } from "./heap.ts";
import { ADDRESS, CELL, CODE, CODE_FLAG, FUNCTION, THREAD, TUPLE, TYPE } from "./layout.ts";
import { any, word } from "./objects.ts";
import { kindFor, seenAt, unbox } from "./unboxing.ts";
import { withAttribute } from "./unbuilt.ts";
import { borrowed, TYPE_OF_KIND, type UnbuiltValue, type Value } from "./values.ts";

/** For one call with all calls inside it, and for all calls of a unit. */
const WORK_MAX = { call: 200, unit: 900 } as const;
const NESTING_MAX = 4;
/** These have their usual translation, which may still turn out to have an effect. */
const USUAL =
  /^(NO|PUSH_NULL|POP_TOP|LOAD_(SMALL_INT|CONST|GLOBAL|ATTR)|COPY$|SWAP|BINARY_OP|(COMPARE|IS|CONTAINS)_OP|TO_BOOL|UNARY_|UNPACK_SEQUENCE|BUILD_TUPLE|CALL$)/;
const OWN =
  /^(LOAD_FAST(?!_AND)|STORE_(FAST|ATTR)|LOAD_DEREF|POP_JUMP_|JUMP_FORWARD|RETURN_VALUE|RESUME|COPY_FREE_VARS)/;

interface Activation {
  readonly locals: (Value | undefined)[];
  /** What a constructor has made so far. */
  instance: UnbuiltValue | undefined;
}

interface Return {
  readonly value: Value;
  /** It is part of the emitted code, and is filled once all paths are known. */
  readonly moves: Code[];
}

/** One value for the results of all paths, which must be alike. */
function merged(e: Emitter, returns: readonly Return[]): Value {
  const values = returns.map(({ value }) => value);
  const [first] = values;
  if (first === undefined || values.some((each) => shapeOf(each) !== shapeOf(first)))
    throw new Unsupported("the results differ");
  if (values.every((each) => each === first)) return first;
  if (first.kind === "unbuilt") {
    const itemOf = (i: number): Value =>
      merged(
        e,
        returns.map(({ value, moves }) => ({ value: (value as UnbuiltValue).items[i]!, moves })),
      );
    return { ...first, items: first.items.map((_, i) => itemOf(i)) };
  }
  if (!("code" in first)) throw new Unsupported("a result is long");
  const code = e.temporary(TYPE_OF_KIND[first.kind]!);
  for (const { value, moves } of returns) moves.push(set(code, (value as typeof first).code));
  if (first.kind !== "int") return first.kind === "object" ? borrowed(code) : { kind: first.kind, code };
  return { kind: "int", code, bits: Math.max(...values.map((each) => (each as typeof first).bits)), isScattered: true };
}

const shapeOf = (value: Value): string =>
  value.kind === "unbuilt" ? JSON.stringify([value.type, value.items.length, value.fields]) : value.kind;

/** A number is unboxed. The stack keeps any other object alive. */
function lent(e: Emitter, depth: number): Value {
  const [value, seen] = [e.peek(depth), seenAt(e, depth)];
  if (value.kind !== "object") return value;
  return kindFor(seen) === undefined ? { ...value, isOwned: false } : unbox(e, value, seen);
}

/** The function's own feedback mixes all of its callers, so the call passes on which class it has seen. */
function argumentAt(e: Emitter, depth: number): Value {
  const [value, type] = [lent(e, depth), classAt(e, depth)];
  if (value.kind !== "object" || type === undefined || value.type === type || !isOwnClass(e, type)) return value;
  guardClassAt(e, depth, type);
  return { ...value, type };
}

class Body {
  readonly returns: Return[] = [];
  readonly #e: Emitter;
  readonly #callee: Callee;
  readonly #translate: (e: Emitter) => void;
  readonly #workMax: number;

  constructor(e: Emitter, callee: Callee, translate: (e: Emitter) => void) {
    this.#e = e;
    this.#callee = callee;
    this.#translate = translate;
    this.#workMax = Math.min(e.inlinedWork + WORK_MAX.call, WORK_MAX.unit);
  }

  follow(first: number, { locals, instance }: Activation): void {
    const e = this.#e;
    const { instructions } = e.around;
    const activation = { locals: [...locals], instance };
    for (let index = first; ; index += 1 + e.skipped, e.skipped = 0) {
      if (++e.inlinedWork > this.#workMax) throw new Unsupported("a function is long");
      e.instruction = instructions[index]!;
      const { name, target } = e.instruction;
      if (e.site.count === 0 && !/^(NO|JUMP_FORWARD|LOAD_CONST|LOAD_SMALL_INT|RETURN_VALUE)/.test(name))
        return e.emit(e.failIf(i32.of(1)), UNREACHABLE);
      if (name === "RETURN_VALUE") return this.#return(activation);
      if (target !== undefined)
        return this.#branch(
          instructions.findIndex(({ start }) => start === target),
          activation,
        );
      this.#step(e.instruction, activation);
    }
  }

  #branch(target: number, activation: Activation): void {
    const e = this.#e;
    const next = e.instruction.index + 1;
    if (e.instruction.name === "JUMP_FORWARD") return this.follow(target, activation);
    const top = e.peek();
    const [test, { name }] = [popCondition(e), e.instruction];
    if (top.kind === "bool" && top.constant !== undefined && !name.endsWith("NONE"))
      return this.follow(top.constant === name.endsWith("TRUE") ? target : next, activation);
    const [taken, passed] = [target, next].map((index) => e.aside(() => this.follow(index, activation)));
    e.emit(either(test, taken!, passed!));
  }

  #return({ instance }: Activation): void {
    const e = this.#e;
    const value = lent(e, 0);
    if (instance !== undefined && (value.kind !== "object" || value.constant !== ADDRESS.none))
      throw new Unsupported("a constructor returns something");
    const moves: Code[] = [];
    this.returns.push({ value: instance ?? value, moves });
    e.emit(moves);
  }

  #step({ name, operand }: Instruction, activation: Activation): void {
    const e = this.#e;
    const { locals, instance } = activation;
    if (USUAL.test(name)) return this.#translate(e);
    if (name === "LOAD_DEREF") return e.push(this.#freeVariable(operand));
    if (name === "STORE_ATTR") {
      const [value, target] = e.pop(2);
      if (instance === undefined || target !== instance) throw new Unsupported("it changes an object");
      const changed = (activation.instance = withAttribute(e, instance, value!));
      for (const [i, each] of locals.entries()) if (each === instance) locals[i] = changed;
      return e.setStack(e.state.stack.map((each) => (each === instance ? changed : each)));
    }
    const accesses = name.match(/LOAD|STORE/g)!;
    for (const [i, access] of accesses.entries()) {
      const index = accesses.length === 1 ? operand : (operand >> (4 - 4 * i)) & 15;
      const value = access === "STORE" ? e.pop(1)[0] : locals[index];
      if (value === undefined || index >= locals.length) throw new Unsupported("a variable is unbound");
      if (access === "STORE") locals[index] = value;
      else e.push(value);
    }
  }

  #freeVariable(index: number): Value {
    const e = this.#e;
    const { code, callable } = this.#callee;
    for (const [{ scope }, { isDirty }] of e.state.registers)
      if (scope === "cell" && isDirty) throw new Unsupported("the cell may be out of date");
    const position = index - e.heap.word(code, CODE.localCount) + e.heap.word(code, CODE.freeCount);
    if (position < 0) throw new Unsupported("it is not a free variable");
    const cell = i32.load(i32.load(callable, FUNCTION.closure), TUPLE.items + 4 * position);
    const object = e.temporary(I32, i32.load(cell, CELL.value));
    e.guard(object);
    return borrowed(object);
  }
}

function isSimple(e: Emitter, code: number): boolean {
  const { program } = e.around;
  const instructions = program.instructionsOf(code);
  const isFine = ({ name, address }: Instruction): boolean =>
    USUAL.test(name) || OWN.test(name) || (name !== "MAKE_CELL" && program.feedback.at(address).count === 0);
  return (
    Math.max(instructions.length, e.heap.word(code, CODE.localCount)) <= WORK_MAX.call &&
    !(e.heap.word(code, CODE.flags) & CODE_FLAG.variadic) &&
    e.heap.word(code, CODE.keywordOnlyCount) === 0 &&
    prologueOf(program, code) !== undefined &&
    instructions.every(isFine)
  );
}

/** Checks that it is the expected function, and that neither tracing nor the recursion limit would notice the call. */
function guardCall(e: Emitter, { callable, code }: Callee): void {
  const { globals, builtins } = e.around.region;
  const namespaces = BigInt.asIntN(64, (BigInt(builtins) << 32n) | BigInt(globals));
  const isOther = any(
    i32.ne(i32.load(callable, FUNCTION.code), code),
    i64.ne(i64.load(callable, FUNCTION.globals), namespaces),
  );
  e.guardNot(any(isOther, word(code + CODE.monitoring)));
  if (e.around.callers.length > 0) return;
  const isTraced = i32.shrU(i32.load(threadOf(e), THREAD.breaker), 8);
  e.guardNot(any(isTraced, i32.le(i32.load(threadOf(e), THREAD.callsLeft), 2 * NESTING_MAX)));
}

/**
 * Returns the call's result, and leaves its operands on the stack.
 * @param translate translates the emitter's present instruction.
 * @throws Unsupported if the function cannot be inlined.
 */
export function inline(e: Emitter, callee: Callee, translate: (e: Emitter) => void): Value {
  const { code, callable, constructs: type } = callee;
  const callers = [...e.around.callers, e.around.code];
  if (callers.length > NESTING_MAX || callers.includes(code) || !isSimple(e, code))
    throw new Unsupported("a function is not simple");
  guardCall(e, callee);
  const instance = type === undefined ? undefined : ({ kind: "unbuilt", type, items: [], fields: [] } as const);
  const given = [...(instance ? [instance] : []), ...callee.depths.map((depth) => argumentAt(e, depth))];
  const missing = e.heap.word(code, CODE.argumentCount) - given.length;
  if (missing < 0) throw new Unsupported("there are too many arguments");
  given.push(...defaultsOf(e, callable, missing));
  const locals = Array.from({ length: e.heap.word(code, CODE.localCount) }, (_, i) => given[i]);
  const body = new Body(e, callee, translate);
  e.inside(code, () => body.follow(prologueOf(e.around.program, code)!.length + 1, { locals, instance }));
  const result = merged(e, body.returns);
  // Another copy of an instance under construction would not get its later attributes.
  const isCopy = body.returns.some(
    ({ value }) => value !== result && value.kind === "unbuilt" && value.type !== TYPE.tuple && given.includes(value),
  );
  if (isCopy) throw new Unsupported("it may return an unbuilt argument");
  if (callee.mayDecline && result.kind === "object") e.guardNot(i32.eq(result.code, ADDRESS.notImplemented));
  return result;
}
