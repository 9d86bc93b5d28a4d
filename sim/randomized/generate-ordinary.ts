/** Generates ordinary life: the last minute of a contest on home lines, with the default timing and no liars. */
import { plainScenario } from "../contest/plain.ts";
import { nodesFrom, type PlannedSubmission, type Scenario } from "../contest/scenario.ts";
import { Randomness, type RandomStream } from "../engine/random.ts";
import type { Line } from "../world/lines.ts";
import { drawFault } from "./generate-faults.ts";

const UPLINKS_MBIT = [0.5, 1, 2, 5, 10, 20, 100];
/** With the network between two such lines, the longest round trip is about 400 ms. */
const DELAYS_MS = [1, 5, 10, 20, 40, 95];
/** The default of problem packages. */
const SOURCE_BYTES_MAX = 128 * 1024;
/** Room for the file that says which verdict a simulated program gets. */
const MAIN_FILE_BYTES = 64;
/** The contest starts at about this time. */
const START_MS = 3000;
const RUSH_MS = 10_000;
const PROBLEMS = 4;

export function drawOrdinaryScenario(seed: number): Scenario {
  const random = new Randomness(seed).stream(-1, "draw/ordinary");
  const participants = random.between(3, 10);
  const nodes = 1 + participants;
  const durationMs = random.between(20_000, 40_000);
  const endMs = START_MS + durationMs;
  // In some worlds no one has a good line.
  const uplinks = UPLINKS_MBIT.slice(0, random.pick([3, UPLINKS_MBIT.length, UPLINKS_MBIT.length]));
  const submit = (fromMs: number): PlannedSubmission => ({
    atMs: random.between(fromMs, endMs),
    node: 1 + random.integer(participants),
    problem: random.integer(PROBLEMS),
    verdict: random.pick(["AC", "AC", "WA", "TLE"] as const),
    costMs: random.pick([20, 200, 1000]),
    extraBytes: drawSourceBytes(random),
  });
  const steady = Array.from({ length: random.between(2, 5) }, () => submit(START_MS));
  const rush = Array.from({ length: random.between(participants, 2 * participants) }, () => submit(endMs - RUSH_MS));
  const faults = Array.from({ length: random.integer(5) }, () => {
    const type = random.pick(["stall", "full-queue", "closed-lid", "pause"] as const);
    return drawFault(type, random.between(2 * START_MS, endMs), nodes, random);
  });
  return plainScenario({
    seed,
    participants,
    problems: PROBLEMS,
    sourceBytesMax: SOURCE_BYTES_MAX,
    clusterSize: 5,
    checksPercent: 3,
    sessionMs: random.pick([30_000, 600_000, 600_000]),
    durationMs,
    lines: nodesFrom(0, nodes).map(() => drawLine(random, uplinks)),
    latency: { type: "log-normal", medianMicros: 5000, sigma: 0.4 },
    detectionMicros: 2_000_000,
    clockOffsetMsMax: random.pick([0, 50, 500]),
    clockDriftPpmMax: 50,
    takesTurns: true,
    workload: [...steady, ...rush].sort((a, b) => a.atMs - b.atMs),
    faults: faults.sort((a, b) => a.atMs - b.atMs),
    safetyMs: endMs + 5000,
    livenessMs: 240_000,
  });
}

function drawLine(random: RandomStream, uplinks: readonly number[]): Line {
  const upBitsPerSecond = random.pick(uplinks) * 1e6;
  const downBitsPerSecond = Math.min(100e6, upBitsPerSecond * random.pick([1, 5, 10]));
  return { upBitsPerSecond, downBitsPerSecond, delayMicros: random.pick(DELAYS_MS) * 1000 };
}

/** Most programs are short, and a few have a library pasted in. */
function drawSourceBytes(random: RandomStream): number {
  if (random.chance(0.9)) return random.between(500, 5000);
  return random.pick([20_000, 60_000, SOURCE_BYTES_MAX - MAIN_FILE_BYTES]);
}
