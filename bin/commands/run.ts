/** `dikast run FILE`: one program, one input, no judging. */
import { isUtf8 } from "node:buffer";
import process from "node:process";
import { buffer } from "node:stream/consumers";
import type { Command } from "commander";
import type { RunResult } from "../../sandbox/index.ts";
import { ApiError } from "../../src/api/client/index.ts";
import type { Language } from "../../src/model/language.ts";
import { EXIT_NOT_ACCEPTED, printJson } from "../support/output.ts";
import {
  languageOption,
  positiveNumber,
  readInput,
  readProgramFor,
  readProgramOf,
  type SandboxKind,
  sandboxOption,
  withInterrupt,
  withSandbox,
} from "./judging/sandbox-choice.ts";
import { type Program, runningNode, tryInNode } from "./judging/trial.ts";
import { formatMemory, formatMs } from "../support/figures.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";

interface RunOptions extends SharedOptions {
  readonly stdin?: string;
  readonly timeLimit: number;
  readonly memory: number;
  readonly output: number;
  readonly language?: Language;
  readonly sandbox: SandboxKind;
}

export function registerRun(program: Command): void {
  withSharedOptions(program.command("run"))
    .summary("run a program in the sandbox")
    .description(
      `Compile a program and run it once in the sandbox, under the same rules as a submission but without a problem.

Its output goes to standard output; its errors, and then one line with verdict, virtual time and memory, go to standard error. Virtual time is counted in executed instructions: it is the same on every machine.

Exit code 0 if the program ended with 0 within its limits, 3 if not.`,
    )
    .argument("<file>", "the source; further files of the program may follow")
    .argument("[more...]", "headers and modules of the program")
    .option("--stdin <file>", "what the program reads (default: this command's own input, piped or typed)")
    .option("--time-limit <seconds>", "virtual seconds", positiveNumber, 10)
    .option("--memory <MiB>", "memory limit", positiveNumber, 2048)
    .option("--output <MiB>", "output limit", positiveNumber, 8)
    .addOption(languageOption())
    .addOption(sandboxOption())
    .addHelpText(
      "after",
      `
While your node runs (dikast join), its warm sandbox does the work.

Examples:
  echo 3 | dikast run sum.cpp
  dikast run sum.cpp --stdin input.txt
`,
    )
    .action(async (file: string, more: string[], options: RunOptions, command: Command) => {
      const files = [file, ...more];
      // A node's sandbox has the usual limits.
      const isUsual = ["sandbox", "timeLimit", "memory", "output"].every(
        (name) => command.getOptionValueSource(name) === "default",
      );
      const program = await readProgramOf(files, options.language);
      await withInterrupt(async (signal) => {
        const stdin = await readStdin(options.stdin, signal);
        const startMs = performance.now();
        const result = isUsual ? await runInNode(program, stdin, options, signal) : undefined;
        if (result === undefined) await runHere(files, stdin, options);
        else tell(file, program.language, result, performance.now() - startMs, options);
      });
    });
}

/** With its input a line of the node's API. */
const NODE_INPUT_BYTES_MAX = 512 * 1024;
const NODE_SOURCE_BYTES_MAX = 512 * 1024;

/** Undefined where no node runs, or the node's way of speaking cannot carry it: text alone, and not much of it. */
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
    // It is busy, or has no such language: there is another way.
    if (error instanceof ApiError) return undefined;
    throw error;
  } finally {
    api.close();
  }
}

function bytesOf(text = ""): Uint8Array {
  return new TextEncoder().encode(text);
}

async function runHere(files: readonly string[], stdin: Uint8Array, options: RunOptions): Promise<void> {
  await withSandbox(options.sandbox, async (sandbox, signal) => {
    const { language, sources } = await readProgramFor(sandbox, files, options.language);
    const startMs = performance.now();
    const result = await sandbox.run(
      {
        language,
        sources,
        stdin,
        timeLimitMs: Math.ceil(options.timeLimit * 1000),
        memoryLimitMiB: Math.ceil(options.memory),
        outputLimitMiB: Math.ceil(options.output),
      },
      { signal },
    );
    tell(files[0] ?? "", language, result, performance.now() - startMs, options);
    return result.verdict === "AC" ? 0 : EXIT_NOT_ACCEPTED;
  });
}

function tell(file: string, language: Language, result: RunResult, wallMs: number, options: RunOptions): void {
  if (options.json === true) printResult(file, language, result, wallMs);
  else printText(result, wallMs);
  process.exitCode = result.verdict === "AC" ? 0 : EXIT_NOT_ACCEPTED;
}

const STDIN_BYTES_MAX = 512 * 1024 * 1024;
const QUIET_MS_MAX = 3_000;

function say(text: string): void {
  process.stderr.write(`${text}\n`);
}

/** Waits for the end of what is piped or typed, and says so where somebody may not expect it. */
async function readStdin(file: string | undefined, signal: AbortSignal): Promise<Uint8Array> {
  if (file !== undefined && file !== "-") return await readInput(file, STDIN_BYTES_MAX);
  const end = process.platform === "win32" ? "Ctrl-Z and Enter" : "Ctrl-D";
  if (process.stdin.isTTY) say(`type what the program reads, then ${end}`);
  const timer = setTimeout(() => say("waiting for the end of standard input, which the program reads"), QUIET_MS_MAX);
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
  const figures = `${formatMs(result.virtualMs)} virtual, ${formatMemory(result.memoryBytes)}, ${formatMs(wallMs)} in all`;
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
