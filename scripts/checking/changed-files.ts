import { spawnSync } from "node:child_process";

/** The files that were edited, added or deleted since the checkout left `base`, whether committed or not. */
export function changedFiles(checkout: string, base: string): string[] {
  const git = (...args: string[]): string[] => {
    const { status, stdout, stderr, error } = spawnSync("git", args, { cwd: checkout, encoding: "utf8" });
    if (status !== 0) throw new RangeError(`Cannot compare with ${base}: ${error?.message ?? stderr.trim()}`);
    return stdout.split("\0").filter((file) => file !== "");
  };
  return [
    ...git("diff", "-z", "--name-only", "--no-renames", "--merge-base", "--end-of-options", base, "--"),
    ...git("ls-files", "-z", "--others", "--exclude-standard"),
  ];
}
