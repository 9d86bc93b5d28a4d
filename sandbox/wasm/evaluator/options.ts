/** Options of the embedded sandbox and what they default to. */
import { homedir, availableParallelism } from "node:os";
import { join, resolve } from "node:path";
import type { Language } from "../../../protocol/model/language.ts";
import { usualStackMib } from "../../../system/platform/index.ts";
import type { EvaluatorOptions } from "./evaluator.ts";

export interface WasmSandboxOptions {
  /** Programs that run at the same time; default: one per core, less one that is left to the rest of the machine. */
  readonly workers?: number;
  /** Compilations at the same time; clang takes 0.7 GB. Default 1. */
  readonly compileWorkers?: number;
  /** Where prepared compilers and runtimes are kept. Default `$XDG_CACHE_HOME/dikast`, else `~/.cache/dikast`. */
  readonly cacheDirectory?: string;
  /** A worker that grows beyond this is killed, and the judge abstains from its job. Default 4096. */
  readonly residentMibMax?: number;
  /** Run processes start with the first job that needs them instead of at once. Default false. */
  readonly lazy?: boolean;
  /** If the processes take longer than this to start, the sandbox is returned, and its first job waits for them. */
  readonly startWaitMs?: number;
  /** Expects only a few dozen compilations, and skips the warming up that pays off after more. Default false. */
  readonly shortLived?: boolean;
  /** The files of language packs to judge with. */
  readonly packs?: readonly string[];
  /** Starts loading this language's compiler at once. */
  readonly preload?: Language;
  /** Runs at low priority, so that the machine's owner is not slowed down. Default false. */
  readonly lowPriority?: boolean;
  /**
   * All processes are ended after this long without work, and start again with the next job. By default that happens
   * only while memory is short or no work is expected (`idle-memory.ts`).
   */
  readonly releaseAfterMs?: number | undefined;
  /** The stack of long-lived threads. A job that needs more is repeated. By default only Windows has a limit. */
  readonly stackMibMax?: number;
}

const RESIDENT_MIB_MAX = 4096;

export function evaluatorOptions(options: WasmSandboxOptions): EvaluatorOptions {
  return {
    workers: options.workers ?? Math.max(1, availableParallelism() - 1),
    compileWorkers: options.compileWorkers ?? 1,
    cacheDirectory: resolve(options.cacheDirectory ?? defaultCacheDirectory()),
    residentMibMax: options.residentMibMax ?? RESIDENT_MIB_MAX,
    lazy: options.lazy === true,
    shortLived: options.shortLived === true,
    lowPriority: options.lowPriority === true,
    releaseAfterMs: options.releaseAfterMs,
    stackMibMax: options.stackMibMax ?? usualStackMib(),
  };
}

export function defaultCacheDirectory(): string {
  const base = process.env["XDG_CACHE_HOME"] ?? "";
  return join(base === "" ? join(homedir(), ".cache") : base, "dikast", "sandbox");
}
