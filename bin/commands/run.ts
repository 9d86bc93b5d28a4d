/** `dikast run FILE`: one program, one input, no judging. */
import { isUtf8 } from "node:buffer";
import process from "node:process";
import { buffer } from "node:stream/consumers";
import type { Command } from "commander";
import { formatBytes, formatMs } from "../../src/model/format.ts";
import type { RunResult } from "../../sandbox/index.ts";
import { ApiError } from "../../src/api/client/index.ts";
import type { Language } from "../../src/model/language.ts";
import type { LibraryFile } from "../../src/model/problem.ts";
import { CommandError, EXIT_NOT_ACCEPTED, EXIT_USAGE, printJson } from "../support/output.ts";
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
import { type Program, runningNode, tryInNode } from "./judging/test-run.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";

interface RunOptions extends SharedOptions {
  readonly stdin?: string;
  readonly timeLimit: number;
  readonly memory: number;
  readonly output: number;
  readonly language?: Language;
  readonly library?: string;
  readonly sandbox: SandboxKind;
}

export function registerRun(program: Command): void {
  withSharedOptions(program.command("run"))
    .description(
      `Compile a program and run it once in the sandbox that judges submissions.

The program's output goes to standard output. Its error output, and a summary of verdict, time and memory, go to standard error. Time is virtual: it is computed from the instructions executed, so it is the same on every machine.

The exit code is 0 if the program exited with 0 within its limits, and 3 if not.`,
    )
    .argument("<file>", "the main source file")
    .argument("[more...]", "additional headers and modules")
    .option("--stdin <file>", "read the program's input from a file (default: standard input)")
    .option("--time-limit <seconds>", "time limit, in virtual seconds", positiveNumber, 10)
    .option("--memory <MiB>", "memory limit", positiveNumber, 2048)
    .option("--output <MiB>", "output limit", positiveNumber, 8)
    .option("--library <folder>", "headers and Python modules that the program may use, as a contest would offer them")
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
    .action(async (file: string, more: string[], options: RunOptions, command: Command) => {
      const files = [file, ...more];
      // The node's sandbox always applies the default limits.
      const hasDefaultLimits = ["sandbox", "timeLimit", "memory", "output"].every(
        (name) => command.getOptionValueSource(name) === "default",
      );
      const program = await readProgramOf(files, options.language);
      await withInterrupt(async (signal) => {
        const stdin = await readStdin(options.stdin, signal);
        const startMs = performance.now();
        const result =
          (hasDefaultLimits && options.library === undefined
            ? await runInNode(program, stdin, options, signal)
            : undefined) ?? (await runInSandbox(program, stdin, options, signal));
        report(file, program.language, result, performance.now() - startMs, options);
      });
    });
}

/** The input and the source must fit into one request to the node. */
const NODE_INPUT_BYTES_MAX = 512 * 1024;
const NODE_SOURCE_BYTES_MAX = 512 * 1024;

/** Undefined if no node is running, or if its API cannot carry the job: it takes only a limited amount of text. */
async function runInNode(
  program: Program,
  stdin: Uint8Array,
  options: SharedOptions,
  signal: AbortSignal,
): Promise<RunResult | undefined> {
  const sourceBytes = program.sources.reduce((sum, { bytes }) => sum + bytes.length, 0);
  if (stdin.length > NODE_INPUT_BYTES_MAX || sourceBytes > NODE_SOURCE_BYTES_MAX || !isUtf8(stdin)) return undefined;
  const api = await runningNode(options);
  if (api === undefined) return undefined;
  try {
    const input = new TextDecoder("utf-8", { ignoreBOM: true }).decode(stdin);
    const tried = await tryInNode(api, program, { problem: null, input }, { signal, onProgress: () => undefined });
    const [run] = tried.runs;
    if (run !== undefined && (run.cut || `${run.output}${run.errors}`.includes("\ufffd"))) return undefined;
    return {
      verdict: tried.verdict as RunResult["verdict"],
      exitCode: run?.exitCode ?? undefined,
      ...(run?.remark == null ? {} : { trap: run.remark }),
      cost: Math.round((run?.virtualMs ?? 0) * tried.costPerVirtualMs),
      virtualMs: run?.virtualMs ?? 0,
      memoryBytes: run?.memoryBytes ?? 0,
      stdout: bytesOf(run?.output),
      stderr: bytesOf(run?.errors),
      compileLog: tried.compileLog,
    };
  } catch (error) {
    // The node is busy or lacks the language, so the caller runs the program elsewhere.
    if (error instanceof ApiError) return undefined;
    throw error;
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
): Promise<RunResult> {
  const task = {
    ...program,
    ...(options.library === undefined ? {} : { libraries: await readLibrary(options.library) }),
    stdin,
    timeLimitMs: Math.ceil(options.timeLimit * 1000),
    memoryLimitMiB: Math.ceil(options.memory),
    outputLimitMiB: Math.ceil(options.output),
  };
  return await withWarmSandbox(
    options.sandbox,
    program.language,
    async (sandbox) => await sandbox.run(task, { signal }),
  );
}

async function readLibrary(folder: string): Promise<readonly LibraryFile[]> {
  const { readLibraryFolder } = await import("../../src/packages/index.ts");
  return await readLibraryFolder({ folder, name: folder }, (reason) => {
    throw new CommandError("DIKAST_BAD_LIBRARY", reason, EXIT_USAGE);
  });
}

function report(file: string, language: Language, result: RunResult, wallMs: number, options: RunOptions): void {
  if (options.json === true) printResult(file, language, result, wallMs);
  else printText(result, wallMs);
  process.exitCode = result.verdict === "AC" ? 0 : EXIT_NOT_ACCEPTED;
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
  const aborted = Promise.withResolvers<never>();
  const abort = (): void => aborted.reject(signal.reason as Error);
  signal.addEventListener("abort", abort, { once: true });
  try {
    return new Uint8Array(await Promise.race([buffer(process.stdin), aborted.promise]));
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
  const why = result.trap ?? ((result.exitCode ?? 0) === 0 ? undefined : `exit code ${result.exitCode}`);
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
    cost: result.cost,
    virtualMs: result.virtualMs,
    memoryBytes: result.memoryBytes,
    wallMs: Math.round(wallMs),
    stdout: decoder.decode(result.stdout),
    stderr: decoder.decode(result.stderr),
    compileLog: result.compileLog,
  });
}
