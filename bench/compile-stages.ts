/**
 * Where the time of a C++ compilation goes: clang from its snapshot and the usual way, and the linker.
 *
 *   node bench/compile-stages.ts [rounds] [SOURCE …]
 *
 * Without sources it takes the demo's. Each source counts with the least of its rounds: other work on the machine
 * changes that little.
 */
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { createClangToolchain } from "../sandbox/wasm/clang/index.ts";
import { Llvm, type ToolOutcome } from "../sandbox/wasm/clang/llvm.ts";
import { defaultCacheDirectory } from "../sandbox/wasm/evaluator/options.ts";
import { median } from "./support/statistics.ts";

const [rounds = "5", ...given] = process.argv.slice(2);
const DEMO = path.join(import.meta.dirname, "..", "examples", "demo");
const files =
  given.length > 0 ? given : globSync("*/submissions/*/*.cpp", { cwd: DEMO }).map((file) => path.join(DEMO, file));
/** A source with this word is not given to the snapshot. */
const USUAL_WAY = Buffer.from("\n// __INCLUDE_LEVEL__\n");

interface Spent {
  ms: number;
  steps: number;
}
type Stages = Record<"clang" | "linker", Spent>;

const nothing = (): Stages => ({ clang: { ms: 0, steps: 0 }, linker: { ms: 0, steps: 0 } });
let spent = nothing();

function timed(stage: keyof Stages, run: () => ToolOutcome): ToolOutcome {
  const startMs = performance.now();
  const outcome = run();
  spent[stage].ms += performance.now() - startMs;
  spent[stage].steps += Number(outcome.steps);
  return outcome;
}

// oxlint-disable-next-line typescript/unbound-method -- called with their own `this`
const { run, resume } = Llvm.prototype;
Llvm.prototype.run = function (args, ...rest) {
  return timed(args[0] === "wasm-ld" ? "linker" : "clang", () => run.call(this, args, ...rest));
};
Llvm.prototype.resume = function (...args) {
  return timed("clang", () => resume.apply(this, args));
};

const { cpp } = createClangToolchain({ cacheDirectory: defaultCacheDirectory() });
await cpp.warm();

async function compile(bytes: Uint8Array): Promise<Stages> {
  spent = nothing();
  await cpp.compile([{ name: "a.cpp", bytes }], { timeMs: 30_000, memoryMiB: 1024 });
  // The compiler resets its memory between jobs.
  await new Promise((resolve) => setImmediate(resolve));
  return spent;
}

const least = (all: readonly Spent[]): Spent => all.reduce((a, b) => (b.ms < a.ms ? b : a));
const rows = {
  "clang, from the snapshot": [] as Spent[],
  "clang, the usual way": [] as Spent[],
  linker: [] as Spent[],
};
for (const file of files) {
  const source = readFileSync(file);
  const [ahead, usual]: [Stages[], Stages[]] = [[], []];
  for (let round = 0; round < Number(rounds); round += 1) {
    ahead.push(await compile(source));
    usual.push(await compile(Buffer.concat([source, USUAL_WAY])));
  }
  rows["clang, from the snapshot"].push(least(ahead.map(({ clang }) => clang)));
  rows["clang, the usual way"].push(least(usual.map(({ clang }) => clang)));
  rows.linker.push(least(ahead.map(({ linker }) => linker)));
}

console.log(`${files.length} sources: least, median and most time; median steps`);
for (const [name, all] of Object.entries(rows)) {
  const times = all.map(({ ms }) => ms);
  const cells = [Math.min(...times), median(times), Math.max(...times)].map((ms) => `${ms.toFixed(0).padStart(6)} ms`);
  console.log(
    `  ${name.padEnd(28)}${cells.join("")}${(median(all.map(({ steps }) => steps)) / 1e6).toFixed(0).padStart(6)} million`,
  );
}
const [ahead = 0, usual = 0] = Object.values(rows).map((all) => median(all.map(({ ms }) => ms)));
console.log(`snapshot / usual way: ${(ahead / usual).toFixed(2)}`);
