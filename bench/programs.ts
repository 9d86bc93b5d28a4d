/**
 * Judged time beside native time, for any programs that read no input. It needs Linux and an idle machine.
 *
 *     node bench/programs.ts [--docker] [--rounds N] FILE…
 *
 * Real time is the elapsed time of a whole Run, so it includes a container's start. The fastest round counts.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { type Language, languageOfFile } from "../protocol/model/language.ts";
import { createDockerSandbox, createWasmSandbox } from "../sandbox/index.ts";
import { medianAndRange, type NativeRun, row, runNative } from "./support/interpreter-bench.ts";

const COMPILERS: Partial<Record<Language, string>> = {
  c: 'gcc -O2 -w -o "$1" "$0" -lm',
  cpp: 'g++ -O2 -w -o "$1" "$0"',
  rust: 'rustc --edition 2021 -O -A warnings -o "$1" "$0"',
};
const TASK = { stdin: new Uint8Array(), timeLimitMs: 60_000, memoryLimitMiB: 1024, outputLimitMiB: 64 };

const { values, positionals } = parseArgs({
  options: { docker: { type: "boolean", default: false }, rounds: { type: "string", default: "3" } },
  allowPositionals: true,
});
assert.ok(positionals.length > 0, "usage: node bench/programs.ts [--docker] [--rounds N] FILE…");
const sandbox = await (values.docker ? createDockerSandbox : createWasmSandbox)({ workers: 1 });
const work = mkdtempSync(path.join(tmpdir(), "dikast-programs-"));

function buildNatively(file: string, language: Language): () => NativeRun {
  if (language === "javascript" || language === "typescript")
    return () => runNative([process.execPath], file, TASK.stdin, 1);
  const compiler = COMPILERS[language];
  assert.ok(compiler !== undefined, `${file}: ${language} has a benchmark of its own`);
  const program = path.join(work, "program");
  execFileSync("sh", ["-c", compiler, file, program]);
  return () => runNative([], program, TASK.stdin, 1);
}

interface Times {
  nativeMs: number;
  realMs: number;
  chargedMs: number;
}

async function measure(file: string): Promise<Times> {
  const language = languageOfFile(file);
  assert.ok(language !== undefined, `${file}: its language is unknown`);
  const runNatively = buildNatively(file, language);
  const sources = [{ name: path.basename(file), bytes: readFileSync(file) }];
  const least: Times = { nativeMs: Infinity, realMs: Infinity, chargedMs: Infinity };
  for (let round = 0; round < Number(values.rounds); round += 1) {
    const native = runNatively();
    const startMs = performance.now();
    const run = await sandbox.run({ ...TASK, language, sources });
    least.realMs = Math.min(least.realMs, performance.now() - startMs);
    least.nativeMs = Math.min(least.nativeMs, native.cpuMs);
    least.chargedMs = Math.min(least.chargedMs, run.virtualMs);
    assert.equal(run.verdict, "AC", `${file} got ${run.verdict}\n${run.compileLog}`);
    assert.ok(native.stdout.equals(run.stdout), `${file} prints something else natively`);
  }
  console.log(row(path.basename(file), least.nativeMs, least.realMs, least.chargedMs));
  return least;
}

try {
  console.log(row("program", "native ms", "real ms", "charged ms"));
  const all: Times[] = [];
  for (const file of positionals) all.push(await measure(file));
  console.log(`real against native time: ${medianAndRange(all.map((each) => each.realMs / each.nativeMs))}`);
  console.log(`charged against native time: ${medianAndRange(all.map((each) => each.chargedMs / each.nativeMs))}`);
} finally {
  await sandbox.close();
  rmSync(work, { recursive: true, force: true });
}
