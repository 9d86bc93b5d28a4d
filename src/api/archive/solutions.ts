/**
 * What an archive publishes about how a problem is solved: the editorial, reference solutions and accepted submissions.
 */
import { readFile } from "node:fs/promises";
import path from "node:path/posix";
import type { AuditedSubmission } from "../../../sessions/index.ts";
import { languageOfFile, type SourceFile } from "../../../protocol/model/index.ts";
import type { ShownFile } from "../../../problems/packages/shown/index.ts";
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
    .flatMap(({ submission, files }) => {
      const author = contest.log.names.get(submission.submitter) ?? submission.submitter;
      const solution = submission.problem === problem ? solutionOf(submission, author) : undefined;
      return solution === undefined ? [] : [{ solution, files }];
    })
    .toSorted((a, b) => byScoreAndTime(a.solution, b.solution));
  return [...referenceSolutionsOf(contest, problem), ...accepted];
}

/** Undefined unless it was accepted. */
export function solutionOf(
  { id, language, statement, override }: AuditedSubmission,
  author: string,
): Solution | undefined {
  if (statement?.verdict !== "AC" || (override?.verdict ?? "AC") !== "AC") return undefined;
  const { costMax, memoryBytesMax, scoreMicros } = statement;
  return { id, author, isReference: false, language, costMax, memoryBytesMax, scoreMicros };
}

export function byScoreAndTime(a: Solution, b: Solution): number {
  return (b.scoreMicros ?? 0) - (a.scoreMicros ?? 0) || (a.costMax ?? 0) - (b.costMax ?? 0);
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
