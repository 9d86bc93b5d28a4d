/** Reads the description of a packed problem. */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import path from "node:path";
import type { Problem } from "../../../protocol/model/index.ts";
import { openSealed, PROBLEM_FILE } from "../packing/index.ts";

/** The bundle is opened for a moment in `parent`. @throws BundleError */
export async function readSealedProblem(
  bundle: AsyncIterable<Uint8Array>,
  key: Uint8Array,
  parent: string,
): Promise<Problem> {
  const work = await mkdtemp(path.join(parent, ".checked-"));
  try {
    const folder = path.join(work, "problem");
    await openSealed(bundle, key, folder);
    return JSON.parse(await readFile(path.join(folder, PROBLEM_FILE), "utf8")) as Problem;
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}
