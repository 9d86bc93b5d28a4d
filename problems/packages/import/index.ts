/**
 * Imports problems from other judges' formats and from plain folders of tests.
 *
 * ```ts
 * const { imported, leftOut } = await importProblems("downloads/round.zip", "my-contest");
 * ```
 *
 * Each format has a reader that returns a `Draft`, and `write.ts` turns every draft into a package.
 * `accounting.ts` makes sure that a reader ignores no key or file silently.
 */
import { cp, mkdir, mkdtemp, realpath, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join, resolve, sep } from "node:path";
import { exists, replaceFile } from "../../../system/files/index.ts";
import type { ImportedProblem } from "../polygon/index.ts";
import { findProblems, type FoundProblem, ImportError, nothingImported, type SearchOptions } from "./search.ts";
import { contestIgnoresPrompts } from "../ignored-prompts.ts";

export { listed } from "../leftovers.ts";
export { adviceOf } from "./advice.ts";
export { Draft, type DraftTest } from "./draft.ts";
export { findProblems, type Found, type FoundProblem, ImportError, type SearchOptions } from "./search.ts";
export { shortName } from "./short-name.ts";
export { plainTestData, writeDraft } from "./write.ts";

export interface ImportResult {
  readonly imported: readonly (FoundProblem & ImportedProblem)[];
  readonly leftOut: readonly ImportError[];
  /** Files and folders of the source that belong to no problem. */
  readonly unused: readonly string[];
}

/**
 * Puts every problem of `source` (a folder, a zip or an FPS file) into a new folder below `contest`. The source is not
 * changed, and no existing folder is replaced.
 * @throws ImportError if nothing can be imported.
 */
export async function importProblems(
  source: string,
  contest: string,
  { isDryRun = false, ...options }: SearchOptions & { readonly isDryRun?: boolean } = {},
): Promise<ImportResult> {
  if (!isDryRun) await mkdir(contest, { recursive: true });
  const work = await realpath(await mkdtemp(join(isDryRun ? tmpdir() : contest, ".import-")));
  try {
    const generation = options.generation && {
      ...options.generation,
      ignoresPrompts: await contestIgnoresPrompts(contest),
    };
    const found = await findProblems(source, work, basename(resolve(source)), {
      ...options,
      ...(generation && { generation }),
    });
    const imported: (FoundProblem & ImportedProblem)[] = [];
    const leftOut = [...found.leftOut];
    for (const problem of found.problems) {
      const directory = join(contest, problem.id);
      if (await exists(directory)) {
        const code = problem.format === "polygon" ? "DIKAST_POLYGON_TARGET_EXISTS" : "DIKAST_IMPORT_TARGET_EXISTS";
        leftOut.push(new ImportError(code, `${directory} already exists; move it away, or import into another folder`));
        continue;
      }
      if (!isDryRun) await place(problem, directory, work);
      const { tests = 0, samples = 0, solutions = [] } = problem.summary ?? {};
      const counts = { tests: tests + samples, submissions: solutions.reduce((sum, { count }) => sum + count, 0) };
      imported.push({ ...counts, ...problem, directory });
    }
    const failure = imported.length === 0 ? nothingImported(leftOut.toReversed()) : undefined;
    if (failure !== undefined) throw failure;
    return {
      imported,
      leftOut,
      unused: found.contest === undefined ? found.unused : ["contest.yaml", ...found.unused],
    };
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

async function place(problem: FoundProblem, directory: string, work: string): Promise<void> {
  const ready = problem.directory.startsWith(work + sep) ? problem.directory : join(work, problem.id);
  if (ready !== problem.directory) await cp(problem.directory, ready, { recursive: true, verbatimSymlinks: true });
  await replaceFile(ready, directory);
}
