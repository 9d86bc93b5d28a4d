/** Adds a folder or a zip of problems to the bank, in any format that can be imported. */
import { cp, mkdtemp, realpath } from "node:fs/promises";
import path from "node:path";
import { findProblems, type FoundProblem, type SearchOptions } from "../../problems/packages/import/index.ts";
import { FILE_ERRORS, isError } from "../../system/errors/index.ts";
import type { BankImport } from "../api/views/index.ts";
import { editBank, placePackages, type ReadyPackage, summaryIn, withWorkFolder } from "../classroom/bank/index.ts";

/** Others can edit the bank between two batches, and an interruption keeps those that are done. */
const BATCH_SIZE = 100;
const UNUSED_SHOWN_MAX = 50;

export interface BankImportOptions extends SearchOptions {
  /** The source is an upload, so its packages can be moved. */
  readonly isUpload?: boolean;
}

/** A problem that cannot be judged is left out, and stops no other. @throws ImportError if none can be read */
export async function addToBank(root: string, source: string, options: BankImportOptions = {}): Promise<BankImport> {
  const { isUpload = false, ...search } = options;
  return await withWorkFolder(root, async (work) => {
    const name = isUpload ? "problem" : path.basename(path.resolve(source));
    const found = await findProblems(source, work, name, { ...search, keepsNamesakes: true });
    const leftOut = found.leftOut.map(({ message }) => message);
    const titles = { added: [] as string[], updated: [] as string[], unchanged: [] as string[] };
    const converted = `${await realpath(work)}${path.sep}`;
    for (let first = 0; first < found.problems.length; first += BATCH_SIZE) {
      const ready: ReadyPackage[] = [];
      for (const problem of found.problems.slice(first, first + BATCH_SIZE)) {
        const result = await prepare(problem, isUpload || problem.directory.startsWith(converted) ? undefined : work);
        if (typeof result === "string") leftOut.push(`${problem.source}: ${result}`);
        else ready.push(result);
      }
      const placed = await editBank(root, async (bank) => await placePackages(root, bank, ready, true));
      for (const [index, { outcome }] of placed.entries()) titles[outcome].push(ready[index]?.summary.name ?? "");
    }
    const more = found.unused.length - UNUSED_SHOWN_MAX;
    const unused = [...found.unused.slice(0, UNUSED_SHOWN_MAX), ...(more > 0 ? [`${more} more`] : [])];
    return { ...titles, leftOut, unused };
  });
}

/** Copies the package into `work` if that is given. Returns the reason if it cannot be used. */
async function prepare(problem: FoundProblem, work: string | undefined): Promise<ReadyPackage | string> {
  try {
    // If the package cannot be read, the reader's error says more than the import's.
    const summary = await summaryIn(problem.directory);
    if (problem.errors.length > 0) return problem.errors.join("; ");
    if (work === undefined) return { directory: problem.directory, summary };
    const directory = path.join(await mkdtemp(path.join(work, "copy-")), problem.id);
    await cp(problem.directory, directory, { recursive: true, verbatimSymlinks: true });
    return { directory, summary };
  } catch (error) {
    if (!isError(error, FILE_ERRORS)) throw error;
    return (error as Error).message;
  }
}
