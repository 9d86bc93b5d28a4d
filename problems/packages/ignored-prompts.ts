/** `ignore_prompts` for those who run a program before the contest can be read, or with only one of its packages. */
import { basename, dirname, resolve } from "node:path";
import { isFile } from "../../system/files/index.ts";
import { readContestFile } from "./contest-files.ts";
import { readContestYaml } from "./contest-yaml/index.ts";
import { ContestError, type Fail } from "./errors.ts";
import type { ProblemPackage } from "./model.ts";

const badValue: Fail = (message, position) => {
  throw new ContestError("DIKAST_CONTEST_BAD_VALUE", message, position);
};

/** False if the folder has no valid contest.yaml. Reading the contest reports that. */
export async function contestIgnoresPrompts(folder: string): Promise<boolean> {
  try {
    const file = await readContestFile(folder, "contest", () => {});
    return file !== undefined && readContestYaml(file.text, file.file, badValue, () => {}).settings.ignorePrompts;
  } catch (error) {
    const isUnreadable = ["ENOENT", "EACCES", "EPERM"].includes((error as NodeJS.ErrnoException).code ?? "");
    if (error instanceof ContestError || isUnreadable) return false;
    throw error;
  }
}

/** Asks the contest in whose folder the package lies. */
export async function packageIgnoresPrompts(directory: string): Promise<boolean> {
  const parent = dirname(resolve(directory));
  const isNested = basename(parent) === "problems" && !(await isFile(resolve(parent, "contest.yaml")));
  return await contestIgnoresPrompts(isNested ? dirname(parent) : parent);
}

export async function withContestPrompts(read: ProblemPackage): Promise<ProblemPackage> {
  const ignoresPrompts = await packageIgnoresPrompts(read.directory);
  return ignoresPrompts ? { ...read, problem: { ...read.problem, ignoresPrompts, endsWithInput: true } } : read;
}
