/**
 * Writes the code of one unit, and follows its state.
 *
 * A *guard* leaves to the interpreter if an assumption fails. It resumes at the latest *checkpoint*, and repeats what
 * has happened since. So every guard of an instruction comes before its first effect, and `commit` ends the checkpoint.
 */
import {
  br,
  brIf,
  type Code,
  drop,
  HINT,
  i32,
  I32,
  i64,
  type Label,
  local,
  type Local,
  rarely,
  set,
  type ValueType,
  when,
} from "../../binary/code.ts";
import type { Site } from "./feedback.ts";
import { type Heap, type Instruction, Unsupported } from "./heap.ts";
import { CELL, CLASS, CODE, EMPTY, FRAME, STATE, TYPE, WORKSPACE } from "./layout.ts";
import { cpython, helper } from "./linkage.ts";
import { boolObject, decref, decrefShared, incref, noteInsertion, referenceTo, untagged } from "./objects.ts";
import { EXIT_KIND } from "./runtime/frames.ts";
import type { Surroundings } from "./surroundings.ts";
import {
  absent,
  borrowed,
  isAbsent,
  type LongValue,
  type ObjectValue,
  owned,
  type Register,
  type State,
  TYPE_OF_KIND,
  type UnbuiltValue,
  type Value,
  type Variable,
} from "./values.ts";

export const [frame, depthLeft, hasDoomed] = [local(0), local(1), local(2)];
/** Why an exit was taken. Its *site* is four times the instruction's index, plus this. */
export const REASON = { guard: 0, freed: 1, link: 2, cold: 3 } as const;

/** A call of CPython takes back what this many compiled instructions have saved. */
const CALL_OUT_LOSS = 2;

export interface Exit {
  readonly label: Label;
  readonly state: State;
  /** It runs first, and builds the objects of that state. */
  readonly building: Code;
  readonly kind: number;
  /** The address of the instruction. */
  readonly at: number;
}

export class Emitter {
  readonly code: Code[] = [];
  readonly exits: Exit[] = [];
  readonly locals: ValueType[] = [I32];
  around: Surroundings;
  readonly heap: Heap;
  state: State;
  instruction!: Instruction;
  /** Other code may have run since the globals were last found in their places. */
  mustLink = true;
  /** The index of the latest instruction that may allocate objects for the collector. */
  lastAllocation = -1;
  /** The number of following instructions whose work this one has done too. */
  skipped = 0;
  /** The instructions of inlined functions and the attributes of classes that were read, for the price. */
  inlinedWork = 0;
  namesRead = 0;

  readonly #stackOffset: number;
  readonly #named = new Map<string, Local>();
  /** The indices of the instructions that leave their work to CPython. */
  readonly #callsOut = new Set<number>();
  #inlinedCall: Instruction | undefined;
  #temporaries = 0;
  #checkpoint: Exit | undefined;
  /** The state at the start of the instruction, until that has an effect. */
  #before: State | undefined;
  #mayHaveDoomed: Instruction | undefined;

  constructor(around: Surroundings, state: State) {
    this.around = around;
    this.heap = around.heap;
    this.state = state;
    this.#stackOffset = FRAME.locals + 4 * this.heap.word(around.code, CODE.localCount);
  }

  get site(): Site {
    return this.around.siteOf(this.instruction.index);
  }

  /** The next instruction's, which has seen this one's result. */
  get nextSite(): Site {
    return this.around.siteOf(this.instruction.index + 1);
  }

  emit(...code: readonly Code[]): void {
    this.code.push(code);
  }

  named(name: string, type: ValueType): Local {
    const key = `${type} ${name}`;
    if (!this.#named.has(key)) this.#named.set(key, local(this.locals.push(type) + 1));
    return this.#named.get(key)!;
  }

  /** A local that nothing else uses until the next join. */
  temporary(type: ValueType, value?: Code): Local {
    const made = this.named(String(this.#temporaries++), type);
    if (value !== undefined) this.emit(set(made, value));
    return made;
  }

  /** Starts code that several paths reach. */
  join(state: State): void {
    this.commit();
    this.state = state;
    this.#temporaries = 0;
    this.mustLink = false;
    this.#mayHaveDoomed = undefined;
  }

  /** Starts an instruction, after the checks that the one before has left open. */
  begin(instruction: Instruction): void {
    this.instruction = instruction;
    this.#before = this.state;
    const culprit = this.#mayHaveDoomed;
    if (culprit !== undefined) this.emit(this.failIf(hasDoomed, 4 * culprit.index + REASON.freed));
    this.#mayHaveDoomed = undefined;
    if (this.mustLink && instruction.name !== "RETURN_VALUE") {
      this.emit(this.around.link((test) => this.failIf(test, 4 * instruction.index + REASON.link)));
      this.mustLink = false;
    }
  }

  /** After effects that the interpreter can repeat with this stack, the instruction may have further guards. */
  restart(stack = this.state.stack): void {
    if (this.#before !== undefined) return;
    this.#before = { ...this.state, stack };
  }

  commit(): void {
    if (this.#inlinedCall !== undefined) throw new Unsupported("an inlined function has an effect");
    this.#checkpoint = this.#before = undefined;
  }

  /** Translates another function's code as a part of this instruction. @throws Unsupported if it has an effect. */
  inside(code: number, write: () => void): void {
    const [{ around, instruction, state }, outermost] = [this, this.#inlinedCall];
    // The checkpoint is this instruction's.
    this.failIf([]);
    this.#inlinedCall ??= instruction;
    this.around = around.inlined(code);
    try {
      write();
    } finally {
      [this.around, this.instruction, this.#inlinedCall, this.skipped] = [around, instruction, outermost, 0];
      this.setStack(state.stack);
    }
  }

  /** Emits code with an effect. */
  act(...code: readonly Code[]): void {
    this.commit();
    this.emit(code);
  }

  failIf(test: Code, site = 4 * (this.#inlinedCall ?? this.instruction).index): Code {
    if (this.#before === undefined) throw new TypeError(`a guard follows an effect of ${this.instruction.name}`);
    this.#checkpoint ??= this.#exit(EXIT_KIND.failed, this.instruction.start, this.#before);
    return drop([i32.of(site), brIf(this.#checkpoint.label, [test, HINT])]);
  }

  guard(test: Code): void {
    this.emit(this.failIf(i32.eqz(test)));
  }

  guardNot(test: Code): void {
    this.emit(this.failIf(test));
  }

  /** Code that leaves with the present state. */
  leave(kind: number, at: number, test?: Code): Code {
    const { label } = this.#exit(kind, at, this.state);
    const site = i32.of(4 * this.instruction.index + REASON.cold);
    return test === undefined ? [site, br(label)] : drop([site, brIf(label, [test, HINT])]);
  }

  raiseIf(test: Code): void {
    this.emit(this.leave(EXIT_KIND.raised, this.instruction.address, test));
  }

  #exit(kind: number, at: number, state: State): Exit {
    let { stack } = state;
    const { lastAllocation } = this;
    const building = this.aside(() => {
      stack = stack.map((value) => (value.kind === "long" || value.kind === "unbuilt" ? this.own(value) : value));
    });
    this.lastAllocation = lastAllocation;
    const exit = { label: Symbol(), state: { ...state, stack }, building, kind, at };
    this.exits.push(exit);
    return exit;
  }

  /** Returns the code that `write` emits, for one arm of a branch. The state stays as it was. */
  aside(write: () => void): Code {
    const restore = this.#save();
    write();
    return restore();
  }

  /** Returns false, and emits nothing, if `write` finds something unsupported. */
  attempt(write: () => void): boolean {
    const [restore, exits] = [this.#save(), this.exits.length];
    try {
      write();
      return true;
    } catch (error) {
      if (!(error instanceof Unsupported)) throw error;
      restore();
      this.exits.length = exits;
      return false;
    }
  }

  #save(): () => Code {
    const { state, mustLink, instruction } = this;
    const [length, checkpoint, before, culprit] = [
      this.code.length,
      this.#checkpoint,
      this.#before,
      this.#mayHaveDoomed,
    ];
    return () => {
      [this.state, this.mustLink, this.instruction] = [state, mustLink, instruction];
      [this.#checkpoint, this.#before] = [checkpoint, before];
      this.#mayHaveDoomed ??= culprit;
      return this.code.splice(length);
    };
  }

  /** Counts what the way from that instruction to this one has saved, as far as the feedback tells. */
  noteSavings(first: number): void {
    const passes = Math.max(1, this.site.count);
    let saved = 0;
    for (let index = first; index <= this.instruction.index; index++)
      saved += Math.min(passes, this.around.siteOf(index).count) * (this.#callsOut.has(index) ? -CALL_OUT_LOSS : 1);
    const place = i32.of(STATE.saved);
    this.emit(i64.store(place, 0, i64.add(i64.load(place), Math.trunc(saved / passes))));
  }

  // The stack.

  get depth(): number {
    return this.state.stack.length;
  }

  /** The offset in the frame of the place for the value at this position. */
  slotOffset(position: number): number {
    return this.#stackOffset + 4 * position;
  }

  peek(depth = 0): Value {
    const value = this.state.stack[this.depth - 1 - depth];
    if (value === undefined) throw new Unsupported("the stack is too short");
    return value;
  }

  setStack(stack: readonly Value[]): void {
    this.state = { ...this.state, stack };
  }

  push(...values: readonly Value[]): void {
    this.setStack([...this.state.stack, ...values]);
  }

  replace(depth: number, value: Value): void {
    this.setStack(this.state.stack.with(this.depth - 1 - depth, value));
  }

  /** Removes values whose references, if any, the caller takes over. */
  pop(count: number): readonly Value[] {
    if (count > this.depth) throw new Unsupported("the stack is too short");
    const values = this.state.stack.slice(this.depth - count);
    this.setStack(this.state.stack.slice(0, this.depth - count));
    return values;
  }

  /** Ends an instruction: its operands are replaced by its results, and released. */
  finish(operands: number, ...results: readonly Value[]): void {
    const values = this.pop(operands);
    this.push(...results);
    for (const value of values) if (value.kind === "object" && value.isOwned) this.release(value.code);
  }

  // References.

  /** The value as an object with a reference of its own. A number for a container may be shared with others. */
  own(value: Value, isForContainer = false): ObjectValue {
    if (value.kind === "slot" || value.kind === "empty") throw new Unsupported("a value is not an object");
    if (value.kind === "bool") return owned(this.temporary(I32, boolObject(value.code)), TYPE.bool);
    if (value.kind === "object") {
      const isCounted = !value.isOwned && !(value.constant !== undefined && this.heap.isImmortal(value.constant));
      if (isCounted) this.act(incref(value.code));
      return owned(value.code, value.type);
    }
    if (value.kind === "long" || value.kind === "unbuilt") return this.#built(value);
    const constant = this.around.boxedConstant(value);
    if (constant !== undefined) return this.own(constant);
    this.commit();
    const box =
      value.kind === "float"
        ? helper.newFloat
        : isForContainer && !this.around.program.keepsIdentity
          ? helper.sharedInt
          : helper.newInt;
    return owned(this.temporary(I32, box(value.code)));
  }

  #built(value: LongValue | UnbuiltValue): ObjectValue {
    this.commit();
    if (value.kind === "long") return owned(this.temporary(I32, helper.newLong(value.low, value.high)), TYPE.int);
    const { type, fields } = value;
    const items = value.items.map((item) => this.own(item, true).code);
    this.lastAllocation = this.instruction.index;
    if (type === TYPE.tuple) {
      const place = i32.of(this.heap.word(STATE.workspace) + WORKSPACE.items);
      this.emit(items.map((item, i) => i32.store(place, 4 * i, item)));
      return owned(this.temporary(I32, helper.newTuple(place, i32.of(items.length))), type);
    }
    const object = this.temporary(I32, cpython.PyType_GenericAlloc(i32.of(type), i32.of(0)));
    const values = this.heap.word(type, CLASS.basicSize);
    for (const [i, { offset, isSlot }] of fields.entries())
      this.emit(i32.store(object, offset, items[i]!), isSlot ? [] : noteInsertion(object, values, offset));
    return owned(object);
  }

  /** Makes objects of the unbuilt and long values among the topmost, before the instruction does anything else. */
  build(count: number, keepsLong = false): void {
    for (let depth = 0; depth < count; depth++) {
      const value = this.peek(depth);
      if (value.kind === "unbuilt" || (value.kind === "long" && !keepsLong)) this.replace(depth, this.own(value));
    }
    this.restart();
  }

  /** The value as an object that stays valid whatever happens. */
  hold(value: Value): ObjectValue {
    if (value.kind === "bool") return borrowed(this.temporary(I32, boolObject(value.code)), TYPE.bool);
    if (value.kind === "object") return value.constant === undefined && !value.source ? this.own(value) : value;
    return this.around.boxedConstant(value) ?? this.own(value);
  }

  /** The value as a frame holds it. The frame takes over its reference, if it has one. */
  reference(value: Value): Code {
    if (value.kind === "empty") return i32.of(EMPTY);
    const held = this.hold(value);
    return held.isOwned ? referenceTo(held.code) : i32.or(held.code, 1);
  }

  /** Takes references to what the stack has borrowed, before something is freed or overwritten. */
  secure(changed?: Variable): void {
    const secured = (value: Value): Value => {
      if (value.kind === "unbuilt") return this.own(value);
      if (value.kind !== "object" || value.isOwned) return value;
      return changed !== undefined && value.source === changed ? this.own(value) : this.hold(value);
    };
    this.setStack(this.state.stack.map(secured));
  }

  /** Emits a call of a helper that returns what `destroy` does. */
  mayDoom(call: Code): Code {
    this.#mayHaveDoomed = this.instruction;
    return set(hasDoomed, i32.or(call, hasDoomed));
  }

  release(object: Code, isMostlyShared = false): void {
    const lower = isMostlyShared ? decrefShared : decref;
    this.secure();
    if (!this.site.freesObjects) return this.act(lower(object, this.mayDoom(helper.destroy(object))));
    this.letOthersRun();
    this.act(lower(object, helper.destroyNow(object)));
  }

  // Variables.

  /** The address of the variable's value is the code plus the number. */
  placeOf({ scope, place }: Variable): readonly [Code, number] {
    if (scope === "cell") return [untagged(i32.load(frame, place)), CELL.value];
    return scope === "local" ? [frame, place] : [i32.of(place), 0];
  }

  setRegister(variable: Variable, register: Register | undefined): void {
    const registers = new Map(this.state.registers);
    if (register === undefined) registers.delete(variable);
    else registers.set(variable, register);
    this.state = { ...this.state, registers };
  }

  #writeBack(variable: Variable, { value, isCertain }: Register): Code {
    const place = i32.add(...this.placeOf(variable));
    const tag = i32.of(Number(variable.scope === "local"));
    const store =
      value.kind === "int"
        ? helper.storeIntVariable(place, value.code, tag)
        : drop(helper.storeFloat(place, value.code, tag));
    return isCertain ? store : when(i32.eqz(isAbsent(value)), store);
  }

  /** Brings the variable's place in memory up to date. */
  flush(variable: Variable): void {
    const register = this.state.registers.get(variable);
    if (!register?.isDirty) return;
    this.secure();
    this.act(this.#writeBack(variable, register));
    this.setRegister(variable, { ...register, isDirty: false });
  }

  #isVisible({ scope }: Variable): boolean {
    return scope !== "local" || this.around.showsLocals;
  }

  /** Prepares for code that can look at anything and change anything. */
  letOthersRun(): void {
    this.secure();
    for (const variable of this.state.registers.keys()) {
      if (!this.#isVisible(variable)) continue;
      this.flush(variable);
      this.setRegister(variable, undefined);
    }
    this.act(i32.store(frame, FRAME.instruction, i32.of(this.instruction.address)));
    this.lastAllocation = this.instruction.index;
    this.#callsOut.add(this.instruction.index);
    this.mustLink = true;
  }

  /** As `letOthersRun`, for a body that runs only if the test holds. The stack must be secured. */
  rarelyLetOthersRun(test: Code, body: () => void): void {
    this.commit();
    const before = this.state.registers;
    const registers = new Map(before);
    const forget: Code[] = [];
    for (const [variable, { value, isDirty }] of before) {
      if (!this.#isVisible(variable)) continue;
      const code = this.temporary(TYPE_OF_KIND[value.kind]!, value.code);
      forget.push(set(code, absent(value.kind)));
      registers.set(variable, { value: withCode(value, code), isDirty, isCertain: false });
    }
    const slowly = this.aside(() => {
      this.letOthersRun();
      body();
    });
    this.emit(rarely(test, slowly, forget));
    this.state = { ...this.state, registers };
    this.mustLink = true;
  }

  /**
   * Does the instruction's work with a function of CPython, which may run any code and fail.
   * @param work gets the operands as objects, and returns an `i32`.
   */
  callOut(operands: number, fails: (result: Code) => Code, work: (...objects: readonly Code[]) => Code): Local {
    const values = this.popObjects(operands);
    this.letOthersRun();
    const result = this.temporary(I32, work(...values.map(({ code }) => code)));
    this.releaseNow(values);
    this.raiseIf(fails(result));
    return result;
  }

  /** Pops values that stay valid. No value is a null pointer. */
  popObjects(count: number): readonly ObjectValue[] {
    return this.pop(count).map((value) => (value.kind === "empty" ? borrowed(i32.of(0)) : this.hold(value)));
  }

  /** Only after `letOthersRun`. */
  releaseNow(values: readonly ObjectValue[]): void {
    for (const { code, isOwned } of values) if (isOwned) this.emit(decref(code, helper.destroyNow(code)));
  }

  /** As `callOut`, for a function that returns an object. */
  computeObject(operands: number, work: (...objects: readonly Code[]) => Code): void {
    this.push(owned(this.callOut(operands, i32.eqz, work)));
  }

  /** As `callOut`, for a function that returns a negative number when it fails. */
  perform(operands: number, work: (...objects: readonly Code[]) => Code): Local {
    return this.callOut(operands, (result) => i32.lt(result, 0), work);
  }
}

function withCode(value: Register["value"], code: Code): Register["value"] {
  return value.kind === "int"
    ? { kind: "int", code, bits: value.bits, isScattered: value.isScattered === true }
    : { kind: "float", code };
}
