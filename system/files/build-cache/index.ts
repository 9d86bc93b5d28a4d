/** A checkout's builds of the page, the demo and the commands. Each is kept in `.tools/` until an input changes. */
import { hash, randomUUID } from "node:crypto";
import { mkdir, readdir, rm } from "node:fs/promises";
import path from "node:path";
import { replaceFile, writeAtomic } from "../atomic.ts";
import { exists, statOf } from "../missing.ts";
import { currentBuild, stampOf } from "./current.cjs";

export { stampOf };

/** esbuild reads the first two without listing them. The lock files stand for all of node_modules. */
const COMMON_INPUTS = ["package.json", "tsconfig.json", "package-lock.json", "node_modules/.package-lock.json"];
/** File systems keep change times with a coarse clock. */
const CLOCK_STEP_MS = 20;
/** An open page or a running demo may still load parts of an older build. */
const BUILDS_MAX = 4;
const ID_LENGTH = 16;

/** Returns the folder of an up-to-date build. `build` fills a folder, and returns the files that went into it. */
export async function cachedBuild(
  root: string,
  name: string,
  build: (directory: string) => Promise<readonly string[]>,
): Promise<string> {
  const current = currentBuild(root, name);
  if (current !== undefined) return current;
  const folder = path.join(root, ".tools", name);
  const [partial, startedMs] = [path.join(folder, randomUUID()), Date.now() - CLOCK_STEP_MS];
  try {
    await mkdir(partial, { recursive: true });
    const inputs = [
      ...(await build(partial)).filter((file) => !file.includes("node_modules/")),
      ...COMMON_INPUTS,
    ].sort();
    const found = stampOf(root, inputs);
    const times = await Promise.all(inputs.map(async (file) => await changedMs(root, file)));
    // A file that was saved meanwhile may have been read before that, so such a build is used only once.
    const stamp = times.some((ms) => ms > startedMs && ms < Date.now() + CLOCK_STEP_MS) ? partial : found;
    const id = hash("sha256", stamp).slice(0, ID_LENGTH);
    await replaceFile(partial, path.join(folder, id)).catch(async (error: unknown) => {
      // Another process may have built the same sources first.
      if (!(await exists(path.join(folder, id)))) throw error;
    });
    await writeAtomic(path.join(folder, "current.json"), JSON.stringify({ id, inputs, stamp }));
    const others = (await readdir(folder)).filter((each) => each.length === ID_LENGTH && each !== id);
    const aged = await Promise.all(others.map(async (each) => ({ each, ms: await changedMs(folder, each) })));
    for (const { each } of aged.sort((a, b) => b.ms - a.ms).slice(BUILDS_MAX - 1))
      await rm(path.join(folder, each), { recursive: true, force: true });
    return path.join(folder, id);
  } finally {
    await rm(partial, { recursive: true, force: true });
  }
}

async function changedMs(folder: string, file: string): Promise<number> {
  return (await statOf(path.resolve(folder, file)))?.ctimeMs ?? 0;
}
