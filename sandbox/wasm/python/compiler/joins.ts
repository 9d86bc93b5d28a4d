/**
 * The states where paths meet. Each path widens the state at its target until it fits, so the unit is translated again
 * until no state changes. At a join, every value is in a local that is named after its position or its variable.
 */
import { type Code, type Local, set } from "../../binary/code.ts";
import type { Emitter } from "./emitter.ts";
import { INT_BITS } from "./objects.ts";
import {
  absent,
  type NumberValue,
  type Register,
  REGISTERS_MAX,
  type State,
  TYPE_OF_KIND,
  type Value,
  type Variable,
} from "./values.ts";

/** The paths to a join differ in a way that valid bytecode does not have. */
export class Irregular extends Error {
  override readonly name = "Irregular";
}

const same = <T>(a: T, b: T): T | undefined => (a === b ? a : undefined);

function widened(a: NumberValue, b: NumberValue): NumberValue {
  if (a.kind !== "int" || b.kind !== "int") return { kind: "float", code: [] };
  const bits = Math.max(a.bits, b.bits);
  const isScattered = a.isScattered === true || b.isScattered === true;
  return { kind: "int", code: [], bits: bits <= 31 ? 31 : Math.max(bits, INT_BITS), isScattered };
}

function mergedValue(a: Value, b: Value): Value {
  if (a.kind === "slot" && b.kind === "slot") return { kind: "slot", type: same(a.type, b.type) };
  if (a.kind === "empty" && b.kind === "empty") return a;
  if (a.kind === "bool" && b.kind === "bool") return { kind: "bool", code: [] };
  if ([a, b].some(({ kind }) => kind === "slot" || kind === "empty")) throw new Irregular();
  if ((a.kind === "int" && b.kind === "int") || (a.kind === "float" && b.kind === "float")) return widened(a, b);
  if (a.kind !== "object" || b.kind !== "object") return { kind: "object", code: [], isOwned: true };
  const [isOwned, type] = [a.isOwned || b.isOwned, same(a.type, b.type)];
  if (isOwned) return { kind: "object", code: [], isOwned, type };
  return {
    kind: "object",
    code: a.code,
    isOwned,
    type,
    constant: same(a.constant, b.constant),
    source: same(a.source, b.source),
  };
}

/** A register that is up to date goes to a dirty one as absent, which saves writing it back. */
function mergedRegister(a: Register | undefined, b: Register | undefined): Register {
  const [first, second] = [(a ?? b)!, (b ?? a)!];
  const value = widened(first.value, second.value);
  return {
    value: value.kind === "int" ? { ...value, isScattered: false } : value,
    isDirty: first.isDirty || second.isDirty,
    isCertain: a?.isCertain === true && b?.isCertain === true && a.isDirty === b.isDirty,
  };
}

const describe = (value: Value): string =>
  value.kind === "object"
    ? [value.isOwned, value.type, value.constant, value.source?.id].join()
    : value.kind === "int"
      ? `${value.bits} ${value.isScattered}`
      : `${value.kind} ${value.kind === "slot" ? value.type : ""}`;

function keyOf({ stack, registers }: State): string {
  const variables = Array.from(
    registers,
    ([{ id }, each]) => `${id} ${describe(each.value)} ${each.isDirty} ${each.isCertain}`,
  );
  return [...stack.map(describe), ...variables].join(";");
}

export class Joins {
  readonly #states = new Map<number, State>();
  /** The joins whose state this pass has relied on. */
  readonly #used = new Set<number>();
  /** The pass must be repeated. */
  hasChanged = false;

  beginPass(): void {
    this.#used.clear();
    this.hasChanged = false;
  }

  /** Whether a path of this pass goes there. */
  isReached(index: number): boolean {
    return this.#used.has(index);
  }

  /** Emits the moves from the present state to that of the join. */
  arrive(e: Emitter, index: number): void {
    const old = this.#states.get(index);
    for (const [variable, { value }] of e.state.registers) {
      const kind = old?.registers.get(variable)?.value.kind;
      if (kind === undefined ? (old?.registers.size ?? 0) < REGISTERS_MAX : kind === value.kind) continue;
      e.flush(variable);
      e.setRegister(variable, undefined);
    }
    const mine = e.state;
    const theirs = old ?? mine;
    if (theirs.stack.length !== mine.stack.length) throw new Irregular();
    const variables = new Set([...theirs.registers.keys(), ...mine.registers.keys()]);
    const registers = new Map<Variable, Register>();
    for (const each of variables)
      registers.set(each, mergedRegister(theirs.registers.get(each), mine.registers.get(each)));
    const state = { stack: mine.stack.map((value, i) => mergedValue(value, theirs.stack[i]!)), registers };
    if (this.#used.has(index) && keyOf(state) !== keyOf(theirs)) this.hasChanged = true;
    this.#states.set(index, state);
    this.#used.add(index);

    const target = this.stateAt(e, index);
    const moves: (readonly [Code, Code])[] = [];
    target.stack.forEach((wanted, i) => {
      const value = wanted.kind === "object" && wanted.isOwned ? e.own(mine.stack[i]!) : mine.stack[i]!;
      if ("code" in wanted && "code" in value && !("constant" in wanted && wanted.constant !== undefined))
        moves.push([wanted.code, value.code]);
    });
    for (const [variable, { value, isDirty }] of target.registers) {
      const register = mine.registers.get(variable);
      moves.push([value.code, register?.isDirty === isDirty ? register.value.code : absent(value.kind)]);
    }
    // All values are read before any is written.
    const needed = moves.filter(([to, from]) => to !== from);
    e.emit(
      needed.map(([, from]) => from),
      needed.reverse().map(([to]) => set(to as Local)),
    );
  }

  stateAt(e: Emitter, index: number): State {
    const { stack, registers } = this.#states.get(index)!;
    const placed = <T extends Value>(value: T, name: string): T =>
      "code" in value && !(value.kind === "object" && value.constant !== undefined)
        ? { ...value, code: e.named(name, TYPE_OF_KIND[value.kind]!) }
        : value;
    return {
      stack: stack.map((value, i) => placed(value, `stack ${i}`)),
      registers: new Map(
        Array.from(registers, ([variable, each]) => [
          variable,
          { ...each, value: placed(each.value, `variable ${variable.id}`) },
        ]),
      ),
    };
  }
}
