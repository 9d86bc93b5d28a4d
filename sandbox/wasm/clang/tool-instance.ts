/**
 * One reusable instance of the compiler's module. Fresh memory causes a page fault for every page, which doubles a
 * compilation's time. Before each run, memory and globals are reset to their initial state or to a snapshot, so the run
 * behaves and counts exactly as in a new instance.
 */
import { resetToSnapshot, type Snapshot, takeSnapshot } from "../interpreter/snapshot.ts";
import { MEMORY_IMPORT, PAGES_EXPORT, PAGES_MAX_EXPORT, STEPS_EXPORT } from "./instrument.ts";
import { PAUSED_EXPORT } from "./resumable.ts";
import type { SystemInterface } from "./system-interface.ts";
import { PAGE_BYTES } from "../wasi/index.ts";

/** The memory that compiling against the whole library needs. It is allocated from the start. */
const ORDINARY_PAGES = 1_024;
/** An instance that has grown by more than these 176 MiB is not worth keeping. */
const ADDED_PAGES_MAX = 2_816;

/** All that a run can change. */
export interface ToolState {
  readonly memory: Snapshot;
  /** In the order of the module's exports. */
  readonly globals: readonly (number | bigint)[];
}

export class ToolInstance {
  readonly instance: WebAssembly.Instance;
  readonly memory: WebAssembly.Memory;
  readonly #globals: readonly WebAssembly.Global[];
  readonly #origin: ToolState;
  #system: SystemInterface | undefined;
  #isAtOrigin: boolean;

  /** @param paused the snapshot that each run continues from. Without it, each run starts from the beginning. */
  constructor(module: WebAssembly.Module, memoryPagesMin: number, paused?: ToolState) {
    const initial = Math.max(memoryPagesMin, ORDINARY_PAGES, (paused?.memory.memoryBytes ?? 0) / PAGE_BYTES);
    this.memory = new WebAssembly.Memory({ initial, maximum: 65_536 });
    const functions = WebAssembly.Module.imports(module).filter(({ kind }) => kind === "function");
    const imports = functions.map(({ name }) => [name, (...args: never[]) => this.#call(name, args)] as const);
    this.instance = new WebAssembly.Instance(module, {
      wasi_snapshot_preview1: Object.fromEntries(imports),
      [MEMORY_IMPORT.module]: { [MEMORY_IMPORT.name]: this.memory },
    });
    this.#globals = Object.values(this.instance.exports).filter((each) => each instanceof WebAssembly.Global);
    this.#origin = paused ?? this.state();
    this.#isAtOrigin = paused === undefined;
  }

  get buffer(): ArrayBuffer {
    return this.memory.buffer;
  }

  get pages(): number {
    return this.#global(PAGES_EXPORT).value as number;
  }

  /** Below zero when a run used them up. */
  get stepsLeft(): bigint {
    return this.#global(STEPS_EXPORT).value as bigint;
  }

  get isWorthKeeping(): boolean {
    return this.pages - this.#origin.memory.memoryBytes / PAGE_BYTES <= ADDED_PAGES_MAX;
  }

  /** Returns a copy. Call it between runs. */
  state(): ToolState {
    return {
      memory: takeSnapshot(new Uint8Array(this.buffer, 0, this.pages * PAGE_BYTES), {}),
      globals: this.#globals.map(({ value }) => value as number | bigint),
    };
  }

  /**
   * Makes room for a run to add this many pages. clang asks for a few at a time, and V8 answers every growth of a large
   * memory with a full garbage collection. The run cannot tell, because it sees only the pages that it asked for.
   */
  reserve(pages: number): void {
    const missing = pages + (this.#origin.memory.memoryBytes - this.buffer.byteLength) / PAGE_BYTES;
    if (missing > 0) this.memory.grow(missing);
  }

  /** Pre-faults the pages that a run will use. */
  touch(): void {
    new Uint8Array(this.buffer, this.#origin.memory.memoryBytes).fill(0);
  }

  /** Prepares for a run, if that has not been done. */
  reset(): void {
    if (this.#isAtOrigin) return;
    const { memory, globals } = this.#origin;
    resetToSnapshot(new Uint8Array(this.buffer, 0, Math.max(memory.memoryBytes, this.pages * PAGE_BYTES)), memory);
    this.#globals.forEach((global, i) => (global.value = globals[i]));
    this.#isAtOrigin = true;
  }

  /**
   * Returns only when it was paused.
   * @throws what ended the run: `exit` or a trap.
   */
  run(system: SystemInterface, stepsMax: bigint, pagesMax: number): void {
    this.reset();
    this.#isAtOrigin = false;
    this.#system = system;
    this.#global(STEPS_EXPORT).value = stepsMax;
    this.#global(PAGES_MAX_EXPORT).value = Math.max(this.pages, pagesMax);
    try {
      (this.instance.exports["_start"] as () => void)();
    } finally {
      this.#system = undefined;
    }
  }

  /** Call this inside the host call for which the module was made resumable. */
  pause(): void {
    this.#global(PAUSED_EXPORT).value = 1;
  }

  #global(name: string): WebAssembly.Global {
    return this.instance.exports[name] as WebAssembly.Global;
  }

  #call(name: string, args: readonly never[]): number {
    const called = this.#system?.imports[name];
    if (called === undefined) throw new RangeError(`the compiler asks for ${name}`);
    return called(...args);
  }
}
