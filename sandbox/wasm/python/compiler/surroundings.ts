/** What the compilation of one unit knows about the running program: its code, its feedback and its namespaces. */
import { type Code, i32, rarely } from "../../binary/code.ts";
import type { Feedback, Site } from "./feedback.ts";
import { type Heap, type Instruction, NAMES_MAX, Unsupported } from "./heap.ts";
import type { Introspection } from "./introspection.ts";
import type { Known } from "./known.ts";
import { ADDRESS, CODE, CODE_FLAG, DICT, FRAME, KEYS, STATE, TYPE } from "./layout.ts";
import { helper } from "./linkage.ts";
import { any, INFINITE, word } from "./objects.ts";
import { objectConstant, type ObjectValue, type Value, type Variable } from "./values.ts";

/** What the session provides. */
export interface Program extends Introspection {
  readonly heap: Heap;
  readonly feedback: Feedback;
  instructionsOf(code: number): readonly Instruction[];
  /** The table entry of a function's code, if calls can go there. */
  entryOf(code: number): number | undefined;
  readonly known: Known;
}

/** The code to compile: a function from its start, or a loop. */
export interface Region {
  readonly code: number;
  readonly globals: number;
  readonly builtins: number;
  readonly first: number;
  readonly last: number;
  readonly isFunction: boolean;
}

export class Surroundings {
  readonly program: Program;
  readonly region: Region;
  readonly heap: Heap;
  readonly code: number;
  readonly instructions: readonly Instruction[];
  /** The address of a word with the version of the globals' keys for which `names` were last checked. */
  readonly linkAddress: number;
  /** The places of the globals that the code uses, by name. A built-in has none. */
  readonly names: Map<number, number | undefined>;
  /** The variables that get values which do not follow from loop counters. */
  readonly scattered: Set<Variable>;
  /** The objects of the constants that were unboxed. */
  readonly boxes: Map<bigint | string, number>;
  /** The indices of the instructions whose function is inlined. */
  readonly inlinedCalls = new Set<number>();
  /** For an inlined function: the code of those that it is inside of. */
  readonly callers: readonly number[];
  usesNamespace = false;
  /** The local variables are written back before other code runs. Those of a module belong to comprehensions. */
  readonly showsLocals: boolean;
  /** It leaves in most rounds of its loop, so numbers would only be boxed again. */
  readonly yields: boolean;

  readonly #targets: ReadonlySet<number | undefined>;
  readonly #variables: Map<string, Variable>;
  readonly #globals: ReadonlyMap<number, number> | undefined;
  readonly #builtins: ReadonlyMap<number, number> | undefined;

  /** @param caller for an inlined function, which shares its globals and constants. */
  constructor(program: Program, region: Region, linkAddress: number, caller?: Surroundings) {
    this.names = caller?.names ?? new Map();
    this.scattered = caller?.scattered ?? new Set();
    this.boxes = caller?.boxes ?? new Map();
    this.callers = caller ? [...caller.callers, caller.code] : [];
    this.#variables = caller ? caller.#variables : new Map();
    this.program = program;
    this.region = region;
    this.heap = program.heap;
    this.code = region.code;
    this.instructions = program.instructionsOf(region.code);
    this.#targets = new Set(this.instructions.map(({ target }) => target));
    this.linkAddress = linkAddress;
    this.showsLocals = program.seesLocals || !(this.heap.word(region.code, CODE.flags) & CODE_FLAG.optimized);
    this.yields = this.instructions.slice(region.first, region.last + 1).some(({ name }) => name === "YIELD_VALUE");
    this.#globals = caller ? caller.#globals : this.heap.placesIn(region.globals);
    this.#builtins = caller ? caller.#builtins : this.heap.placesIn(region.builtins);
  }

  inlined(code: number): Surroundings {
    return new Surroundings(this.program, { ...this.region, code }, this.linkAddress, this);
  }

  get namesRead(): number {
    return (this.#globals?.size ?? NAMES_MAX) + (this.#builtins?.size ?? NAMES_MAX);
  }

  siteOf(index: number): Site {
    return this.program.feedback.at(this.instructions[index]?.address ?? 0);
  }

  isJoin({ start }: Instruction): boolean {
    return this.#targets.has(start);
  }

  name(index: number): number {
    return this.heap.item(this.heap.word(this.code, CODE.names), index);
  }

  local(index: number, scope: "local" | "cell" = "local"): Variable {
    if (index >= this.heap.word(this.code, CODE.localCount)) throw new Unsupported("there is no such variable");
    return this.#variable(scope, FRAME.locals + 4 * index);
  }

  /** It is undefined if the program has no such global. */
  global(index: number): Variable | undefined {
    if (this.#globals === undefined) throw new Unsupported("the globals are unusual");
    const name = this.name(index);
    const place = this.#globals.get(name);
    this.names.set(name, place);
    return place === undefined ? undefined : this.#variable("global", place);
  }

  /** The address of a built-in's value. */
  builtin(index: number): number | undefined {
    return this.#builtins?.get(this.name(index));
  }

  #variable(scope: Variable["scope"], place: number): Variable {
    const key = `${scope} ${place}`;
    if (!this.#variables.has(key)) this.#variables.set(key, { id: this.#variables.size, scope, place });
    return this.#variables.get(key)!;
  }

  /** Checks that the globals are still in their places, and that none hides a built-in. */
  link(failIf: (test: Code) => Code): Code {
    if (this.names.size === 0) return [];
    const { globals, builtins } = this.region;
    const hasMoved = i32.ne(word(builtins + DICT.keys), this.heap.word(builtins, DICT.keys));
    const hasChanged = i32.ne(i32.load(word(globals + DICT.keys), KEYS.version), word(this.linkAddress));
    return rarely(any(hasChanged, hasMoved), failIf(any(hasMoved, i32.eqz(helper.relink(i32.of(this.linkAddress))))));
  }

  /** The object of an unboxed constant. */
  boxedConstant(value: Value): ObjectValue | undefined {
    if ((value.kind !== "int" && value.kind !== "float") || value.constant === undefined) return undefined;
    const { constant } = value;
    if (constant === INFINITE || constant === -INFINITE)
      return objectConstant(this.heap.word(STATE.infinities, constant < 0 ? 4 : 0), TYPE.float);
    if (value.kind === "int" && constant >= -5 && constant <= 256)
      return objectConstant(ADDRESS.zero + 16 * Number(constant), TYPE.int);
    const object = this.boxes.get(keyOfConstant(constant));
    return object === undefined ? undefined : objectConstant(object, TYPE[value.kind]);
  }
}

export const keyOfConstant = (constant: bigint | number): bigint | string =>
  typeof constant === "bigint" ? constant : Object.is(constant, -0) ? "-0" : String(constant);
