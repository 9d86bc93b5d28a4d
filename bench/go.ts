/**
 * Go in the embedded sandbox beside the same Go release, run natively (Linux, x86-64).
 *
 *     node bench/go.ts [PROGRAM …]    processor time and virtual time of the corpus
 *     node bench/go.ts latency        a new submission beside `go run`, and the time of each further test
 */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { deserialize, serialize } from "node:v8";
import { createWasmSandbox } from "../sandbox/index.ts";
import { buildPack, openPack, recipeOf } from "../sandbox/packs/index.ts";
import { GO } from "../sandbox/wasm/go/index.ts";
import { COST_PER_VIRTUAL_MS } from "../sandbox/wasm/meter/index.ts";
import type { ProgramOf } from "../sandbox/wasm/runner/index.ts";
import { readPackage } from "../problems/packages/index.ts";
import { corpus, medianAndRange, medianAndWorst, row, runNative } from "./support/interpreter-bench.ts";
import { GO_WORK, openNativeGo } from "./support/native-go.ts";
import { fastestRuns, median } from "./support/statistics.ts";
import { inRunThread } from "./support/thread.ts";

const NATIVE_ROUNDS = 7;
const ROUNDS = 2;
const SUBMISSIONS = 9;
const TESTS = 200;
const MIB = 2 ** 20;
const LIMITS = { costMax: 1e13, memoryBytesMax: 1024 * MIB, stdoutBytesMax: 64 * MIB, stderrBytesMax: MIB };
const NUMBERS = Buffer.from(Array.from({ length: 200_000 }, (_, index) => (index * 7_919_017) % 1e9).join(" "));
const OPTIONS = { cacheDirectory: path.join(GO_WORK, "sandbox") };

const packFile = process.env["DIKAST_BENCH_PACK"];
const pack = packFile === undefined ? await buildPack(await recipeOf("go")) : openPack(packFile);
const everything = corpus("go", ".go").map(({ name, file }) => ({ name: path.parse(name).name, file }));
const shared = everything.filter(({ name }) => name === "random");
const chosen = (only: readonly string[]) =>
  everything.filter(({ name }) => name !== "random" && (only.length === 0 || only.includes(name)));

if (process.argv[2] === "latency") await latency();
else await inRunThread(import.meta.url, compileCorpus, runCorpus);

async function compileCorpus(only: readonly string[]): Promise<void> {
  const go = await openNativeGo();
  const toolchain = GO.createToolchain(pack, OPTIONS);
  for (const program of chosen(only)) {
    const files = [program, ...shared].map(({ file }) => file);
    go("build", "-o", path.join(GO_WORK, program.name), ...files);
    const sources = files.map((file) => ({ name: path.basename(file), bytes: readFileSync(file) }));
    const outcome = await toolchain.compile(sources, { timeMs: 60_000, memoryMiB: 2048 });
    assert.ok(outcome.type === "compiled", outcome.log);
    writeFileSync(path.join(GO_WORK, `${program.name}.program`), serialize(outcome.program));
  }
}

async function runCorpus(only: readonly string[]): Promise<void> {
  const engine = GO.createEngine(pack, OPTIONS);
  const real: number[] = [];
  const virtual: number[] = [];
  console.log(row("program", "native ms", "real", "virtual", "MiB"));
  const names = chosen(only).map(({ name }) => name);
  const natives = fastestRuns(names, NATIVE_ROUNDS, (name) => runNative([], path.join(GO_WORK, name), NUMBERS, 1));
  for (const [name, native] of natives) {
    const program = deserialize(readFileSync(path.join(GO_WORK, `${name}.program`))) as ProgramOf<"pack">;
    const runs = Array.from({ length: ROUNDS }, () => {
      const before = process.threadCpuUsage();
      const outcome = engine.run(program, { args: [], stdin: NUMBERS }, LIMITS);
      const { user, system } = process.threadCpuUsage(before);
      assert.ok(Buffer.from(outcome.stdout).equals(native.stdout), `${name} prints something else`);
      return { ...outcome, cpuMs: (user + system) / 1000 };
    });
    const { cost = 0, memoryBytes = 0 } = runs[0] ?? {};
    real.push(Math.min(...runs.map(({ cpuMs }) => cpuMs)) / native.cpuMs);
    virtual.push(cost / COST_PER_VIRTUAL_MS / native.cpuMs);
    console.log(row(name, native.cpuMs, real.at(-1) ?? 0, virtual.at(-1) ?? 0, memoryBytes / MIB));
  }
  const within = virtual.filter((ratio) => ratio >= 0.5 && ratio <= 2).length;
  console.log(`real against native time: ${medianAndWorst(real)}`);
  console.log(`virtual against native time: ${medianAndRange(virtual)}; ${within} of ${virtual.length} within 2×`);
}

async function latency(): Promise<void> {
  const go = await openNativeGo();
  const sandbox = await createWasmSandbox({ workers: 1, packs: [pack.path] });
  await sandbox.warm(["go"]);
  const judge = async (text: string, tests: number): Promise<number> => {
    const directory = path.join(GO_WORK, `sum${tests}`);
    mkdirSync(path.join(directory, "data", "secret"), { recursive: true });
    writeFileSync(path.join(directory, "problem.yaml"), "name: Sum\n");
    for (let test = 0; test < tests; test++) {
      writeFileSync(path.join(directory, "data", "secret", `${test}.in`), `${test} 1\n`);
      writeFileSync(path.join(directory, "data", "secret", `${test}.ans`), `${test + 1}\n`);
    }
    const { problem } = await readPackage(directory);
    const sources = [{ name: "main.go", bytes: Buffer.from(text) }];
    const startMs = performance.now();
    const result = await sandbox.judge({ language: "go", sources, problem, packageDirectory: directory, tests: "all" });
    assert.equal(result.verdict, "AC", result.compileLog);
    return performance.now() - startMs;
  };
  const ours: number[] = [];
  const theirs: number[] = [];
  const file = path.join(GO_WORK, "sum.go");
  for (let round = 0; round < SUBMISSIONS; round++) {
    writeFileSync(file, newSubmission());
    ours.push(await judge(readFileSync(file, "utf8"), 1));
    const startMs = performance.now();
    go("run", file);
    theirs.push(performance.now() - startMs);
  }
  const known = readFileSync(file, "utf8");
  const furtherMs = ((await judge(known, TESTS)) - (await judge(known, 1))) / (TESTS - 1);
  await sandbox.close();
  const [oursMs, theirsMs] = [median(ours), median(theirs)];
  console.log(
    `a new submission: ${oursMs.toFixed(0)} ms; go run: ${theirsMs.toFixed(0)} ms; ${(oursMs / theirsMs).toFixed(2)}×`,
  );
  console.log(`each further test: ${furtherMs.toFixed(1)} ms`);
}

/** No cache has seen it. */
function newSubmission(): string {
  return `package main

import (
	"bufio"
	"fmt"
	"os"
)

func main() {
	var a, b int
	fmt.Fscan(bufio.NewReader(os.Stdin), &a, &b)
	fmt.Println((a + b) % ${Date.now()})
}
`;
}
