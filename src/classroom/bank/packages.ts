/** Adds, replaces and removes the bank's packages. */
import { createHash, randomBytes } from "node:crypto";
import { constants, createReadStream } from "node:fs";
import { cp, readdir, rm } from "node:fs/promises";
import path from "node:path";
import { nameKey } from "../../../protocol/model/index.ts";
import { currentTime } from "../../../system/clock/index.ts";
import { FILE_ERRORS, logRoutine } from "../../../system/errors/index.ts";
import { exists, ifMissing, move } from "../../../system/files/index.ts";
import { keepCopy } from "../../../system/files/replaced/index.ts";
import { type Difficulty, TOPICS_MAX } from "../../api/views/index.ts";
import {
  type Bank,
  BANK_PROBLEMS_MAX,
  BankError,
  type BankProblem,
  editBank,
  type EditedBank,
  packageFolder,
  packagesFolder,
  problemIn,
  readBank,
} from "./file.ts";
import { type Fingerprint, idOf, isSameProblem, stampOf, type Summary, summaryIn, topicsOf } from "./summary.ts";

/** A package in a work folder, from where it is moved into the bank. */
export interface ReadyPackage {
  readonly directory: string;
  readonly summary: Summary;
}

export interface Placed {
  readonly id: string;
  readonly outcome: "added" | "updated" | "unchanged";
}

export async function copyPackage(from: string, to: string): Promise<void> {
  await cp(from, to, { recursive: true, dereference: true, mode: constants.COPYFILE_FICLONE });
}

/** Finds a problem among others, by its title first. */
export class ProblemFinder<Item extends Fingerprint> {
  readonly #byName: Map<string, Item[]>;

  constructor(items: Iterable<Item>) {
    this.#byName = Map.groupBy(items, ({ name }) => nameKey(name));
  }

  add(item: Item): void {
    this.#byName.set(nameKey(item.name), [item, ...(this.#byName.get(nameKey(item.name)) ?? [])]);
  }

  find(problem: Fingerprint): Item | undefined {
    return this.#byName.get(nameKey(problem.name))?.find((item) => isSameProblem(item, problem));
  }
}

/**
 * A problem that the bank has keeps its id. If `replaces` is set it gets the new package, and the old one is kept with
 * the other replaced files. @throws BankError
 */
export async function placePackages(
  root: string,
  bank: EditedBank,
  packages: readonly ReadyPackage[],
  replaces: boolean,
): Promise<readonly Placed[]> {
  const finder = new ProblemFinder(bank.problems.values());
  if (bank.problems.size + packages.filter(({ summary }) => !finder.find(summary)).length > BANK_PROBLEMS_MAX)
    throw new BankError("DIKAST_TOO_MANY", `the bank can have at most ${BANK_PROBLEMS_MAX} problems`);
  // Another machine may ignore letter case.
  const taken = new Set((await readdir(packagesFolder(root))).map((name) => name.toLowerCase()));
  for (const { folder } of bank.problems.values()) taken.add(folder.toLowerCase());

  const placed: Placed[] = [];
  for (const { directory, summary } of packages) {
    const known = finder.find(summary);
    const folder = known?.folder ?? (await freeFolder(summary.name, directory, taken));
    const to = packageFolder(root, { folder });
    if (known !== undefined && (await exists(to))) {
      if (!replaces || (await contentDigestOf(to)) === (await contentDigestOf(directory))) {
        placed.push({ id: known.id, outcome: "unchanged" });
        continue;
      }
      await discard(root, to);
    }
    await move(directory, to);
    const problem = record(
      root,
      bank,
      summary,
      known === undefined ? { folder } : { ...known, addedAt: currentTime() },
    );
    finder.add(problem);
    placed.push({ id: problem.id, outcome: known === undefined ? "added" : "updated" });
  }
  return placed;
}

/** A draft's folders have names such as `problem-2`, so the title says more, unless it is in another script. */
async function freeFolder(title: string, directory: string, taken: Set<string>): Promise<string> {
  // Every sage reads the bank, and few of them need the importers.
  const { shortName } = await import("../../../problems/packages/import/index.ts");
  const names = [title, path.basename(directory)].map((name) => shortName(name.toLowerCase()));
  const stem = names.find((name) => name !== "problem") ?? "problem";
  let folder = stem;
  for (let number = 2; taken.has(folder); number += 1) folder = `${stem}-${number}`;
  taken.add(folder);
  return folder;
}

function record(
  root: string,
  bank: EditedBank,
  summary: Summary,
  known: BankProblem | Pick<BankProblem, "folder">,
): BankProblem {
  const kept = "id" in known ? known : { ...known, id: freeId(bank, summary), addedAt: currentTime() };
  const edits = "id" in known && known.isEdited === true && { topics: known.topics, difficulty: known.difficulty };
  const [stamp, version] = [stampOf(packageFolder(root, known)), randomBytes(6).toString("hex")];
  const problem = { ...kept, ...summary, ...edits, stamp, version };
  bank.problems.set(problem.id, problem);
  return problem;
}

/** A problem keeps its id when it is rewritten, and its first version may then be added again. */
export function freeId({ problems }: Bank, { name, tests }: Fingerprint): string {
  let id = idOf({ name, tests });
  while (problems.has(id)) id = idOf({ name: id, tests });
  return id;
}

async function contentDigestOf(directory: string): Promise<string> {
  const digest = createHash("sha256");
  const entries = await readdir(directory, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile()).map((entry) => path.join(entry.parentPath, entry.name));
  for (const file of files.sort()) {
    digest.update(`\0${path.relative(directory, file)}\0`);
    for await (const chunk of createReadStream(file)) digest.update(chunk as Buffer);
  }
  return digest.digest("hex");
}

async function discard(root: string, directory: string): Promise<void> {
  if (await exists(directory)) await keepCopy(root, directory);
  await rm(directory, { recursive: true, force: true });
}

/**
 * Reads the packages that were edited, renamed or put into the bank's folder by hand. Returns the ids of the problems
 * whose folders are gone. Their records stay, in case the folders come back.
 */
export async function rereadPackages(root: string): Promise<ReadonlySet<string>> {
  const folders = new Set(await readdir(packagesFolder(root)).catch(ifMissing<string[]>([])));
  const stamps = new Map(Array.from(readBank(root).problems.values(), ({ folder, stamp }) => [folder, stamp]));
  const changed = new Map<string, Summary>();
  for (const folder of [...folders].filter((name) => /^[^.\\][^\\]*$/.test(name)).slice(0, BANK_PROBLEMS_MAX)) {
    const directory = packageFolder(root, { folder });
    if (stamps.get(folder) === stampOf(directory)) continue;
    const summary = await summaryIn(directory).catch(logRoutine(FILE_ERRORS, "read a package of the bank"));
    if (summary !== undefined) changed.set(folder, summary);
  }
  if (changed.size > 0)
    await editBank(root, async (bank) => {
      const byFolder = new Map(Array.from(bank.problems.values(), (problem) => [problem.folder, problem]));
      const finder = new ProblemFinder(bank.problems.values());
      for (const [folder, summary] of changed) {
        const known = byFolder.get(folder) ?? finder.find(summary);
        const isCopy = known !== undefined && known.folder !== folder && (await exists(packageFolder(root, known)));
        if (!isCopy) finder.add(record(root, bank, summary, { ...known, folder }));
      }
    });
  const present = new Set(await readdir(packagesFolder(root)).catch(ifMissing<string[]>([])));
  return new Set(
    [...readBank(root).problems.values()].filter(({ folder }) => !present.has(folder)).map(({ id }) => id),
  );
}

export interface ProblemEdit {
  readonly topics?: readonly string[] | undefined;
  readonly addedTopics?: readonly string[] | undefined;
  readonly difficulty?: Difficulty | null | undefined;
}

/** @throws BankError */
export async function editProblems(root: string, ids: readonly string[], edit: ProblemEdit): Promise<void> {
  await editBank(root, (bank) => {
    for (const problem of ids.map((id) => problemIn(bank, id))) {
      const { topics: kept = problem.topics, addedTopics = [], difficulty = problem.difficulty } = edit;
      const topics = topicsOf([...kept, ...addedTopics]);
      if (topics.length > TOPICS_MAX)
        throw new BankError("DIKAST_TOO_MANY", `"${problem.name}" can have at most ${TOPICS_MAX} topics`);
      bank.problems.set(problem.id, { ...problem, topics, difficulty, isEdited: true });
    }
  });
}

/** Members can practise these, so they cannot be removed. Each comes with the name of a round or a list. */
export function problemsInUse({ contests, lists }: Bank): ReadonlyMap<string, string> {
  return new Map([
    ...[...lists.values()].flatMap(({ name, problems }) => problems.map((id) => [id, name] as const)),
    ...[...contests.values()].flatMap(({ name, problems }) =>
      problems.flatMap(({ id }) => (id === undefined ? [] : [[id, name] as const])),
    ),
  ]);
}

/** The packages are kept with the other replaced files. @throws BankError */
export async function removeProblems(root: string, ids: readonly string[]): Promise<void> {
  await editBank(root, async (bank) => {
    const used = problemsInUse(bank);
    const problems = ids.map((id) => problemIn(bank, id));
    const needed = problems.find(({ id }) => used.has(id));
    if (needed !== undefined)
      throw new BankError(
        "DIKAST_MAKING_PROBLEM",
        `"${needed.name}" stays in the bank, because "${used.get(needed.id)}" has it`,
      );
    for (const problem of problems) {
      await discard(root, packageFolder(root, problem));
      bank.problems.delete(problem.id);
    }
  });
}
