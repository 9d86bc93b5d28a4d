/**
 * Keeps V8's machine code for the compiler (75 MB of WebAssembly) and the interpreters on disk. Optimizing their hot
 * functions takes most of the time of their first uses, and V8's internal functions can write that code out and read it
 * back. If V8 rejects it (another version, other flags, another processor, a damaged entry), the module is compiled
 * again, which is slower but gives the same results.
 */
import type { DiskCache } from "./disk-cache.ts";
import { withQuickStart } from "./tiering.ts";
import { callEngineInternal as callInternal, createSha256, engineFlags, engineIdentity, later } from "../host/index.ts";

export interface Learning {
  readonly cache: DiskCache;
  /** The kind of cache entry. The cache keeps only a few of each kind. */
  readonly kind: string;
  /** Identifies the module's bytes. */
  readonly wireHash: string;
  /** The machine code is saved after these numbers of uses, counted over all processes. */
  readonly keptAfter: ReadonlySet<number>;
  /** The delay after a use until the code is saved again if it has grown. The delay doubles each time. */
  readonly lookAgainMs?: number;
}

const COUNT_BYTES = 4;
/** Less growth is not worth writing megabytes. */
const GROWTH_MIN = 1.03;
/** The last one comes 256 times later than the first. */
const POLLS_MAX = 9;

/** A module that starts with the machine code from earlier processes, and saves its own for later ones. */
export class LearningModule {
  readonly module: WebAssembly.Module;
  readonly #learning: Learning;
  readonly #key: string;
  #uses = 0;
  /** The size of the machine code that was last read or written; 0 until the module is known to have optimized code. */
  #keptBytes = 0;
  #looks = 0;
  #isLookDue = false;

  /** @param shared a module from another thread of this process, which then saves the machine code for both. */
  constructor(wire: Uint8Array, learning: Learning, shared?: WebAssembly.Module) {
    this.#learning = learning;
    const host = ["counted", learning.wireHash, ...engineIdentity(), ...engineFlags()].join("\n");
    this.#key = `${learning.kind}-${createSha256().update(host).digest("hex").slice(0, 32)}`;
    if (shared !== undefined) {
      this.module = shared;
      this.#uses = Infinity;
    } else this.module = this.#load(wire) ?? new WebAssembly.Module(wire as Uint8Array<ArrayBuffer>);
  }

  /** How often it was used, here and in the processes that its machine code comes from. */
  get uses(): number {
    return this.#uses;
  }

  /** Uses it at least once, and until it has had `count` uses in all. */
  warm(count: number, use: () => void): void {
    do use();
    while (this.#uses < count);
  }

  /**
   * Call this after each use. Saving blocks for a few milliseconds per megabyte of machine code. @param instance the
   * instance that was used.
   */
  learn(instance: WebAssembly.Instance | undefined): void {
    this.#uses += 1;
    const { keptAfter, lookAgainMs } = this.#learning;
    if (keptAfter.has(this.#uses) && hasOptimizedCode(instance)) this.#save(0);
    if (lookAgainMs === undefined || this.#keptBytes === 0 || this.#isLookDue || this.#looks === POLLS_MAX) return;
    this.#isLookDue = true;
    later(() => this.#lookAgain(), lookAgainMs * 2 ** this.#looks);
  }

  #lookAgain(): void {
    this.#isLookDue = false;
    this.#looks += 1;
    this.#save(this.#keptBytes * GROWTH_MIN);
  }

  #load(wire: Uint8Array): WebAssembly.Module | undefined {
    const entry = this.#learning.cache.read(this.#key);
    if (entry === undefined || entry.length < COUNT_BYTES) return undefined;
    const code = new Uint8Array(entry.subarray(COUNT_BYTES)).buffer;
    // V8 accepts machine code only under the flags that it was written with.
    const module = withQuickStart(() => callInternal("DeserializeWasmModule", code, wire));
    if (!(module instanceof WebAssembly.Module)) return undefined;
    this.#uses = new DataView(entry.buffer, entry.byteOffset).getUint32(0, true);
    this.#keptBytes = code.byteLength;
    return module;
  }

  #save(bytesMin: number): void {
    const code = withQuickStart(() => callInternal("SerializeWasmModule", this.module));
    if (!(code instanceof ArrayBuffer) || code.byteLength < bytesMin) return;
    this.#keptBytes = code.byteLength;
    const entry = new Uint8Array(COUNT_BYTES + code.byteLength);
    new DataView(entry.buffer).setUint32(0, this.#uses, true);
    entry.set(new Uint8Array(code), COUNT_BYTES);
    this.#learning.cache.write(this.#key, entry);
  }
}

/** Makes sure that there is optimized code, because V8 aborts when it serializes a module without any. */
function hasOptimizedCode(instance: WebAssembly.Instance | undefined): boolean {
  const exported = Object.values(instance?.exports ?? {}).find((value) => typeof value === "function");
  if (exported === undefined) return false;
  callInternal("WasmTierUpFunction", exported);
  return callInternal("IsTurboFanFunction", exported) === true;
}
