/**
 * The C and C++ toolchains, which share one clang that is itself compiled to WebAssembly.
 *
 * Three things make it fast: a *precompiled header* of the C++ library, a *snapshot* of clang's memory after it has
 * read that header, and *warming*, which compiles samples so that V8 optimizes the compiler. The *sysroot* is the tree
 * of headers and libraries that clang sees. A toolchain's `parts` are the hashes and versions of everything that can
 * change a verdict. They enter the judge profile, which judges must share to compare their results.
 */
import type { CompileLimits, CompileOutcome, Toolchain } from "../../engine.ts";
import type { SourceFile } from "../../sandbox.ts";
import { DiskCache } from "../interpreter/disk-cache.ts";
import { compile } from "./compilation.ts";
import {
  compileC,
  compileCpp,
  CPP_STANDARD,
  CPP_STANDARDS_OLDER,
  EVALUATION_STEPS_MANY,
  EVALUATION_STEPS_MORE,
  link,
  NULL_BYTES,
  OVERDRAFT_MAX,
  precompileHeader,
} from "./flags.ts";
import { type Installation, openInstallation } from "./installation.ts";
import { fixedPrices } from "./fixed-prices.ts";
import { EXTENSION_PARTS } from "./gnu-extensions.ts";
import { COUNTING_VERSION } from "./instrument.ts";
import { SNAPSHOT_PARTS, snapshotOf } from "./snapshot.ts";
import { HEADER_FILE, RUNTIME_PARTS, sysroot } from "./sysroot.ts";
import { Llvm } from "./llvm.ts";
import { LP64_PARTS } from "./lp64.ts";
import type { CompilerSnapshot } from "./snapshot-format.ts";
import { packaged, prebuiltRuntime } from "./prebuilt.ts";
import { PLAN_VERSION } from "./plan.ts";
import { SAMPLES } from "./samples.ts";
import { KIT, type Prepared, STEPS_PER_MS } from "./session.ts";
import { createSha256, later } from "../host/index.ts";

export interface ClangOptions {
  /** Holds the precompiled header, the snapshot and V8's machine code (about 150 MB). Processes share it. */
  readonly cacheDirectory: string;
  /** The `compilerModule()` of an earlier worker, which lets this one start warm. */
  readonly module?: WebAssembly.Module | undefined;
  /** Only reports errors, and builds no programs. */
  readonly onlyChecks?: boolean;
}

export interface ClangToolchain {
  readonly c: Toolchain;
  readonly cpp: Toolchain;
  /**
   * The compiled module, for the worker that replaces this one: `postMessage` shares its machine code. It is loaded if
   * necessary.
   */
  compilerModule(): WebAssembly.Module;
}

/** Hashes the installation, unless its hash is cached (0.3 s). Nothing is compiled until `warm` or `compile`. */
export function createClangToolchain(options: ClangOptions): ClangToolchain {
  const cache = new DiskCache(options.cacheDirectory);
  const installation = openInstallation(cache);
  const parts = partsOf(installation);
  let llvm: Llvm | undefined;
  let prepared: Prepared | undefined;

  const loadLlvm = (): Llvm => (llvm ??= new Llvm(installation, cache, { module: options.module }));

  /** Sets up the compiler on first use. The snapshot is made only when a compilation asks for it. */
  const prepare = (): Prepared => {
    const profile = madeUnder(installation);
    const { usr, runtime, extensions } = installation;
    const kit = sysroot({
      runtime,
      usr,
      llvm: loadLlvm,
      cache,
      profile,
      prebuilt: prebuiltParts(installation, cache),
    });

    let cachedSnapshot: CompilerSnapshot | undefined;
    const snapshot = (): CompilerSnapshot => (cachedSnapshot ??= snapshotOf(loadLlvm(), { usr, kit }, cache, profile));
    return { kit, llvm: loadLlvm(), usr, extensions, snapshot, onlyChecks: options.onlyChecks === true };
  };

  const loadCompiler = (): Prepared => (prepared ??= prepare());

  /** Compiles one sample, and returns whether more warming is useful. */
  const warmPart = (language: "c" | "cpp", step: number): boolean => {
    const compiler = loadCompiler();
    const samples = SAMPLES[language];
    // A compiler that has done this many compilations before the first step needs no further samples.
    const isWarmAlready = step === 0 && compiler.llvm.compiles >= samples.length;
    const source = samples[step];
    if (source === undefined) return false;
    compile(compiler, language, [source], { timeMs: 60_000, memoryMiB: 1024 });
    compiler.llvm.tidy();
    return !isWarmAlready && step + 1 < samples.length;
  };

  const toolchain = (language: "c" | "cpp"): Toolchain => ({
    language,
    parts,
    async compile(
      sources: readonly SourceFile[],
      limits: CompileLimits,
      signal?: AbortSignal,
    ): Promise<CompileOutcome> {
      signal?.throwIfAborted();
      const outcome = compile(loadCompiler(), language, sources, limits);

      // The compiler cleans up after the outcome is returned, so that no job waits for that.
      later(() => loadLlvm().tidy());
      return outcome;
    },
    async warm(): Promise<void> {
      for (let step = 0; warmPart(language, step); step += 1);
    },
    warmPart: async (step) => warmPart(language, step),
  });
  return {
    c: toolchain("c"),
    cpp: toolchain("cpp"),
    compilerModule: () => loadLlvm().module,
  };
}

/** The runtime's objects and the precompiled header, as far as the installation ships them in the right version. */
export function prebuiltParts(installation: Installation, cache: DiskCache): ReadonlyMap<string, Uint8Array> {
  const header = packaged(HEADER_FILE, madeUnder(installation), cache);
  const objects = prebuiltRuntime(runtimeVersion(installation));
  return header === undefined ? objects : new Map([...objects, [HEADER_FILE, header]]);
}

/** It goes up whenever other accesses would be guarded against null (`runner/safe-accesses.ts`). */
const CRASH_VERSION = 1;
/** It goes up whenever memory would be counted differently (`runner/used-memory.ts`). */
const MEMORY_VERSION = 1;

function partsOf(installation: Installation): Readonly<Record<string, string>> {
  return {
    ...outputParts(installation),
    "clang.runtime": sha256([installation.runtimeHash, RUNTIME_PARTS, KIT]),
    "clang.linking": sha256(
      link({ objects: ["unit.o"], runtime: ["runtime.o"], faster: KIT.faster, cpp: true }, "program.wasm"),
    ),
    "clang.crashes": `${CRASH_VERSION} ${NULL_BYTES} ${OVERDRAFT_MAX}`,
    "clang.memory": String(MEMORY_VERSION),
    "clang.plan": String(PLAN_VERSION),
    "clang.extensions": sha256([installation.extensionsHash, EXTENSION_PARTS]),
    "clang.prices": sha256(fixedPrices()),
    "clang.evaluationSteps": String(EVALUATION_STEPS_MORE),
    "clang.stepsPerMs": String(STEPS_PER_MS),
    "clang.counting": String(COUNTING_VERSION),
    "clang.snapshot": sha256(SNAPSHOT_PARTS),
    "clang.lp64": sha256(LP64_PARTS),
  };
}

/**
 * The version of the precompiled header and of the runtime's objects. It covers what decides the compiler's output, but
 * not how its time is counted.
 */
export function madeUnder(installation: Installation): string {
  return JSON.stringify(outputParts(installation));
}

export function runtimeVersion(installation: Installation): string {
  return JSON.stringify([madeUnder(installation), installation.runtimeHash, RUNTIME_PARTS]);
}

const sha256 = (value: unknown): string => createSha256().update(JSON.stringify(value)).digest("hex");

/** The parts that decide what the compiler puts out. The flags are hashed for made-up files, with every option. */
function outputParts(installation: Installation): Readonly<Record<string, string>> {
  const flags = [
    compileC("unit.c", "unit.o", { jumps: true, vectors: true }),
    compileCpp("unit.cc", "unit.o", { standard: CPP_STANDARD, precompiled: "header", catches: false }),
    compileCpp("unit.cc", "unit.o", {
      standard: CPP_STANDARDS_OLDER.join(),
      catches: true,
      jumps: true,
      evaluationSteps: EVALUATION_STEPS_MANY,
      vectors: true,
    }),
    precompileHeader("header", "header.pch"),
  ];
  return {
    "clang.compiler": installation.llvmHash,
    "clang.resources": installation.resourcesHash,
    "clang.headers": installation.headersHash,
    "clang.flags": sha256(flags),
  };
}
