/** The sources of a release, from the Git history. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, symlinkSync } from "node:fs";
import path from "node:path";
import { SHIPPED_FOLDERS } from "../../scripts/sources.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");

export function skipWithout(commit) {
  const isKnown = spawnSync("git", ["cat-file", "-e", `${commit}^{commit}`], { cwd: ROOT }).status === 0;
  return isKnown ? false : `the Git history lacks ${commit}`;
}

/** Returns the release's program. */
export function unpackRelease(commit, directory) {
  mkdirSync(directory);
  const names = [...SHIPPED_FOLDERS, "package.json", "compat"];
  execFileSync("git", ["archive", "--output", path.join(directory, "sources.tar"), commit, ...names], { cwd: ROOT });
  execFileSync("tar", ["-xf", "sources.tar"], { cwd: directory });
  symlinkSync(path.join(ROOT, "node_modules"), path.join(directory, "node_modules"), "junction");
  return path.join(directory, "bin", "main.ts");
}
