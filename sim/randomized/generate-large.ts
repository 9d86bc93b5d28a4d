/**
 * Generates contests of 200 to 1,000 nodes. At that size most cluster leaders never stand for election, the log is
 * announced in batches, and no node is connected to all others. Faults, network, timing and liars are those of {@link
 * drawScenario}.
 */
import { Randomness } from "../engine/random.ts";
import { type PlannedSubmission, type Scenario } from "../contest/scenario.ts";
import { drawScenario } from "./generate.ts";

const NODES_MIN = 200;
const NODES_MAX = 1000;
/** Every invariant is checked after every step: a minute of a thousand nodes takes minutes. */
const SAFETY_MS_MAX = 20_000;
const LIVENESS_MS = 90_000;
/** A dispute can take three sessions. Some runs have a single session that outlasts the run. */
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
  const hasOneSession = drawn.sessionMs > LIVENESS_MS;
  const sessionMs = hasOneSession
    ? drawn.sessionMs
    : Math.min(SESSION_MS_MAX, Math.max(SESSION_MS_MIN, drawn.sessionMs));
  // Hundreds of leaders keep the log busy, so a run may last until its time is up. That must not be during the
  // elections, which begin shortly after each multiple of a session's length.
  const endMs = Math.ceil((safetyMs + LIVENESS_MS) / sessionMs) * sessionMs;
  return {
    ...drawn,
    // They come before the run ends.
    guests,
    // Thousands of registrations would dominate the run time, and small networks already cover them.
    joining: "given",
    participants,
    jurors: 0,
    // Only a juror can become a trusted judge, and the last command needs time to take effect.
    orders: (drawn.orders ?? []).flatMap(({ atMs, order }) =>
      order.type === "judge" ? [] : { atMs: Math.min(atMs, LIVENESS_MS), order },
    ),
    // The constants of real contests, not those of small test networks.
    timing: { ...drawn.timing, standingClusters: 16, announcePerThousandMs: 1000 },
    sessionMs,
    // At this size the twin's host index would belong to a different node.
    twin: null,
    workload: workload.sort((a, b) => a.atMs - b.atMs),
    faults: drawn.faults.filter(({ atMs }) => atMs < safetyMs),
    safetyMs,
    livenessMs: hasOneSession ? LIVENESS_MS : endMs - safetyMs,
  };
}
