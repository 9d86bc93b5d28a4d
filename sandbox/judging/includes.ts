/** Graders: the files of a package's `include/` folder, which are compiled or run together with a submission. */
import { constantsInFile } from "../../protocol/model/constants.ts";
import { LANGUAGE_TABLE } from "../../protocol/model/language-table.ts";
import type { JudgeTask, SourceFile } from "../sandbox.ts";
import { readPackageFile } from "./files.ts";

/**
 * The submission's files and the included ones, with the entry point first. An included file replaces a submitted one
 * of the same name, and the files of the submission's language replace those of `default`.
 */
export async function withIncludes(task: JudgeTask): Promise<readonly SourceFile[]> {
  const { includes = [], constants } = task.problem;
  const sets = ["default", task.language].flatMap((wanted) => includes.filter(({ language }) => language === wanted));
  const submissionName = sets.findLast((set) => set.submissionName !== undefined)?.submissionName;
  const submitted = task.sources.map((source, index) =>
    index === 0 && submissionName !== undefined ? { ...source, name: submissionName } : source,
  );
  const sources = new Map(submitted.map((source) => [source.name, source]));
  const included = new Set<string>();
  for (const file of sets.flatMap((set) => set.files)) {
    const name = file.slice(file.lastIndexOf("/") + 1);
    const bytes = await readPackageFile(task.packageDirectory, file, task.checksums);
    sources.set(name, { name, bytes: constantsInFile(bytes, constants) });
    included.add(name);
  }
  const named = sets.flatMap(({ entryPoint }) => entryPoint ?? []).reverse();
  const entryPoint = [...named, ...LANGUAGE_TABLE[task.language].entryPoints].find((name) => included.has(name));
  const files = [...sources.values()];
  return [...files.filter(({ name }) => name === entryPoint), ...files.filter(({ name }) => name !== entryPoint)];
}
