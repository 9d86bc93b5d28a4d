/**
 * Judges a jury's Java, Kotlin and Go solutions on their problems' tests. It runs only on Linux.
 *
 *     node bench/pack-solutions.ts FOLDER --jdk DIRECTORY --kotlin DIRECTORY [--language ID] [--results FILE]
 *
 * FOLDER holds problems at any depth, with their programs under `submissions` or `solutions`. A program is expected to
 * be accepted, unless its folder names another verdict. One that gets an unexpected verdict also runs natively on the
 * deciding test. Every result is appended to the results file, and solutions that it already has are skipped.
 * `--pack FILE` takes packs that are already built.
 */
import { appendFileSync, existsSync, globSync, readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { compareOutput, parseComparisonRules } from "../sandbox/judging/default-validator.ts";
import { buildPack, recipeOf } from "../sandbox/packs/index.ts";
import { createWasmSandbox } from "../sandbox/wasm/evaluator/index.ts";
import { PACK_LANGUAGES, type PackLanguageId } from "../src/model/language-table.ts";
import type { Verdict } from "../src/model/verdict.ts";
import { readPackage } from "../src/packages/index.ts";
import { GO_WORK, openNativeGo } from "./support/native-go.ts";
import { NativeJvm, type NativeRun, runLimited } from "./support/native-jvm.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    jdk: { type: "string" },
    kotlin: { type: "string" },
    language: { type: "string", multiple: true, default: [...PACK_LANGUAGES] },
    results: { type: "string" },
    pack: { type: "string", multiple: true },
  },
});
if (positionals[0] === undefined || values.jdk === undefined) throw new Error("name a folder of problems, and --jdk");
const folder = resolve(positionals[0]);
const resultsFile = values.results ?? join(folder, "pack-solutions.jsonl");

const EXTENSIONS: Readonly<Record<PackLanguageId, string>> = { java: "java", kotlin: "kt", go: "go" };
const LIMITS = { memoryLimitMiB: 2048, outputLimitMiB: 64 };
/** For problems that state no time limit. */
const DEFAULT_SECONDS = 6;
const DEFAULT_TOLERANCE = "1e-6";

interface Judged {
  readonly verdict: Verdict;
  readonly tests: number;
  /** The test that decided, or the slowest one if all were passed. */
  readonly input?: string | undefined;
  readonly stdout?: Uint8Array;
  readonly message?: string;
  readonly virtualMs?: number;
}

interface Result {
  readonly file: string;
  /** `as native` is an unexpected verdict that the native toolchain gets too, with the same output. */
  readonly outcome: "expected" | "as native" | "different";
  readonly tests: number;
  readonly detail?: string;
  /** The part of the time limit that its slowest test took. */
  readonly share?: number;
}

function expectedVerdict(file: string): Verdict {
  const label = basename(dirname(file));
  if (label.startsWith("time_limit") || label.startsWith("slow")) return "TLE";
  return label === "wrong_answer" ? "WA" : label === "run_time_error" ? "RE" : "AC";
}

function textOf(file: string): string {
  return existsSync(file) ? readFileSync(file, "utf8") : "";
}

function secondsOf(problem: string): number {
  const inIni = /^timelimit\W+([\d.]+)/m.exec(textOf(join(problem, "domjudge-problem.ini")))?.[1];
  return Number(inIni ?? textOf(join(problem, ".timelimit"))) || DEFAULT_SECONDS;
}

function isAnswer(stdout: Uint8Array, answer: Uint8Array, problem: string): boolean {
  const tolerance = /float_\w*tolerance ([\d.eE-]+)/.exec(textOf(join(problem, "problem.yaml")))?.[1];
  const rules = parseComparisonRules(["float_tolerance", tolerance ?? DEFAULT_TOLERANCE])!;
  return compareOutput(stdout, answer, rules).accepted;
}

function testsOf(problem: string): readonly { readonly input: string; readonly answer: string }[] {
  const inputs = globSync("**/*.in", { cwd: problem }).map((name) => join(problem, name));
  return inputs.toSorted().flatMap((input) => {
    const answer = [".ans", ".out"].map((extension) => input.replace(/\.in$/, extension)).find(existsSync);
    return answer === undefined ? [] : [{ input, answer }];
  });
}

async function judge(language: PackLanguageId, file: string, directory: string): Promise<Judged> {
  const sources = [{ name: basename(file), bytes: readFileSync(file) }];
  const timeLimitMs = 1000 * secondsOf(directory);
  if (globSync("output_validator*/*", { cwd: directory }).length > 0) {
    const read = (await readPackage(directory)).problem;
    const problem = { ...read, limits: { ...read.limits, timeMs: timeLimitMs } };
    const result = await sandbox.judge({ language, sources, problem, packageDirectory: directory, tests: "all" });
    const virtualMs = Math.max(...result.tests.map(({ cost }) => cost)) / sandbox.profile.costPerVirtualMs;
    return { verdict: result.verdict, tests: result.tests.length, message: result.compileLog, virtualMs };
  }
  let tests = 0;
  let wrong: Judged | undefined;
  let slowest = { input: "", virtualMs: -1 };
  for (const { input, answer } of testsOf(directory)) {
    const ran = await sandbox.run({ language, sources, stdin: readFileSync(input), timeLimitMs, ...LIMITS });
    tests++;
    const message = `${ran.compileLog}${Buffer.from(ran.stderr).toString()}`;
    if (ran.verdict !== "AC") return { verdict: ran.verdict, tests, input, message };
    // The problem may have several answers, so the other tests still run.
    if (!isAnswer(ran.stdout, readFileSync(answer), directory))
      wrong ??= { verdict: "WA", tests, input, stdout: ran.stdout };
    if (ran.virtualMs > slowest.virtualMs) slowest = { input, virtualMs: ran.virtualMs };
  }
  return { verdict: "AC", ...(tests > 0 ? slowest : {}), ...wrong, tests };
}

async function runNatively(language: PackLanguageId, file: string, input: string, seconds: number): Promise<NativeRun> {
  if (language !== "go") return jvm.run(file, input, seconds);
  const go = await openNativeGo();
  const program = join(GO_WORK, "solution");
  try {
    go("build", "-o", program, file);
  } catch {
    return { verdict: "CE", stdout: new Uint8Array(), ms: 0 };
  }
  return runLimited([program], input, seconds, GO_WORK);
}

async function measure(language: PackLanguageId, file: string): Promise<Result> {
  const directory = join(folder, file.replace(/\/(submissions|solutions)\/.*/, ""));
  const judged = await judge(language, join(folder, file), directory);
  const { verdict, tests, input, stdout, message = "", virtualMs = NaN } = judged;
  const expected = expectedVerdict(file);
  const seconds = secondsOf(directory);
  if (verdict === expected) return { file, outcome: "expected", tests, share: virtualMs / 1000 / seconds };
  const here = `${verdict} instead of ${expected} in ${seconds} s`;
  if (input === undefined) return { file, outcome: "different", tests, detail: `${here}: ${message.slice(0, 200)}` };
  const native = await runNatively(language, join(folder, file), input, Math.ceil(3 * seconds));
  const nativeVerdict = native.ms > 1000 * seconds && stdout === undefined ? "TLE" : native.verdict;
  const isSame =
    stdout === undefined
      ? nativeVerdict === verdict
      : nativeVerdict === "AC" && isAnswer(stdout, native.stdout, directory);
  const detail = `${here} on ${basename(input)}; natively ${native.verdict} in ${native.ms} ms: ${message.slice(0, 200)}`;
  return { file, outcome: isSame ? "as native" : "different", tests, detail };
}

function readResults(): readonly Result[] {
  const lines = textOf(resultsFile).split("\n");
  return lines.filter((line) => line !== "").map((line) => JSON.parse(line) as Result);
}

function report(language: PackLanguageId): void {
  const results = readResults().filter(({ file, tests }) => file.endsWith(`.${EXTENSIONS[language]}`) && tests > 0);
  const count = (outcome: Result["outcome"]): number => results.filter((each) => each.outcome === outcome).length;
  for (const { file, outcome, detail } of results)
    if (outcome !== "expected") console.log(`${file}: ${outcome}: ${detail}`);
  const tests = results.reduce((sum, each) => sum + each.tests, 0);
  console.log(`${language}: ${results.length} solutions on ${tests} tests`);
  console.log(`  ${count("expected")} as expected, ${count("as native")} as native, ${count("different")} different`);
}

const languages = values.language as PackLanguageId[];
const packs = [...(values.pack ?? [])];
if (packs.length === 0) for (const language of languages) packs.push((await buildPack(await recipeOf(language))).path);
const sandbox = await createWasmSandbox({ workers: 1, lazy: true, packs });
const jvm = new NativeJvm(values.jdk, values.kotlin);
try {
  for (const language of languages) {
    const done = new Set(readResults().map(({ file }) => file));
    const files = globSync(`**/{submissions,solutions}/**/*.${EXTENSIONS[language]}`, { cwd: folder });
    for (const file of files.filter((each) => !done.has(each)).toSorted())
      appendFileSync(resultsFile, `${JSON.stringify(await measure(language, file))}\n`);
    report(language);
  }
} finally {
  await sandbox.close();
  jvm.close();
}
