/** The test files behind a promise, and those near a change. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { ROOT } from "./costs.ts";

/** The test files that docs/promises.md names. */
export function promisedTests(): readonly string[] {
  return readFileSync(path.join(ROOT, "docs", "promises.md"), "utf8").match(/test\/[\w./-]+\.test\.ts/g) ?? [];
}

export function uncommittedFiles(): readonly string[] {
  return [...git("diff", "--name-only", "HEAD"), ...git("ls-files", "--others", "--exclude-standard")];
}

/** A copy of the sources without Git has no known changes. */
function git(...args: readonly string[]): readonly string[] {
  const { status, stdout } = spawnSync("git", args, { cwd: ROOT, encoding: "utf8", maxBuffer: 64 * 2 ** 20 });
  return status === 0 ? stdout.split("\n").filter((line) => line !== "") : [];
}

/** `test/` mirrors the sources, but not every file or folder has tests of its own name. Returns a prefix of paths. */
export function nearestTestsOf(source: string, tests: readonly string[]): string | undefined {
  if (source === ".") return undefined;
  const mirrored = path.posix.join("test", source.replace(/\.tsx?$/, ""));
  return tests.some((file) => file.startsWith(mirrored)) ? mirrored : nearestTestsOf(path.posix.dirname(source), tests);
}

/** The nearest of `tests` for each changed source, test or test helper. */
export function testsNear(changed: readonly string[], tests: readonly string[]): readonly string[] {
  const prefixes = [...new Set(changed.flatMap((file) => nearestTestsOf(file.replace(/^test\//, ""), tests) ?? []))];
  return tests.filter((file) => prefixes.some((prefix) => file.startsWith(prefix)));
}
