/** What the interpreter has seen at each instruction while it was recording. */
import type { Heap } from "./heap.ts";
import type { Known } from "./known.ts";
import {
  ARRAY,
  BUILTIN,
  CLASS,
  CLASS_FLAG,
  CODE,
  DESCRIPTOR,
  EMPTY,
  ENUMERATE,
  FLOAT,
  FRAME,
  FUNCTION,
  INT,
  ITERATOR,
  METHOD,
  TYPE,
  ZIP,
} from "./layout.ts";
import { DIGIT_BITS, LONG_BITS } from "./objects.ts";
import { OPCODES } from "./opcodes.ts";

/** Classes of values, as bits. An integer is `compact` (one digit), `wide` (it can be unboxed) or `huge`. */
export const SEEN = {
  compact: 1,
  wide: 2,
  huge: 4,
  /** In addition to one of those. */
  negative: 8,
  float: 16,
  infinite: 32,
  bool: 64,
  str: 128,
  tuple: 256,
  other: 512,
} as const;
export const INTS = SEEN.compact | SEEN.wide | SEEN.negative;
export const NUMBERS = INTS | SEEN.huge | SEEN.float | SEEN.infinite | SEEN.bool;
export const isOnly = (seen: number, allowed: number): boolean => seen !== 0 && (seen & ~allowed) === 0;

const MANY = -1;
const merged = (old: number, now: number): number => (old === 0 || old === now ? now : MANY);

/** One place of the stack. `type` and `identity` are 0 at first, and -1 once they have had two values. */
export class Operand {
  seen = 0;
  type = 0;
  /**
   * A function's code, a built-in's definition, a class, a compact integer's value, the type that is enumerated, the
   * number of lists that are zipped, or an array's descriptor.
   */
  identity = 0;
  /** It had a huge integer that does not even fit in two words. */
  isGiant = false;
}
const NOTHING = new Operand();

export class Site {
  count = 0;
  depth = 0;
  /** From the top of the stack. */
  readonly operands: Operand[] = [];
  /**
   * How often its assumptions have failed for another reason than a new type. The higher, the more general its code.
   */
  level = 0;
  /** It has freed an object that may have a finalizer. */
  freesObjects = false;
  /** How often a unit was replaced because of the function that was inlined here. */
  inliningFailures = 0;

  operand(depth: number): Operand {
    return this.operands[depth] ?? NOTHING;
  }

  /** It changes whenever something new is seen. */
  get signature(): string {
    return this.operands.map(({ seen, type, identity, isGiant }) => `${seen} ${type} ${identity} ${isGiant}`).join();
  }
}

const OPERANDS_MAX = 12;
const USUAL_OPERANDS = 4;
/** Each keeps its code object and its classes alive. */
const SITES_MAX = 30_000;

export class Feedback {
  readonly #heap: Heap;
  readonly #known: Known;
  readonly #sites = new Map<number, Site>();
  readonly #unseen = new Site();

  constructor(heap: Heap, known: Known) {
    this.#known = known;
    this.#heap = heap;
  }

  at(address: number): Site {
    return this.#sites.get(address) ?? this.#unseen;
  }

  /** Called before the interpreter executes the instruction. */
  record(frame: number, instruction: number, stack: number): void {
    const heap = this.#heap;
    const code = heap.word(frame, FRAME.code) & ~1;
    // The interpreter's entry frames have no code.
    if (heap.typeOf(code) !== TYPE.code) return;
    let site = this.#sites.get(instruction);
    if (site === undefined) {
      if (this.#sites.size === SITES_MAX) return;
      this.#sites.set(instruction, (site = new Site()));
      site.depth = (stack - frame - FRAME.locals) / 4 - heap.word(heap.pin(code), CODE.localCount);
      const isCall = OPCODES[heap.memory.u8(instruction)]?.name.startsWith("CALL");
      const wanted = isCall ? Math.min(OPERANDS_MAX, heap.memory.u8(instruction + 1) + 4) : USUAL_OPERANDS;
      for (let i = 0; i < Math.min(wanted, site.depth); i++) site.operands.push(new Operand());
    }
    site.count++;
    for (let i = 0; i < site.operands.length; i++) this.#observe(site.operands[i]!, heap.word(stack - 4 - 4 * i));
  }

  #observe(operand: Operand, reference: number): void {
    const heap = this.#heap;
    // Both low bits mark an integer of the exception machinery.
    if (reference === EMPTY || (reference & 3) === 3) {
      operand.seen |= SEEN.other;
      operand.type = operand.identity = MANY;
      return;
    }
    const object = (reference & ~1) >>> 0;
    const type = heap.typeOf(object);
    if (operand.type === 0 && (heap.word(type, CLASS.flags) & CLASS_FLAG.heap) !== 0) heap.pin(type);
    operand.type = merged(operand.type, type);
    operand.seen |= this.#classOf(object, type);
    operand.isGiant ||= type === TYPE.int && this.#isGiant(object);
    if (operand.identity !== MANY) operand.identity = merged(operand.identity, this.#identityOf(object, type, operand));
  }

  #isGiant(object: number): boolean {
    const digits = this.#heap.word(object, INT.tag) >>> 3;
    return (
      digits > 5 || (digits === 5 && this.#heap.word(object, INT.digits + 16) >= 2 ** (LONG_BITS - 4 * DIGIT_BITS))
    );
  }

  #classOf(object: number, type: number): number {
    const heap = this.#heap;
    if (type === TYPE.int) {
      const tag = heap.word(object, INT.tag);
      const isWide = tag < 24 || (tag < 32 && heap.word(object, INT.digits + 8) < 4);
      return (tag < 16 ? SEEN.compact : isWide ? SEEN.wide : SEEN.huge) | ((tag & 2) === 0 ? 0 : SEEN.negative);
    }
    if (type === TYPE.float) {
      const value = heap.float(object + FLOAT.value);
      return Number.isFinite(value) ? SEEN.float : Number.isNaN(value) ? SEEN.other : SEEN.infinite;
    }
    return type === TYPE.bool
      ? SEEN.bool
      : type === TYPE.str
        ? SEEN.str
        : type === TYPE.tuple
          ? SEEN.tuple
          : SEEN.other;
  }

  #identityOf(object: number, type: number, { identity }: Operand): number {
    const heap = this.#heap;
    const kept = (address: number): number => (identity === 0 ? heap.pin(address) : address);
    switch (type) {
      case TYPE.int:
        return heap.word(object, INT.tag) >>> 3 === 1 && (heap.word(object, INT.tag) & 3) === 0
          ? heap.word(object, INT.digits)
          : MANY;
      case TYPE.function:
        return kept(heap.word(object, FUNCTION.code));
      case TYPE.method: {
        const inner = heap.word(object, METHOD.function);
        return heap.typeOf(inner) === TYPE.function ? kept(heap.word(inner, FUNCTION.code)) : MANY;
      }
      case TYPE.builtin:
        return heap.word(object, BUILTIN.definition);
      case TYPE.descriptor:
        return heap.word(object, DESCRIPTOR.definition);
      case TYPE.enumerate:
        return heap.typeOf(heap.word(object, ENUMERATE.iterator));
      case this.#known.array:
        return heap.word(object, ARRAY.descriptor);
      case this.#known.arrayIterator:
        return heap.word(heap.word(object, ITERATOR.sequence), ARRAY.descriptor) || MANY;
      case TYPE.zip:
        return this.#listsInZip(object);
      case TYPE.type:
      case TYPE.module:
        return kept(object);
      default:
        return MANY;
    }
  }

  #listsInZip(zip: number): number {
    const heap = this.#heap;
    const count = heap.word(zip, ZIP.count);
    if (count === 0 || count > OPERANDS_MAX || heap.word(zip, ZIP.isStrict) !== 0) return MANY;
    for (let i = 0; i < count; i++)
      if (heap.typeOf(heap.item(heap.word(zip, ZIP.iterators), i)) !== TYPE.listIterator) return MANY;
    return count;
  }
}
