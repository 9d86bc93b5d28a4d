/** `dikast contest import SOURCE DIR` */
import process from "node:process";
import type { Command } from "commander";
import { commandLine } from "../../../system/platform/index.ts";
import { withGeneration } from "../judging/generation.ts";
import { jobsOption } from "../judging/workers.ts";
import { counted, print, printJson, printable, styled } from "../../support/output.ts";
import type { GivenMatch } from "../../../src/setup/index.ts";
import { parseMatch, prepareGhosts } from "./ghosts.ts";
import { addToContest, printLetters } from "./import-list.ts";

interface Options {
  readonly json?: true;
  readonly verbose?: true;
  readonly dryRun?: true;
  readonly jobs?: number;
  readonly ignore?: readonly string[];
  readonly standings?: string;
  readonly match?: readonly GivenMatch[];
}

export function registerImport(contest: Command): void {
  contest
    .command("import")
    .summary("add problems from a folder of tests or from another judge")
    .description(
      `Convert problems into packages in the contest's folder, and add them to its list of problems. The source can be a plain folder of tests (1.in and 1.out,
with an optional statement and solution), a package from Polygon, CMS, TPS, DMOJ or Hydro, an FPS file, or a folder or
zip with several of these. A line shows each problem's tests, points, limits and checker, and a warning means that contestants
would notice. A problem with a setting or program that could change verdicts is left out, and the exit code is then 1.
Tests that the source lacks are made by its generators and its model solution, which run in the sandbox.
With --standings, the teams of a real contest appear on the scoreboard as ghosts. For that, the source can be left out.`,
    )
    .argument("<source>", "a folder, a .zip or an FPS .xml file")
    .argument("[dir]", "the contest's folder")
    .option(
      "--ignore <name>",
      "import despite an unknown key or file of this name; can be repeated",
      (name: string, earlier: readonly string[] | undefined) => [...(earlier ?? []), name],
    )
    .option(
      "--standings <file>",
      "a CLICS event feed, a Standard Ranklist, a Codeforces ghost file or a dikast archive",
    )
    .option(
      "--match <problem=letter>",
      "a problem's letter in those standings, or `none`; can be repeated",
      (text: string, earlier: readonly GivenMatch[] | undefined) => [...(earlier ?? []), parseMatch(text)],
    )
    .addOption(jobsOption())
    .option("--dry-run", "show the summary without saving anything")
    .option("--verbose", "also show the advice, the subtasks, and what became of each file")
    .option("--json", "print JSON Lines")
    .action(async (source: string, folder: string | undefined, options: Options, command: Command) => {
      const { standings, match = [] } = options;
      const hasGhosts = standings !== undefined || match.length > 0;
      if (folder === undefined && !hasGhosts) command.error("error: missing required argument 'dir'");
      const directory = folder ?? source;
      // A wrong file is reported before the problems are imported, which can take minutes.
      const saveGhosts = hasGhosts ? await prepareGhosts(standings, match, options) : undefined;
      const isSaved = folder !== undefined && (await importFrom(source, directory, options));
      await saveGhosts?.(directory);
      if (isSaved && options.json !== true)
        print(`Next: ${commandLine(["dikast", "contest", "check", directory, "--verify"])}`);
    });
}

/** Returns whether any problem was saved. */
async function importFrom(source: string, directory: string, options: Options): Promise<boolean> {
  const { adviceOf, importProblems } = await import("../../../problems/packages/import/index.ts");
  const { printImported, printImportedInFull } = await import("./import-report.ts");
  const isDryRun = options.dryRun === true;
  const { imported, leftOut, unused } = await withGeneration(
    options,
    async (generation) =>
      await importProblems(source, directory, { isDryRun, ignore: options.ignore ?? [], generation }),
  );
  const isSaved = !isDryRun && imported.length > 0;
  const listing = isSaved ? await addToContest(directory, imported) : undefined;
  const broken = imported.filter(({ errors }) => errors.length > 0).length;
  if (leftOut.length + broken > 0) process.exitCode = 1;
  if (options.json === true) {
    for (const problem of imported) {
      const contestLabel = listing && (listing.problems.find(({ id }) => id === problem.id)?.label ?? null);
      printJson({ type: "problem-imported", ...problem, advice: adviceOf(problem), contestLabel });
    }
    for (const { code, message } of leftOut) printJson({ type: "problem-left-out", code, message });
    if (unused.length > 0) printJson({ type: "files-unused", paths: unused });
    return isSaved;
  }
  const lettered = imported.map(({ label: stated, ...problem }) => {
    const label = listing === undefined ? stated : listing.problems.find(({ id }) => id === problem.id)?.label;
    return { ...problem, ...(label !== undefined && { label }) };
  });
  (options.verbose === true ? printImportedInFull : printImported)({ imported: lettered, leftOut, unused });
  for (const { message } of leftOut) print(styled("red", `left out: ${printable(message)}`));
  if (imported.length > 1 && imported.every(({ label }) => label === undefined))
    print("note: no letters were found in the source, so they may differ from its booklet's");
  const done = isDryRun ? "can be imported" : "imported";
  print(`${counted(imported.length, "problem")} ${done}, ${leftOut.length} left out.`);
  if (broken > 0)
    print(styled("red", `${counted(broken, "problem")} cannot be judged until the errors above are fixed.`));
  if (isDryRun) print("Nothing was saved.");
  if (listing !== undefined) printLetters(listing, imported);
  return isSaved;
}
