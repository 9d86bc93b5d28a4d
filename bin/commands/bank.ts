/** `dikast bank …`: the organizer's problems and the clubs' practice lists. It needs no running node. */
import { mkdtemp, readdir, rm } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { type Command, Option } from "commander";
import { currentProblems, readContestFile, readPackage } from "../../problems/packages/index.ts";
import { findNamed } from "../../protocol/model/find-named.ts";
import { parseRequest } from "../../src/api/operations/schemas.ts";
import { BANK_OPERATIONS } from "../../src/api/operations/bank.ts";
import { DIFFICULTIES, type Difficulty, type LibraryRow } from "../../src/api/views/index.ts";
import { deletePracticeList, editPracticeList, editProblems } from "../../src/classroom/bank/index.ts";
import { readRegistry } from "../../src/classroom/store/index.ts";
import {
  absentFrom,
  addToBank,
  clubNamed,
  freeId,
  Library,
  type LibraryProblem,
  removeFromBank,
  searchBank,
  writePackage,
} from "../../src/setup/index.ts";
import { FILE_ERRORS, logRoutine } from "../../system/errors/index.ts";
import { ifMissing, move } from "../../system/files/index.ts";
import { rootDirectory, type SharedOptions, withDirectoryOptions } from "../support/options.ts";
import {
  CommandError,
  counted,
  EXIT_FAILURE,
  oneLine,
  print,
  printable,
  printJson,
  styled,
  table,
  usageError,
} from "../support/output.ts";
import { addToContest, printLetters } from "./contest/import-list.ts";
import { withGeneration } from "./judging/generation.ts";

interface Options extends SharedOptions {
  readonly club?: string;
  readonly topic?: string;
  readonly topics?: string;
  readonly difficulty?: Difficulty | "none";
  readonly unseen?: true;
  readonly list?: string;
  readonly remove?: true;
  readonly rename?: string;
  readonly delete?: true;
}

const PROBLEMS = ["<problems...>", "titles or ids"] as const;
const CLUB = ["--club <name>", "which club (needed if there are several)"] as const;

export function registerBank(program: Command): void {
  const parent = program
    .command("bank")
    .description("keep your problems in one place, and pick them for rounds and practice lists")
    .addHelpText(
      "after",
      `
Examples:
  dikast bank add ~/problems
  dikast bank list --topic graphs --unseen
  dikast bank copy "Shortest Path" 3fa2c1 --to round-5
  dikast bank assign "Week 5" "Shortest Path" 3fa2c1
`,
    );
  const command = (name: string, description: string): Command =>
    withDirectoryOptions(parent.command(name, { isDefault: name === "list" })).description(description);
  command("list", "list the problems, and where they have been used")
    .option("--search <words>", "only those with these words in their title, topics or contests")
    .option("--topic <topic>", "only those with this topic")
    .addOption(new Option("--difficulty <level>", "only those of this difficulty").choices(DIFFICULTIES))
    .option("--unseen", "only those that no member has seen")
    .option("--list <name>", "only those on this practice list")
    .option(...CLUB)
    .action(listProblems);
  command("add", "add problems in any format that `contest import` takes")
    .argument("<source>", "a folder, a .zip or an FPS .xml file")
    .action(add);
  command("edit", "set the topics or the difficulty of problems")
    .argument(...PROBLEMS)
    .option("--topics <topics>", "all of their topics, separated by commas")
    .addOption(new Option("--difficulty <level>", "their difficulty").choices([...DIFFICULTIES, "none"]))
    .action(edit);
  command("copy", "add problems to a contest's folder")
    .argument(...PROBLEMS)
    .requiredOption("--to <dir>", "the contest's folder")
    .action(copy);
  command("assign", "put problems on a club's practice list, which gives their tests to its members")
    .argument("<list>", "the list's name; a new name creates it")
    .argument("[problems...]", PROBLEMS[1])
    .option("--remove", "take the problems off the list")
    .option("--rename <name>", "rename the list")
    .addOption(new Option("--delete", "delete the list").conflicts(["remove", "rename"]))
    .option(...CLUB)
    .action(assign);
  command("remove", "remove problems that no round or practice list has")
    .argument(...PROBLEMS)
    .action(async (names: readonly string[], options: Options) => {
      const library = new Library(rootDirectory(options));
      const ids = await idsOf(library, names);
      await removeFromBank(library, ids);
      report(options, `Removed ${counted(ids.length, "problem")}.`);
    });
}

function report({ json }: Options, text: string): void {
  if (json === true) printJson({ type: "done" });
  else print(printable(text));
}

function refuse(code: `DIKAST_${string}`, message: string): Error {
  return new CommandError(code, message);
}

async function problemsNamed(library: Library, names: readonly string[]): Promise<readonly LibraryProblem[]> {
  const { problems } = await library.read();
  return [...new Set(names.map((name) => findNamed(problems, name, { noun: "problem", refuse })))];
}

async function idsOf(library: Library, names: readonly string[]): Promise<readonly string[]> {
  return (await problemsNamed(library, names)).map(({ id }) => id);
}

/** Undefined unless one is named, or there is only one. */
function clubOf(options: Options): string | undefined {
  const registry = readRegistry(rootDirectory(options));
  if (options.club !== undefined) return clubNamed(registry, options.club);
  const clubs = [...registry.classes.values()].filter(({ kind }) => kind === "club");
  return clubs.length === 1 ? clubs[0]?.id : undefined;
}

function requireClub(options: Options): string {
  const club = clubOf(options);
  if (club === undefined) throw usageError("name a club with --club, or create one with: dikast class new NAME --club");
  return club;
}

async function listProblems(options: Options & { readonly search?: string }): Promise<void> {
  const { search, topic, list, unseen: isUnseen } = options;
  const difficulty = options.difficulty === "none" ? null : options.difficulty;
  const club = list === undefined ? clubOf(options) : requireClub(options);
  const query = { search, topic, difficulty, isUnseen, list, class: club, count: Infinity };
  const { rows, total, lists } = await searchBank(new Library(rootDirectory(options)), query);
  if (options.json === true) {
    for (const row of rows) printJson({ type: "bank-problem", ...row });
    for (const each of lists) printJson({ type: "practice-list", ...each });
    return;
  }
  if (total === 0) return print("The bank is empty. Add problems with: dikast bank add FOLDER");
  if (rows.length > 0) print(table([["id", "title", "difficulty", "topics", "used in"], ...rows.map(cellsOf)]));
  print(`${rows.length} of ${counted(total, "problem")}`);
  if (lists.length > 0)
    print(printable(`Practice lists: ${lists.map(({ name, count }) => `${name} (${count})`).join(", ")}`));
}

function cellsOf({ id, name, difficulty, topics, uses, useCount, isSeen, hasKnownTests }: LibraryRow): string[] {
  const places = [
    ...uses.map((use) => use.name + { held: "", planned: " (planned)", list: " (practice)" }[use.type]),
    ...(useCount > uses.length ? [`${useCount - uses.length} more`] : []),
  ];
  const used = places.join(", ") || (isSeen ? "practice" : "");
  return [id, name, difficulty ?? "", topics.join(", "), hasKnownTests ? `${used}; tests not secret` : used].map(
    oneLine,
  );
}

async function add(source: string, options: Options): Promise<void> {
  const root = rootDirectory(options);
  const result = await withGeneration({}, async (generation) => await addToBank(root, source, { generation }));
  const { added, updated, unchanged, leftOut, unused } = result;
  if (leftOut.length > 0) process.exitCode = EXIT_FAILURE;
  if (options.json === true) return printJson({ type: "bank-import", ...result });
  for (const reason of leftOut) print(styled("red", `left out: ${printable(reason)}`));
  if (unused.length > 0) print(printable(`Not part of any problem: ${unused.join(", ")}.`));
  if (updated.length > 0) print(printable(`Replaced with this version: ${updated.join(", ")}.`));
  print(`${counted(added.length, "problem")} added, ${unchanged.length} already there, ${leftOut.length} left out.`);
}

async function edit(names: readonly string[], options: Options): Promise<void> {
  if (options.topics === undefined && options.difficulty === undefined)
    throw usageError("give --topics or --difficulty");
  const library = new Library(rootDirectory(options));
  const { problems, ...changes } = parseRequest(BANK_OPERATIONS["edit-bank-problems"].request, {
    problems: await idsOf(library, names),
    topics: options.topics?.split(",").flatMap((topic) => topic.trim() || []),
    difficulty: options.difficulty === "none" ? null : options.difficulty,
  });
  await editProblems(library.root, await library.keep(problems), changes);
  report(options, `Changed ${counted(problems.length, "problem")}.`);
}

async function assign(given: string, names: readonly string[], options: Options): Promise<void> {
  const library = new Library(rootDirectory(options));
  const request = { class: requireClub(options), list: given, name: options.rename };
  const { class: club, list, name } = parseRequest(BANK_OPERATIONS["edit-practice-list"].request, request);
  if (options.delete === true) {
    if (names.length > 0) throw usageError("--delete deletes the whole list; use --remove for some of its problems");
    await deletePracticeList(library.root, club, list);
    return report(options, `Deleted ${list}. Its problems stay in the bank.`);
  }
  if (names.length === 0 && name === undefined) throw usageError("name at least one problem");
  const ids = await idsOf(library, names);
  const change = options.remove === true ? { remove: ids } : { add: await library.keep(ids) };
  const saved = await editPracticeList(library.root, club, list, { ...change, name });
  report(options, `${saved.name} has ${counted(saved.problems.length, "problem")}.`);
}

async function copy(names: readonly string[], options: Options & { readonly to: string }): Promise<void> {
  const { to } = options;
  if ((await readContestFile(to, "contest", () => undefined).catch(ifMissing(undefined))) === undefined)
    throw new CommandError("DIKAST_NO_CONTEST", `${to} has no contest.yaml; create it with \`dikast contest new\``);
  const wanted = await problemsNamed(new Library(rootDirectory(options)), names);
  const listed = await currentProblems(to);
  const packages = await Promise.all(
    listed.map(({ id }) => readPackage(path.join(to, id)).catch(logRoutine(FILE_ERRORS, "read a contest's package"))),
  );
  const problems = await absentFrom(
    packages.flatMap((read) => read ?? []),
    wanted,
  );
  const taken = [...listed.map(({ id }) => id), ...(await readdir(to))];
  const added: { readonly id: string }[] = [];
  const work = await mkdtemp(path.join(to, ".import-"));
  try {
    for (const problem of problems) {
      const id = freeId(problem.name, [...taken, ...added.map((each) => each.id)]);
      await writePackage(problem, path.join(work, id));
      await move(path.join(work, id), path.join(to, id));
      added.push({ id });
    }
  } finally {
    await rm(work, { recursive: true, force: true });
  }
  const listing = await addToContest(to, added);
  if (options.json === true) return printJson({ type: "bank-copied", problems: added.map(({ id }) => id) });
  for (const { name } of wanted.filter((problem) => !problems.includes(problem)))
    print(printable(`The contest already has ${name}.`));
  if (listing !== undefined) printLetters(listing, added);
}
