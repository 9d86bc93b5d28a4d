/**
 * Runs the LLVM module's tools (clang, wasm-ld) over an in-memory tree, each time in a freshly reset instance. A run
 * blocks its thread until it ends or its step budget does.
 */
import { SandboxError } from "../../sandbox.ts";
import type { Installation } from "./installation.ts";
import { packedSites, unpackedSites } from "./counting-sites.ts";
import { instrument, INSTRUMENT_VERSION } from "./instrument.ts";
import type { CompilerSnapshot } from "./snapshot-format.ts";
import { prebuiltCalls, prebuiltSites } from "./prebuilt.ts";
import { type OpenCall, openCalls, resumable } from "./resumable.ts";
import type { DiskCache } from "../interpreter/disk-cache.ts";
import { LearningModule } from "../interpreter/native-code.ts";
import { dropMemory } from "../interpreter/reclaim.ts";
import { type SystemInterface, systemInterface, ToolExit } from "./system-interface.ts";
import { ToolInstance, type ToolState } from "./tool-instance.ts";
import { type FileNode, type FileTree, PAGE_BYTES } from "../wasi/index.ts";
import { createSha256 } from "../host/index.ts";

/**
 * V8's machine code is saved after these numbers of compiles. V8 optimizes hot functions, and ordinary programs reach
 * most of them within a few dozen compiles. Code from 40 compiles saves a new process a quarter of the time of its
 * first ones. A process that ends before the next number loses what it learned, so the first hundred use short steps.
 */
const KEPT_AFTER: ReadonlySet<number> = new Set([1, 5, 16, 28, 40, 52, 64, 76, 88, 100, 200, 400]);

/**
 * V8 publishes optimized functions only when its whole queue is done, which on a busy machine is long after the compile
 * that filled it. So the code is also saved this much later, if it has grown.
 */
const LOOK_AGAIN_MS = 15_000;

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
  /** The source triggered an assertion, a compiler bug or a stack overflow. */
  | { readonly type: "crashed" };

export interface ToolOutcome {
  readonly end: ToolEnd;
  readonly log: Uint8Array;
  readonly steps: bigint;
  readonly memoryPages: number;
}

/** Version of the compiler's module with its steps counted. */
export function countedVersion(llvmHash: string): string {
  return createSha256().update(`${llvmHash} ${INSTRUMENT_VERSION}`).digest("hex");
}

/** A run that opens `input` at some point, and has `output` open by then. */
export interface Opening {
  readonly args: readonly string[];
  readonly files: FileTree;
  readonly input: FileNode;
  readonly output: FileNode;
}

export interface LlvmOptions {
  /** Another worker's module, which saves loading it again. */
  readonly module?: WebAssembly.Module | undefined;
  /** Where runs can be paused. The default is stored in the repository. */
  readonly calls?: readonly OpenCall[];
}

/** For the toolchain's own sources. */
export const NO_LIMITS: ToolLimits = { memoryPagesMax: 32_768, stepsMax: 1n << 62n, logBytesMax: 65_536 };

/** What a run usually adds to the memory: 32 MiB for a submission, and 384 MiB for the precompiled header. */
const RESERVED_PAGES = { submission: 512, own: 6_144 } as const;

const PAGES_BYTES = 4;

/** The number of memory pages that the module starts with, and then the module, counted and resumable. */
function rewrittenModule({ llvm, llvmHash }: Installation, calls: readonly OpenCall[], cache: DiskCache): Uint8Array {
  const counted = countedVersion(llvmHash);
  const sites =
    prebuiltSites(counted) ?? cache.readOrMake(`clang-sites-${counted.slice(0, 32)}`, () => packedSites(llvm));
  const { bytes, memoryPagesMin } = instrument(llvm, unpackedSites(sites));
  const pages = Buffer.alloc(PAGES_BYTES);
  pages.writeUInt32BE(memoryPagesMin);
  // The offsets in `calls` refer to the counted module.
  return Buffer.concat([pages, calls.length === 0 ? bytes : resumable(bytes, calls)]);
}

export class Llvm {
  /** Identifies the module's bytes. */
  readonly version: string;
  readonly #memoryPagesMin: number;
  readonly #learning: LearningModule;
  /** One instance for new runs and one for the snapshot, so that neither waits for the other's memory to be reset. */
  readonly #instances = new Map<ToolState | undefined, ToolInstance>();
  /** The memory dropped since the last `tidy`: written files and oversized instances. */
  #droppedBytes = 0;

  /** @throws SandboxError when the repository's parts are of another version. */
  constructor(installation: Installation, cache: DiskCache, options: LlvmOptions = {}) {
    const counted = countedVersion(installation.llvmHash);
    const calls = options.calls ?? prebuiltCalls(counted);
    if (calls === undefined)
      throw new SandboxError("DIKAST_SANDBOX_COMPILER", "the compiler is not the one that dikast was made for");
    this.version = createSha256()
      .update(JSON.stringify([counted, calls]))
      .digest("hex");
    const entry = cache.readOrMakeQuickly(`clang-module-${this.version.slice(0, 32)}`, () =>
      rewrittenModule(installation, calls, cache),
    );
    this.#memoryPagesMin = new DataView(entry.buffer, entry.byteOffset).getUint32(0);
    const saving = { keptAfter: KEPT_AFTER, lookAgainMs: LOOK_AGAIN_MS };
    const learning = { cache, kind: "clang-code", wireHash: this.version, ...saving };
    this.#learning = new LearningModule(entry.subarray(PAGES_BYTES), learning, options.module);
    // The engine has its own copy. Ours are freed by the first `tidy`.
    this.#droppedBytes = 3 * entry.length;
  }

  /** Shared with other workers of the process by passing it to them: they share its machine code. */
  get module(): WebAssembly.Module {
    return this.#learning.module;
  }

  /** The number of compilations that have trained the machine code, in this process and earlier ones. */
  get compiles(): number {
    return this.#learning.uses;
  }

  /**
   * Call this after each compile, when no job is waiting. It saves the machine code for later processes while that
   * still improves, and resets the memories for the next runs.
   */
  tidy(): void {
    this.#learning.learn(this.#instances.values().next().value?.instance);
    for (const [origin, used] of this.#instances) {
      const instance = this.#ready(origin);
      instance.reset();
      if (instance === used) continue;
      this.#droppedBytes += used.pages * PAGE_BYTES;
      instance.touch();
    }
    dropMemory(this.#droppedBytes);
    this.#droppedBytes = 0;
  }

  /** @param args the tool's name first, as the LLVM multi-call binary expects. */
  run(args: readonly string[], files: FileTree, limits: ToolLimits): ToolOutcome {
    const instance = this.#ready(undefined);
    return this.#finish(instance, systemInterface(args, files, instance.memory, limits.logBytesMax), files, limits);
  }

  /**
   * Continues from the snapshot, which finds its input in `files`. The work before the snapshot counts only against the
   * memory limit.
   */
  resume(
    { state, outputDescriptor }: CompilerSnapshot,
    files: FileTree,
    output: FileNode,
    limits: ToolLimits,
  ): ToolOutcome {
    const instance = this.#ready(state);
    const opened = new Map([[outputDescriptor, output]]);
    const system = systemInterface([], files, instance.memory, limits.logBytesMax, opened);
    return this.#finish(instance, system, files, limits);
  }

  /** @throws SandboxError if the run does not reach its input, or prints anything before that. */
  pause(opening: Opening): CompilerSnapshot {
    // Its memory is larger than other runs need.
    const instance = new ToolInstance(this.module, this.#memoryPagesMin);
    const { system, outcome } = this.#open(instance, opening, () => instance.pause());
    const outputDescriptor = system.descriptorOf(opening.output);
    if (outputDescriptor === undefined || outcome.end.type !== "exited" || outcome.log.length > 0) {
      const log = new TextDecoder().decode(outcome.log.subarray(0, 2000));
      throw new SandboxError("DIKAST_SANDBOX_COMPILER", `cannot pause the compiler: ${outcome.end.type}: ${log}`);
    }
    this.#droppedBytes += instance.pages * PAGE_BYTES;
    return { state: instance.state(), outputDescriptor };
  }

  /** The calls that are open when the run opens its input. */
  callsAt(opening: Opening): readonly OpenCall[] {
    let calls: readonly OpenCall[] | undefined;
    this.#open(this.#ready(undefined), opening, () => (calls ??= openCalls()));
    return calls ?? [];
  }

  #open(
    instance: ToolInstance,
    { args, files, input }: Opening,
    onOpened: () => void,
  ): { readonly system: SystemInterface; readonly outcome: ToolOutcome } {
    const system = systemInterface(args, files, instance.memory, NO_LIMITS.logBytesMax);
    const open = (...operands: never[]): number => {
      const error = system.imports["path_open"]?.(...operands) ?? 0;
      if (system.descriptorOf(input) !== undefined) onOpened();
      return error;
    };
    const watched = { ...system, imports: { ...system.imports, path_open: open } };
    return { system, outcome: this.#finish(instance, watched, files, NO_LIMITS) };
  }

  #finish(instance: ToolInstance, system: SystemInterface, files: FileTree, limits: ToolLimits): ToolOutcome {
    const writtenBefore = files.writtenBytes;
    let end: ToolEnd = { type: "exited", code: 0 };
    instance.reserve(limits === NO_LIMITS ? RESERVED_PAGES.own : RESERVED_PAGES.submission);
    try {
      instance.run(system, limits.stepsMax, limits.memoryPagesMax);
    } catch (error) {
      // The engine's stack size differs between machines, so overflowing it says nothing about the source.
      const isTrap = error instanceof WebAssembly.RuntimeError;
      if (error instanceof ToolExit) end = { type: "exited", code: error.code };
      else if (!isTrap) throw error;
      else if (instance.stepsLeft < 0n) end = { type: "steps-exceeded" };
      else end = { type: OUT_OF_MEMORY.test(Buffer.from(system.log()).toString()) ? "memory-exceeded" : "crashed" };
    }
    this.#droppedBytes += files.writtenBytes - writtenBefore;
    return { end, log: system.log(), steps: limits.stepsMax - instance.stepsLeft, memoryPages: instance.pages };
  }

  #ready(origin: ToolState | undefined): ToolInstance {
    const kept = this.#instances.get(origin);
    if (kept?.isWorthKeeping === true) return kept;
    const made = new ToolInstance(this.module, this.#memoryPagesMin, origin);
    this.#instances.set(origin, made);
    return made;
  }
}
