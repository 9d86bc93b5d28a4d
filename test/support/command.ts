/** Runs `dikast` commands as processes. */
import { type ChildProcess, spawn } from "node:child_process";
import { atDeadline } from "./deadline.ts";
import { eventually } from "./eventually.ts";
import { MAIN } from "./main.ts";

/** A command that hangs fails its test instead of the whole run. */
const RUN_MS_MAX = 120_000;

/** The environment of a node that judges for real with the run's warm compilers. A file that runs alone has none. */
export const SHARED_EVALUATOR = { DIKAST_EVALUATOR: process.env["DIKAST_TEST_EVALUATOR"] ?? "" };

export interface Ran {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
  /** The lines of standard output that are JSON objects. */
  readonly lines: readonly Readonly<Record<string, unknown>>[];
}

export interface Running {
  readonly process: ChildProcess;
  readonly ended: Promise<Ran>;
  stdout(): string;
  stderr(): string;
}

export function start(
  args: readonly string[],
  environment: Readonly<Record<string, string>> = {},
  msMax = RUN_MS_MAX,
  /** A command that starts it, such as `ip netns exec …`. */
  through: readonly string[] = [],
  /** The published package's, where a test or a bench is about that. */
  main: string = MAIN,
): Running {
  const [program = "", ...rest] = [...through, process.execPath, main, ...args];
  const child = spawn(program, rest, {
    stdio: ["pipe", "pipe", "pipe"],
    // Tests must not advertise on this machine's networks, even when a file runs alone.
    env: {
      ...process.env,
      NO_COLOR: "1",
      DIKAST_NEARBY: "off",
      DIKAST_KEEP_WARM: "off",
      DIKAST_PRIORITY: "normal",
      DIKAST_KEEP_AWAKE: "off",
      DIKAST_WARM_UP: "off",
      ...environment,
    },
  });
  let stdout = "";
  let stderr = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => (stdout += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (stderr += text));
  const cancel = atDeadline(msMax, () => child.kill("SIGKILL"));
  const { promise, resolve } = Promise.withResolvers<Ran>();
  child.on("close", (code, signal) => {
    cancel();
    resolve({ code, signal, stdout, stderr, lines: jsonLines(stdout) });
  });
  return { process: child, ended: promise, stdout: () => stdout, stderr: () => stderr };
}

export async function run(...args: readonly string[]): Promise<Ran> {
  const running = start(args);
  running.process.stdin?.end();
  return await running.ended;
}

/** The first line of that type that a command with `--json` prints. */
export async function lineOf(running: Running, type: string, msMax = 60_000): Promise<Ran["lines"][number]> {
  const found = (): Ran["lines"][number] | undefined =>
    jsonLines(running.stdout().replace(/[^\n]*$/, "")).find((line) => line["type"] === type);
  await eventually(`it says ${type}`, () => found() !== undefined, msMax);
  return found() ?? {};
}

function jsonLines(text: string): Ran["lines"] {
  return text
    .split("\n")
    .filter((line) => line.startsWith("{"))
    .map((line) => JSON.parse(line) as Readonly<Record<string, unknown>>);
}

export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}
