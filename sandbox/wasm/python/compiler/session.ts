/**
 * Decides what one run compiles, and when. Every decision follows from counts and from the program's memory, and all
 * work is charged.
 *
 * When a loop or a function gets hot, the interpreter first records for a while. Then the region becomes a *unit*. If
 * a unit often leaves because an assumption fails, the interpreter records again and the unit is replaced.
 */
import type { RunStatus } from "../../../engine.ts";
import type { GuestMemory } from "../../interpreter/guest-memory.ts";
import { MeterError } from "../../meter/index.ts";
import { PROGRAM_DIRECTORY } from "../prelude.ts";
import { prologueOf } from "./calls.ts";
import { REASON } from "./emitter.ts";
import { Feedback } from "./feedback.ts";
import { Heap, type Instruction, loopsOf, NAMES_MAX } from "./heap.ts";
import { introspectionOf } from "./introspection.ts";
import type { Known } from "./known.ts";
import {
  ADDRESS,
  CODE,
  COUNTER,
  DICT,
  ENDED,
  FRAME,
  INTERPRETER,
  KEYS,
  STATE,
  TABLE_ENTRIES,
  THREAD,
  TYPE,
  WORKSPACE,
} from "./layout.ts";
import type { HostCalls } from "./linkage.ts";
import { FIRST_FREE_ENTRY, type Machine, writeUnit } from "./machine.ts";
import { OPCODES } from "./opcodes.ts";
import { PRICES } from "./prices.ts";
import { EXIT, EXITS_PER_REPORT } from "./runtime/frames.ts";
import { type Program, type Region, Surroundings } from "./surroundings.ts";
import { isSupported, translate } from "./unit.ts";

/**
 * The last two are for tests. They compile whatever code of the program runs again, at any price, and `once` keeps the
 * first assumptions however often they fail.
 */
export type Compiling = "when-hot" | "eagerly" | "once";

export interface Account {
  readonly fuelSpent: number;
  charge(fuel: number): void;
  end(status: RunStatus): never;
}

/** Ends an attempt that has to be followed by an exact one. */
export const START_AGAIN: RunStatus = { type: "trapped", reason: "the program has to start again" };

export interface SessionOptions {
  readonly mode: Compiling;
  /** Every number is the object that the interpreter would have, and every variable is in its frame. */
  readonly isExact: boolean;
  /** The stack pointer at the start. */
  readonly cStack: number;
}

/** The numbers of instructions that are recorded at a hot place, and after a failure. */
const WINDOW = { hot: 1_500, failure: 300 } as const;
/** Recording and compiling may take this share of the run so far, and what compiled code has saved. */
const SHARE = 1 / 12;
const EXITS_BEFORE_REPLACING = { "when-hot": 2 * EXITS_PER_REPORT, eagerly: 2, once: Infinity } as const;
const VISITS_BEFORE_COMPILING = { "when-hot": 2, eagerly: 1, once: 4 } as const;
const VERSIONS_MAX = 12;
const RELINKS_MAX = 100;
const UNIT_BYTES_MAX = 96 * 1_024;
const FUNCTION_LOCALS_MAX = 200;
const CODES_MAX = 4_000;
const FRAMES_SEARCHED_MAX = 2_000_000;
/** A region must run this many instructions for each one that it has to leave to the interpreter. */
const INSTRUCTIONS_PER_EXIT = 12;
const INSTRUCTIONS_PER_YIELD = 6;
/** The interpreter calls `__init__` directly. Compiled code does so by way of C, unless it can be inlined. */
const INSTRUCTIONS_PER_INSTANCE = 4;
/** Below this much of the C stack, everything is interpreted. */
const C_STACK_BYTES = 96 * 1_024;
const NO_VERSION = 2 ** 32 - 1;

function gainOf(instruction: Instruction): number {
  if (instruction.name === "YIELD_VALUE" || instruction.form === "FOR_ITER_GEN") return -INSTRUCTIONS_PER_YIELD;
  if (instruction.form === "CALL_ALLOC_AND_ENTER_INIT") return -INSTRUCTIONS_PER_INSTANCE;
  return isSupported(instruction) ? 1 : -INSTRUCTIONS_PER_EXIT;
}

interface Unit {
  readonly region: Region;
  readonly entry: number;
  versions: number;
  /** Since it was last compiled. */
  exits: number;
  /** The reported failures, by site. */
  readonly failures: Map<number, number>;
  /** What was known about each instruction when it was last compiled. */
  signatures: readonly string[];
  inlinedCalls?: ReadonlySet<number>;
}

export class Session implements HostCalls, Program {
  readonly heap: Heap;
  readonly feedback: Feedback;
  readonly known: Known;
  keepsIdentity: boolean;
  seesLocals: boolean;

  readonly #machine: Machine;
  readonly #account: Account;
  readonly #mode: Compiling;
  readonly #instructions = new Map<number, readonly Instruction[]>();
  /** By the address of a jump or a `RESUME`. */
  readonly #visits = new Map<number, number>();
  /** By the address of their first instruction. */
  readonly #units = new Map<number, Unit>();
  readonly #entries = new Map<number, number>();
  readonly #exits = new Map<number, Unit>();
  readonly #links = new Map<number, { readonly around: Surroundings; count: number }>();
  readonly #searched = new Set<number>();
  readonly #programFiles = new Map<number, boolean>();
  /** The code that has a unit whose local variables stay in registers during calls. */
  readonly #hidingLocals = new Set<number>();
  #toRecord = 0;
  #dataUsed: number = WORKSPACE.data;
  #fuelOfCompiling = 0;

  constructor(machine: Machine, memory: GuestMemory, known: Known, account: Account, options: SessionOptions) {
    const { mode, isExact, cStack } = options;
    this.keepsIdentity = this.seesLocals = isExact;
    memory.setU32(STATE.watchesLocals, Number(!isExact));
    this.heap = new Heap(memory);
    this.feedback = new Feedback(this.heap, known);
    this.known = known;
    this.#machine = machine;
    this.#account = account;
    this.#mode = mode;
    memory.setU32(STATE.cStackFloor, cStack - C_STACK_BYTES);
    if (mode !== "when-hot") this.#record(2 ** 30);
  }

  instructionsOf(code: number): readonly Instruction[] {
    let instructions = this.#instructions.get(code);
    if (instructions === undefined) {
      if (this.#instructions.size === CODES_MAX || this.heap.typeOf(code) !== TYPE.code) return [];
      instructions = this.heap.instructions(this.heap.pin(code));
      this.#instructions.set(code, instructions);
      this.#account.charge(PRICES.read * instructions.length);
    }
    return instructions;
  }

  entryOf(code: number): number | undefined {
    const prologue = this.heap.word(code, CODE.localCount) > FUNCTION_LOCALS_MAX ? undefined : prologueOf(this, code);
    return prologue && this.#entryAt(this.instructionsOf(code)[prologue.length]!.start);
  }

  #entryAt(start: number): number | undefined {
    const next = FIRST_FREE_ENTRY + this.#entries.size;
    if (!this.#entries.has(start) && next < TABLE_ENTRIES) {
      this.#entries.set(start, next);
      this.#machine.reserve(next);
    }
    return this.#entries.get(start);
  }

  record(frame: number, instruction: number, stack: number): void {
    // Charging each one would take as long as recording it.
    if (this.#toRecord % 50 === 0) this.#pay(50 * PRICES.record);
    if (--this.#toRecord <= 0) this.heap.memory.setU32(STATE.recording, 0);
    if (this.#mode !== "when-hot") {
      if (!this.#isOfProgram(this.#codeOf(frame))) return;
      this.#hurry(frame >>> 0, instruction >>> 0);
    }
    this.feedback.record(frame >>> 0, instruction >>> 0, stack >>> 0);
  }

  #codeOf(frame: number): number {
    return (this.heap.word(frame >>> 0, FRAME.code) & ~1) >>> 0;
  }

  /** Whether it is code from one of the program's files, and not from the library. */
  #isOfProgram(code: number): boolean {
    const { heap } = this;
    if (heap.typeOf(code) !== TYPE.code) return false;
    const file = heap.word(code, CODE.fileName);
    if (!this.#programFiles.has(file))
      this.#programFiles.set(heap.pin(file), heap.text(file).startsWith(`${PROGRAM_DIRECTORY}/`));
    return this.#programFiles.get(file)!;
  }

  #record(count: number): void {
    this.#toRecord = Math.max(this.#toRecord, count);
    this.heap.memory.setU32(STATE.recording, 1);
  }

  /** Makes the counter of a jump or a function run out at once. */
  #hurry(frame: number, address: number): void {
    const { heap } = this;
    const form = OPCODES[heap.memory.u8(address)]?.form;
    const counter = this.#codeOf(frame) + CODE.counter;
    if (form === "JUMP_BACKWARD_NO_JIT" && heap.half(address + 2) & COUNTER.counting)
      heap.memory.setU16(address + 2, 0);
    if (form === "RESUME_CHECK" && heap.word(counter) < COUNTER.calls) heap.memory.setU32(counter, COUNTER.calls);
  }

  /** The counter of a jump or a function has run out. */
  hot(frameAddress: number, instructionAddress: number): void {
    const { heap } = this;
    const [frame, address] = [frameAddress >>> 0, instructionAddress >>> 0];
    const code = this.#codeOf(frame);
    if (OPCODES[heap.memory.u8(address)]?.name === "RESUME") heap.memory.setU32(code + CODE.counter, 0);
    else heap.memory.setU16(address + 2, 0xffff);
    if (!this.#canAfford(PRICES.unit)) return;
    this.#account.charge(PRICES.hostCall);
    const instructions = this.instructionsOf(code);
    const visits = (this.#visits.get(address) ?? 0) + 1;
    if (instructions.length === 0) return;
    this.#visits.set(address, visits);
    if (visits > 64 && visits % 16 !== 0) return;
    // Until it is compiled, look again after twice as long each time.
    if (visits <= 64 && (visits & (visits - 1)) === 0) this.#record(WINDOW.hot);
    const place = instructions.find((each) => each.address === address);
    if (visits < VISITS_BEFORE_COMPILING[this.#mode] || place === undefined) return;
    const [globals, builtins] = [heap.word(frame, FRAME.globals), heap.word(frame, FRAME.builtins)];
    this.#account.charge(PRICES.read * instructions.length);
    for (const bounds of this.#regionsAround(code, place)) {
      const region = { ...bounds, code, globals, builtins };
      const { start } = instructions[region.first]!;
      if (this.#units.has(start) || !this.#isWorthwhile(region)) continue;
      const entry = this.#canAfford(this.#estimate(region)) ? this.#entryAt(start) : undefined;
      if (entry === undefined) return;
      for (const namespace of [globals, builtins]) heap.pin(namespace);
      this.#inspect(frame, code);
      const unit = { region, entry, versions: 0, exits: 0, failures: new Map(), signatures: [] };
      this.#units.set(start, unit);
      if (this.#compile(unit)) this.#attach(unit);
      this.#visits.set(address, 1);
      return;
    }
  }

  /** From the outermost that was seen to start again and again, to the one of the place itself. */
  #regionsAround(code: number, place: Instruction): Pick<Region, "first" | "last" | "isFunction">[] {
    const instructions = this.instructionsOf(code);
    const loops = loopsOf(instructions);
    const startsOften = (index: number): boolean => this.feedback.at(instructions[index]!.address).count >= 4;
    const regions = instructions.flatMap(({ start, index: first }) => {
      const last = loops.get(first) ?? -1;
      const isAround = first <= place.index && place.index <= last && startsOften(first);
      return isAround || start === place.target ? [{ first, last, isFunction: false }] : [];
    });
    const first = prologueOf(this, code)?.length;
    if (first === undefined || !(first === place.index || startsOften(first))) return regions;
    return [{ first, last: instructions.length - 1, isFunction: true }, ...regions];
  }

  #seenIn({ code, first, last }: Region): readonly Instruction[] {
    return this.instructionsOf(code).filter(
      ({ index, address }) => index >= first && index <= last && this.feedback.at(address).count > 0,
    );
  }

  #isWorthwhile(region: Region): boolean {
    const seen = this.#seenIn(region);
    if (seen[0]?.index !== region.first) return false;
    const weight = (each: Instruction): number => this.feedback.at(each.address).count * gainOf(each);
    return this.#mode !== "when-hot" || seen.reduce((sum, each) => sum + weight(each), 0) > 0;
  }

  #estimate(region: Region): number {
    return PRICES.unit + this.#seenIn(region).length * (3 * PRICES.translate + 60 * PRICES.byte);
  }

  #canAfford(fuel: number): boolean {
    if (this.#mode !== "when-hot") return true;
    const { fuelSpent } = this.#account;
    // The estimate is in the program's memory, so it is bounded.
    const saved = Math.min(fuelSpent, Math.max(0, PRICES.saved * Number(this.heap.memory.i64(STATE.saved))));
    return this.#fuelOfCompiling + fuel <= SHARE * fuelSpent + saved;
  }

  #pay(fuel: number): void {
    this.#fuelOfCompiling += fuel;
    this.#account.charge(fuel);
  }

  /** Looks at the program's code that is running when the first unit is compiled, and at that of every unit. */
  #inspect(top: number, code: number): void {
    const { heap } = this;
    const codes = new Set([code]);
    let left = this.#searched.size === 0 ? FRAMES_SEARCHED_MAX : 0;
    for (let frame = top; frame !== 0 && left > 0; frame = heap.word(frame, FRAME.previous), left--)
      codes.add(this.#codeOf(frame));
    for (const each of codes) {
      if (this.#searched.has(each)) continue;
      this.#searched.add(each);
      if (!this.#isOfProgram(each)) continue;
      const found = introspectionOf(heap, each, (inner) => this.instructionsOf(inner));
      this.keepsIdentity ||= found.keepsIdentity;
      this.seesLocals ||= found.seesLocals;
    }
  }

  #allocate(words: readonly number[]): number {
    const address = this.heap.word(STATE.workspace) + this.#dataUsed;
    this.#dataUsed += 4 * words.length;
    if (this.#dataUsed <= WORKSPACE.bytes) words.forEach((each, i) => this.heap.memory.setU32(address + 4 * i, each));
    return address;
  }

  #signatures({ code, first, last }: Region): readonly string[] {
    return this.instructionsOf(code)
      .slice(first, last + 1)
      .map(({ address }) => `${this.feedback.at(address).count > 0} ${this.feedback.at(address).signature}`);
  }

  /**
   * Bytecode that a program has made itself can break the compiler's assumptions. It is then left to the interpreter.
   */
  #compile(unit: Unit): boolean {
    try {
      return this.#compileValid(unit);
    } catch (error) {
      const isRefusal = [TypeError, MeterError, WebAssembly.CompileError].some((kind) => error instanceof kind);
      if (isRefusal && this.#mode === "when-hot") return false;
      throw error;
    }
  }

  #compileValid(unit: Unit): boolean {
    if (this.#dataUsed >= WORKSPACE.bytes) return false;
    const around = new Surroundings(this, unit.region, this.#allocate([NO_VERSION]));
    this.#pay(PRICES.unit + PRICES.read * (around.instructions.length + around.namesRead));
    Object.assign(unit, { versions: unit.versions + 1, exits: 0, signatures: this.#signatures(unit.region) });
    unit.failures.clear();
    unit.inlinedCalls = around.inlinedCalls;
    const finish = translate(around, (instructions) => this.#pay(PRICES.translate * instructions));
    if (finish === undefined) return false;
    const described = (words: readonly number[]): number => {
      const address = this.#allocate(words);
      this.#exits.set(address, unit);
      return address;
    };
    const bytes = writeUnit(finish(described), unit.entry);
    this.#pay(PRICES.byte * Math.ceil(bytes.length * (1 + bytes.length / PRICES.doublingBytes)));
    if (bytes.length > UNIT_BYTES_MAX || this.#dataUsed > WORKSPACE.bytes) return false;
    this.#links.set(around.linkAddress, { around, count: 0 });
    this.#machine.install(bytes);
    if (!this.keepsIdentity) this.heap.memory.setU32(STATE.watchesIdentity, 1);
    if (!around.showsLocals) this.#hidingLocals.add(around.code);
    return true;
  }

  /** The program is about to tell equal numbers apart, after compiled code may have copied or shared them. */
  sawIdentity(): void {
    this.#account.end(START_AGAIN);
  }

  /** The program is about to get at the local variables of a frame, or with 0 at those of any. */
  sawLocals(frame: number): void {
    const { heap } = this;
    this.#account.charge(PRICES.hostCall);
    if (frame !== 0 && heap.memory.u8(frame + FRAME.owner) === ENDED) return;
    if (frame === 0 ? this.#hidingLocals.size > 0 : this.#hidingLocals.has(this.#codeOf(frame)))
      this.#account.end(START_AGAIN);
    this.seesLocals = true;
    if (this.#hidingLocals.size === 0) heap.memory.setU32(STATE.watchesLocals, 0);
  }

  /** Makes the interpreter enter the unit. */
  #attach({ region, entry }: Unit): void {
    const { memory } = this.heap;
    const instructions = this.instructionsOf(region.code);
    if (region.isFunction) return memory.setU32(region.code + CODE.counter, COUNTER.compiled + entry);
    for (const { name, target, address } of instructions)
      if (name === "JUMP_BACKWARD" && target === instructions[region.first]!.start)
        memory.setU16(address + 2, COUNTER.compiled + entry);
  }

  /** An assumption has failed, and the interpreter is about to show why. */
  exited(exit: number, site: number): void {
    this.#account.charge(PRICES.hostCall);
    const unit = this.#exits.get(exit >>> 0);
    if (unit === undefined || unit.versions >= VERSIONS_MAX) return;
    const count = this.heap.word(exit >>> 0, EXIT.count);
    const added = Math.min(Math.ceil(count / 2), EXITS_PER_REPORT);
    const isDue = unit.exits >= EXITS_BEFORE_REPLACING[this.#mode];
    if (isDue && this.#canAfford(this.#estimate(unit.region))) return this.#replace(unit);
    unit.exits += added;
    unit.failures.set(site, (unit.failures.get(site) ?? 0) + added);
    if (!isDue) this.#record(WINDOW.failure);
  }

  #replace(unit: Unit): void {
    const { code, first } = unit.region;
    const now = this.#signatures(unit.region);
    const isNew = (index: number): boolean => now[index - first] !== unit.signatures[index - first];
    let hasLearned = now.some((_, i) => isNew(first + i));
    for (const [place, count] of unit.failures) {
      const [index, reason] = [place >> 2, place & 3];
      const site = this.feedback.at(this.instructionsOf(code)[index]?.address ?? 0);
      if (reason === REASON.cold || (reason === REASON.guard && 16 * count < unit.exits) || site.count === 0) continue;
      hasLearned = true;
      if (reason === REASON.freed) site.freesObjects = true;
      else if (reason === REASON.guard && unit.inlinedCalls?.has(index)) site.inliningFailures++;
      else if (reason === REASON.guard && !isNew(index) && !isNew(index + 1)) site.level++;
    }
    // The exits of the old code must not count against the new.
    if (hasLearned) for (const [exit, owner] of this.#exits) if (owner === unit) this.#exits.delete(exit);
    if (hasLearned) this.#compile(unit);
    else Object.assign(unit, { versions: unit.versions + 1, exits: 0 });
  }

  /** The globals have got or lost a name. Returns whether the unit's names are still where they were. */
  relink(address: number): boolean {
    const { heap } = this;
    const link = this.#links.get(address >>> 0);
    if (link === undefined || link.count++ > RELINKS_MAX) return false;
    const { globals } = link.around.region;
    const places = heap.placesIn(globals);
    this.#account.charge(PRICES.hostCall + PRICES.read * (places?.size ?? NAMES_MAX));
    if (places === undefined || [...link.around.names].some(([name, place]) => places.get(name) !== place)) {
      link.count = Infinity;
      return false;
    }
    const version = heap.word(globals, DICT.keys) + KEYS.version;
    if (heap.word(version) === 0) {
      const next = heap.word(heap.word(ADDRESS.currentThread), THREAD.interpreter) + INTERPRETER.nextKeysVersion;
      if (heap.word(next) === 0 || heap.word(next) === NO_VERSION) return false;
      heap.memory.setU32(version, heap.word(next));
      heap.memory.setU32(next, heap.word(next) + 1);
    }
    heap.memory.setU32(address, heap.word(version));
    return true;
  }
}
