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
  return referenceSolutionsIn(contest.materials.filter((each) => each.problem === problem));
}

/** Groups one problem's files, which have their paths in its package. */
export function referenceSolutionsIn<File extends { readonly path: string }>(
  materials: readonly File[],
): readonly { readonly solution: Solution; readonly files: readonly (File & { readonly name: string })[] }[] {
  const references = materials.filter((file) => REFERENCE.test(file.path));
  return [...Map.groupBy(references, (file) => REFERENCE.exec(file.path)?.[1] ?? "")].map(([author, all]) => {
    const files = all.map((file) => ({ ...file, name: path.basename(file.path) }));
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

type Figures = Pick<Solution, "scoreMicros" | "costMax"> | undefined;

export function byScoreAndTime(a: Figures, b: Figures): number {
  return (b?.scoreMicros ?? 0) - (a?.scoreMicros ?? 0) || (a?.costMax ?? 0) - (b?.costMax ?? 0);
}

export async function filesOf({ files }: Pick<StoredSolution, "files">): Promise<readonly SourceFile[]> {
  return await Promise.all(files.map(async ({ name, file }) => ({ filename: name, source: await readFile(file) })));
}

export async function editorialFiles(contest: UnpackedProblems, problem: string): Promise<readonly ShownFile[]> {
  const materials = asStatement(contest.materials.filter((each) => each.problem === problem));
  return await Promise.all(
    materials.map(async ({ path: name, file }) => ({ path: name, bytes: await readFile(file) })),
  );
}

/** The editorial's files under the names of a statement, so that the statement renderer shows it. */
export function asStatement<File extends { readonly path: string }>(materials: readonly File[]): readonly File[] {
  return materials
    .filter((file) => file.path.startsWith("solution/"))
    .map((file) => ({
      ...file,
      path: file.path.replace(/^solution\/solution(?=\.)/, "statement/problem").replace(/^solution\//, "statement/"),
    }));
}
