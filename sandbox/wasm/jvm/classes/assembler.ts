/** Writes the bytecode of the methods that the translator makes up. */
import { JVM } from "./bytecode.ts";
import type { Code } from "./class-file.ts";
import { type Constant, memberReference } from "./constant-pool.ts";
import { classNameOf, KIND, kindOf, PRIMITIVES, slotsOf } from "./descriptors.ts";
import { TranslationError } from "../errors.ts";

const CODE_BYTES_MAX = 32_767;

export class Assembler {
  readonly #bytes: number[] = [];
  readonly #constants: Constant[] = [];

  op(...bytes: readonly number[]): this {
    this.#bytes.push(...bytes);
    return this;
  }

  #withConstant(op: number, constant: Constant): this {
    const index = this.#constants.push(constant) - 1;
    return this.op(op, index >> 8, index & 255);
  }

  push(constant: Constant): this {
    return this.#withConstant(JVM.ldcW, constant);
  }

  int(value: number): this {
    return this.push({ tag: "int", value });
  }

  string(value: string): this {
    return this.push({ tag: "string", value });
  }

  /** `new`, `checkcast` or `instanceof`. */
  type(op: number, name: string): this {
    return this.#withConstant(op, { tag: "class", name });
  }

  /** An access to a field, or a call. `invokevirtual` serves for interfaces too. */
  member(op: number, owner: string, name: string, descriptor: string): this {
    return this.#withConstant(op, memberReference(owner, name, descriptor));
  }

  load(descriptor: string, slot: number): this {
    return this.op(JVM.iload + kindOf(descriptor), slot);
  }

  /** Loads parameters that start at `slot`, and calls `after` for each when it is on top of the stack. */
  loadAll(descriptors: readonly string[], slot: number, after?: (descriptor: string, index: number) => void): this {
    let next = slot;
    descriptors.forEach((descriptor, index) => {
      this.load(descriptor, next);
      next += slotsOf(kindOf(descriptor));
      after?.(descriptor, index);
    });
    return this;
  }

  return(descriptor: string): this {
    return this.op(JVM.ireturn + kindOf(descriptor));
  }

  /** Writes a conditional jump, and returns a function that makes it lead to the next instruction written. */
  jump(op: number): () => void {
    const from = this.#bytes.length;
    this.op(op, 0, 0);
    return () => {
      const distance = this.#bytes.length - from;
      this.#bytes.splice(from + 1, 2, distance >> 8, distance & 255);
    };
  }

  /** Converts the value on top of the stack as a method reference does: by casting, boxing, unboxing or widening. */
  convert(from: string, to: string): this {
    if (from === to || to === "V") return this;
    const [source, target] = [PRIMITIVES[from], PRIMITIVES[to]];
    if (source !== undefined && target !== undefined) return this.#widen(from, to);
    if (source !== undefined) return this.member(JVM.invokestatic, source.box, "valueOf", `(${from})L${source.box};`);
    if (target === undefined) return this.type(JVM.checkcast, classNameOf(to));
    const boxed = Object.keys(PRIMITIVES).find((key) => PRIMITIVES[key]!.box === classNameOf(from)) ?? to;
    const { box, keyword } = PRIMITIVES[boxed]!;
    return this.type(JVM.checkcast, box)
      .member(JVM.invokevirtual, box, `${keyword}Value`, `()${boxed}`)
      .#widen(boxed, to);
  }

  #widen(from: string, to: string): this {
    const [source, target] = [kindOf(from), kindOf(to)];
    // Each kind has three conversions, which leave out the one to itself.
    return source < target && target <= KIND.double ? this.op(JVM.i2l + 3 * source + target - 1) : this;
  }

  finish(): Code {
    if (this.#bytes.length > CODE_BYTES_MAX) throw new TranslationError("A switch or a record is too large.");
    const constants = this.#constants;
    return { bytes: Buffer.from(this.#bytes), handlers: [], pool: { at: (index) => constants[index]! } };
  }
}
