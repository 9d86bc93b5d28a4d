/**
 * The organizer's own problems, each listed once: those of the bank, and those that are still only in a draft or in an
 * earlier contest. Such a problem is copied into the bank when she edits it there, or puts it on a practice list.
 */
import { mkdtemp } from "node:fs/promises";
import path from "node:path";
import type { ProblemPackage } from "../../problems/packages/index.ts";
import {
  type Bank,
  copyPackage,
  currentBank,
  editBank,
  type Fingerprint,
  fingerprintOf,
  freeId,
  latestVersions,
  packageFolder,
  placePackages,
  ProblemFinder,
  problemsInFolders,
  readBank,
  type ReadyPackage,
  rereadPackages,
  type Summary,
  summaryIn,
  TestIndex,
  withWorkFolder,
} from "../classroom/bank/index.ts";
import { contestsIn, type KnownContest } from "../node/config/index.ts";
import { unpackHostedProblem } from "../node/organizer/index.ts";
import { SetupError } from "./errors.ts";
import { draftsIn } from "./folders.ts";

export interface PackageSource {
  /** The package's folder. With `unpack` it only identifies the problem, and ends with its id. */
  readonly directory: string;
  /** Writes the package. `to` does not exist yet, and its parent is a work folder. */
  readonly unpack?: (to: string) => Promise<void>;
}

export interface LibraryProblem extends Summary, PackageSource {
  readonly id: string;
  readonly isInBank: boolean;
  /** The names of the drafts that have it. */
  readonly drafts: readonly string[];
}

export interface Shelf {
  readonly bank: Bank;
  /** Sorted by name. */
  readonly problems: readonly LibraryProblem[];
}

/** What was read from the folders outside the bank's index. */
interface Scan {
  /** The ids of the bank's problems whose folders are gone. */
  readonly missing: ReadonlySet<string>;
  readonly inFolders: Awaited<ReturnType<typeof problemsInFolders>>;
  readonly drafted: TestIndex<Fingerprint & { readonly draft: string }>;
  readonly hosted: readonly KnownContest[];
}

const { compare } = new Intl.Collator("en", { numeric: true });

export class Library {
  readonly root: string;
  #scan: Promise<Scan> | undefined;
  #latest: (Shelf & { readonly scan: Scan }) | undefined;

  /** `root` is the data directory. */
  constructor(root: string) {
    this.root = root;
  }

  /** With `isRefining`, the folders are not read again. @throws BankError */
  async read(isRefining = false): Promise<Shelf> {
    if (!isRefining || this.#scan === undefined) this.#scan = scanOf(this.root);
    const scan = await this.#scan;
    const bank = readBank(this.root);
    if (this.#latest?.scan !== scan || this.#latest.bank !== bank)
      this.#latest = { scan, bank, problems: problemsOf(this.root, bank, scan) };
    return this.#latest;
  }

  /** In the order of `ids`. @throws SetupError */
  async find(ids: readonly string[]): Promise<readonly LibraryProblem[]> {
    const all = new Map((await this.read()).problems.map((problem) => [problem.id, problem]));
    return [...new Set(ids)].map((id) => all.get(id) ?? notInLibrary());
  }

  /** Copies into the bank those that are not there yet, and returns the ids that all have there. */
  async keep(ids: readonly string[]): Promise<readonly string[]> {
    const problems = await this.find(ids);
    const outside = problems.filter(({ isInBank }) => !isInBank);
    if (outside.length === 0) return problems.map(({ id }) => id);
    const placed = await withWorkFolder(this.root, async (work) => {
      const ready: ReadyPackage[] = [];
      for (const problem of outside) {
        const directory = path.join(await mkdtemp(path.join(work, "copy-")), path.basename(problem.directory));
        await writePackage(problem, directory);
        ready.push({ directory, summary: await summaryIn(directory) });
      }
      return await editBank(this.root, async (bank) => await placePackages(this.root, bank, ready, false));
    });
    // A folder that was missing may be back.
    this.#scan = undefined;
    return problems.map((problem) => placed[outside.indexOf(problem)]?.id ?? problem.id);
  }
}

export function notInLibrary(): never {
  throw new SetupError("DIKAST_MAKING_PROBLEM", "this problem is no longer in the library");
}

/** The problems that are not among these packages. */
export async function absentFrom(
  packages: readonly ProblemPackage[],
  problems: readonly LibraryProblem[],
): Promise<readonly LibraryProblem[]> {
  const present = new ProblemFinder(await Promise.all(packages.map(fingerprintOf)));
  return problems.filter((problem) => present.find(problem) === undefined);
}

/** Makes a copy, so that later changes do not reach the original. The parent of `to` is a work folder. */
export async function writePackage({ directory, unpack }: PackageSource, to: string): Promise<void> {
  await (unpack === undefined ? copyPackage(directory, to) : unpack(to));
}

async function scanOf(root: string): Promise<Scan> {
  await currentBank(root);
  const missing = await rereadPackages(root);
  const found = await problemsInFolders(root);
  const names = new Map((await draftsIn(root)).map(({ folder, name }) => [folder, name]));
  const drafted = found.filter(({ isDrafted }) => isDrafted);
  return {
    missing,
    // A draft's package is often a copy, and may be half edited. So it stands for a problem only if no other does.
    inFolders: [...found.filter(({ isDrafted }) => !isDrafted), ...drafted.toReversed()],
    drafted: new TestIndex(drafted.map((problem) => ({ ...problem, draft: names.get(problem.folder) ?? "" }))),
    hosted: contestsIn(root),
  };
}

function problemsOf(root: string, bank: Bank, { missing, inFolders, drafted, hosted }: Scan): LibraryProblem[] {
  const draftsWith = (problem: Fingerprint): string[] => [
    ...new Set(drafted.relatedTo(problem).map(({ draft }) => draft)),
  ];
  const problems = [...bank.problems.values()]
    .filter(({ id }) => !missing.has(id))
    .map(
      (kept): LibraryProblem => ({
        ...kept,
        directory: packageFolder(root, kept),
        isInBank: true,
        drafts: draftsWith(kept),
      }),
    );
  const finder = new ProblemFinder(problems);
  // A contest from a ZIP file, a packed contest, or one whose folder is gone has its problems only in its bundles.
  const packed = hosted.flatMap(({ contest, directory, source = null }) =>
    latestVersions(bank.contests.get(contest)?.problems.filter(({ revision }) => revision === "") ?? []).map(
      (version) => ({
        ...version,
        directory: path.join(directory, "bundles", version.problem),
        unpack: async (to: string) => await unpackHostedProblem(directory, source, version.problem, to),
      }),
    ),
  );
  for (const outside of [...inFolders, ...packed]) {
    if (finder.find(outside) !== undefined) continue;
    const problem = { ...outside, id: freeId(bank, outside), isInBank: false, drafts: draftsWith(outside) };
    finder.add(problem);
    problems.push(problem);
  }
  return problems.sort((a, b) => compare(a.name, b.name) || compare(a.id, b.id));
}
