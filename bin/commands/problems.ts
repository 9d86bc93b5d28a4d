/**
 * `dikast problems` and `dikast statement`: list, download and show the problems. Both ask this machine's running node.
 * A problem is *open* once the node can decrypt it, and its *label* is its letter.
 */
import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import type { Command } from "commander";
import { currentTime, delay, monotonicTime } from "../../system/clock/index.ts";
import { exists } from "../../system/files/index.ts";
import { keepingReplaced } from "../../system/files/replaced/index.ts";
import { formatDuration } from "../../protocol/model/format.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import type { ProblemView } from "../../src/node/runtime/index.ts";
import { ask, checked, withApi } from "../support/api.ts";
import { type Downloaded, downloadProblem, TEMPLATE_OPTION, templateOf } from "../support/download.ts";
import { rootDirectory, type SharedOptions, withSharedOptions } from "../support/options.ts";
import {
  columns,
  CommandError,
  counted,
  print,
  printable,
  printJson,
  printNote,
  Progress,
  styled,
  table,
  usageError,
} from "../support/output.ts";
import { limitsText, problemText, type SerializedStatement, stateText } from "../support/print-statement.ts";
import { assertFolderIsFor, withFolderOptions } from "../support/problem-folder.ts";
import { downloadedPath, folderOf } from "../support/sample-files.ts";
import { hinted } from "../support/command-scope.ts";

const ALL_TESTS_FOLDER = "all-tests";
const WAIT_POLL_MS = 500;
/** How long `--wait` waits for the remaining problems once the first is open. */
const OTHER_PROBLEMS_MS = 20_000;

interface ProblemsOptions extends SharedOptions {
  readonly download?: string;
  readonly template?: string;
  readonly wait?: true;
  readonly allTests?: true;
}

export function registerProblems(program: Command): void {
  withSharedOptions(program.command("problems"))
    .description("list the contest's problems with their download status and limits")
    .option(
      "--download <directory>",
      "save every problem as DIRECTORY/A/statement/ and DIRECTORY/A/test/sample-1.in and .out",
    )
    .option(...TEMPLATE_OPTION)
    .option("--wait", "with --download: wait for the start")
    .option(
      "--all-tests",
      `with --download: also save every test in A/${ALL_TESTS_FOLDER}/, once the tests are released`,
    )
    .addHelpText(
      "after",
      `
--download uses the layout of online-judge-tools, so \`oj test\` works in each problem's folder. Running it again replaces
the statements and samples, and keeps your other files and any starter code that you have edited.

Examples:
  dikast problems --download contest --wait --template ~/template.cpp
  dikast problems --download contest --all-tests
  dikast problems --json | jq -r .problems[].label
`,
    )
    .action(async (options: ProblemsOptions) => {
      const { download: directory, template, wait, allTests } = options;
      if (directory !== undefined)
        return await keepingReplaced(rootDirectory(options), directory, () => download(directory, options));
      if ((template ?? wait ?? allTests) !== undefined)
        throw usageError("--template, --wait and --all-tests need --download DIR");

      const { problems } = await ask(options, { type: "problems" });
      if (options.json === true) return printJson({ type: "problems", problems });
      const limits = await limitsOf(problems, options);
      if (problems.length === 0)
        return print(hinted("the problem list has not arrived from the organizer yet; run `dikast doctor` to see why"));
      print(
        table(
          problems.map((problem) => [
            styled("bold", printable(problem.label)),
            printable(problem.name),
            printable(problem.shortName ?? problem.id),
            stateText(problem),
            limits.get(problem.id) ?? "",
          ]),
        ),
      );
    });
}

/** The limits of each open problem as text, by the problem's id. */
async function limitsOf(problems: readonly ProblemView[], options: SharedOptions): Promise<Map<string, string>> {
  return await withApi(options, async (api) => {
    const limits = new Map<string, string>();
    for (const { id } of problems.filter(({ state }) => state === "open"))
      limits.set(id, limitsText(checked(await api.request({ type: "statement", problem: id })).statement));
    return limits;
  });
}

async function download(directory: string, options: ProblemsOptions): Promise<void> {
  const template = await templateOf(options);
  await withApi(options, async (api) => {
    if (options.wait === true) await waitForProblems(api);
    const { problems } = checked(await api.request({ type: "problems" }));
    const { contest } = await api.request({ type: "node" });

    // Every reason to refuse is checked before the first file is written.
    if (!problems.some(({ state }) => state === "open"))
      throw new CommandError("DIKAST_NOT_STARTED", "no problem is open yet; add --wait to download them at the start");
    if (options.allTests === true && !(await api.call("practice", {})).testsReleased)
      throw new CommandError("DIKAST_TESTS_HIDDEN", "the tests are hidden until the organizer releases them");
    for (const { label } of problems) assertFolderIsFor(folderOf(directory, label), contest, options);

    const target = { directory, dataDir: rootDirectory(options), contest, template };
    let needsStarter = false;
    for (const problem of problems) {
      const downloaded = problem.state === "open" ? await downloadProblem(api, problem, target) : undefined;
      const tests = downloaded && options.allTests && (await downloadTests(api, problem, directory));
      reportDownload(problem, downloaded && { ...downloaded, tests }, directory, options);
      needsStarter ||= downloaded?.hasStarters === true && template === undefined;
    }
    if (needsStarter && options.json !== true)
      print("Starter code is in a problem's attachments/ folder. Copy it into the problem's folder to work on it.");
  });
}

/** Has the node write all of a problem's tests into its folder. Returns their number. */
async function downloadTests(api: ApiClient, { id, label }: ProblemView, directory: string): Promise<number> {
  const folder = path.resolve(folderOf(directory, label), ALL_TESTS_FOLDER);
  return checked(await api.request({ type: "export-tests", problem: id, directory: folder })).tests;
}

/** Prints one problem's line. `downloaded` is undefined if the problem is not open. */
function reportDownload(
  problem: ProblemView,
  downloaded: (Downloaded & { readonly tests: number | undefined }) | undefined,
  directory: string,
  { json }: SharedOptions,
): void {
  const { id, label } = problem;
  const { samples, solution, tests, notes = [] } = downloaded ?? {};
  for (const note of notes) printNote(`note: ${printable(note)}\n`);

  // `skipped` says why no samples were saved. An interactive problem has `samples: null`.
  const skipped = downloaded === undefined ? stateText(problem) : samples === null ? "interactive" : null;
  const written = { problem: id, label, directory, samples: samples ?? 0, skipped, solution, tests };
  if (json === true) return printJson({ type: "samples-written", ...written });
  if (downloaded === undefined) return print(`${printable(label)}  skipped: ${skipped}`);

  const parts = [
    samples == null ? "statement only: the problem is interactive" : `statement and ${counted(samples, "sample")}`,
    ...(solution === undefined ? [] : [`created ${solution}`]),
    ...(tests === undefined ? [] : [`${counted(tests, "test")} in ${ALL_TESTS_FOLDER}/`]),
  ];
  print(`${printable(label)}  ${parts.join("; ")}`);
}

/** Returns when every problem is open, or when some are and the others cannot be expected soon. */
async function waitForProblems(api: ApiClient): Promise<void> {
  const progress = new Progress();
  let firstOpenedAtMs: number | undefined;
  for (; ; await delay(WAIT_POLL_MS)) {
    const { problems } = checked(await api.request({ type: "problems" }));
    const openCount = problems.filter(({ state }) => state === "open").length;
    if (openCount > 0) firstOpenedAtMs ??= monotonicTime();
    const isOverdue = monotonicTime() - (firstOpenedAtMs ?? Infinity) > OTHER_PROBLEMS_MS;
    if ((openCount > 0 && openCount === problems.length) || isOverdue) return progress.clear();

    // `window` is the contestant's own time, in a contest where each one chooses when to start.
    const { startsAt, clock, window } = (await api.call("status", {})).status;
    const leftMs = (startsAt ?? 0) - currentTime() - clock.offsetMs;
    if (window?.mayStart === true) progress.show("waiting until you start your time with `dikast begin` …");
    else progress.show(leftMs > 0 ? `the contest starts in ${formatDuration(leftMs)}` : "waiting for the problems …");
  }
}

interface StatementOptions extends SharedOptions {
  readonly problem?: string;
  readonly out?: string;
  readonly language?: string;
}

export function registerStatement(program: Command): void {
  withSharedOptions(program.command("statement"))
    .description("show a problem's statement, limits and samples")
    .argument("[problem]", "the problem's letter or short name (default: that of this folder)")
    .option("-l, --language <code>", "the statement's language, such as en or sv (default: en, or the first available)")
    .option("-o, --out <directory>", "save the statement, samples and attachments to a new folder")
    .addHelpText(
      "after",
      `
Statements are stored on your machine, so once the contest has started this works offline.

Examples:
  dikast statement A
  dikast statement A --out A          # also saves PDFs, images and attachments
`,
    )
    .action(async (problemArgument: string | undefined, flags: StatementOptions) => {
      const options =
        problemArgument === undefined ? withFolderOptions(flags, "statement") : { ...flags, problem: problemArgument };
      const { problem } = options;
      if (problem === undefined) throw usageError("name the problem, as in `dikast statement A`");

      if (options.out === undefined && options.json !== true) {
        const { page } = await withApi(options, (api) => api.call("problem-page", { problem }));
        // Without an argument, the command runs in the problem's folder, where the statement's files may be saved.
        const localPaths = problemArgument === undefined && { pathOf: pathHere };
        return print(problemText(page, { columns: columns() || 80, language: options.language, ...localPaths }));
      }

      const { statement } = await ask(options, { type: "statement", problem });
      if (options.out === undefined) printJson({ type: "statement", ...statement });
      else await saveStatement(statement, options.out, options.json === true);
    });
}

/** The path of a statement's file in the current folder, if it was downloaded there. */
function pathHere(file: string): string | undefined {
  return existsSync(downloadedPath(file)) ? downloadedPath(file) : undefined;
}

async function saveStatement({ label, files }: SerializedStatement, out: string, json: boolean): Promise<void> {
  if (await exists(out)) throw new CommandError("DIKAST_FILE_EXISTS", `"${out}" already exists; choose a new folder`);
  for (const file of files) {
    // The paths were checked when the package was unpacked. They are filtered again because this is the user's own
    // folder.
    const target = path.join(out, ...file.path.split("/").filter((part) => part !== ".." && part !== "."));
    await mkdir(path.dirname(target), { recursive: true });
    await writeFile(target, Buffer.from(file.bytes, "base64"), { flag: "wx" });
  }

  if (json)
    printJson({
      type: "statement-written",
      problem: label,
      directory: out,
      files: files.map(({ path: name }) => name),
    });
  else print(`problem ${printable(label)}: saved ${counted(files.length, "file")} to ${out}`);
}
