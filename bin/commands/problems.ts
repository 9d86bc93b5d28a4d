/** `dikast problems` and `dikast statement`: list and show the problems. */
import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import type { Command } from "commander";
import { exists } from "../../system/files/index.ts";
import { keepingReplaced } from "../../system/files/replaced/index.ts";
import { folderOf, writeSamples, writeStatement } from "../support/sample-files.ts";
import type { ProblemText, ProblemView } from "../../src/node/runtime/index.ts";
import type { Sample } from "../../src/api/operations/index.ts";
import { starterLanguageOf } from "../../protocol/model/starter-code.ts";
import { statementFiles } from "../../protocol/model/statement-files.ts";
import { ask, checked, withApi } from "../support/api.ts";
import { assertFolderIsFor, markProblemFolder } from "../support/problem-folder.ts";
import { rootDirectory, type SharedOptions, withSharedOptions } from "../support/options.ts";
import { CommandError, counted, print, printable, printJson, printNote, styled, table } from "../support/output.ts";
import { printTurns, INTERACTION_LEGEND } from "./judging/tried.ts";
import { plainStatement } from "../support/statement-text.ts";

export function registerProblems(program: Command): void {
  withSharedOptions(program.command("problems"))
    .description("list the contest's problems with their download status and limits")
    .option(
      "--download <directory>",
      "save every problem as DIRECTORY/A/statement/ and DIRECTORY/A/test/sample-1.in and .out",
    )
    .addHelpText(
      "after",
      `
--download uses the layout of online-judge-tools, so \`oj test\` works in each problem's folder. Running it again replaces
the statements and samples, and keeps your other files and any starter code that you have edited.

Examples:
  dikast problems --download contest
  dikast problems --json | jq -r .problems[].label
`,
    )
    .action(async (options: SharedOptions & { readonly download?: string }) => {
      if (options.download !== undefined) return await download(options.download, options);
      const { problems } = await ask(options, { type: "problems" });
      if (options.json === true) return printJson({ type: "problems", problems });
      const limits = await limitsOf(problems, options);
      if (problems.length === 0)
        return print("the problem list has not arrived from the organizer yet; run `dikast doctor` to see why");
      print(
        table(
          problems.map((problem) => [
            styled("bold", problem.label),
            printable(problem.name),
            problem.id,
            stateText(problem),
            limits.get(problem.id) ?? "",
          ]),
        ),
      );
    });
}

async function limitsOf(problems: readonly ProblemView[], options: SharedOptions): Promise<Map<string, string>> {
  return await withApi(options, async (api) => {
    const limits = new Map<string, string>();
    for (const { id } of problems.filter(({ state }) => state === "open"))
      limits.set(id, limitsText(checked(await api.request({ type: "statement", problem: id })).statement));
    return limits;
  });
}

function limitsText({ limits, timeFactors = {}, fileIo, answers, function: task }: Omit<ProblemText, "files">): string {
  if (answers !== undefined) return `output-only, ${answers.length} inputs in attachments/inputs`;
  const seconds = (factor: number): string => `${Math.round(limits.timeMs * factor) / 1000} s`;
  const others = Object.entries(timeFactors).flatMap(([language, factor]) =>
    factor === 1 ? [] : [`${language}: ${seconds(factor)}`],
  );
  return [
    `time limit ${seconds(1)}${others.length === 0 ? "" : ` (${others.join(", ")})`}`,
    `memory limit ${limits.memoryMiB} MiB`,
    ...(task === undefined ? [] : [`write the function ${printable(task.signature)}`]),
    ...(fileIo?.input === undefined ? [] : [`input from ${printable(fileIo.input)}`]),
    ...(fileIo?.output === undefined ? [] : [`output to ${printable(fileIo.output)}`]),
  ].join(", ");
}

async function download(directory: string, options: SharedOptions): Promise<void> {
  await keepingReplaced(rootDirectory(options), directory, async () => await downloadSamples(directory, options));
}

async function downloadSamples(directory: string, options: SharedOptions): Promise<void> {
  await withApi(options, async (api) => {
    const { problems } = checked(await api.request({ type: "problems" }));
    const { contest } = await api.request({ type: "node" });
    if (!problems.some(({ state }) => state === "open"))
      throw new CommandError("DIKAST_NOT_STARTED", "no problem is open yet; `dikast problems` shows their status");
    for (const { label } of problems) assertFolderIsFor(folderOf(directory, label), contest, options);
    let hasStarters = false;
    for (const problem of problems) {
      const { id, label, state } = problem;
      let [samples, skipped] = [0, state === "open" ? null : stateText(problem)];
      if (skipped === null) {
        const { statement } = checked(await api.request({ type: "statement", problem: id }));
        for (const file of await writeStatement(directory, label, statement.files))
          printNote(
            `note: kept your ${printable(file)}; the contest's version is beside it, with the extension .new\n`,
          );
        hasStarters ||= statement.files.some((file) => starterLanguageOf(file.path) !== undefined);
        await markProblemFolder(folderOf(directory, label), { dataDir: rootDirectory(options), contest, problem: id });
        // An interactive problem's input and answer files are meant for the interactor, not for the solution.
        if ((await api.call("problem-page", { problem: id })).page.interactive) skipped = "interactive";
        else samples = await writeSamples(directory, label, statement.files);
      }
      if (options.json === true)
        printJson({ type: "samples-written", problem: id, label, directory, samples, skipped });
      else
        print(
          `${printable(label)}  ${skipped === null ? `statement and ${counted(samples, "sample")}` : skipped === "interactive" ? "statement only: the problem is interactive" : `skipped: ${skipped}`}`,
        );
    }
    if (hasStarters && options.json !== true)
      print("Starter code is in a problem's attachments/ folder. Copy it into the problem's folder to work on it.");
  });
}

function stateText({ state, chunksDone, chunksTotal, fault }: ProblemView): string {
  switch (state) {
    case "open":
      return "open";
    case "sealed":
      return "downloaded, locked until the start";
    case "fetching":
      return `downloading, ${Math.floor((100 * chunksDone) / Math.max(1, chunksTotal))} %`;
    case "wanted":
      return "not downloaded yet";
    case "failed":
      return `unavailable: ${printable(fault ?? "")}`;
  }
}

interface StatementOptions extends SharedOptions {
  readonly out?: string;
  readonly language?: string;
}

/** The API writes bytes as base64. */
type SerializedStatement = Omit<ProblemText, "files"> & {
  readonly files: readonly { readonly path: string; readonly bytes: string }[];
};

export function registerStatement(program: Command): void {
  withSharedOptions(program.command("statement"))
    .description("show a problem's statement, limits and samples")
    .argument("<problem>", "the problem's letter or short name")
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
    .action(async (problem: string, options: StatementOptions) => {
      const { statement, samples } = await withApi(options, async (api) => ({
        ...checked(await api.request({ type: "statement", problem })),
        samples: options.json === true ? [] : (await api.call("problem-page", { problem })).page.samples,
      }));
      if (options.out !== undefined) return await writeOut(statement, options.out, options.json === true);
      if (options.json === true) return printJson({ type: "statement", ...statement });
      show(statement, samples, options.language);
    });
}

async function writeOut({ label, files }: SerializedStatement, out: string, json: boolean): Promise<void> {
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
  else print(`problem ${label}: saved ${counted(files.length, "file")} to ${out}`);
}

function show(statement: SerializedStatement, samples: readonly Sample[], language: string | undefined): void {
  const { label, name, files } = statement;
  print(styled("bold", `${label}  ${printable(name)}`));
  print(`${limitsText(statement)}\n`);
  print(textOf(statement, language));
  for (const sample of samples) {
    print(styled("bold", `\nSample ${sample.name}`));
    if (sample.type === "interaction") {
      print(`${INTERACTION_LEGEND}:`);
      printTurns(sample.turns);
    } else print(`input:\n${printable(sample.input).trimEnd()}\noutput:\n${printable(sample.answer).trimEnd()}`);
  }
  const attachments = files.filter(({ path: file }) => file.startsWith("attachments/"));
  if (attachments.length > 0)
    print(`\n${counted(attachments.length, "attachment")}: dikast statement ${label} --out DIR`);
}

function textOf({ label, files }: SerializedStatement, language: string | undefined): string {
  const found = statementFiles(files.map((file) => file.path));
  const languages = [...new Set(found.map((each) => each.language))];
  const wanted = language ?? (languages.includes("en") ? "en" : languages[0]);
  const inLanguage = found.filter((each) => each.language === wanted);
  if (language !== undefined && inLanguage.length === 0)
    throw new CommandError(
      "DIKAST_NO_STATEMENT",
      `there is no statement in "${language}"; available languages: ${languages.join(", ")}`,
    );
  const readable = inLanguage.find(({ type }) => type !== "pdf");
  if (readable !== undefined)
    return plainStatement(decoded(files.find((file) => file.path === readable.path)?.bytes ?? ""), readable.type);
  if (inLanguage.length > 0) return `The statement is a PDF: dikast statement ${label} --out DIR`;
  return "The package has no statement.";
}

function decoded(base64: string): string {
  return printable(Buffer.from(base64, "base64").toString("utf8"));
}
