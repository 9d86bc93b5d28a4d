/**
 * What an archive publishes about how a problem is solved: the editorial, reference solutions and accepted submissions.
 */
import { readFile } from "node:fs/promises";
import path from "node:path/posix";
import { languageOfFile, type SourceFile } from "../../model/index.ts";
import type { ShownFile } from "../../packages/shown/index.ts";
import type { ArchivedContest, UnpackedProblems } from "./archived-contest.ts";
import type { Solution } from "./training/index.ts";

interface StoredSolution {
  readonly solution: Solution;
  readonly files: readonly { readonly name: string; readonly file: string }[];
}

const REFERENCE = /^submissions\/accepted\/([^/]+)/;

export function referenceSolutionsOf(contest: UnpackedProblems, problem: string): readonly StoredSolution[] {
  const materials = contest.materials.filter((each) => each.problem === problem && REFERENCE.test(each.path));
  return [...Map.groupBy(materials, (each) => REFERENCE.exec(each.path)?.[1] ?? "")].map(([author, all]) => {
    const files = all.map(({ path: inPackage, file }) => ({ name: path.basename(inPackage), file }));
    const language = files.map(({ name }) => languageOfFile(name)).find((each) => each !== undefined) ?? null;
    const unmeasured = { costMax: null, memoryBytesMax: null, scoreMicros: null };
    return { solution: { id: `reference-${author}`, author, isReference: true, language, ...unmeasured }, files };
  });
}

/** Reference solutions first, then the contestants' by score and running time. */
export function solutionsOf(contest: ArchivedContest, problem: string): readonly StoredSolution[] {
  const accepted = contest.kept
    .flatMap(({ submission: { id, submitter, problem: solved, language, statement, override }, files }) => {
      if (solved !== problem || statement?.verdict !== "AC" || (override?.verdict ?? "AC") !== "AC") return [];
      const { costMax, memoryBytesMax, scoreMicros } = statement;
      const author = contest.log.names.get(submitter) ?? submitter;
      return [{ solution: { id, author, isReference: false, language, costMax, memoryBytesMax, scoreMicros }, files }];
    })
    .toSorted(({ solution: a }, { solution: b }) => b.scoreMicros - a.scoreMicros || a.costMax - b.costMax);
  return [...referenceSolutionsOf(contest, problem), ...accepted];
}

export async function filesOf({ files }: Pick<StoredSolution, "files">): Promise<readonly SourceFile[]> {
  return await Promise.all(files.map(async ({ name, file }) => ({ filename: name, source: await readFile(file) })));
}

/** The editorial's files under the names of a statement, so that the statement renderer shows it. */
export async function editorialFiles(contest: UnpackedProblems, problem: string): Promise<readonly ShownFile[]> {
  const materials = contest.materials.filter((each) => each.problem === problem && each.path.startsWith("solution/"));
  return await Promise.all(
    materials.map(async ({ path: inPackage, file }) => ({
      path: inPackage.replace(/^solution\/solution(?=\.)/, "statement/problem").replace(/^solution\//, "statement/"),
      bytes: await readFile(file),
    })),
  );
}
