/**
 * Runs the tools of the LLVM module (clang, wasm-ld), each run in an instance as good as new over a tree in memory. Synchronous: a run blocks its thread until it ends or its budget of steps does.
 */
import { createHash } from "node:crypto";
import type { RunFiles } from "./filesystem.ts";
import type { Installation } from "./installation.ts";
import { packedSites, unpackedSites } from "./counting-sites.ts";
import { instrument, INSTRUMENT_VERSION } from "./instrument.ts";
import { prebuiltSites } from "./prebuilt.ts";
import type { DiskCache } from "../interpreter/disk-cache.ts";
import { LearningModule } from "../interpreter/native-code.ts";
import { dropMemory } from "../interpreter/reclaim.ts";
import { systemInterface, ToolExit } from "./system-interface.ts";
import { PAGE_BYTES, ToolInstance } from "./tool-instance.ts";

/**
 * After these numbers of compiles V8's machine code is kept: it optimizes what is often called, and ordinary programs reach
 * most of that within some dozens. Code learnt from 40 compiles saves a new process a quarter of the time of its first ones.
 * A process that ends before the next number has learnt in vain: so the first hundred come in short steps.
 */
const KEPT_AFTER: ReadonlySet<number> = new Set([1, 5, 16, 28, 40, 52, 64, 76, 88, 100, 200, 400]);

/** What LLVM says before it aborts. */
const OUT_OF_MEMORY = /LLVM ERROR: out of memory/;

export interface ToolLimits {
  readonly memoryPagesMax: number;
  /** What the compiler may do, as `instrument.ts` counts it. */
  readonly stepsMax: bigint;
  readonly logBytesMax: number;
}

export type ToolEnd =
  | { readonly type: "exited"; readonly code: number }
  | { readonly type: "steps-exceeded" }
  /** The memory could not grow, and the tool gave up. */
  | { readonly type: "memory-exceeded" }
  /** An assertion or a bug of the compiler, or its own stack overflowed; the source provoked it. */
  | { readonly type: "crashed" };

export interface ToolOutcome {
  readonly end: ToolEnd;
  readonly log: Uint8Array;
  readonly steps: bigint;
  readonly memoryPages: number;
}

/** Version of the compiler's module with its steps counted. */
export function countedVersion(llvmHash: string): string {
  return createHash("sha256").update(`${llvmHash} ${INSTRUMENT_VERSION}`).digest("hex");
}

export class Llvm {
  readonly #memoryPagesMin: number;
  readonly #learning: LearningModule;
  #instance: ToolInstance | undefined;
  /** The last compile's files, and an instance that grew too large. */
  #droppedBytes = 0;

  /** @param module of another worker, instead of loading it anew. */
  constructor({ llvm, llvmHash }: Installation, cache: DiskCache, module?: WebAssembly.Module) {
    const version = countedVersion(llvmHash);
    const sites =
      prebuiltSites(version) ?? cache.readOrMake(`clang-sites-${version.slice(0, 32)}`, () => packedSites(llvm));
    const { bytes, memoryPagesMin } = instrument(llvm, unpackedSites(sites));
    this.#memoryPagesMin = memoryPagesMin;
    const learning = { cache, kind: "clang-code", wireHash: version, keptAfter: KEPT_AFTER };
    this.#learning = new LearningModule(bytes, learning, module);
  }

  /** Shared with other workers of the process by passing it to them: they share its machine code. */
  get module(): WebAssembly.Module {
    return this.#learning.module;
  }

  /** How many compiles the machine code was learnt from, here and in processes before. */
  get compiles(): number {
    return this.#learning.uses;
  }

  /**
   * To be called after each compile, when nobody waits: keeps the machine code for later processes while it still gets better,
   * and makes the memory ready for the next run.
   */
  tidy(): void {
    this.#learning.learn(this.#instance?.instance);
    if (this.#instance?.isWorthKeeping === false) {
      this.#droppedBytes += this.#instance.pages * PAGE_BYTES;
      this.#instance = undefined;
    }
    dropMemory(this.#droppedBytes);
    this.#droppedBytes = 0;
    if (this.#instance === undefined) this.#ready().touch();
    else this.#instance.reset();
  }

  /** @param args the tool's name first, as the LLVM multi-call binary expects. */
  run(args: readonly string[], files: RunFiles, limits: ToolLimits): ToolOutcome {
    const instance = this.#ready();
    const system = systemInterface(args, files, () => instance.buffer, limits.logBytesMax);
    let end: ToolEnd = { type: "exited", code: 0 };
    try {
      instance.run(system, limits.stepsMax, limits.memoryPagesMax);
    } catch (error) {
      // What the engine's stack can take differs between machines: a machine with too little of it says nothing about the source.
      const isTrap = error instanceof WebAssembly.RuntimeError;
      if (error instanceof ToolExit) end = { type: "exited", code: error.code };
      else if (!isTrap) throw error;
      else if (instance.stepsLeft < 0n) end = { type: "steps-exceeded" };
      else end = { type: OUT_OF_MEMORY.test(Buffer.from(system.log()).toString()) ? "memory-exceeded" : "crashed" };
    }
    this.#droppedBytes = files.writtenBytes;
    return { end, log: system.log(), steps: limits.stepsMax - instance.stepsLeft, memoryPages: instance.pages };
  }

  #ready(): ToolInstance {
    if (this.#instance?.isWorthKeeping !== true) this.#instance = new ToolInstance(this.module, this.#memoryPagesMin);
    return this.#instance;
  }
}
