/** The runtime and the table of compiled code that belong to one instance of CPython. */
import { drop, i32 } from "../../binary/code.ts";
import { withOptimizedCode } from "../../interpreter/tiering.ts";
import { METER_EXPORT, meterModule, type MeterOptions } from "../../meter/index.ts";
import { sha256 } from "../../sha256.ts";
import { HOOK, STATE, TABLE_ENTRIES } from "./layout.ts";
import {
  callUnit,
  type FunctionCode,
  HELPER_NAMES,
  type HostCalls,
  IMPORT_MODULE,
  signatureOfHelper,
  writeModule,
} from "./linkage.ts";
import { METER_OPTIONS } from "./prices.ts";
import { CONTAINERS } from "./runtime/containers.ts";
import { ENTRIES, ENTRY_HOOKS } from "./runtime/entries.ts";
import { FRAMES, HOOKS } from "./runtime/frames.ts";
import { LONG_INTEGERS } from "./runtime/long-integers.ts";
import { NUMBERS } from "./runtime/numbers.ts";
import { TEXT } from "./runtime/text.ts";

export const FIRST_FREE_ENTRY = HELPER_NAMES.length;
/** The name under which `exposeState` exports the memory of the model of caches. */
const CACHE_MODEL = "state.2.1";
/** The tests of one submission mostly compile the same code. */
const MODULES_KEPT = 32;

/** Ending idle loops changes no cost, so it is not among the options in the judge profile. */
const METERING: MeterOptions = { ...METER_OPTIONS, idleLoops: { tally: STATE.saved } };

/**
 * An invalid unit is left to the interpreter, which changes the run's cost. If an engine refuses a valid one, another
 * machine would not, so that counts as a failure of the host, and the judge abstains.
 */
function compile(bytes: Uint8Array): WebAssembly.Module {
  const metered = meterModule(bytes, METERING).bytes as Uint8Array<ArrayBuffer>;
  try {
    return new WebAssembly.Module(metered);
  } catch (error) {
    if (!WebAssembly.validate(metered)) throw error;
    throw new RangeError(`the engine refused valid code: ${String(error)}`, { cause: error });
  }
}

const ALL_HOOKS = { ...HOOKS, ...ENTRY_HOOKS };

function writeRuntime(): Uint8Array {
  const definitions = { ...NUMBERS, ...LONG_INTEGERS, ...CONTAINERS, ...FRAMES, ...ENTRIES, ...TEXT };
  const helpers = HELPER_NAMES.map((name) => ({ ...definitions[name], signature: signatureOfHelper(name) }));
  const hooks = Object.entries(ALL_HOOKS).map(([exportedAs, hook]) => ({ ...hook, signature: "iii:i", exportedAs }));
  return writeModule([...helpers, ...hooks], 0);
}

/** A module that puts the unit into the table. */
export function writeUnit(unit: FunctionCode, entry: number): Uint8Array {
  const body = drop(callUnit(i32.of(entry), i32.of(0), i32.of(0)));
  return writeModule([unit, { signature: ":", locals: [], body, exportedAs: "prepare" }], entry);
}

let runtime: WebAssembly.Module | undefined;
const modules = new Map<string, WebAssembly.Module>();

const global = (value: "i32" | "i64"): WebAssembly.Global =>
  new WebAssembly.Global({ value, mutable: true }, value === "i64" ? 2n ** 62n : 0);

export class Machine {
  /** Without a session, nothing is compiled. */
  session: HostCalls | undefined;
  readonly #table = new WebAssembly.Table({ element: "anyfunc", initial: TABLE_ENTRIES, maximum: TABLE_ENTRIES });
  readonly #imports: WebAssembly.Imports;
  #entriesUsed = 0;

  constructor({ exports }: WebAssembly.Instance) {
    const calls: HostCalls = {
      hot: (a, b, c) => this.session?.hot(a, b, c),
      record: (a, b, c) => this.session?.record(a, b, c),
      exited: (a, b, c) => this.session?.exited(a, b, c),
      relink: (a, b, c) => this.session?.relink(a, b, c),
      sawIdentity: (a, b, c) => this.session?.sawIdentity(a, b, c),
      sawLocals: (a, b, c) => this.session?.sawLocals(a, b, c),
    };
    // An interpreter without a meter has none of these, and neither has the one that boots.
    const defaults = {
      [METER_EXPORT.fuel]: global("i64"),
      [METER_EXPORT.stack]: global("i64"),
      [METER_EXPORT.pagesMax]: global("i32"),
      [METER_EXPORT.stop]: global("i32"),
      [METER_EXPORT.cacheModel]: exports[CACHE_MODEL] ?? new WebAssembly.Memory({ initial: 1, maximum: 1 }),
    };
    this.#imports = { [IMPORT_MODULE]: { ...defaults, ...exports, ...calls, table: this.#table } };
    const hooks = new WebAssembly.Instance((runtime ??= compile(writeRuntime())), this.#imports).exports;
    const functions = exports["__indirect_function_table"] as WebAssembly.Table;
    const names = Object.keys(ALL_HOOKS) as (keyof typeof ALL_HOOKS)[];
    functions.grow(names.length);
    for (const name of names) functions.set(HOOK[name], hooks[name]);
  }

  /** Until something is installed there, the entry runs its function in the interpreter. */
  reserve(entry: number): void {
    this.#table.set(entry, this.#table.get(HELPER_NAMES.indexOf("interpret")));
    this.#entriesUsed = entry + 1;
  }

  /** Meters a module of `writeUnit`. Whether it was compiled before changes nothing but the real time. */
  install(bytes: Uint8Array): void {
    const key = sha256(bytes);
    withOptimizedCode(() => {
      const module = modules.get(key) ?? compile(bytes);
      modules.delete(key);
      modules.set(key, module);
      if (modules.size > MODULES_KEPT) modules.delete(modules.keys().next().value!);
      (new WebAssembly.Instance(module, this.#imports).exports["prepare"] as () => void)();
    });
  }

  /** Forgets the last program. */
  reset(): void {
    this.session = undefined;
    for (; this.#entriesUsed > FIRST_FREE_ENTRY; this.#entriesUsed--) this.#table.set(this.#entriesUsed - 1, null);
  }
}
