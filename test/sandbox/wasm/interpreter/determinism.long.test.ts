/**
 * Python and JavaScript in five processes, with different flags and heap sizes, while the machine has other work:
 * status, cost, memory and output are the same every time.
 */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { test } from "node:test";
import { promisify } from "node:util";
import { RUN_PROCESS_FLAGS } from "../../../../sandbox/wasm/evaluator/process-flags.ts";

const FLAGS: readonly (readonly string[])[] = [
  RUN_PROCESS_FLAGS,
  ["--liftoff-only", "--max-old-space-size=300", "--max-semi-space-size=1"],
  ["--no-wasm-inlining", "--no-wasm-loop-peeling", "--max-old-space-size=4096", "--min-semi-space-size=32"],
  ["--wasm-bounds-checks", "--disable-wasm-trap-handler", "--no-wasm-tier-up", "--single-threaded"],
];
const PROCESSES_AT_ONCE = 2;

const entry = fileURLToPath(new URL("./determinism-process.ts", import.meta.url));
const observe = async (flags: readonly string[]): Promise<string> =>
  (await promisify(execFile)(process.execPath, [...flags, entry], { maxBuffer: 2 ** 24 })).stdout;

test("interpreters: processes with different sets of flags: bit-identical results", async () => {
  const expected = await observe([]);
  assert.ok(expected.length > 1_000);
  const compare = async (flags) =>
    assert.deepEqual(JSON.parse(await observe(flags)), JSON.parse(expected), flags.join(" "));
  for (let first = 0; first < FLAGS.length; first += PROCESSES_AT_ONCE)
    await Promise.all(FLAGS.slice(first, first + PROCESSES_AT_ONCE).map(compare));
});
