/**
 * Python: start from the snapshot, speed against native CPython, how well virtual time follows it.
 *
 * `node bench/python.ts [--rounds N] [--only NAME] [--native COMMAND]`; the native one should be an optimized build
 * (`--enable-optimizations`), as distributions have it: others take up to twice the time. `--record` only measures
 * native times and keeps them as those of the reference machine, which a test compares virtual times with
 * (`test/sandbox/wasm/python/time.long.test.ts`).
 *
 * It measures the interpreter alone, unless `--compiled` is given; PyPy is then the peer (`--native pypy3`). Nothing is
 * compiled without the meter, so the unmetered column is always the interpreter's.
 */
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { cpus } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import {
  corpus,
  InterpreterBench,
  medianAndRange,
  medianAndWorst,
  type NativeRun,
  row,
  stdinOf,
  versionOf,
  withRunProcessFlags,
} from "./support/interpreter-bench.ts";

withRunProcessFlags(import.meta.filename);
const { values } = parseArgs({
  options: {
    rounds: { type: "string", default: "3" },
    only: { type: "string", default: "" },
    native: { type: "string", default: "/usr/bin/python3" },
    compiled: { type: "boolean", default: false },
    record: { type: "boolean", default: false },
  },
});
const rounds = Number(values.rounds);
const folder = join(import.meta.dirname, "corpus", "python");

/** The least CPU time of several runs, without the interpreter's start. */
function runNative(file: string, stdin: Uint8Array): NativeRun {
  const script = join(import.meta.dirname, "support", "native-python.py");
  const env = { PATH: "/usr/bin:/bin", LANG: "C.UTF-8", PYTHONHASHSEED: "0" };
  let best: NativeRun | undefined;
  for (let round = 0; round < rounds; round += 1) {
    const ran = spawnSync(values.native, [script, file], { input: stdin, env, maxBuffer: 2 ** 28 });
    if (ran.status !== 0) throw new Error(`${file}: ${ran.stderr.toString()}`);
    const cpuMs = Number(ran.stderr.toString().trim().split("\n").at(-1));
    if (best === undefined || cpuMs < best.cpuMs) best = { cpuMs, stdout: ran.stdout };
  }
  return best as NativeRun;
}

if (values.record) {
  const times = corpus("python", ".py").map(({ name, file }) => [
    name,
    Math.round(10 * runNative(file, stdinOf(name)).cpuMs) / 10,
  ]);
  const machine = `${cpus()[0]?.model ?? "unknown"}, ${versionOf(values.native, "--version") ?? ""}`;
  writeFileSync(
    join(folder, "reference.json"),
    `${JSON.stringify({ machine, times: Object.fromEntries(times) }, null, 2)}\n`,
  );
  process.exit();
}

const hello = { name: "main.py", source: "print(input())", stdin: new TextEncoder().encode("hi\n") };
const bench = new InterpreterBench({ language: "python", ...hello, isInterpreted: !values.compiled }, rounds);

console.log(
  `native: ${versionOf(values.native, "--version") ?? "none"}; CPU milliseconds of the program's thread, least of ${rounds} runs`,
);
console.log(`${await bench.starts()} (target 50)`);
console.log(row("program", "native", "metered", "ratio", "unmetered", "metering", "virtual", "virt/nat", "MiB"));
const ratios: number[] = [];
const metering: number[] = [];
const follows: number[] = [];
for (const { name, file } of corpus("python", ".py")) {
  if (!name.includes(values.only)) continue;
  const native = runNative(file, stdinOf(name));
  const { meteredMs, unmeteredMs, virtualMs, memoryMib } = await bench.measure(name, file, native.stdout);
  ratios.push(meteredMs / native.cpuMs);
  metering.push(meteredMs / unmeteredMs);
  follows.push(virtualMs / native.cpuMs);
  console.log(
    row(
      name.replace(".py", ""),
      native.cpuMs,
      meteredMs,
      meteredMs / native.cpuMs,
      unmeteredMs,
      meteredMs / unmeteredMs,
      virtualMs,
      virtualMs / native.cpuMs,
      memoryMib,
    ),
  );
}
console.log(`metered / native: ${medianAndWorst(ratios)} (target for the median 2.5)`);
console.log(`metered / unmetered: ${medianAndWorst(metering)}`);
console.log(`virtual / native: ${medianAndRange(follows)}`);
console.log(await bench.close());
