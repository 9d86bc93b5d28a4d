/**
 * Draws contests of 200 to 1,000 nodes: there most clusters' leaders stand for nothing, the log is told in larger
 * pieces, and no node is connected to all others. Faults, network, timing and liars are those of {@link drawScenario}.
 */
import { Randomness } from "../engine/random.ts";
import { type PlannedSubmission, type Scenario } from "../contest/scenario.ts";
import { drawScenario } from "./draw.ts";

const NODES_MIN = 200;
const NODES_MAX = 1000;
/** Every invariant is checked after every step: a minute of a thousand nodes takes minutes. */
const SAFETY_MS_MAX = 20_000;
const LIVENESS_MS = 90_000;
/** A dispute may be heard in three sessions; some runs have one session that outlasts them. */
const SESSION_MS_MIN = 12_000;
const SESSION_MS_MAX = 20_000;
const SUBMISSIONS = 30;

export function drawLargeScenario(seed: number): Scenario {
  const drawn = drawScenario(seed);
  const random = new Randomness(seed).stream(-1, "draw/large");
  const participants = Math.round(NODES_MIN * (NODES_MAX / NODES_MIN) ** (random.fraction() ** 2)) - drawn.sages;
  const safetyMs = Math.min(drawn.safetyMs, SAFETY_MS_MAX);
  const workload: PlannedSubmission[] = Array.from({ length: SUBMISSIONS }, () => ({
    atMs: random.between(2000, safetyMs),
    node: drawn.sages + random.integer(participants),
    problem: random.integer(drawn.problems),
    verdict: random.pick(["AC", "WA", "TLE"] as const),
    costMs: random.pick([50, 500, 2000]),
  }));
  const guests = (drawn.guests ?? []).map(({ comesMs, submissions }) => ({
    comesMs: comesMs % safetyMs,
    submissions: submissions.map((each) => ({ ...each, atMs: each.atMs % safetyMs })),
  }));
  return {
    ...drawn,
    // They come before the run ends.
    guests,
    // Thousands of registrations take longer than everything else, and small networks show all of that.
    joining: "given",
    participants,
    jurors: 0,
    // Constants of contests, not of a few nodes.
    timing: { ...drawn.timing, standingClusters: 16, announcePerThousandMs: 1000 },
    sessionMs:
      drawn.sessionMs > LIVENESS_MS
        ? drawn.sessionMs
        : Math.min(SESSION_MS_MAX, Math.max(SESSION_MS_MIN, drawn.sessionMs)),
    // Its second host would be another node than the one that runs twice.
    twin: null,
    workload: workload.sort((a, b) => a.atMs - b.atMs),
    faults: drawn.faults.filter(({ atMs }) => atMs < safetyMs),
    safetyMs,
    livenessMs: LIVENESS_MS,
  };
}
