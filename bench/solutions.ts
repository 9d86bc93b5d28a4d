/**
 * Compares the virtual time of accepted C++ solutions with their processor time under `g++ -O2`.
 *
 *     node bench/solutions.ts FOLDER [--tests N] [--results FILE] [--cache DIRECTORY]
 *
 * FOLDER holds problem packages at any depth. Each solution in `submissions/accepted` runs on its problem's N largest
 * inputs (default 2). Every result is appended to the results file, and solutions that it already has are skipped.
 */
import { spawnSync } from "node:child_process";
import { appendFileSync, existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { createWasmSandbox } from "../sandbox/wasm/evaluator/index.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { tests: { type: "string", default: "2" }, results: { type: "string" }, cache: { type: "string" } },
});
if (positionals[0] === undefined) throw new Error("name a folder of problem packages");
const folder = resolve(positionals[0]);
const resultsFile = values.results ?? join(folder, "solutions.jsonl");

const FLAGS = ["-std=gnu++20", "-O2", "-w", "-DONLINE_JUDGE"];
const TIME_MS = 20_000;
/** Below this, starting a process and the clock's resolution decide the native time. */
const COMPARABLE_MS = 20;
const RATIO_MAX = 3;

interface Result {
  readonly file: string;
  /** `equal`, `other output`, `fails natively`, or the sandbox's verdict. */
  readonly outcome: string;
  readonly nativeMs: number;
  readonly virtualMs: number;
  readonly detail?: string;
}

function largestInputs(file: string): readonly string[] {
  const data = join(folder, dirname(file), "..", "..", "data");
  const inputs = globSync("**/*.in", { cwd: data }).map((name) => join(data, name));
  const sizes = new Map(inputs.map((input) => [input, statSync(input, { throwIfNoEntry: false })?.size ?? -1]));
  const present = inputs.filter((input) => (sizes.get(input) ?? -1) >= 0).sort();
  return present.sort((a, b) => (sizes.get(b) ?? 0) - (sizes.get(a) ?? 0)).slice(0, Number(values.tests));
}

/** Undefined if the program fails, as solutions of interactive problems do. */
function runNatively(input: string): { readonly ms: number; readonly stdout: Buffer } | undefined {
  const script = `ulimit -s unlimited; ulimit -t 10; TIMEFORMAT='%3U %3S'; time ./program <"$1" 2>/dev/null`;
  const { status, stdout, stderr } = spawnSync("bash", ["-c", script, "bash", input], {
    cwd: work,
    maxBuffer: 2 ** 26,
  });
  const [user = 0, system = 0] = stderr.toString().trim().split(" ").map(Number);
  return status === 0 ? { ms: Math.round(1000 * (user + system)), stdout } : undefined;
}

async function measure(file: string, inputs: readonly string[]): Promise<Result> {
  const source = join(folder, file);
  const result = { file, outcome: "equal", nativeMs: 0, virtualMs: 0 };
  if (spawnSync("g++", [...FLAGS, "-I", work, "-o", join(work, "program"), source]).status !== 0)
    return { ...result, outcome: "fails natively" };
  for (const input of inputs) {
    const native = runNatively(input);
    if (native === undefined) return { ...result, outcome: "fails natively" };
    const ran = await sandbox.run({
      language: "cpp",
      sources: [{ name: "main.cc", bytes: readFileSync(source) }],
      stdin: readFileSync(input),
      timeLimitMs: TIME_MS,
      memoryLimitMiB: 2048,
      outputLimitMiB: 64,
    });
    result.nativeMs += native.ms;
    result.virtualMs += Math.round(ran.virtualMs);
    if (ran.verdict !== "AC")
      return { ...result, outcome: ran.verdict, detail: ran.trap ?? ran.compileLog.slice(0, 500) };
    if (!native.stdout.equals(ran.stdout)) result.outcome = "other output";
  }
  return result;
}

function readResults(): readonly Result[] {
  const lines = existsSync(resultsFile) ? readFileSync(resultsFile, "utf8").split("\n") : [];
  return lines.filter((line) => line !== "").map((line) => JSON.parse(line) as Result);
}

function report(all: readonly Result[]): void {
  const results = all.filter(({ outcome }) => outcome !== "fails natively");
  const timed = results.filter(({ nativeMs, virtualMs }) => Math.max(nativeMs, virtualMs) >= COMPARABLE_MS);
  const ratioOf = ({ nativeMs, virtualMs }: Result): number => virtualMs / Math.max(1, nativeMs);
  const isOff = (result: Result): boolean => ratioOf(result) > RATIO_MAX || ratioOf(result) < 1 / RATIO_MAX;
  for (const result of results) {
    const { file, outcome, virtualMs, nativeMs } = result;
    if (outcome !== "equal" || (timed.includes(result) && isOff(result)))
      console.log(`${file}: ${outcome}, ${virtualMs} virtual ms, ${nativeMs} native ms`);
  }
  const median = timed.map(ratioOf).sort((a, b) => a - b)[timed.length >> 1] ?? Number.NaN;
  const equal = results.filter(({ outcome }) => outcome === "equal").length;
  console.log(`${results.length} solutions, ${equal} with equal output; ${all.length - results.length} fail natively`);
  console.log(
    `${timed.length} take ${COMPARABLE_MS} ms or more: median ratio ${median.toFixed(2)}, ${timed.filter(isOff).length} beyond ${RATIO_MAX}x`,
  );
}

const work = mkdtempSync(join(tmpdir(), "dikast-solutions-"));
const sandbox = await createWasmSandbox({
  workers: 1,
  lazy: true,
  ...(values.cache === undefined ? {} : { cacheDirectory: values.cache }),
});
try {
  const done = new Set(readResults().map(({ file }) => file));
  const files = globSync("**/submissions/accepted/*.{cc,cpp}", { cwd: folder }).filter((file) => !done.has(file));
  // A precompiled header saves g++ a second for each solution.
  mkdirSync(join(work, "bits"));
  const header = [
    "-x",
    "c++-header",
    "-include",
    "bits/stdc++.h",
    "/dev/null",
    "-o",
    join(work, "bits", "stdc++.h.gch"),
  ];
  if (files.length > 0) spawnSync("g++", [...FLAGS, ...header]);
  for (const file of files.sort()) {
    const inputs = largestInputs(file);
    if (inputs.length > 0) appendFileSync(resultsFile, `${JSON.stringify(await measure(file, inputs))}\n`);
  }
  report(readResults());
} finally {
  await sandbox.close();
  rmSync(work, { recursive: true, force: true });
}
