/** A contest that was read from its archive and audited, with its problems unpacked for judging. */
import { createReadStream } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { ifMissing } from "../../../system/files/index.ts";
import { type AuditedArchive, auditArchive, problemDirectory } from "../../archive/index.ts";
import type { JudgedSubmission } from "../../../protocol/contest/index.ts";
import { judged } from "../../../protocol/ledger/submission.ts";
import type { Problem } from "../../../protocol/model/index.ts";
import { fastVerifier } from "../../node/identity/index.ts";
import { copyStatement, PROBLEM_FILE, type ProblemKeys } from "../../node/packing/index.ts";
import type { OpenProblem } from "../../node/practice/index.ts";
import { ApiError } from "../client/errors.ts";

export interface ArchivedContest extends AuditedArchive {
  /** The problems whose tests the archive holds and opens, in their last revision. */
  readonly problems: ReadonlyMap<string, OpenProblem>;
  /** What contestants could read of the other problems: the statement and the samples. */
  readonly statements: ReadonlyMap<string, OpenProblem>;
  /** The submissions that count for the scoreboard. */
  readonly counted: readonly JudgedSubmission[];
}

/** The part of it that a set of problem packages has too. */
export type UnpackedProblems = Pick<ArchivedContest, "manifest" | "problems" | "statements" | "materials"> &
  Partial<Pick<ArchivedContest, "titles">>;

/** Unpacks the archive into `directory`. @throws ApiError if it fails its audit; errors of the disk */
export async function openArchivedContest(
  file: string,
  directory: string,
  keys?: ProblemKeys,
): Promise<ArchivedContest> {
  const result = await auditArchive(createReadStream(file), {
    verifier: fastVerifier,
    directory,
    keys,
    reexecute: "all",
  });
  if (!result.ok) throw new ApiError("DIKAST_ARCHIVE_INVALID", `${file} cannot be opened: ${result.fault.reason}`);
  const { audited } = result;
  const problems = new Map<string, OpenProblem>();
  const statements = new Map<string, OpenProblem>();
  for (const { id } of audited.manifest.problems) {
    const revisions = audited.log.revisions.get(id) ?? [];
    const last = revisions.length;
    let opened = await problemIn(problemDirectory(directory, id, last));
    if (opened !== undefined) {
      const corrected = revisions.findLastIndex(({ sealedBundle }) => sealedBundle !== null) + 1;
      const statement = corrected === 0 ? undefined : await statementIn(problemDirectory(directory, id, corrected));
      if (statement !== undefined && statement.directory !== opened.directory)
        await copyStatement(statement.directory, opened.directory);
      problems.set(id, opened);
      continue;
    }
    // The organizer withheld the keys. The revision that starts the final tests has no statement of its own.
    for (let revision = last; revision >= 0; revision -= 1)
      opened ??= await statementIn(problemDirectory(directory, id, revision));
    if (opened !== undefined) statements.set(id, opened);
  }
  const counted = [...audited.ledger.submissions.values()].filter(({ practice, dismissed }) => !practice && !dismissed);
  return { ...audited, problems, statements, counted: counted.map((each) => judged(each)) };
}

/** What contestants read in a revision. It has a folder of its own if the tests are secret or were kept. */
async function statementIn(revision: string): Promise<OpenProblem | undefined> {
  return (await problemIn(`${revision}.statement`)) ?? (await problemIn(revision));
}

export async function problemIn(directory: string): Promise<OpenProblem | undefined> {
  const text = await readFile(path.join(directory, ...PROBLEM_FILE.split("/")), "utf8").catch(ifMissing(undefined));
  return text === undefined ? undefined : { problem: JSON.parse(text) as Problem, directory };
}
