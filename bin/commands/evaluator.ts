/** `dikast evaluator`: lists and stops the background processes that keep compilers warm. */
import { connect } from "node:net";
import process from "node:process";
import type { Command } from "commander";
import { currentTime, delay } from "../../system/clock/index.ts";
import { formatTime, socketOf } from "../../system/platform/index.ts";
import {
  type EvaluatorRecord,
  readRecord,
  recordFiles,
  registryDirectory,
  removeRecord,
} from "../evaluator/registry.ts";
import { counted, print, printable, printJson, styled, table } from "../support/output.ts";
import { logRoutine, SYSTEM_ERRORS } from "../../system/errors/index.ts";

interface Options {
  readonly json?: true;
}

interface Running {
  readonly file: string;
  readonly record: EvaluatorRecord;
}

const STOP_TIMEOUT_MS = 5_000;
const POLL_INTERVAL_MS = 20;

export function registerEvaluator(program: Command): void {
  const evaluator = program
    .command("evaluator")
    .description("list or stop the background process that keeps compilers warm for `run` and `test`")
    .addHelpText(
      "after",
      `
If your node is not running, the first \`dikast run\` or \`dikast test\` starts an evaluator in the background, so that later
ones are fast. Only you can use it. It exits after 30 minutes without work, and is replaced when you upgrade dikast.

Set DIKAST_KEEP_WARM to another number of minutes, or to off so that no background process is ever started.

Examples:
  dikast evaluator list
  dikast evaluator stop
`,
    );
  evaluator
    .command("list")
    .description("list your background evaluators")
    .option("--json", "print JSON Lines")
    .action(async ({ json }: Options) => {
      const evaluators = (await running()).map(({ record: { pid, version, installation, startedAt } }) => ({
        pid,
        version,
        installation,
        startedAt,
      }));
      if (json === true) return printJson({ type: "evaluators", evaluators });
      if (evaluators.length === 0) return print("no background evaluator is running");
      const header = ["pid", "version", "started", "installation"].map((text) => styled("bold", text));
      const rows = evaluators.map(({ pid, version, startedAt, installation }) => [
        `${pid}`,
        version,
        formatTime(startedAt),
        printable(installation),
      ]);
      print(table([header, ...rows]));
    });
  evaluator
    .command("stop")
    .description("stop your background evaluators and free their memory")
    .option("--json", "print JSON Lines")
    .action(async ({ json }: Options) => {
      const all = await running();
      await Promise.all(all.map(stop));
      if (json === true) printJson({ type: "evaluators-stopped", pids: all.map(({ record }) => record.pid) });
      else
        print(all.length === 0 ? "no background evaluator is running" : `stopped ${counted(all.length, "evaluator")}`);
    });
}

/** Also removes the records of evaluators that have crashed, whose process ids may belong to other programs by now. */
async function running(): Promise<readonly Running[]> {
  const directory = registryDirectory();
  const found: Running[] = [];
  for (const file of directory === undefined ? [] : recordFiles(directory)) {
    const record = readRecord(file);
    if (record !== undefined && (await isListening(record))) found.push({ file, record });
    else removeRecord(file, record);
  }
  return found;
}

async function isListening({ socket }: EvaluatorRecord): Promise<boolean> {
  const probe = connect(socketOf(socket));
  const { promise, resolve } = Promise.withResolvers<boolean>();
  probe.on("connect", () => resolve(true)).on("error", () => resolve(false));
  return await promise.finally(() => probe.destroy());
}

async function stop({ file, record }: Running): Promise<void> {
  const deadline = currentTime() + STOP_TIMEOUT_MS;
  signal(record.pid, "SIGTERM");
  while (await isListening(record)) {
    if (currentTime() > deadline) {
      signal(record.pid, "SIGKILL");
      break;
    }
    await delay(POLL_INTERVAL_MS);
  }
  removeRecord(file, record);
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    // It has just exited.
    logRoutine(SYSTEM_ERRORS, "signal an evaluator")(error);
  }
}
