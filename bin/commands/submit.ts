/** `dikast submit`: submits a solution. */
import process from "node:process";
import type { Command } from "commander";
import type { SubmissionView } from "../../sessions/index.ts";
import { type GivenFile, type Hash, type Language, LANGUAGES } from "../../protocol/model/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import { checked, withApi } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import {
  CommandError,
  counted,
  EXIT_INTERRUPTED,
  EXIT_NOT_ACCEPTED,
  EXIT_USAGE,
  Progress,
  print,
  printable,
  printJson,
  printNote,
} from "../support/output.ts";
import { noteIfSlow, SLOW_MS } from "../support/slow.ts";
import { withFolderOptions } from "../support/problem-folder.ts";
import { titleAmong } from "../support/problem-names.ts";
import { readProgramFiles } from "../support/program-files.ts";
import { phaseText, verdictLines, withDetail } from "../support/submissions.ts";
import { SOURCE_BYTES_MAX } from "../../protocol/model/messages/evaluation.ts";
import { mayBeAnswers, packAnswers } from "../support/answer-files.ts";

interface SubmitOptions extends SharedOptions {
  readonly problem?: string;
  readonly language?: string;
  readonly watch?: true;
}

interface FileOfCommand {
  readonly filename: string;
  readonly source: string;
}

export function registerSubmit(program: Command): void {
  withSharedOptions(program.command("submit"))
    .description("submit a solution")
    .argument(
      "[file...]",
      "the source files, the main one first (default: the solution in this folder); for an output-only problem, answer files, a folder or a zip",
    )
    .option(
      "-p, --problem <problem>",
      "the problem's letter or short name; not needed in a folder from `problems --download`",
    )
    .option("-l, --language <language>", `override the language given by the file extension: ${LANGUAGES.join(", ")}`)
    .option("-w, --watch", "wait for the verdict")
    .addHelpText(
      "after",
      `
Your node signs and stores the submission, and keeps trying to deliver it even if the network is down. The command does
not wait for that. With --watch it waits for the verdict, and exits with 0 if the solution is accepted and 3 if not.
\`dikast submissions\` shows your verdicts at any time.

Examples:
  dikast submit --watch                      # in the folder of a problem
  dikast submit sum.cpp --problem A --watch
  dikast submit main.py --problem lanterns
  dikast submit main.cpp graph.h --problem B
  dikast submit 01.out 02.out --problem C
`,
    )
    .action(async (named: readonly string[], flags: SubmitOptions, command: Command) => {
      const files = named.length > 0 ? named : await solutionToSubmit(flags);
      const options = withFolderOptions(flags, files[0] ?? "");
      const problem =
        options.problem ?? command.error("error: required option '-p, --problem <problem>' not specified");
      const read = async (): Promise<Submitted> =>
        await readProgramFiles(files, options.language, SOURCE_BYTES_MAX).catch(asUsage);
      const early = options.language === "text" || mayBeAnswers(files) ? undefined : await read();
      await withApi(options, async (api) => {
        const { problems, contest, name: contestName } = await api.call("outline", {});
        const to =
          problems.find(({ id }) => id === problem) ??
          problems.find(({ label }) => label.toLowerCase() === problem.toLowerCase());
        const { language, files: given } =
          early ?? (await (to?.isOutputOnly ? readAnswers(api, to.id, files) : read()));
        const [main, ...companions] = given.map(({ filename, source }) => ({
          filename,
          source: Buffer.from(source).toString("base64"),
        })) as [FileOfCommand, ...FileOfCommand[]];
        const submit = { type: "submit", problem, language, ...main, companions } as const;
        const note = "no answer yet; still trying, so do not submit it again";
        const { submission } = checked(await noteIfSlow(note, api.request(submit)));
        if (options.json === true) printJson({ type: "submitted", submission, contest, contestName, problem: to?.id });
        else
          print(
            `submitted ${submission}\nto ${printable(`${contestName}`)}, problem ${titleAmong(problems, to?.id ?? problem)}`,
          );
        if (options.watch === true) await watch(api, submission, options.json === true);
      });
    });
}

async function solutionToSubmit({ json }: SubmitOptions): Promise<readonly string[]> {
  const { isUnchangedTemplate, solutionHere } = await import("../support/folder-programs.ts");
  const files = solutionHere("submit");
  if (isUnchangedTemplate(files[0]))
    throw new CommandError("DIKAST_USAGE", `${files[0]} is still your template; save your solution first`, EXIT_USAGE);
  if (json !== true) printNote(`submitting ${printable(files.join(", "))}\n`);
  return files;
}

interface Submitted {
  readonly language: Language;
  readonly files: readonly GivenFile[];
}

async function readAnswers(api: ApiClient, problem: string, files: readonly string[]): Promise<Submitted> {
  const { answers: tests = [], limits } = (await api.call("problem-page", { problem })).page;
  const packedBytes = (await api.call("rules", {})).problems.find(({ id }) => id === problem)?.sourceBytesMax ?? 0;
  const packed = await packAnswers(files, tests, { answerBytes: limits.outputMiB * 2 ** 20, packedBytes }).catch(
    asUsage,
  );
  for (const name of packed.leftOut) printNote(`note: "${printable(name)}" answers no test and is left out\n`);
  printNote(
    `answers to ${packed.answered.length} of ${counted(tests.length, "test")}: ${packed.answered.join(", ")}\n`,
  );
  return { language: "text", files: [packed] };
}

/** `submit` reports bad arguments with its own released error codes and exit codes. */
function asUsage(error: unknown): never {
  if (!(error instanceof CommandError)) throw error;
  switch (error.code) {
    case "DIKAST_NO_LANGUAGE":
      throw new CommandError("DIKAST_USAGE", error.message, EXIT_USAGE);
    case "DIKAST_NO_FILE":
      throw new CommandError(error.code, error.message, EXIT_USAGE);
    case "DIKAST_FILE_TOO_LARGE":
      throw new CommandError("DIKAST_SOURCE_TOO_LARGE", error.message);
    default:
      throw error;
  }
}

async function watch(api: ApiClient, submission: Hash, json: boolean): Promise<void> {
  const progress = new Progress();
  process.once("SIGINT", () => {
    progress.clear();
    process.stderr.write("dikast: stopped watching; the submission is still being judged\n");
    process.exit(EXIT_INTERRUPTED);
  });
  let last: SubmissionView | undefined;
  let shown = "";
  const show = (view: SubmissionView): void => {
    last = view;
    if (json) return printJson({ type: "submission", submission: last });
    // The text also changes within a phase, when the submission has to wait for machines.
    if (phaseText(last) !== shown) {
      progress.clear();
      shown = phaseText(last);
      if (last.phase !== "settled") print(shown);
    }
    if (last.progress !== null) progress.show(`test ${last.progress.done} of ${last.progress.total}`);
  };
  // A lost connection causes no event, so the stream does not say that the submission has begun to wait.
  const checkWait = async (): Promise<void> => {
    const before = last;
    if (before?.phase !== "queued") return;
    const view = checked(await api.request({ type: "submission", submission })).submission;
    if (last === before && view.phase === "queued" && view.waits !== before.waits) show(view);
  };
  const timer = setInterval(() => void checkWait().catch(() => undefined), SLOW_MS);
  try {
    for await (const body of api.stream({ type: "watch", submission })) show(checked(body).submission);
  } finally {
    clearInterval(timer);
  }
  progress.clear();
  if (last === undefined) throw new CommandError("DIKAST_API_CLOSED", "the node stopped before the verdict arrived");
  const view = await withDetail(api, last);
  if (!json) print(verdictLines(view, await api.call("node", {}), (await api.call("status", {})).status).join("\n"));
  else if (view !== last) printJson({ type: "submission", submission: view });
  if (last.verdict !== "AC") process.exitCode = EXIT_NOT_ACCEPTED;
}
