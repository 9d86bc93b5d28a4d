/** The precompiled header and the runtime's objects, which the toolchain builds once for all compilations. */
import { SandboxError } from "../../sandbox.ts";
import type { DiskCache } from "../interpreter/disk-cache.ts";
import type { DirectoryNode } from "../wasi/index.ts";
import { ALLOCATOR_FILE, asInnerLayer, renamedAllocator } from "./allocator.ts";
import { fileAt, runTree, sharedTree } from "./trees.ts";
import { compileCpp, CPP_STANDARD, type CppMode, EVALUATION_STEPS_MANY, precompileHeader } from "./flags.ts";
import { SNAPSHOT_SOURCE, MAIN } from "./snapshot-source.ts";
import type { Installation } from "./installation.ts";
import { type Llvm, NO_LIMITS } from "./llvm.ts";
import { latin1 } from "./sources.ts";
import { redirectToX87, X87_FUNCTIONS } from "./x87.ts";
import { createSha256 } from "../host/index.ts";

interface RuntimePart extends Pick<CppMode, "vectors"> {
  readonly name: string;
  /** It computes tables at compile time. */
  readonly evaluates?: true;
  /** It throws past frames of its own, so it needs landing pads. */
  readonly catches?: true;
  /** It uses much of the C++ library, so it starts from the precompiled header and gets the program's `long double`. */
  readonly precompiled?: true;
}

const RUNTIME: readonly RuntimePart[] = [
  { name: "exceptions", catches: true },
  { name: "start", catches: true },
  { name: "throw-terminates" },
  { name: "library-throws", precompiled: true },
  { name: "bad-alloc-throws" },
  { name: "main-void" },
  { name: "libc-extras" },
  { name: "random" },
  { name: "output-buffer" },
  { name: "streams", precompiled: true },
  { name: "wide-streams", precompiled: true },
  { name: "library", precompiled: true },
  { name: "text", precompiled: true },
  { name: "x87" },
  { name: "x87-math", evaluates: true },
  { name: "int128" },
  { name: "decimals" },
  { name: "bytes", vectors: true },
  { name: "qsort" },
  { name: "mmap" },
  { name: "wide-results" },
  { name: "clock" },
  { name: "formats" },
  { name: "heap" },
  { name: "small-blocks" },
  { name: "new" },
  { name: "short-bytes", vectors: true },
  { name: "locales" },
  { name: "words", precompiled: true },
  { name: "printing", precompiled: true },
  { name: "complex", precompiled: true },
];

/** What decides the runtime's objects, apart from sources, headers and flags. */
export const RUNTIME_PARTS = JSON.stringify([RUNTIME, X87_FUNCTIONS]);

const HEADER = "/usr/include/dikast/precompiled.h";

export const HEADER_FILE = "stdc++.pch";
/** Objects of the runtime, by file name. */
export const RUNTIME_OBJECTS: readonly string[] = RUNTIME.map(({ name }) => `${name}.o`);

export interface SysrootSources {
  readonly runtime: Installation["runtime"];
  /** Built first, because the order decides the inodes, which precompiled headers record. */
  readonly usr: DirectoryNode;
  readonly llvm: () => Llvm;
  readonly cache: DiskCache;
  /** Names the compiler, the headers and the flags. */
  readonly profile: string;
  /** Files that are already built, by name. */
  readonly prebuilt: ReadonlyMap<string, Uint8Array>;
}

/** @throws SandboxError when the toolchain cannot compile its own parts: a damaged installation. */
export function sysroot({ runtime, usr, llvm, cache, profile, prebuilt }: SysrootSources): DirectoryNode {
  const kit = sharedTree();
  const bytesOf = (name: string, madeOf: readonly (string | Uint8Array)[]): Uint8Array => {
    const hash = createSha256().update(`${profile}\n${name}`);
    for (const part of madeOf) hash.update(part);
    // Each file is a kind of its own, because the cache keeps only a few entries of a kind.
    const key = `clang-${name}-${hash.digest("hex").slice(0, 32)}`;
    return prebuilt.get(name) ?? cache.readOrMake(key, () => make({ runtime, usr }, llvm(), kit.root, name));
  };
  // These two come first, so that their inodes and the snapshot stay the same when the runtime changes.
  kit.addFile(HEADER_FILE, bytesOf(HEADER_FILE, []));
  kit.addFile(MAIN, Buffer.from(SNAPSHOT_SOURCE));
  for (const part of RUNTIME) {
    const source = runtime.get(`${part.name}.cc`) ?? new Uint8Array(0);
    const headers = [...runtime].filter(([name]) => name.endsWith(".h")).map(([, bytes]) => bytes);
    const included = latin1(source).includes('#include "') ? headers : [];
    const name = `${part.name}.o`;
    kit.addFile(name, bytesOf(name, [JSON.stringify([part, X87_FUNCTIONS]), source, ...included]));
  }
  kit.addFile(ALLOCATOR_FILE, renamedAllocator(usr));
  for (const name of ["heap.o", ALLOCATOR_FILE, "bytes.o"])
    kit.addFile(`inner-${name}`, asInnerLayer(fileAt(kit.root, name) ?? new Uint8Array(0)));
  return kit.root;
}

function make(
  { runtime, usr }: Pick<SysrootSources, "runtime" | "usr">,
  llvm: Llvm,
  made: DirectoryNode,
  name: string,
): Uint8Array {
  const files = runTree({ usr, kit: made }, 256 * 1024 * 1024);
  for (const [source, bytes] of runtime) files.addFile(`/runtime/${source}`, bytes);
  const output = `/build/${name}`;
  const part = RUNTIME.find((each) => `${each.name}.o` === name);
  const args =
    part === undefined
      ? precompileHeader(HEADER, output)
      : compileCpp(`/runtime/${part.name}.cc`, output, {
          standard: CPP_STANDARD,
          catches: part.catches === true,
          ...(part.evaluates === true ? { evaluationSteps: EVALUATION_STEPS_MANY } : {}),
          vectors: part.vectors === true,
          ...(part.precompiled === true ? { precompiled: `/kit/${HEADER_FILE}` } : {}),
        });
  const outcome = llvm.run(args, files, NO_LIMITS);
  const bytes = fileAt(files.root, output);
  if (outcome.end.type !== "exited" || outcome.end.code !== 0 || bytes === undefined) {
    const log = new TextDecoder().decode(outcome.log.subarray(0, 2000));
    throw new SandboxError("DIKAST_SANDBOX_COMPILER", `cannot make ${name}: ${outcome.end.type}: ${log}`);
  }
  if (part?.precompiled === true) redirectToX87(bytes);
  return bytes.slice();
}
