/** Generates rounds with secret tests, from the first solves to the contestants' reruns of the published tests. */
import { plainScenario } from "../contest/plain.ts";
import { nodesFrom, type PlannedAdminCommand, type PlannedSubmission, type Scenario } from "../contest/scenario.ts";
import { Randomness, type RandomStream } from "../engine/random.ts";
import { drawFault, WARM_UP_MS } from "./generate-faults.ts";
import { drawLatencyModel } from "./generate.ts";

const SOLVED_MS = 3000;
/** The first solves have their verdicts by then, unless a fault delays them. */
const RUSH_FROM_MS = 9000;
const DURATION_MS = 25_000;
/** Long enough for everyone to pry into the task. */
const SLOW_COST_MS = 8000;
const DISSENT_SHARE = 0.15;
const FAULT_TYPES = ["crash", "crash-leader", "pause", "partition", "loss", "isolate-sages"] as const;

export function drawSolversScenario(seed: number): Scenario {
  const random = new Randomness(seed).stream(-1, "solvers");
  const participants = random.pick([4, 5, 6, 7, 10]);
  const problems = random.between(1, 2);
  const [twoFaced = 1, ...others] = random.shuffle(nodesFrom(1, participants));
  const hasDecoy = random.chance(0.2);
  const honest = hasDecoy ? others : [twoFaced, ...others];
  const decoy = { ...drawSubmission(random, [twoFaced], problems), verdict: "CE", decoy: "AC" } as const;
  const faults = Array.from({ length: random.pick([0, 0, 1, 3]) }, () =>
    drawFault(random.pick(FAULT_TYPES), random.between(WARM_UP_MS, DURATION_MS), 1 + participants, random),
  );
  // A lying organizer would exclude the honest solvers, so it judges alone.
  const isRigged = !hasDecoy && random.chance(0.15);
  const dissenters = hasDecoy || isRigged ? [] : drawDissenters(seed, honest);
  const isJudgedAlone = isRigged || dissenters.length > 0;
  return plainScenario({
    seed,
    participants,
    problems,
    clusterSize: random.pick([3, 5]),
    evaluators: isJudgedAlone ? "organizers" : "solvers",
    evaluatorRoles: isRigged ? { 0: "wrong" } : Object.fromEntries(dissenters.map((node) => [node, "colluding"])),
    disputers: "none",
    ...(random.chance(0.5) || isJudgedAlone ? { reruns: "awaited" } : {}),
    prying: true,
    sessionMs: random.pick([20_000, 600_000]),
    durationMs: DURATION_MS,
    latency: drawLatencyModel(random),
    workload: [...drawWorkload(random, honest, problems), ...(hasDecoy ? [decoy] : [])],
    orders: drawOrders(random),
    faults: faults.sort((a, b) => a.atMs - b.atMs),
    safetyMs: DURATION_MS + 10_000,
    livenessMs: 360_000,
  });
}

/** Members who report false reruns of the organizer's verdicts, and so split some of the votes. */
function drawDissenters(seed: number, nodes: readonly number[]): readonly number[] {
  const random = new Randomness(seed).stream(-1, "solvers/dissenters");
  return random.chance(DISSENT_SHARE) ? nodes.slice(0, random.between(1, 2)) : [];
}

function drawWorkload(random: RandomStream, nodes: readonly number[], problems: number): PlannedSubmission[] {
  const solves = nodesFrom(0, problems).flatMap((problem) =>
    random
      .shuffle([...nodes])
      .slice(0, random.pick([2, 3, 4, nodes.length]))
      .map((node) => ({ atMs: SOLVED_MS, node, problem, verdict: "AC", costMs: 20 }) as const),
  );
  const rush = Array.from({ length: random.between(4, 16) }, () => drawSubmission(random, nodes, problems));
  return [...solves, ...rush.sort((a, b) => a.atMs - b.atMs)];
}

function drawSubmission(random: RandomStream, nodes: readonly number[], problems: number): PlannedSubmission {
  return {
    atMs: RUSH_FROM_MS + random.integer(random.pick([1000, 12_000])),
    node: random.pick(nodes),
    problem: random.integer(problems),
    verdict: random.pick(["AC", "WA", "TLE"] as const),
    costMs: random.chance(0.1) ? SLOW_COST_MS : random.pick([20, 600, 1500]),
  };
}

function drawOrders(random: RandomStream): PlannedAdminCommand[] {
  const endedMs = DURATION_MS + 5000;
  const freeze: PlannedAdminCommand[] = [
    { atMs: random.between(RUSH_FROM_MS, DURATION_MS - 5000), order: { type: "freeze" } },
    { atMs: endedMs, order: { type: "unfreeze" } },
  ];
  return [...(random.chance(0.3) ? freeze : []), { atMs: endedMs, order: { type: "finalize" } }];
}
