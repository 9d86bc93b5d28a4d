/**
 * Runs Java and Kotlin solutions on their problems' tests, and compares them with a real JVM.
 *
 *     node bench/jvm-solutions.ts FOLDER --jdk DIRECTORY [--kotlin DIRECTORY] [--tests N] [--timed] [--results FILE]
 *
 * FOLDER holds problems at any depth, with their programs under `submissions` or `solutions`. Each runs on its
 * problem's N largest tests (default all). Where it does not print the answer, because it is wrong or slow or the
 * problem has several answers, it must do what it does on the JVM. With `--timed`, its slowest test is timed on both.
 * Every result is appended to the results file, and solutions that it already has are skipped.
 * `--pack FILE` takes packs that are already built. It runs only on Linux.
 */
import { appendFileSync, existsSync, globSync, readFileSync, statSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { compareOutput, parseComparisonRules } from "../sandbox/judging/default-validator.ts";
import { buildPack, recipeOf } from "../sandbox/packs/index.ts";
import type { RunResult } from "../sandbox/sandbox.ts";
import { createWasmSandbox } from "../sandbox/wasm/evaluator/index.ts";
import { childrenMs, NativeJvm } from "./support/native-jvm.ts";
import { median } from "./support/statistics.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    jdk: { type: "string" },
    kotlin: { type: "string" },
    tests: { type: "string", default: "Infinity" },
    timed: { type: "boolean", default: false },
    results: { type: "string" },
    pack: { type: "string", multiple: true },
  },
});
if (positionals[0] === undefined || values.jdk === undefined) throw new Error("name a folder of problems, and --jdk");
const folder = resolve(positionals[0]);
const resultsFile = values.results ?? join(folder, "jvm-solutions.jsonl");

const LIMITS = { timeLimitMs: 6000, memoryLimitMiB: 2048, outputLimitMiB: 64 };
/** A program that is too slow here counts as too slow on the JVM if it needs this long there. */
const NATIVE_SECONDS = 3;
/** Below this, the JVM's start decides the native time. */
const COMPARABLE_MS = 100;
const RULES = parseComparisonRules(["float_tolerance", "1e-6"])!;

interface Result {
  readonly file: string;
  /** `answers` if it printed every answer, `as native` if it differed only as on the JVM, or what went wrong. */
  readonly outcome: string;
  readonly tests: number;
  readonly detail?: string;
  readonly times?: { readonly virtualMs: number; readonly realMs: number; readonly nativeMs: number };
}

function testsOf(file: string): readonly string[] {
  const problem = join(folder, file.replace(/\/(submissions|solutions)\/.*/, ""));
  const inputs = globSync("**/*.in", { cwd: problem }).map((name) => join(problem, name));
  const bySize = inputs.toSorted().toSorted((a, b) => statSync(b).size - statSync(a).size);
  return bySize.slice(0, Number(values.tests));
}

async function run(file: string, input: string): Promise<RunResult> {
  const sources = [{ name: basename(file), bytes: readFileSync(join(folder, file)) }];
  const language = file.endsWith(".kt") ? "kotlin" : "java";
  return await sandbox.run({ language, sources, stdin: readFileSync(input), ...LIMITS });
}

function printsAnswer({ verdict, stdout }: RunResult, input: string): boolean {
  const answer = [".ans", ".out"].map((extension) => input.replace(/\.in$/, extension)).find(existsSync);
  return verdict === "AC" && answer !== undefined && compareOutput(stdout, readFileSync(answer), RULES).accepted;
}

async function measure(file: string, inputs: readonly string[]): Promise<Result> {
  const result = { file, outcome: "answers", tests: 0 };
  let slowest = { input: "", virtualMs: 0 };
  for (const input of inputs) {
    const ran = await run(file, input);
    result.tests++;
    if (ran.verdict === "AC" && ran.virtualMs > slowest.virtualMs) slowest = { input, virtualMs: ran.virtualMs };
    if (printsAnswer(ran, input)) continue;
    const native = jvm.run(join(folder, file), input, ran.verdict === "TLE" ? NATIVE_SECONDS : 4 * NATIVE_SECONDS);
    const isSame = ran.verdict !== "AC" || compareOutput(ran.stdout, native.stdout, RULES).accepted;
    if (native.verdict !== ran.verdict || !isSame) {
      const detail = `${basename(input)}: ${ran.compileLog}${Buffer.from(ran.stderr).toString()}`.slice(0, 300);
      return { ...result, outcome: `${ran.verdict} here, ${native.verdict} natively`, detail };
    }
    result.outcome = "as native";
    if (ran.verdict !== "AC") return { ...result, detail: ran.verdict };
  }
  if (!values.timed || slowest.virtualMs < COMPARABLE_MS) return result;
  const before = childrenMs();
  await run(file, slowest.input);
  const realMs = childrenMs() - before;
  const nativeMs = jvm.run(join(folder, file), slowest.input, LIMITS.timeLimitMs / 1000).ms;
  return { ...result, times: { virtualMs: Math.round(slowest.virtualMs), realMs, nativeMs } };
}

function readResults(): readonly Result[] {
  const lines = existsSync(resultsFile) ? readFileSync(resultsFile, "utf8").split("\n") : [];
  return lines.filter((line) => line !== "").map((line) => JSON.parse(line) as Result);
}

function report(language: string, results: readonly Result[]): void {
  const count = (outcome: string): number => results.filter((each) => each.outcome === outcome).length;
  for (const { file, outcome, detail } of results)
    if (outcome !== "answers" && outcome !== "as native") console.log(`${file}: ${outcome}: ${detail}`);
  const tests = results.reduce((sum, each) => sum + each.tests, 0);
  console.log(`${language}: ${results.length} solutions on ${tests} tests`);
  console.log(`  ${count("answers")} print every answer, and ${count("as native")} more do what they do on the JVM`);
  const timed = results.flatMap(({ times }) => times ?? []);
  if (timed.length === 0) return;
  const real = timed.map(({ realMs, nativeMs }) => realMs / nativeMs);
  const virtual = timed.map(({ virtualMs, nativeMs }) => virtualMs / nativeMs);
  const close = virtual.filter((ratio) => ratio >= 0.5 && ratio <= 2).length;
  const figures = [median(real), Math.max(...real)].map((ratio) => ratio.toFixed(2));
  console.log(`  ${timed.length} timed; real time over native (median, worst): ${figures.join(", ")}`);
  console.log(`  virtual time over native: median ${median(virtual).toFixed(2)}, ${close} within 2x`);
}

const EXTENSIONS = { java: "java", kotlin: "kt" } as const;
const languages = values.kotlin === undefined ? (["java"] as const) : (["java", "kotlin"] as const);
const packs = [...(values.pack ?? [])];
if (packs.length === 0) for (const language of languages) packs.push((await buildPack(await recipeOf(language))).path);
const sandbox = await createWasmSandbox({ workers: 1, lazy: true, packs });
const jvm = new NativeJvm(values.jdk, values.kotlin);
try {
  for (const language of languages) {
    const done = new Set(readResults().map(({ file }) => file));
    const files = globSync(`**/{submissions,solutions}/**/*.${EXTENSIONS[language]}`, { cwd: folder });
    for (const file of files.filter((each) => !done.has(each)).toSorted()) {
      const inputs = testsOf(file);
      if (inputs.length > 0) appendFileSync(resultsFile, `${JSON.stringify(await measure(file, inputs))}\n`);
    }
    report(
      language,
      readResults().filter(({ file }) => file.endsWith(`.${EXTENSIONS[language]}`)),
    );
  }
} finally {
  await sandbox.close();
  jvm.close();
}
