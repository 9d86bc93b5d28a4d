/** Finds what a bundle of 0.7.0 or earlier gives contestants' machines beyond what they need. */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { decompressBundle, readBundleIndex } from "../../../problems/packages/bundle/index.ts";
import type { Problem } from "../../../protocol/model/index.ts";
import type { Exposure } from "../../api/views/index.ts";
import { AUDIENCE_FILE, PROBLEM_FILE } from "./contest-problem.ts";
import { openSealed } from "./packing.ts";
import { opening } from "./sealed-stream.ts";
import type { ProblemPart } from "./secret-parts.ts";

/** Undefined if there is nothing of the kind. @throws BundleError, or errors of the disk */
export async function exposureOf(
  chunks: () => AsyncIterable<Uint8Array>,
  key: Uint8Array,
  audience: ProblemPart["audience"],
): Promise<Pick<Exposure, "unused" | "unredacted"> | undefined> {
  const index = await readBundleIndex(decompressBundle(opening(key)(chunks())));
  if (index.files.some((file) => file.path === AUDIENCE_FILE)) return undefined;
  const { filesFor, scanPackage } = await import("../../../problems/packages/audiences/index.ts");
  const work = await mkdtemp(path.join(tmpdir(), "dikast-bundle-"));
  try {
    const folder = path.join(work, "problem");
    await openSealed(chunks(), key, folder);
    const problem = JSON.parse(await readFile(path.join(folder, PROBLEM_FILE), "utf8")) as Problem;
    const files = await filesFor(await scanPackage(folder), { audience, problem });
    const needed = new Set([PROBLEM_FILE, ...files.map((file) => file.path.normalize("NFC"))]);
    const unused = index.files.map((file) => file.path).filter((file) => !needed.has(file));
    const unredacted = files.filter(({ isRedacted }) => isRedacted).map((file) => file.path);
    if (unused.length + unredacted.length === 0) return undefined;
    return { unused: withTestsLast(unused), unredacted: withTestsLast(unredacted) };
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** An editorial must not be lost among a hundred notes on tests. */
function withTestsLast(files: readonly string[]): string[] {
  return files.toSorted((a, b) => Number(a.startsWith("data/")) - Number(b.startsWith("data/")));
}
