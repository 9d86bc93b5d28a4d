/** `dikast submit`: reads a solution's files and hands them to this machine's node, which signs and delivers them. */
import process from "node:process";
import type { Command } from "commander";
import { setInterval } from "../../system/clock/index.ts";
import type { SubmissionView } from "../../sessions/index.ts";
import { type GivenFile, type Hash, type Language, LANGUAGES } from "../../protocol/model/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import { checked, withJudge } from "../support/api.ts";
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
  usageError,
} from "../support/output.ts";
import { noteIfSlow, SLOW_MS } from "../support/slow.ts";
import { withFolderOptions } from "../support/problem-folder.ts";
import { titleAmong } from "../support/problem-names.ts";
import { isTemplate } from "../solution/choice.ts";
import { DISK } from "../solution/files.ts";
import { mainFileHere, noteNewerSolution } from "../support/folder-programs.ts";
import { encodedFiles, readProgramFiles } from "../support/program-files.ts";
import { phaseText, verdictLines, withDetail } from "../support/submissions.ts";
import { SOURCE_BYTES_MAX } from "../../protocol/model/limits.ts";
import { mayBeAnswers, packAnswers } from "../support/answer-files.ts";
import { problemNamed } from "../../protocol/model/swapped-problems.ts";
import { warnUnknown } from "../support/unknown.ts";
import { awaitStartingNode } from "../support/starting-node.ts";

interface SubmitOptions extends SharedOptions {
  readonly problem?: string;
  readonly language?: string;
  readonly watch?: true;
  /** Set by `dikast practice`. */
  readonly isPractice?: true;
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
The files that the solution imports are submitted with it, exactly as \`dikast test\` runs them.
Your node signs and stores the submission, and keeps trying to deliver it even if the network is down. The command does
not wait for that. With --watch it waits for the verdict, and exits with 0 if the solution is accepted and 3 if not.
\`dikast submissions\` shows your verdicts at any time.

Examples:
  dikast submit --watch                      # in the folder of a problem
  dikast submit sum.cpp --problem A --watch
  dikast submit main.py --problem lanterns
  dikast submit Main.java Graph.java --problem B
  dikast submit 01.out 02.out --problem C
`,
    )
    .action(submit);
}

export async function submit(fileArguments: readonly string[], flags: SubmitOptions, command: Command): Promise<void> {
  const files = fileArguments.length > 0 ? fileArguments : [await solutionToSubmit()];
  const options = withFolderOptions(flags, files[0] ?? "");
  const problem = options.problem ?? command.error("error: required option '-p, --problem <problem>' not specified");
  const json = options.json === true;

  const sourceLimit = async (): Promise<number | undefined> => {
    await awaitStartingNode(options);
    const { problems, sourceLimits } = await withJudge(options, async (api) => await api.call("outline", {}));
    return sourceLimits[problemNamed(problems, problem)?.id ?? ""];
  };
  const readSolution = async (): Promise<Submitted> => {
    const solution = await readProgramFiles(files, options.language, SOURCE_BYTES_MAX, DISK, { sourceLimit }).catch(
      asUsage,
    );
    const { paths } = solution;
    if (paths.length > fileArguments.length && !json) printNote(`submitting ${printable(paths.join(", "))}\n`);
    await noteNewerSolution("submit", paths);
    return solution;
  };

  // Sources are read first, so that a mistyped name is reported even without a node. Only the node knows whether the
  // problem takes answer files instead.
  const sources = options.language === "text" || mayBeAnswers(files) ? undefined : await readSolution();
  await awaitStartingNode(options);
  await withJudge(options, async (api) => {
    const { problems, contest, name: contestName } = await api.call("outline", {});
    const target = problemNamed(problems, problem);
    const content = sources ?? (await (target?.isOutputOnly ? readAnswers(api, target.id, files) : readSolution()));

    const request = { type: "submit", problem, language: content.language, ...encodedFiles(content.files) } as const;
    const note = "no answer yet; still trying, so do not submit it again";
    const { submission } = checked(await noteIfSlow(note, api.request(request)));

    const undelivered = await api.request({ type: "undelivered" }).catch(warnUnknown("whether it was delivered"));
    const delivered = undelivered?.count === 0;
    if (json) printJson({ type: "submitted", submission, contest, contestName, problem: target?.id, delivered });
    else
      print(
        `submitted ${submission}\nto ${printable(`${contestName}`)}, problem ${titleAmong(problems, target?.id ?? problem)}`,
      );

    if (options.watch === true) await watch(api, submission, json);
    else if (!delivered && !json) printNote(undeliveredNote(undelivered?.reason ?? null));
  });
}

async function solutionToSubmit(): Promise<string> {
  const file = await mainFileHere("submit");
  if (await isTemplate(file, DISK)) throw usageError(`${file} is still your template; save your solution first`);
  return file;
}

/** A node learns of a lost connection only after some seconds, so having no reason is no sign of delivery. */
function undeliveredNote(reason: string | null): string {
  if (reason === null)
    return "your node is still delivering it; keep dikast running, and check with: dikast submissions\n";
  return `warning: it is not delivered yet, so keep dikast running\n${printable(reason)}\n`;
}

interface Submitted {
  readonly language: Language;
  readonly files: readonly GivenFile[];
}

/** Packs the answer files for an output-only problem into one file. */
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
      throw usageError(error.message);
    case "DIKAST_NO_FILE":
      throw new CommandError(error.code, error.message, EXIT_USAGE);
    case "DIKAST_FILE_TOO_LARGE":
      throw new CommandError("DIKAST_SOURCE_TOO_LARGE", error.message);
    default:
      throw error;
  }
}

/** Prints the submission's progress until it has a verdict, and sets the exit code. */
async function watch(api: ApiClient, submission: Hash, json: boolean): Promise<void> {
  const progress = new Progress();
  let latest: SubmissionView | undefined;
  const onInterrupt = (): void => {
    progress.clear();
    const isDelivered = latest !== undefined && latest.phase !== "queued";
    const state = isDelivered ? "still being judged" : "not delivered yet, so keep dikast running";
    process.stderr.write(`dikast: stopped watching; the submission is ${state}\n`);
    process.exit(EXIT_INTERRUPTED);
  };
  process.once("SIGINT", onInterrupt);

  let shownText = "";
  const show = (view: SubmissionView): void => {
    latest = view;
    if (json) return printJson({ type: "submission", submission: latest });
    // The text also changes within a phase, when the submission has to wait for machines.
    if (phaseText(latest) !== shownText) {
      progress.clear();
      shownText = phaseText(latest);
      if (latest.phase !== "settled") print(shownText);
    }
    if (latest.progress !== null) progress.show(`test ${latest.progress.done} of ${latest.progress.total}`);
  };

  // A lost connection causes no event, so the stream does not say that the submission has begun to wait.
  const checkWait = async (): Promise<void> => {
    const previous = latest;
    if (previous?.phase !== "queued") return;
    const view = checked(await api.request({ type: "submission", submission })).submission;
    if (latest === previous && view.phase === "queued" && view.waits !== previous.waits) show(view);
  };
  const timer = setInterval(
    () => void checkWait().catch(warnUnknown("why it is waiting", "DIKAST_API_CLOSED")),
    SLOW_MS,
  );

  try {
    for await (const body of api.stream({ type: "watch", submission })) show(checked(body).submission);
  } finally {
    clearInterval(timer);
    process.removeListener("SIGINT", onInterrupt);
  }
  progress.clear();
  if (latest === undefined) throw new CommandError("DIKAST_API_CLOSED", "the node stopped before the verdict arrived");

  const view = await withDetail(api, latest);
  if (!json) print(verdictLines(view, await api.call("node", {}), (await api.call("status", {})).status).join("\n"));
  else if (view !== latest) printJson({ type: "submission", submission: view });
  if (latest.verdict !== "AC") process.exitCode = EXIT_NOT_ACCEPTED;
}
