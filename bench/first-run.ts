/**
 * The first minute of the committed HEAD, side by side with an earlier commit. Each figure is that of the median pair.
 * It needs Linux, the npm registry and an otherwise idle machine.
 *
 *   node bench/first-run.ts --node NODE_20 [--beside COMMIT] [--pairs 3] [--rows clone,run,compile]
 *
 * `--node` is the machine's own Node, with its npm in the same folder. `clone` runs `npm start -- --once` in fresh
 * clones with empty caches, `run` is a warm `dikast run` of Python, and `compile` a judge's hundredth C++ compilation.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { parseArgs } from "node:util";
import { type Clone, firstStart, freshClone } from "./first-run/clones.ts";
import { hundredthCompilationMs } from "./first-run/compiling.ts";
import { dikast, medians, row, timed } from "./waiting/setup.ts";

const { values } = parseArgs({
  options: {
    node: { type: "string", default: process.execPath },
    beside: { type: "string", default: "bfc7d918" },
    pairs: { type: "string", default: "3" },
    rows: { type: "string", default: "clone,run,compile" },
  },
});

const FIGURES = {
  processor: ["fresh clone, processor time", "s", 1.1],
  real: ["fresh clone, real time", "s", 1.1],
  installation: ["of that, the installation", "s", undefined],
  verdict: ["from there to the first verdict", "s", undefined],
  run: ["warm run of trivial Python", "ms", 1.1],
  compile: ["hundredth C++ compilation", "ms", 1.05],
} as const;
type Figure = keyof typeof FIGURES;
type Pair = readonly [here: number, beside: number];

const RUNS = 21;
const commits = ["HEAD", values.beside];
const measured = new Map<Figure, Pair[]>();
let installed: Clone[] = [];

function print(figure: Figure, [here, beside]: Pair): void {
  const [name, unit, goal] = FIGURES[figure];
  row(name, here, unit, [values.beside, beside], goal);
}

function record(figure: Figure, [here = 0, beside = 0]: readonly number[]): void {
  measured.set(figure, [...(measured.get(figure) ?? []), [here, beside]]);
  print(figure, [here, beside]);
}

async function cloneRows(pair: number): Promise<void> {
  installed = commits.map((commit) => freshClone(directory, commit, values.node));
  const starts: Awaited<ReturnType<typeof firstStart>>[] = [];
  for (const side of pair % 2 === 1 ? [0, 1] : [1, 0]) starts[side] = await firstStart(installed[side] as Clone);
  for (const figure of ["processor", "real", "installation", "verdict"] as const)
    record(
      figure,
      starts.map((start) => start[figure] / 1000),
    );
}

async function installedClones(): Promise<readonly Clone[]> {
  if (installed.length > 0) return installed;
  installed = commits.map((commit) => freshClone(directory, commit, values.node));
  for (const clone of installed) await timed(["npm", "start", "--", "--help"], clone);
  return installed;
}

async function runRow(): Promise<void> {
  const clones = await installedClones();
  writeFileSync(path.join(directory, "one.py"), "print(1)\n");
  const measures = clones.map((clone) => async () => {
    const { ms, stdout } = await dikast({ directory }, clone, ["run", "one.py"]);
    if (stdout !== "1\n") throw new Error(`wrong output: ${stdout}`);
    return ms;
  });
  try {
    // The first runs fill the caches and warm the evaluators up.
    await medians(RUNS, measures);
    record("run", await medians(RUNS, measures));
  } finally {
    for (const clone of clones) await dikast({ directory }, clone, ["evaluator", "stop"]);
  }
}

const ROWS: Readonly<Record<string, (pair: number) => Promise<void>>> = {
  clone: cloneRows,
  run: runRow,
  compile: async () => record("compile", await hundredthCompilationMs(directory, await installedClones())),
};

const chosen = values.rows.split(",");
if (!chosen.every((name) => name in ROWS)) throw new RangeError(`--rows takes some of ${Object.keys(ROWS).join()}`);
if (!/^[1-9]\d*$/.test(values.pairs)) throw new RangeError("--pairs takes a positive integer");
console.log(`started by Node ${execFileSync(values.node, ["--version"], { encoding: "utf8" }).trim()}`);

const directory = mkdtempSync(path.join(tmpdir(), "dikast-first-run-"));
try {
  for (let pair = 1; pair <= Number(values.pairs); pair += 1) {
    console.log(`\n== pair ${pair}`);
    for (const name of chosen) await ROWS[name]?.(pair);
  }
  console.log("\n== the median pair");
  for (const [figure, pairs] of measured)
    print(figure, pairs.toSorted((a, b) => a[0] / a[1] - b[0] / b[1])[pairs.length >> 1] as Pair);
} finally {
  rmSync(directory, { recursive: true, force: true });
}
