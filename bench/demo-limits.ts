/**
 * The demo's slowest verdicts: two Python programs that run into their time limit. What they do until then is timed in
 * the sandbox, in the sandbox without its meter, and in native CPython.
 *
 * `node bench/demo-limits.ts [--rounds N] [--native COMMAND]`
 */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { InterpreterBench, row, runNative, versionOf, withRunProcessFlags } from "./support/interpreter-bench.ts";

/**
 * Only the meter could stop them, so their outer `loop` is cut to the `turns` that fit into the limit: see the column
 * `virtual`.
 */
const PROGRAMS = [
  { problem: "lanterns", name: "all-pairs.py", test: "05-same-spot.in", loop: "range(n)", turns: 2565 },
  { problem: "tides", name: "every-window.py", test: "05-never.in", loop: "range(n - k + 1)", turns: 324 },
];
const DEMO = join(import.meta.dirname, "..", "examples", "demo");

withRunProcessFlags(import.meta.filename);
const { values } = parseArgs({
  options: { rounds: { type: "string", default: "7" }, native: { type: "string", default: "/usr/bin/python3" } },
});
const rounds = Number(values.rounds);
const bench = new InterpreterBench(
  { language: "python", name: "main.py", source: "", stdin: new Uint8Array(0) },
  rounds,
);
using scratch = mkdtempDisposableSync(join(tmpdir(), "dikast-bench-"));

console.log(`native: ${versionOf(values.native, "--version") ?? "none"}; CPU milliseconds, least of ${rounds} runs`);
console.log(row("program", "virtual", "native", "unmetered", "metered", "/ native"));
for (const { problem, name, test, loop, turns } of PROGRAMS) {
  const source = readFileSync(join(DEMO, problem, "submissions", "time_limit_exceeded", name), "utf8");
  if (!source.includes(loop)) throw new Error(`${name} has no loop over ${loop}`);
  const file = join(scratch.path, name);
  writeFileSync(file, source.replace(loop, `range(${turns})`));
  const stdin = readFileSync(join(DEMO, problem, "data", "secret", test));
  const native = runNative([values.native], file, stdin, rounds);
  const { virtualMs, unmeteredMs, meteredMs } = await bench.measure(name, file, native.stdout, stdin);
  console.log(row(name, virtualMs, native.cpuMs, unmeteredMs, meteredMs, meteredMs / native.cpuMs));
}
await bench.close();
