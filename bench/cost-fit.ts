/**
 * Fits the cost table of C and C++: counts the instructions of each class that the corpus executes on its medium sizes,
 * and what it waits for (by metering with a table that charges for one thing only), measures native times on all
 * sizes, and finds the prices that make virtual time follow native time. Prints the prices, and for each program the
 * ratios of virtual to native time with them and, in brackets, with prices fitted without this program.
 *
 *     node bench/cost-fit.ts        DIKAST_BENCH_ROUNDS=7
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import {
  C_COST_TABLE,
  COST_CLASSES,
  COST_PER_VIRTUAL_MS,
  COST_TABLE,
  type CostTable,
  METER_VERSION,
} from "../sandbox/wasm/meter/index.ts";
import { buildCorpus, type CorpusProgram, nativeMs, WORK } from "./support/corpus.ts";
import { Prepared } from "./support/execution.ts";
import { machineSpeed } from "./support/machine-speed.ts";
import { type Expectation, type Fit, fitPrices, type Sample, virtualMs } from "./support/price-fit.ts";
import { determination, logDetermination, median, type Pair, round3 } from "./support/statistics.ts";
import { inRunThread } from "./support/thread.ts";

const ROUNDS = Number(process.env["DIKAST_BENCH_ROUNDS"] ?? 7);
const MEDIUM = 1;

/**
 * What the corpus can price, and the weight of its present price. That was fitted to real solutions too, so it is the
 * prior. Few programs of the corpus use much of those with a high weight.
 */
const WEIGHTS = {
  local: 1,
  constant: 1,
  integer: 0.2,
  addressing: 0.2,
  compare: 0.3,
  multiply: 0.2,
  select: 0.2,
  float: 0.3,
  floatCompare: 0.5,
  floatDivide: 0.5,
  convert: 0.5,
  load: 0.2,
  store: 0.2,
  global: 0.5,
  branch: 0.2,
  loopBranch: 0.3,
  loop: 0.5,
  iteration: 0.3,
  jump: 0.5,
  switch: 0.5,
  call: 0.3,
  entry: 0.3,
  callIndirect: 4,
  divide32: 4,
  divide64: 4,
  divide32Constant: 4,
  divide64Constant: 4,
  misprediction: 0.2,
  cycle: 1,
  growPage: 4,
  "scattered.beyondNear": 1,
  "scattered.beyondFar": 1,
  "chained.beyondNear": 1,
  "chained.beyondFar": 1,
} as const;
type Counted = keyof typeof WEIGHTS;

const PRESENT = {
  ...C_COST_TABLE,
  ...C_COST_TABLE.instructions,
  "scattered.beyondNear": C_COST_TABLE.scattered.beyondNear,
  "scattered.beyondFar": C_COST_TABLE.scattered.beyondFar,
  "chained.beyondNear": C_COST_TABLE.chained.beyondNear,
  "chained.beyondFar": C_COST_TABLE.chained.beyondFar,
};
const COUNTED = Object.keys(WEIGHTS) as Counted[];
const EXPECTATIONS = COUNTED.map((name): Expectation => ({ price: PRESENT[name]!, weight: WEIGHTS[name] }));

await inRunThread(import.meta.url, buildCorpus, async (only) => {
  const samples = measure(await buildCorpus(only));
  const { prices, steadyPart } = fitPrices(samples, EXPECTATIONS, COST_PER_VIRTUAL_MS);
  const rounded: Fit = { prices: prices.map(Math.round), steadyPart: Math.round(100 * steadyPart) / 100 };
  const fitted = samples.map((sample) => pairsOf(sample, rounded));
  const blind = samples.map((sample) => {
    const others = samples.filter((other) => other !== sample);
    return pairsOf(sample, fitPrices(others, EXPECTATIONS, COST_PER_VIRTUAL_MS));
  });
  samples.forEach(({ name }, i) => {
    const ratios = fitted[i]!.map(([virtual, native], run) => {
      const [blindVirtual] = blind[i]![run]!;
      return `${native.toFixed(0).padStart(5)} ms ×${(virtual / native).toFixed(2)} (${(blindVirtual / native).toFixed(2)})`;
    });
    console.log(`${name.padEnd(14)} ${ratios.join("  ")}`);
  });
  console.log(Object.fromEntries(COUNTED.map((name, i) => [name, rounded.prices[i]!])));
  console.log({ steadyPart: rounded.steadyPart, fitted: quality(fitted.flat()), blind: quality(blind.flat()) });
});

function quality(pairs: readonly Pair[]): object {
  return {
    median: round3(median(pairs.map(([virtual, native]) => virtual / native))),
    r2: round3(determination(pairs)),
    r2Log: round3(logDetermination(pairs)),
  };
}

function pairsOf(sample: Sample, fit: Fit): readonly Pair[] {
  const virtual = virtualMs(sample, fit, COST_PER_VIRTUAL_MS);
  return sample.runs.map(({ scale, nativeMs: native }): Pair => [virtual * scale, native]);
}

/** Native times in rounds over all programs: a machine that is slow for a minute is slow for all of them. */
function measure(programs: readonly CorpusProgram[]): readonly Sample[] {
  const least = programs.map(({ sizes }) => sizes.map(() => Infinity));
  for (let round = 0; round < ROUNDS; round++) {
    programs.forEach(({ native, sizes }, i) => {
      sizes.forEach((size, which) => {
        least[i]![which] = Math.min(least[i]![which]!, nativeMs(native, size));
      });
    });
    writeSync(2, `native times: round ${round + 1} of ${ROUNDS}\n`);
  }
  const speed = machineSpeed(
    programs,
    least.map((times) => times[MEDIUM]!),
  );
  return programs.map((program, i) =>
    sampleOf(
      program,
      least[i]!.map((ms) => ms * speed),
    ),
  );
}

function sampleOf(program: CorpusProgram, nativeTimes: readonly number[]): Sample {
  const metered = new Prepared(program.wasm, true);
  const medium = metered.run(program.sizes[MEDIUM]).cost;
  const runs = program.sizes.map((size, which) => ({
    // How much more work a larger size does, which hardly depends on the prices.
    scale: metered.run(size).cost / medium,
    nativeMs: nativeTimes[which]!,
  }));
  const all = countsOf(program, 100);
  const others = countsOf(program, 0);
  return { name: program.name, runs, steady: all.map((count, i) => count - others[i]!), others };
}

/** Counting runs a program once per class, so what was counted is kept. */
function countsOf({ name, wasm, sizes }: CorpusProgram, steadyPercent: number): readonly number[] {
  const size = sizes[MEDIUM];
  const key = createHash("sha256")
    .update(wasm)
    .update(JSON.stringify([size, METER_VERSION, C_COST_TABLE, steadyPercent]))
    .digest("hex");
  const file = join(WORK, `counts-${key.slice(0, 16)}.json`);
  const known = (existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {}) as Record<string, number>;
  const costOf = (costs: CostTable): number => new Prepared(wasm, true, costs).run(size).cost;
  // These two depend on the other prices, so they are counted by what they add to the present table.
  const addedBy = (field: "misprediction" | "cycle"): number =>
    (costOf(C_COST_TABLE) - costOf({ ...C_COST_TABLE, [field]: 0 })) / C_COST_TABLE[field]!;
  const missing = COUNTED.filter((each) => known[each] === undefined);
  if (missing.length > 0) {
    writeSync(2, `counting ${name}\n`);
    // What the host charges for input and output is no instruction.
    const base = costOf(chargingOnly(undefined));
    for (const each of missing)
      known[each] =
        each === "misprediction" || each === "cycle"
          ? addedBy(each)
          : costOf({ ...chargingOnly(each), steadyPercent }) - base;
    writeFileSync(file, JSON.stringify(known));
  }
  return COUNTED.map((each) => known[each]!);
}

function chargingOnly(name: Counted | undefined): CostTable {
  const instructions = Object.fromEntries(COST_CLASSES.map((each) => [each, each === name ? 1 : 0]));
  const caches = (kind: "scattered" | "chained"): CostTable["scattered"] => ({
    beyondNear: name === `${kind}.beyondNear` ? 1 : 0,
    beyondFar: name === `${kind}.beyondFar` ? 1 : 0,
  });
  return {
    ...COST_TABLE,
    instructions: instructions as CostTable["instructions"],
    scattered: caches("scattered"),
    chained: caches("chained"),
    bulkUnits: 0,
    addressing: name === "addressing" ? 1 : 0,
    growPage: name === "growPage" ? 1 : 0,
    hostCall: 0,
  };
}
