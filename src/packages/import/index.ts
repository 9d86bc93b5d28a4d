/**
 * Imports problems from other judges' formats and from plain folders of tests.
 *
 * ```ts
 * const { imported, leftOut } = await importProblems("downloads/round.zip", "my-contest");
 * ```
 *
 * Each format has a reader that returns a `Draft`, and `write.ts` turns every draft into a package.
 */
import { cp, mkdir, mkdtemp, realpath, rm } from "node:fs/promises";
import { basename, join, resolve, sep } from "node:path";
import { replaceFile } from "../../files/index.ts";
import { testsOf } from "../../model/problem.ts";
import { readPackage } from "../package.ts";
import type { ImportedProblem } from "../polygon/index.ts";
import { findProblems, type FoundProblem, ImportError } from "./search.ts";
import { exists } from "./write.ts";

export { Draft, type DraftTest } from "./draft.ts";
export { findProblems, type Found, type FoundProblem, ImportError } from "./search.ts";
export { shortName } from "./short-name.ts";
export { plainTestData, writeDraft } from "./write.ts";

export interface ImportResult {
  readonly imported: readonly (FoundProblem & ImportedProblem)[];
  readonly leftOut: readonly ImportError[];
}

/**
 * Puts every problem of `source` (a folder, a zip or an FPS file) into a new folder below `contest`. The source is not
 * changed, and no existing folder is replaced.
 * @throws ImportError if nothing can be imported.
 */
export async function importProblems(source: string, contest: string): Promise<ImportResult> {
  await mkdir(contest, { recursive: true });
  const work = await realpath(await mkdtemp(join(contest, ".import-")));
  try {
    const found = await findProblems(source, work, basename(resolve(source)));
    const imported: (FoundProblem & ImportedProblem)[] = [];
    const leftOut = [...found.leftOut];
    for (const problem of found.problems) {
      const directory = join(contest, problem.id);
      if (await exists(directory)) {
        const code = problem.format === "polygon" ? "DIKAST_POLYGON_TARGET_EXISTS" : "DIKAST_IMPORT_TARGET_EXISTS";
        leftOut.push(new ImportError(code, `${directory} already exists; move it away, or import into another folder`));
        continue;
      }
      const ready = problem.directory.startsWith(work + sep) ? problem.directory : join(work, problem.id);
      if (ready !== problem.directory) await cp(problem.directory, ready, { recursive: true, verbatimSymlinks: true });
      await replaceFile(ready, directory);
      // `contest check` explains a package that cannot be read.
      const read = await readPackage(directory).catch(() => undefined);
      const counts = {
        tests: read === undefined ? 0 : testsOf(read.problem.root).length,
        submissions: read?.submissions.length ?? 0,
      };
      imported.push({ ...counts, ...problem, directory });
    }
    if (imported.length === 0 && leftOut[0] !== undefined) throw leftOut.at(-1) ?? leftOut[0];
    return { imported, leftOut };
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}
