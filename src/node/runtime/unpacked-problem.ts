/** A problem's folder on this node's disk. */
import { readFileSync, statSync } from "node:fs";
import { readdir, stat } from "node:fs/promises";
import path from "node:path";
import type { Checksums } from "../../../sandbox/index.ts";
import type { Problem } from "../../../protocol/model/index.ts";
import { PROBLEM_FILE } from "../packing/index.ts";

const PROBLEM_FILE_BYTES_MAX = 16 * 1024 * 1024;

export interface ProblemOnDisk {
  readonly problem: Problem;
  readonly directory: string;
}

export interface Unpacked extends ProblemOnDisk {
  readonly bytes: number;
  readonly checksums: Checksums;
}

/** Synchronous, like every step between the key and the open problem; see `BundleFiles.chunks`. */
export function readProblem(directory: string, problem: string): Problem {
  const file = path.join(directory, ...PROBLEM_FILE.split("/"));
  if (statSync(file).size > PROBLEM_FILE_BYTES_MAX) throw new Error(`${problem}: its description is too large`);
  return JSON.parse(readFileSync(file, "utf8")) as Problem;
}

export async function bytesBelow(directory: string): Promise<number> {
  let bytes = 0;
  for (const entry of await readdir(directory, { recursive: true, withFileTypes: true }))
    if (entry.isFile()) bytes += (await stat(path.join(entry.parentPath, entry.name))).size;
  return bytes;
}
