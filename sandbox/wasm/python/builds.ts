/**
 * The builds of CPython's module. A contest keeps the one that it began with, so that its verdicts stay: the plain one
 * up to release 0.3.0, and the earlier of the two with the compiler up to 0.10.0.
 */
import { POOL_TABLE_BYTES } from "./allocator.ts";
import { Heap } from "./compiler/heap.ts";
import { KNOWN_SCRIPT, readKnown } from "./compiler/known.ts";
import { STATE, WORKSPACE } from "./compiler/layout.ts";
import { CPYTHON_FUNCTIONS } from "./compiler/linkage.ts";
import { Machine } from "./compiler/machine.ts";
import { opcodeOf } from "./compiler/opcodes.ts";
import type { Interpreter } from "./interpreter.ts";
import { aritiesOf, patchInterpreter } from "./patches.ts";
import { readOwnModules } from "./own-modules.ts";
import { PRELUDE, preludeOf } from "./prelude.ts";
import { type PackedFile, readLibrary } from "./standard-library.ts";
import { installTrampoline } from "./trampoline.ts";
import { VECTORIZED } from "./vectorized.ts";
import { widenLong, widenSizes } from "./wide-long.ts";
import { enlargeSets, RECENT_HASHES_BYTES } from "./word-size/index.ts";

export interface PythonBuild {
  /** The name of its way of metering, and of its entries in the disk cache. */
  readonly name: "python" | "earlierPython" | "plainPython";
  /** Raise the number in it whenever a change affects the module or the snapshot. */
  readonly version: string;
  /** The exports that it needs besides those of every build. */
  readonly exports: readonly string[];
  readonly prelude: string;
  readonly library: () => ReadonlyMap<string, PackedFile>;
  readonly ownModules: () => ReadonlyMap<string, Uint8Array>;
  patch(wasm: Uint8Array): Uint8Array;
  /** Completes a new instance. */
  connect(instance: WebAssembly.Instance): Machine | undefined;
  /** Runs before CPython's own initialization. */
  prepare(interpreter: Interpreter, wasm: Uint8Array): void;
  /**
   * Runs before the snapshot, and returns numbers to keep with it.
   * @param printed runs a script and returns its output.
   */
  finish(interpreter: Interpreter, printed: (script: string) => string): Readonly<Record<string, number>>;
}

export const COMPILING_BUILD: PythonBuild = {
  name: "python",
  version: `10 ${KNOWN_SCRIPT} ${CPYTHON_FUNCTIONS.join()}`,
  exports: [...CPYTHON_FUNCTIONS, "PyFloat_FromDouble"],
  prelude: preludeOf(true),
  library: () => readLibrary(true),
  ownModules: () => readOwnModules(true),
  patch: (wasm) => patchInterpreter(wasm, VECTORIZED),
  connect: (instance) => new Machine(instance),
  prepare: (interpreter, wasm) => {
    const { guest } = interpreter;
    widenSizes(guest.all());
    widenLong(guest.all());
    enlargeSets(guest);
    // Nothing is compiled until a session lowers this.
    guest.setU32(STATE.cStackFloor, 2 ** 32 - 1);
    interpreter.call("__wasm_call_ctors");
    guest.setU32(STATE.poolTable, interpreter.allocate(new Uint8Array(POOL_TABLE_BYTES)));
    guest.setU32(STATE.recentHashes, interpreter.allocate(new Uint8Array(RECENT_HASHES_BYTES)));
    guest.setU32(STATE.continuation, opcodeOf("JUMP_BACKWARD_NO_JIT"));
    guest.setU32(STATE.arities, interpreter.allocate(aritiesOf(wasm)));
    guest.setU32(STATE.workspace, interpreter.allocate(new Uint8Array(WORKSPACE.bytes)));
  },
  finish: (interpreter, printed) => {
    for (const [index, value] of [Infinity, -Infinity].entries())
      interpreter.guest.setU32(STATE.infinities + 4 * index, interpreter.call("PyFloat_FromDouble", value));
    const known = readKnown(new Heap(interpreter.guest), printed(KNOWN_SCRIPT));
    interpreter.guest.setU32(STATE.textFile, known.textFile);
    interpreter.guest.setU32(STATE.fallbacks, known.fallbacks);
    return known;
  },
};

/**
 * It starts from the snapshot of `COMPILING_BUILD`, because prices and `VECTORIZED` leave no trace in memory. A change
 * to that snapshot would alter this build's costs too.
 */
export const EARLIER_BUILD: PythonBuild = {
  ...COMPILING_BUILD,
  name: "earlierPython",
  patch: (wasm) => patchInterpreter(wasm),
};

const tableOf = ({ exports }: WebAssembly.Instance): WebAssembly.Table =>
  exports["__indirect_function_table"] as WebAssembly.Table;

export const PLAIN_BUILD: PythonBuild = {
  name: "plainPython",
  version: "3",
  exports: ["_PyRuntime", "_PyEM_EMSCRIPTEN_TRAMPOLINE_OFFSET"],
  prelude: PRELUDE,
  library: readLibrary,
  ownModules: readOwnModules,
  patch: (wasm) => wasm,
  connect: (instance) => {
    installTrampoline(instance.exports["memory"] as WebAssembly.Memory, tableOf(instance), tableOf(instance).grow(1));
    return undefined;
  },
  prepare: (interpreter) => {
    widenLong(interpreter.guest.all());
    const offset = interpreter.guest.u32(interpreter.address("_PyEM_EMSCRIPTEN_TRAMPOLINE_OFFSET"));
    interpreter.guest.setU32(interpreter.address("_PyRuntime") + offset, tableOf(interpreter.instance).length - 1);
    interpreter.call("__wasm_call_ctors");
  },
  finish: () => ({}),
};
