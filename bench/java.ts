/**
 * Java in the sandbox against HotSpot: how long a new submission and a further test take, and the real and virtual
 * times of the programs in `corpus/java`. The prices in `sandbox/wasm/jvm/costs.ts` are fitted to the last column.
 *
 *     node bench/java.ts --jdk DIRECTORY [--part start|programs] [--only NAME,…] [--rounds N] [--pack FILE]
 *
 * It runs only on Linux.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { buildPack, recipeOf } from "../sandbox/packs/index.ts";
import type { RunResult } from "../sandbox/sandbox.ts";
import { createWasmSandbox } from "../sandbox/wasm/evaluator/index.ts";
import { medianAndRange, medianAndWorst, row } from "./support/interpreter-bench.ts";
import { childrenMs } from "./support/native-jvm.ts";
import { median } from "./support/statistics.ts";

const { values } = parseArgs({
  options: {
    jdk: { type: "string" },
    part: { type: "string" },
    only: { type: "string" },
    rounds: { type: "string", default: "1" },
    pack: { type: "string" },
  },
});
if (values.jdk === undefined) throw new Error("name a JDK 21 with --jdk");
const [java, javac] = [join(values.jdk, "bin", "java"), join(values.jdk, "bin", "javac")];
const JVM_FLAGS = ["-XX:+UseSerialGC", "-Xss64m", "-Xmx1g"];
const LIMITS = { timeLimitMs: 20_000, memoryLimitMiB: 256, outputLimitMiB: 16 };
/** Long enough for the engine to compile what a program spends its time in. */
const WARMING_MS = 40;
const SUBMISSIONS = 7;
const TESTS = 50;

const work = mkdtempSync(join(tmpdir(), "dikast-java-"));
const pack = values.pack ?? (await buildPack(await recipeOf("java"))).path;
const sandbox = await createWasmSandbox({ workers: 1, lazy: true, packs: [pack] });

async function run(name: string, source: string, stdin = "", timeLimitMs = LIMITS.timeLimitMs): Promise<RunResult> {
  const sources = [{ name: `${name}.java`, bytes: Buffer.from(source) }];
  return await sandbox.run({ language: "java", sources, stdin: Buffer.from(stdin), ...LIMITS, timeLimitMs });
}

async function wallMs(action: () => unknown): Promise<number> {
  const start = performance.now();
  await action();
  return performance.now() - start;
}

function sumPlus(number: number): string {
  return `import java.util.*;
    public class Main { public static void main(String[] args) {
      Scanner in = new Scanner(System.in);
      System.out.println(in.nextInt() + in.nextInt() + ${number});
    } }`;
}

async function judgeSum(number: number, a: number): Promise<void> {
  const result = await run("Main", sumPlus(number), `${a} 2\n`);
  if (Number(Buffer.from(result.stdout).toString()) !== a + 2 + number) throw new Error(`a sum got ${result.verdict}`);
}

function compare(name: string, ours: number, theirs: number): void {
  console.log(`${name}: ${ours.toFixed(1)} ms against ${theirs.toFixed(0)} ms, ${(ours / theirs).toFixed(2)}`);
}

async function measureStart(): Promise<void> {
  // The sandbox keeps what it has compiled, so every run of the benchmark needs new sources.
  const base = Date.now() % 1e9;
  const first = await wallMs(() => judgeSum(base, 1));
  const times = { submission: [] as number[], test: [] as number[], javac: [] as number[], java: [] as number[] };
  for (let i = 1; i <= SUBMISSIONS; i++) {
    times.submission.push(await wallMs(() => judgeSum(base + i, 1)));
    writeFileSync(join(work, "Main.java"), sumPlus(i));
    times.javac.push(await wallMs(() => execFileSync(javac, ["Main.java"], { cwd: work })));
    times.java.push(await wallMs(() => execFileSync(java, [...JVM_FLAGS, "Main"], { cwd: work, input: "1 2\n" })));
  }
  for (let i = 0; i < TESTS; i++) times.test.push(await wallMs(() => judgeSum(base + SUBMISSIONS, i)));
  console.log(`the first submission of a new evaluator: ${first.toFixed(0)} ms`);
  compare("a new submission, and javac plus java", median(times.submission), median(times.javac) + median(times.java));
  compare("one further test, and java", median(times.test), median(times.java));
}

async function measurePrograms(): Promise<void> {
  const files = globSync(join(import.meta.dirname, "corpus", "java", "*.java")).toSorted();
  execFileSync(javac, ["-nowarn", "-d", work, join(import.meta.dirname, "support", "Timed.java"), ...files]);
  const text = files.map((file) => readFileSync(file, "utf8")).join("\n");
  const imports = text.match(/^import .*\n/gm)!.join("");
  const classes = new Map([...text.matchAll(/^class (\w+) [^]*?^}\n/gm)].map(([source, name]) => [name!, source]));
  const shared = [...classes.values()].filter((source) => !source.includes(" main(")).join("");
  const ratios = { real: [] as number[], process: [] as number[], virtual: [] as number[] };
  console.log(row("program", "HotSpot", "process", "real", "virtual", "real/", "virtual/"));
  for (const [name, own] of classes) {
    if (!own.includes(" main(") || values.only?.split(",").includes(name) === false) continue;
    const source = imports + own + shared;
    await run(name, source, "", WARMING_MS);
    let [nativeMs, processMs, realMs, virtualMs] = [Infinity, Infinity, Infinity, 0];
    for (let round = 0; round < Number(values.rounds); round++) {
      const native = spawnSync(java, [...JVM_FLAGS, "-cp", work, "Timed", name]);
      const [main = NaN, whole = NaN] = native.stderr.toString().split(" ").map(Number);
      const before = childrenMs();
      const result = await run(name, source);
      [nativeMs, processMs] = [Math.min(nativeMs, main), Math.min(processMs, whole)];
      [realMs, virtualMs] = [Math.min(realMs, childrenMs() - before), result.virtualMs];
      if (!native.stdout.equals(result.stdout)) throw new Error(`${name}: ${result.verdict} ${result.compileLog}`);
    }
    ratios.real.push(realMs / nativeMs);
    ratios.process.push(realMs / processMs);
    ratios.virtual.push(virtualMs / nativeMs);
    const shown = [realMs, virtualMs].map((ms) => (ms / nativeMs).toFixed(2));
    console.log(row(name, ...[nativeMs, processMs, realMs, virtualMs].map(Math.round), ...shown));
  }
  const close = ratios.virtual.filter((ratio) => ratio >= 0.5 && ratio <= 2).length;
  console.log(`real time over HotSpot's main thread and collector: ${medianAndWorst(ratios.real)}`);
  console.log(`real time over HotSpot's whole process: ${medianAndWorst(ratios.process)}`);
  console.log(`virtual time: ${medianAndRange(ratios.virtual)}; ${close} of ${ratios.virtual.length} within 2x`);
}

try {
  if (values.part !== "programs") await measureStart();
  if (values.part !== "start") await measurePrograms();
} finally {
  await sandbox.close();
  rmSync(work, { recursive: true, force: true });
}
