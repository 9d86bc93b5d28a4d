/**
 * Compiles a source in a run of clang that is under way: it has read the precompiled header, has instantiated the templates that most
 * programs use, and was paused as it opened the source. The paused run is the same on every machine.
 *
 * It serves only sources that compile at once. All others take the usual way, which also words their errors.
 */
import { createHash } from "node:crypto";
import type { SourceFile } from "../../sandbox.ts";
import type { DiskCache } from "../interpreter/disk-cache.ts";
import { type DirectoryNode, fileAt, RunFiles } from "./filesystem.ts";
import { compileAhead } from "./flags.ts";
import { HEAD_START_SOURCE, MAIN, UNIT } from "./head-start-source.ts";
import type { Llvm, Opening } from "./llvm.ts";
import { decodePausedRun, encodePausedRun, type PausedRun } from "./paused-run.ts";
import { packaged } from "./prebuilt.ts";
import { BUILD, KIT, type Session } from "./session.ts";
import { latin1 } from "./sources.ts";
import { HEADER_FILE } from "./sysroot.ts";

export const PAUSED_RUN_FILE = "paused-run";

const PROLOGUE = "ahead-prologue.h";
const OBJECT = `/${BUILD}/ahead.o`;
const ARGS = compileAhead(`/kit/${MAIN}`, OBJECT, KIT.header);
const OBJECT_BYTES_MAX = 65_536;
/** The paused run has 100 MiB; a compile with a lower limit than this would have too little left. */
const MEMORY_MIB_MIN = 256;

/**
 * Words by which a source can tell that it is included, or can change what templates of the library mean after they were instantiated:
 * overloads in `std` and partial specializations. (Explicit specializations that come too late are errors.)
 */
const UNFIT =
  /__INCLUDE_LEVEL__|__BASE_FILE__|\bnamespace(?<!\busing\s{1,9}namespace)\s{1,99}std\b|\b(?:struct|class)\s{1,99}[\w:]{1,99}\s{0,99}</;
/** Names that `#line` takes as they are. */
const PLAIN_NAME = /^[^"\p{Cc}]+$/u;
const BYTE_ORDER_MARK = /^\xEF\xBB\xBF/;
const INCLUDED = `In file included from /kit/${MAIN}:${HEAD_START_SOURCE.split("\n").length - 1}:\n`;
const OWN_FILES = /\/(?:kit|build)\/ahead/;

/** For the judge profile. */
export const HEAD_START_PARTS = JSON.stringify([ARGS, HEAD_START_SOURCE, UNFIT.source, MEMORY_MIB_MIN]);

export interface Trees {
  readonly usr: DirectoryNode;
  /** As `sysroot` makes it. */
  readonly kit: DirectoryNode;
}

/** The run up to the source. */
export function openingOf({ usr, kit }: Trees): Opening {
  const files = new RunFiles({ usr, kit }, OBJECT_BYTES_MAX);
  const build = files.directory(BUILD, true);
  return { args: ARGS, files, input: files.createFile(build, UNIT), output: files.createFile(build, "ahead.o") };
}

/**
 * The paused run as it is kept, and what it was made of. Takes seconds when neither the package nor the cache has it.
 * @param profile names headers and flags.
 */
export function storedPausedRun(
  llvm: Llvm,
  trees: Trees,
  cache: DiskCache,
  profile: string,
): { readonly madeOf: string; readonly bytes: Uint8Array } {
  const opening = openingOf(trees);
  // clang remembers files by their inodes.
  const madeOf = JSON.stringify([llvm.version, profile, HEAD_START_PARTS, trees.usr.inode, trees.kit.inode]);
  const key = `clang-paused-${createHash("sha256").update(madeOf).digest("hex").slice(0, 32)}`;
  const make = (): Uint8Array => encodePausedRun(llvm.pause(opening), headerOf(trees));
  return { madeOf, bytes: packaged(PAUSED_RUN_FILE, madeOf, cache) ?? cache.readOrMake(key, make) };
}

export function pausedRunOf(llvm: Llvm, trees: Trees, cache: DiskCache, profile: string): PausedRun {
  return decodePausedRun(storedPausedRun(llvm, trees, cache, profile).bytes, headerOf(trees));
}

const headerOf = ({ kit }: Trees): Uint8Array => fileAt(kit, HEADER_FILE) ?? new Uint8Array(0);

/**
 * Makes the object of a program's only file.
 * @param prologue comes before its first line.
 * @returns the compiler's warnings; undefined when the source has to take the usual way.
 */
export function compileWithHeadStart(
  session: Session,
  { name, bytes }: SourceFile,
  prologue: string,
): Uint8Array | undefined {
  const source = latin1(bytes).replace(BYTE_ORDER_MARK, "");
  if (session.memoryMiB < MEMORY_MIB_MIN || !PLAIN_NAME.test(name) || UNFIT.test(source)) return undefined;
  const { files, build } = session;
  const before = `${prologue === "" ? "" : `#include "${PROLOGUE}"\n`}#line 1 "${name}"\n`;
  files.addFile(build, PROLOGUE, Buffer.from(prologue));
  files.addFile(build, UNIT, Buffer.concat([Buffer.from(before), Buffer.from(source, "latin1")]));
  const { ok, log } = session.resume(files.createFile(build, `${name}.o`), withoutInclusion);
  return ok && !OWN_FILES.test(latin1(log)) ? log : undefined;
}

const withoutInclusion = (log: Uint8Array): Uint8Array => Buffer.from(latin1(log).replaceAll(INCLUDED, ""), "latin1");
