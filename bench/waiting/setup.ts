/** What the rows of `bench/waiting.ts` share: the copies of dikast under test, timing, and the table. */
import { spawn } from "node:child_process";
import { mkdirSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { median } from "../support/statistics.ts";

/** One copy of dikast, started by one Node. */
export interface Subject {
  readonly label: string;
  readonly node: string;
  readonly launcher: string;
  readonly cacheHome: string | undefined;
}

export interface Setup {
  /** A temporary folder. */
  readonly directory: string;
  /** This checkout under the first `--node`. */
  readonly here: Subject;
  /** Every combination of copy and Node, starting with `here`. */
  readonly subjects: readonly Subject[];
  readonly rounds: number;
}

export type Environment = Readonly<Record<string, string>>;

/**
 * A user's environment, with nothing that changes Node's own start: NODE_EXTRA_CA_CERTS, for one, triples the time of
 * `node -e 0` on Node 20, which would flatter every ratio.
 */
export function environmentOf(
  { directory }: Pick<Setup, "directory">,
  { node, cacheHome }: Subject,
  more: Environment = {},
) {
  const own = Object.entries(process.env).filter(([name]) => !/^(NODE_|DIKAST_|npm_)/i.test(name));
  const runtime = path.join(directory, "run");
  mkdirSync(runtime, { recursive: true });
  return {
    ...Object.fromEntries(own),
    ...(cacheHome === undefined ? {} : { XDG_CACHE_HOME: cacheHome }),
    PATH: `${path.dirname(node)}${path.delimiter}${process.env["PATH"]}`,
    XDG_RUNTIME_DIR: runtime,
    DIKAST_DATA_DIR: path.join(directory, "no-node"),
    DIKAST_NEARBY: "off",
    ...more,
  };
}

/** Runs a whole process and returns its output and time. @throws if it fails. */
export async function timed(
  [program = "", ...args]: readonly string[],
  options: { readonly cwd: string; readonly env: NodeJS.ProcessEnv },
): Promise<{ readonly ms: number; readonly stdout: string }> {
  const startedMs = performance.now();
  const child = spawn(program, args, { ...options, stdio: ["ignore", "pipe", "pipe"] });
  let [stdout, stderr] = ["", ""];
  child.stdout.on("data", (text) => (stdout += text));
  child.stderr.on("data", (text) => (stderr += text));
  const code = await new Promise((resolve, reject) => child.on("close", resolve).on("error", reject));
  if (code !== 0) throw new Error(`${program} ${args.join(" ")} exited with ${String(code)}\n${stderr.slice(-2_000)}`);
  return { ms: performance.now() - startedMs, stdout };
}

export async function dikast(
  setup: Pick<Setup, "directory">,
  subject: Subject,
  args: readonly string[],
  more: Environment = {},
) {
  const env = environmentOf(setup, subject, more);
  return await timed([subject.node, subject.launcher, ...args], { cwd: setup.directory, env });
}

export async function emptyNodeMs(setup: Setup, subject: Subject): Promise<number> {
  return (await timed([subject.node, "-e", "0"], { cwd: setup.directory, env: environmentOf(setup, subject) })).ms;
}

/** The median of each measurement. They take turns, because a machine's speed changes from minute to minute. */
export async function medians(rounds: number, measures: readonly (() => Promise<number>)[]): Promise<number[]> {
  const samples = measures.map((): number[] => []);
  for (let round = 0; round < rounds; round += 1)
    for (const [index, measure] of measures.entries()) samples[index]?.push(await measure());
  return samples.map(median);
}

const digits = (value: number): string => String(Number(value.toPrecision(3)));

/** Prints one row: a figure, what it is compared with, their ratio, and whether the ratio meets the goal. */
export function row(
  what: string,
  value: number,
  unit: string,
  [name, other]: readonly [string, number],
  goal?: number,
) {
  const ratio = value / other;
  const outcome = goal === undefined ? "" : `goal ${goal}×  ${ratio <= goal ? "met" : "MISSED"}`;
  const figures = `${digits(value)} ${unit}`.padStart(11) + `${ratio.toFixed(2)}×`.padStart(9);
  console.log(`  ${what.padEnd(34)}${figures}  ${`${name} (${digits(other)})`.padEnd(26)}${outcome}`.trimEnd());
}
