/** Runs fixed programs and prints what came out of them, for `determinism.long.test.ts`. */
import { Worker, isMainThread, parentPort, workerData } from "node:worker_threads";
import type { Program } from "../../../../sandbox/engine.ts";
import { WasmRunner } from "../../../../sandbox/wasm/runner/index.ts";
import { COST_PER_VIRTUAL_MS } from "../../../../sandbox/wasm/meter/index.ts";
import { ENGINE_STACK_MIB } from "../../../../sandbox/wasm/wasi/index.ts";
import { DEEP_JAVASCRIPT, JAVASCRIPT, PYTHON } from "./determinism-corpus.ts";

const source = (name: string, text: string) => [{ name, bytes: new TextEncoder().encode(text) }];
const PROGRAMS: readonly Program[] = [
  { type: "python", sources: source("main.py", PYTHON) },
  { type: "javascript", sources: source("main.js", JAVASCRIPT) },
  { type: "javascript", sources: source("main.js", DEEP_JAVASCRIPT) },
];
/** These end at the limits of cost, memory and output. */
const STOPPED: readonly Program[] = [
  ...["while True: pass", "x = []\nwhile True: x.append('y' * 10**6)", "while True: print('x' * 1000)"].map((text) => ({
    type: "python" as const,
    sources: source("main.py", text),
  })),
  ...[
    "for (let i = 0; ; i++) String(i);",
    "const x = []; for (;;) x.push(new Uint8Array(1e6).fill(x.length))",
    "for (;;) console.log('x'.repeat(1000))",
  ].map((text) => ({ type: "javascript" as const, sources: source("main.js", text) })),
];
const LIMITS = {
  costMax: 5_000 * COST_PER_VIRTUAL_MS,
  memoryBytesMax: 256 * 2 ** 20,
  stdoutBytesMax: 65_536,
  stderrBytesMax: 65_536,
};
const LOW_LIMITS = { ...LIMITS, costMax: 100 * COST_PER_VIRTUAL_MS, memoryBytesMax: 48 * 2 ** 20 };

if (isMainThread) {
  const options = { workerData: process.argv[2], resourceLimits: { stackSizeMb: ENGINE_STACK_MIB } };
  new Worker(new URL(import.meta.url), options).on("message", (line: string) => console.log(line));
} else {
  const runner = new WasmRunner({ cacheDirectory: workerData as string });
  for (const program of [...PROGRAMS, ...STOPPED]) {
    const limits = STOPPED.includes(program) ? LOW_LIMITS : LIMITS;
    const outcome = await runner.run(program, { args: [], stdin: new Uint8Array(0) }, limits);
    const { status, cost, memoryBytes, stdout, stderr } = outcome;
    const decoder = new TextDecoder();
    parentPort?.postMessage(
      JSON.stringify([status, cost, memoryBytes, decoder.decode(stdout), decoder.decode(stderr)]),
    );
  }
}
