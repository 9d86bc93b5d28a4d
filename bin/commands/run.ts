/** `dikast run FILE`: one program, one input, no judging. */
import { isUtf8 } from "node:buffer";
import process from "node:process";
import type { Command } from "commander";
import { setTimeout } from "../../system/clock/index.ts";
import { formatBytes, formatMs } from "../../protocol/model/format.ts";
import type { RunResult, Sandbox } from "../../sandbox/index.ts";
import { CHECKED_LANGUAGES, explainRun, PROFILED_LANGUAGES, questionOf } from "../../sandbox/judging/index.ts";
import type { ExplainRequest } from "../../src/api/views/index.ts";
import type { Language } from "../../protocol/model/language.ts";
import type { LibraryFile } from "../../protocol/model/problem.ts";
import { CommandError, EXIT_NOT_ACCEPTED, EXIT_USAGE, printJson, usageError } from "../support/output.ts";
import {
  languageOption,
  positiveNumber,
  readInput,
  readProgramOf,
  type SandboxKind,
  sandboxOption,
  withInterrupt,
  withWarmSandbox,
} from "./judging/sandbox-choice.ts";
import { CHECKS_ARE_OFF, explanationText } from "./judging/explanation.ts";
import { findCause, type Findings, nodeTester, type Program, runningNode, unlessRefused } from "./judging/test-run.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { type MacroOptions, noteUnusedMacros, withMacroOptions, withMacros } from "../solution/macros.ts";
import { mainFileHere, noteNewerSolution } from "../support/folder-programs.ts";

interface RunOptions extends SharedOptions, MacroOptions {
  readonly stdin?: string;
  readonly timeLimit: number;
  readonly memory: number;
  readonly output: number;
  readonly language?: Language;
  readonly library?: string;
  readonly check?: boolean;
  readonly profile?: boolean;
  readonly sandbox: SandboxKind;
}

export function registerRun(program: Command): void {
  withMacroOptions(withSharedOptions(program.command("run")))
    .description(
      `Compile a program and run it once in the sandbox that judges submissions.

The program's output goes to standard output. Its error output, and a summary of verdict, time and memory, go to standard error. Time is virtual: it is computed from the instructions executed, so it is the same on every machine.

A run that fails is repeated to find the line. The exit code is 0 if the program exited with 0 within its limits and no check failed, and 3 if not.`,
    )
    .argument("[file]", "the main source file (default: the solution in this folder)")
    .argument("[more...]", "further files; those that it imports are found automatically")
    .option("--stdin <file>", "read the program's input from a file (default: standard input)")
    .option("--time-limit <seconds>", "time limit, in virtual seconds", positiveNumber, 10)
    .option("--memory <MiB>", "memory limit", positiveNumber, 2048)
    .option("--output <MiB>", "output limit", positiveNumber, 8)
    .option("--library <folder>", "headers and Python modules that the program may use, as a contest would offer them")
    .option("--check", "C and C++: repeat the run with checks for bad indices, overflows and other undefined behaviour")
    .option("--profile", "show each line's share of the time")
    .addOption(languageOption())
    .addOption(sandboxOption())
    .addHelpText(
      "after",
      `
The compiler stays warm between runs: in your node if it is running, and otherwise in a background process (see
\`dikast evaluator\`).

Examples:
  echo 3 | dikast run sum.cpp
  dikast run sum.cpp --stdin input.txt
`,
    )
    .action(async (named: string | undefined, more: string[], options: RunOptions, command: Command) => {
      const file = named ?? (await mainFileHere("run"));
      const files = [file, ...more];
      // The node's sandbox always applies the default limits.
      const hasDefaultLimits = ["sandbox", "timeLimit", "memory", "output"].every(
        (name) => command.getOptionValueSource(name) === "default",
      );
      const program = await readProgramOf(files, options.language, { macros: options });
      checkInstruments(program.language, options);
      await noteNewerSolution("run", files);
      noteUnusedMacros(program.language, options);
      const compiled = withMacros(program, options);
      await withInterrupt(async (signal) => {
        const stdin = await readStdin(options.stdin, signal);
        // The first use of `performance` takes milliseconds.
        const startSeconds = process.uptime();
        const show: Show = (result, explain) =>
          report(file, program, { result, explain }, (process.uptime() - startSeconds) * 1000, options);
        const mayUseNode = hasDefaultLimits && options.library === undefined;
        if (!mayUseNode || !(await runInNode(compiled, stdin, options, signal, show)))
          await runInSandbox(compiled, stdin, options, signal, show);
      });
    });
}

type Explain = (request: ExplainRequest) => Promise<Findings>;
type Show = (result: RunResult, explain: Explain) => Promise<void>;

const usage = (message: string): CommandError => usageError(message);

/** @throws CommandError */
function checkInstruments(language: Language, { check, profile, sandbox }: RunOptions): void {
  if (check !== true && profile !== true) return;
  if (sandbox !== "wasm") throw usage("--check and --profile need the embedded sandbox");
  if (check === true && !CHECKED_LANGUAGES.includes(language))
    throw usage("--check is for C and C++; other languages always check");
  if (profile === true && !PROFILED_LANGUAGES.includes(language))
    throw usage("--profile is for C, C++, Java, Kotlin and Python");
}

/** The input and the source must fit into one request to the node. */
const NODE_INPUT_BYTES_MAX = 512 * 1024;
const NODE_SOURCE_BYTES_MAX = 512 * 1024;

/** False if no node is running, or if its API cannot carry the job: it takes only a limited amount of text. */
async function runInNode(
  program: Program,
  stdin: Uint8Array,
  options: SharedOptions,
  signal: AbortSignal,
  show: Show,
): Promise<boolean> {
  const sourceBytes = program.sources.reduce((sum, { bytes }) => sum + bytes.length, 0);
  if (stdin.length > NODE_INPUT_BYTES_MAX || sourceBytes > NODE_SOURCE_BYTES_MAX || !isUtf8(stdin)) return false;
  // The node is only a shortcut here, so having several contests is no reason to fail.
  const api = await runningNode(options).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "DIKAST_WHICH_CONTEST") return undefined;
    throw error;
  });
  if (api === undefined) return false;
  try {
    const input = new TextDecoder("utf-8", { ignoreBOM: true }).decode(stdin);
    const tester = nodeTester(api, program, null, signal);
    // If the node is busy or lacks the language, the caller runs the program elsewhere.
    const tried = await tester.run({ input }).catch(unlessRefused);
    const [run] = tried?.runs ?? [];
    if (tried === undefined || (run !== undefined && (run.cut || `${run.output}${run.errors}`.includes("\ufffd"))))
      return false;
    const result = {
      verdict: tried.verdict as RunResult["verdict"],
      exitCode: run?.exitCode ?? undefined,
      ...(run?.trap !== undefined && { trap: run.trap }),
      ...(run?.explanation && { explanation: run.explanation }),
      cost: Math.round((run?.virtualMs ?? 0) * (await tester.costPerVirtualMs())),
      virtualMs: run?.virtualMs ?? 0,
      memoryBytes: run?.memoryBytes ?? 0,
      stdout: bytesOf(run?.output),
      stderr: bytesOf(run?.errors),
      compileLog: tried.compileLog,
    };
    await show(result, (explain) => findCause(tester, input, explain));
    return true;
  } finally {
    api.close();
  }
}

function bytesOf(text = ""): Uint8Array {
  return new TextEncoder().encode(text);
}

async function runInSandbox(
  program: Program,
  stdin: Uint8Array,
  options: RunOptions,
  signal: AbortSignal,
  show: Show,
): Promise<void> {
  const task = {
    ...program,
    ...(options.library === undefined ? {} : { libraries: await readLibrary(options.library) }),
    stdin,
    timeLimitMs: Math.ceil(options.timeLimit * 1000),
    memoryLimitMiB: Math.ceil(options.memory),
    outputLimitMiB: Math.ceil(options.output),
  };
  const use = async (sandbox: Sandbox): Promise<void> => {
    await show(await sandbox.run(task, { signal }), async (request) => {
      const explanation = await explainRun(sandbox, task, questionOf(program.language, request), { signal });
      return explanation === undefined ? {} : { explanation };
    });
  };
  await withWarmSandbox(options.sandbox, program.language, use, stdin);
}

async function readLibrary(folder: string): Promise<readonly LibraryFile[]> {
  const { readLibraryFolder } = await import("../../problems/packages/index.ts");
  return await readLibraryFolder({ folder, name: folder }, (reason) => {
    throw new CommandError("DIKAST_BAD_LIBRARY", reason, EXIT_USAGE);
  });
}

/** The text shows the ordinary result first, and the explanation when it is ready. */
async function report(
  file: string,
  program: Program,
  { result, explain }: { readonly result: RunResult; readonly explain: Explain },
  wallMs: number,
  { json, check = false, profile = false }: RunOptions,
): Promise<void> {
  const { verdict } = result;
  process.exitCode = verdict === "AC" ? 0 : EXIT_NOT_ACCEPTED;
  if (json !== true) printText(result, wallMs);
  const more = verdict !== "AC" || check || profile ? await explain({ verdict, check, profile }) : {};
  const explanation = more.explanation ?? result.explanation;
  if (explanation?.cause != null) process.exitCode = EXIT_NOT_ACCEPTED;
  if (json === true) printResult(file, program.language, { ...result, ...(explanation && { explanation }) }, wallMs);
  else process.stderr.write(explanationText(explanation, program.sources));
  if (more.checksAreOff === true) say(CHECKS_ARE_OFF);
  else if (check && verdict === "AC" && explanation?.checked !== true)
    say("The checked run did not finish, so it may have missed a problem.");
}

const STDIN_BYTES_MAX = 512 * 1024 * 1024;
const QUIET_MS_MAX = 3_000;

function say(text: string): void {
  process.stderr.write(`${text}\n`);
}

/** Reads standard input to its end, with a hint if the user may not expect the wait. */
async function readStdin(file: string | undefined, signal: AbortSignal): Promise<Uint8Array> {
  if (file !== undefined && file !== "-") return await readInput(file, STDIN_BYTES_MAX);
  const end = process.platform === "win32" ? "Ctrl-Z and Enter" : "Ctrl-D";
  if (process.stdin.isTTY) say(`type the program's input, then press ${end}`);
  const timer = setTimeout(() => say("waiting for the program's input on standard input"), QUIET_MS_MAX);
  process.stdin.once("data", () => clearTimeout(timer));
  const chunks: Buffer[] = [];
  const ended = Promise.withResolvers<void>();
  process.stdin.on("data", (chunk: Buffer) => chunks.push(chunk));
  process.stdin.once("end", ended.resolve).once("error", ended.reject);
  const abort = (): void => ended.reject(signal.reason as Error);
  signal.addEventListener("abort", abort, { once: true });
  try {
    await ended.promise;
    return new Uint8Array(Buffer.concat(chunks));
  } finally {
    clearTimeout(timer);
    signal.removeEventListener("abort", abort);
    process.stdin.destroy();
  }
}

function printText(result: RunResult, wallMs: number): void {
  process.stdout.write(result.stdout);
  process.stderr.write(result.stderr);
  if (result.compileLog !== "") process.stderr.write(`${result.compileLog.trimEnd()}\n`);
  const why = (result.exitCode ?? 0) === 0 ? undefined : `exit code ${result.exitCode}`;
  const figures = `${formatMs(result.virtualMs)} virtual, ${formatBytes(result.memoryBytes)}, ${formatMs(wallMs)} total`;
  process.stderr.write(`${result.verdict}${why === undefined ? "" : ` (${why})`}: ${figures}\n`);
}

function printResult(file: string, language: Language, result: RunResult, wallMs: number): void {
  const decoder = new TextDecoder();
  printJson({
    type: "run",
    file,
    language,
    verdict: result.verdict,
    exitCode: result.exitCode ?? null,
    trap: result.trap ?? null,
    explanation: result.explanation ?? null,
    cost: result.cost,
    virtualMs: result.virtualMs,
    memoryBytes: result.memoryBytes,
    wallMs: Math.round(wallMs),
    stdout: decoder.decode(result.stdout),
    stderr: decoder.decode(result.stderr),
    compileLog: result.compileLog,
  });
}
