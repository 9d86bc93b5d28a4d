/** The instructions for constants, variables and the stack. */
import { type Code, either, f64, i32, I32, i64, rarely, set, when } from "../../binary/code.ts";
import { type Emitter, frame } from "./emitter.ts";
import { SEEN } from "./feedback.ts";
import { Unsupported } from "./heap.ts";
import { ADDRESS, CODE, EMPTY, FLOAT, INT, INTERPRETER, THREAD, TYPE } from "./layout.ts";
import { helper } from "./linkage.ts";
import {
  all,
  any,
  decref,
  hasType,
  incref,
  INFINITE,
  isImmortal,
  isSole,
  referenceTo,
  untagged,
  word,
} from "./objects.ts";
import { keyOfConstant } from "./surroundings.ts";
import { kindFor, typeAt, unbox } from "./unboxing.ts";
import {
  borrowed,
  intConstant,
  isAbsent,
  type NumberValue,
  objectConstant,
  type ObjectValue,
  owned,
  REGISTERS_MAX,
  TYPE_OF_KIND,
  type Value,
  type Variable,
} from "./values.ts";

export type Translation = (e: Emitter, operand: number) => void;

const CELL_KINDS = 0x40 | 0x80;

export function constantOf(e: Emitter, object: number): Value {
  const { heap, around } = e;
  const type = heap.typeOf(object);
  if (type === TYPE.bool) return { kind: "bool", code: i32.of(Number(object === ADDRESS.true)) };
  const float = type === TYPE.float ? heap.float(object + FLOAT.value) : Number.NaN;
  const constant = type === TYPE.int ? heap.intValue(object) : Number.isNaN(float) ? undefined : float;
  if (constant === undefined || around.program.keepsIdentity) return objectConstant(object, type);
  around.boxes.set(keyOfConstant(constant), object);
  if (typeof constant === "bigint") return intConstant(constant);
  if (Number.isFinite(constant)) return { kind: "float", code: f64.of(constant), constant };
  return intConstant(constant > 0 ? INFINITE : -INFINITE);
}

const mayUnbox = (e: Emitter, variable: Variable): boolean =>
  e.site.level === 0 &&
  !e.around.program.keepsIdentity &&
  (e.state.registers.size < REGISTERS_MAX || e.state.registers.has(variable));

function readObject(e: Emitter, variable: Variable): ObjectValue {
  const stored = i32.load(...e.placeOf(variable));
  if (variable.scope === "local") return { ...borrowed(e.temporary(I32, untagged(stored))), source: variable };
  return borrowed(e.temporary(I32, stored));
}

/** Chooses whether a load uses a register, and flushes the variable if it does not. */
function prepareLoad(e: Emitter, variable: Variable, seen: number): NumberValue["kind"] | undefined {
  const register = e.state.registers.get(variable);
  if (register?.isCertain && (e.site.level === 0 || register.isDirty)) return register.value.kind;
  const wanted = mayUnbox(e, variable) ? kindFor(seen) : undefined;
  const kind = wanted !== undefined && seen === SEEN.infinite ? (register?.value.kind ?? wanted) : wanted;
  if (register !== undefined && register.value.kind !== kind) {
    e.flush(variable);
    e.setRegister(variable, undefined);
    e.restart();
  }
  return kind;
}

function load(e: Emitter, variable: Variable, seen: number, mayBeUnbound: boolean): Value {
  const kind = prepareLoad(e, variable, seen);
  if (kind === undefined) {
    const object = readObject(e, variable);
    if (mayBeUnbound) e.guard(object.code);
    return object;
  }
  // The type at address 4 is none, so an unbound variable fails this guard too.
  const read = (): NumberValue => unbox(e, readObject(e, variable), kind === "float" ? SEEN.float : seen);
  const register = e.state.registers.get(variable);
  let value = register?.value ?? read();
  if (register?.isCertain === false) {
    const code = e.temporary(TYPE_OF_KIND[kind]!, value.code);
    // The checkpoint must exist before the branch, which restores it.
    e.failIf([]);
    let bits = value.kind === "int" ? value.bits : 0;
    const reload = e.aside(() => {
      const fresh = read();
      if (fresh.kind === "int") bits = Math.max(bits, fresh.bits);
      e.emit(set(code, fresh.code));
    });
    e.emit(rarely(isAbsent(value), reload));
    value = kind === "int" ? { kind, code, bits } : { kind, code };
  }
  e.setRegister(variable, { value, isDirty: register?.isDirty ?? false, isCertain: true });
  return value.kind === "int" ? { ...value, isScattered: e.around.scattered.has(variable) } : value;
}

/** Stores the top of the stack, and returns it as it could be pushed again. */
function store(e: Emitter, variable: Variable, seen: number): Value {
  const top = e.peek();
  const isUnboxed = top.kind === "object" && !top.isOwned && kindFor(seen) !== undefined && !e.around.yields;
  if (mayUnbox(e, variable) && (isUnboxed || top.kind === "int" || top.kind === "float")) {
    const value = top.kind === "object" ? unbox(e, top, seen) : top;
    if (top.kind === "float" && top.constant === undefined) e.guardNot(isAbsent(value));
    guardPlain(e, variable);
    if (value.kind === "int" && value.isScattered) e.around.scattered.add(variable);
    e.pop(1);
    if (e.state.stack.some((each) => each.kind === "object" && each.source === variable)) e.secure(variable);
    e.setRegister(variable, { value, isDirty: true, isCertain: true });
    return value;
  }
  e.around.scattered.add(variable);
  const isLocal = variable.scope === "local";
  if (top.kind === "int" && top.constant === undefined && e.site.level === 0 && e.around.program.keepsIdentity)
    return storeNewInt(e, variable, top.code);
  if (top.kind === "slot" && !isLocal) throw new Unsupported("a saved value is stored elsewhere");
  e.pop(1);
  const object = top.kind === "slot" ? undefined : e.own(top);
  const stored =
    object === undefined ? i32.load(frame, e.slotOffset(e.depth)) : isLocal ? referenceTo(object.code) : object.code;
  e.setRegister(variable, undefined);
  e.secure(variable);
  const old = e.temporary(I32, i32.load(...e.placeOf(variable)));
  e.act(i32.store(...e.placeOf(variable), stored));
  releaseIf(e, isLocal ? i32.eqz(i32.and(old, 1)) : old, old);
  return borrowed(object?.code ?? untagged(i32.load(...e.placeOf(variable))));
}

/** No program can tell whether a new number has taken over the object of one that nothing refers to any more. */
function storeNewInt(e: Emitter, variable: Variable, value: Code): Value {
  guardPlain(e, variable);
  e.pop(1);
  e.secure(variable);
  const place = e.placeOf(variable);
  const old = e.temporary(I32, i32.load(...place));
  const fits = all(isSole(old, TYPE.int), i32.eqz(i32.and(old, 1)), i64.ltU(i64.sub(value, 257), 2 ** 30 - 257));
  const slowly = helper.storeIntVariable(i32.add(...place), value, i32.of(Number(variable.scope === "local")));
  e.act(either(fits, i64.store(old, INT.tag, i64.or(i64.shl(value, 32), 8)), slowly));
  return borrowed(e.temporary(I32, untagged(i32.load(...place))));
}

/** Releases the object if the test holds. */
function releaseIf(e: Emitter, test: Code, object: Code): void {
  e.secure();
  if (e.site.freesObjects) e.letOthersRun();
  const release = e.aside(() => e.release(object, true));
  e.act(when(test, release));
}

/** A register may only stand in for an object whose end nothing can notice. */
function guardPlain(e: Emitter, variable: Variable): void {
  const register = e.state.registers.get(variable);
  if (register?.isCertain) return;
  const old = e.temporary(I32);
  const isNone = variable.scope === "local" ? i32.and(old, 1) : i32.eqz(old);
  const check = [
    set(old, i32.load(...e.placeOf(variable))),
    e.failIf(i32.eqz(any(isNone, hasType(old, TYPE.int), hasType(old, TYPE.float), isImmortal(old)))),
  ];
  e.emit(register === undefined ? check : rarely(isAbsent(register.value), check));
}

/** The instruction is about the variable's own slot, which holds a cell if inner functions share the variable. */
function fast(e: Emitter, index: number): Variable {
  const variable = e.around.local(index);
  if (e.heap.localKind(e.around.code, index) & CELL_KINDS && !e.instruction.name.startsWith("LOAD_FAST_BORROW")) {
    const cell = e.around.local(index, "cell");
    e.flush(cell);
    e.setRegister(cell, undefined);
    e.restart();
  }
  return variable;
}

const result = (e: Emitter, depth = 0): number => e.nextSite.operand(depth).seen;

const loadFast: Translation = (e, index) =>
  e.push(load(e, fast(e, index), result(e), e.instruction.name === "LOAD_FAST_CHECK"));

const loadTwo: Translation = (e, operand) => {
  const [first, second] = [fast(e, operand >> 4), fast(e, operand & 15)];
  prepareLoad(e, first, result(e, 1));
  prepareLoad(e, second, result(e));
  const { stack } = e.state;
  e.push(load(e, first, result(e, 1), false));
  e.restart(stack);
  e.push(load(e, second, result(e, first === second ? 1 : 0), false));
};

const loadGlobal = (e: Emitter, index: number, seen: number): void => {
  const variable = e.around.global(index);
  if (variable !== undefined) return e.push(load(e, variable, seen, false));
  const place = e.around.builtin(index);
  if (place === undefined) throw new Unsupported("a name is not defined");
  const object = e.heap.pin(e.heap.word(place));
  e.guardNot(i32.ne(word(place), object));
  e.push(objectConstant(object, e.heap.typeOf(object)));
};

const storeGlobal: Translation = (e, index) => {
  const variable = e.around.global(index);
  if (variable === undefined) throw new Unsupported("a name is not defined");
  store(e, variable, e.site.operand(0).seen);
};

function popTop(e: Emitter): void {
  if (e.peek().kind !== "slot") return e.finish(1);
  const type = typeAt(e, 0);
  const isPlain =
    type === undefined || type === TYPE.rangeIterator || type === TYPE.listIterator || type === TYPE.tupleIterator;
  e.pop(1);
  e.secure();
  const reference = e.temporary(I32, i32.load(frame, e.slotOffset(e.depth)));
  if (isPlain && !e.site.freesObjects) return e.act(e.mayDoom(helper.dropIterator(reference)));
  e.letOthersRun();
  e.emit(when(i32.eqz(i32.and(reference, 1)), decref(reference, helper.destroyNow(reference))));
}

/** Takes over the reference in a slot above the stack. */
export function takeSlot(e: Emitter, position: number): ObjectValue {
  const reference = e.temporary(I32, i32.load(frame, e.slotOffset(position)));
  const object = e.temporary(I32, untagged(reference));
  e.act(when(i32.and(reference, 1), incref(object)));
  return owned(object);
}

export const VARIABLES: Readonly<Record<string, Translation>> = {
  NOP: () => {},
  NOT_TAKEN: () => {},
  PUSH_NULL: (e) => e.push({ kind: "empty" }),
  POP_TOP: popTop,
  POP_ITER: popTop,
  LOAD_SMALL_INT: (e, value) => e.push(intConstant(BigInt(value))),
  LOAD_CONST: (e, index) => e.push(constantOf(e, e.heap.item(e.heap.word(e.around.code, CODE.constants), index))),
  LOAD_COMMON_CONSTANT: (e, index) => {
    const interpreter = e.heap.word(e.heap.word(ADDRESS.currentThread), THREAD.interpreter);
    e.push(constantOf(e, e.heap.word(interpreter, INTERPRETER.commonConstants + 4 * index)));
  },
  LOAD_FAST: loadFast,
  LOAD_FAST_BORROW: loadFast,
  LOAD_FAST_CHECK: loadFast,
  LOAD_FAST_LOAD_FAST: loadTwo,
  LOAD_FAST_BORROW_LOAD_FAST_BORROW: loadTwo,
  LOAD_FAST_AND_CLEAR: (e, index) => {
    const variable = fast(e, index);
    e.flush(variable);
    e.setRegister(variable, undefined);
    e.secure(variable);
    e.act(i32.store(frame, e.slotOffset(e.depth), i32.load(frame, variable.place)));
    e.act(i32.store(frame, variable.place, i32.of(EMPTY)));
    e.push({ kind: "slot" });
  },
  STORE_FAST: (e, index) => void store(e, fast(e, index), e.site.operand(0).seen),
  // If the second half fails, the interpreter repeats the first, which stores the same value again.
  STORE_FAST_LOAD_FAST: (e, operand) => {
    const [first, second] = [fast(e, operand >> 4), fast(e, operand & 15)];
    // A saved value cannot be pushed again, so its second half must not fail.
    const seen = e.peek().kind === "slot" ? SEEN.other : result(e);
    const stored = store(e, first, e.site.operand(0).seen);
    const register = e.state.registers.get(second);
    if (register?.isDirty && !register.isCertain) e.flush(second);
    e.restart([...e.state.stack, stored]);
    e.push(load(e, second, seen, false));
  },
  STORE_FAST_STORE_FAST: (e, operand) => {
    const [first, second] = [fast(e, operand >> 4), fast(e, operand & 15)];
    const isSaved = e.peek().kind === "slot";
    const stored = store(e, first, e.site.operand(0).seen);
    if (isSaved && e.peek().kind !== "slot") e.replace(0, e.own(e.peek()));
    e.restart([...e.state.stack, stored]);
    store(e, second, e.site.operand(1).seen);
  },
  LOAD_DEREF: (e, index) => e.push(load(e, e.around.local(index, "cell"), result(e), true)),
  STORE_DEREF: (e, index) => void store(e, e.around.local(index, "cell"), e.site.operand(0).seen),
  LOAD_GLOBAL: (e, operand) => {
    loadGlobal(e, operand >> 1, result(e, operand & 1));
    if (operand & 1) e.push({ kind: "empty" });
  },
  STORE_GLOBAL: storeGlobal,
  LOAD_NAME: (e, index) => {
    e.around.usesNamespace = true;
    loadGlobal(e, index, result(e));
  },
  STORE_NAME: (e, index) => {
    e.around.usesNamespace = true;
    storeGlobal(e, index);
  },
  COPY: (e, depth) => {
    const { kind } = e.peek(depth - 1);
    if ((e.around.program.keepsIdentity || e.site.level > 0) && (kind === "int" || kind === "float"))
      e.replace(depth - 1, e.hold(e.peek(depth - 1)));
    const value = e.peek(depth - 1);
    if (value.kind === "slot") throw new Unsupported("a saved value is copied");
    // A NaN is equal only to its own object, so both copies must be one.
    if (value.kind === "float") e.guardNot(isAbsent(value));
    e.push(value.kind === "object" && value.isOwned ? borrowed(value.code, value.type) : value);
  },
  SWAP: (e, depth) => {
    const [top, other] = [e.peek(), e.peek(depth - 1)];
    const [high, low] = [e.slotOffset(e.depth - 1), e.slotOffset(e.depth - depth)];
    const saved = other.kind === "slot" ? e.temporary(I32, i32.load(frame, low)) : undefined;
    if (top.kind === "slot") e.act(i32.store(frame, low, i32.load(frame, high)));
    if (saved !== undefined) e.act(i32.store(frame, high, saved));
    e.replace(0, other);
    e.replace(depth - 1, top);
  },
};
