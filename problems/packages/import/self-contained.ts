/** A package leaves its contest's folder behind, so it takes along the macros, files and statement that are there. */
import assert from "node:assert/strict";
import { cp, lstat, mkdir, readFile, realpath, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join, sep } from "node:path";
import { statementFiles } from "../../../protocol/model/statement-files.ts";
import { ifMissing } from "../../../system/files/index.ts";
import { STATEMENT_BYTES_MAX } from "../bounds.ts";
import { isHandedOut } from "../handed-out.ts";
import { withContestMacros } from "../preambles.ts";
import type { PackageTree } from "../tree.ts";
import type { Draft } from "./draft.ts";
import { bytesOf } from "./write.ts";

/** Returns the package's folder, which is a copy if it gets anything from its contest or from `additions`. */
export async function selfContained(
  tree: PackageTree,
  additions: Draft,
  newFolder: () => Promise<string>,
): Promise<string> {
  const changes = new Map(additions.files);
  // Scanning has noted each link that leaves the package, and has refused those that leave the contest.
  for (const { file } of tree.ignored.filter((each) => isHandedOut(each.file)))
    for (const path of tree.has(file) ? [file] : tree.below(file).map((entry) => entry.path))
      changes.set(path, await readFile(join(tree.directory, path)));
  for (const { path, type } of statementFiles(tree.below("").map((entry) => entry.path))) {
    if (tree.sizeOf(path) > STATEMENT_BYTES_MAX) continue;
    const bytes = await tree.read(path, STATEMENT_BYTES_MAX);
    const complete = await withContestMacros(bytes, type, additions.home ?? tree.directory);
    if (complete !== bytes) changes.set(path, complete);
  }
  if (changes.size === 0) return tree.directory;
  const copy = join(await newFolder(), basename(tree.directory));
  await cp(tree.directory, copy, { recursive: true, verbatimSymlinks: true });
  for (const [path, content] of changes) {
    const file = join(copy, path);
    await removeLinksOut(copy, path);
    await mkdir(dirname(file), { recursive: true });
    assert.ok(((await realpath(dirname(file))) + sep).startsWith(copy + sep), "the source must not change");
    await rm(file, { force: true });
    await writeFile(file, await bytesOf(content));
  }
  return copy;
}

/** Removes each folder on the way to `path` that is a link out of the copy. */
async function removeLinksOut(copy: string, path: string): Promise<void> {
  let folder = copy;
  for (const name of path.split("/").slice(0, -1)) {
    folder = join(folder, name);
    if ((await lstat(folder).catch(ifMissing(undefined)))?.isSymbolicLink() !== true) continue;
    if (!(await realpath(folder).catch(ifMissing(""))).startsWith(copy + sep)) await rm(folder);
  }
}
