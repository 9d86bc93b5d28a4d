/**
 * How long submissions wait under both scheduling rules, with uneven submitters and running times. The wait is the time
 * to the verdict, less the submission's own running time. Exits with 1 unless the least-loaded rule halves its p95.
 *
 *     node bench/simulator/scheduling.ts [--nodes 100] [--load 0.7] [--seconds 60] [--seed 1]
 */
import { parseArgs } from "node:util";
import type { Notice } from "../../sessions/index.ts";
import { Randomness } from "../../sim/engine/random.ts";
import { ContestWorld, idealKeys, plainScenario, type PlannedSubmission, withShortCuts } from "../../sim/index.ts";
import { percentile } from "../support/statistics.ts";

const { values } = parseArgs({
  options: {
    nodes: { type: "string", default: "100" },
    load: { type: "string", default: "0.7" },
    seconds: { type: "string", default: "60" },
    seed: { type: "string", default: "1" },
  },
});
const [nodes, seed] = [Number(values.nodes), Number(values.seed)];
const FROM_MS = 5000;
const toMs = FROM_MS + 1000 * Number(values.seconds);
const DRAIN_MS = 600_000;
/** Each problem's mean running time. A submission's own is exponentially distributed. */
const MEAN_MS = [300, 700, 1500, 3500];
/** The majority of a cluster of five. */
const EVALUATIONS = 3;

function drawWorkload(): readonly PlannedSubmission[] {
  const random = new Randomness(seed).stream(-1, "workload");
  const meanMs = MEAN_MS.reduce((sum, ms) => sum + ms) / MEAN_MS.length;
  const gapMs = (EVALUATIONS * meanMs) / (nodes * Number(values.load));
  const planned: PlannedSubmission[] = [];
  for (let atMs = FROM_MS; atMs < toMs; atMs += gapMs * random.exponential()) {
    const problem = random.integer(MEAN_MS.length);
    // A fifth of the contestants make 60 % of the submissions.
    const node = 1 + random.integer(random.chance(0.5) ? Math.ceil(nodes / 5) : nodes);
    planned.push({
      atMs,
      node,
      problem,
      verdict: "AC",
      costMs: Math.ceil((MEAN_MS[problem] ?? 0) * random.exponential()),
    });
  }
  return planned;
}

function p95WaitMs(scheduling: "lot" | "least-loaded"): number {
  const workload = drawWorkload();
  const scenario = plainScenario({
    seed,
    joining: "given",
    attended: "sages",
    participants: nodes,
    clusterSize: 5,
    problems: MEAN_MS.length,
    sessionMs: 600_000,
    disputers: "none",
    manifest: { scheduling },
    workload,
  });
  const contest = new ContestWorld(scenario, idealKeys(seed));
  const { world } = contest;
  const waits: number[] = [];
  world.observers.push({
    noticed(host, given) {
      const notice = given as Notice;
      if (host.index !== 0 || notice.type !== "verdict-settled") return;
      const planned = contest.plannedOf.get(notice.submission);
      if (planned !== undefined) waits.push(Math.round(world.now / 1000 - planned.atMs - planned.costMs));
    },
  });
  contest.begin();
  world.runWhile(() => waits.length < workload.length, (toMs + DRAIN_MS) * 1000);
  const waitMs = { median: percentile(waits, 0.5), p95: percentile(waits, 0.95) };
  process.stdout.write(
    `${JSON.stringify({ scheduling, submissions: workload.length, judged: waits.length, waitMs })}\n`,
  );
  return waits.length < workload.length ? Number.NaN : waitMs.p95;
}

const byLot = withShortCuts({}, () => p95WaitMs("lot"));
process.exitCode = 2 * withShortCuts({}, () => p95WaitMs("least-loaded")) <= byLot ? 0 : 1;
