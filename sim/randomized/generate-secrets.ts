/** Some seeds become contests at a secret level, with the same faults and liars as any other. */
import { nodesFrom, type PlannedAdminCommand, type PlannedSubmission, type Scenario } from "../contest/scenario.ts";
import { Randomness } from "../engine/random.ts";

const SECRET_SHARE = 0.2;
/** The share of secret contests that have final tests. */
const FINAL_TESTS_SHARE = 0.25;

export function withDrawnSecrets(scenario: Scenario): Scenario {
  const isSecret = new Randomness(scenario.seed).stream(-1, "draw/secret").chance(SECRET_SHARE);
  if (!isSecret) return scenario;
  const secret = withSecrets(scenario);
  const random = new Randomness(scenario.seed).stream(-1, "draw/final-tests");
  if (!random.chance(FINAL_TESTS_SHARE)) return secret;
  // The contest ends while faults still happen, so guests could come too late to register.
  return { ...secret, guests: [], finalTests: true, durationMs: Math.max(1000, Math.round(0.6 * scenario.safetyMs)) };
}

export function withSecrets(scenario: Scenario): Scenario {
  const random = new Randomness(scenario.seed).stream(-1, "draw/secrets");
  const { sages, participants, jurors, safetyMs, evaluatorRoles } = scenario;
  const orders: PlannedAdminCommand[] = [];
  const [from = 0, until = 0] = [random.integer(safetyMs), random.integer(safetyMs)].sort((a, b) => a - b);
  if (random.chance(0.6))
    orders.push({ atMs: from, order: { type: "freeze" } }, { atMs: until, order: { type: "unfreeze" } });
  // The organizer trusts only honest machines.
  const judge = nodesFrom(sages + participants, jurors).find((node) => evaluatorRoles[node] === undefined);
  if (judge !== undefined) {
    const added = random.integer(safetyMs / 2);
    orders.push({ atMs: added, order: { type: "judge", node: judge, trusted: true } });
    const removed = added + random.integer(safetyMs / 2);
    if (random.chance(0.7)) orders.push({ atMs: removed, order: { type: "judge", node: judge, trusted: false } });
  }
  const secret = { ...scenario, prying: true, orders: orders.sort((a, b) => a.atMs - b.atMs) };
  if (random.chance(0.35)) return { ...secret, evaluators: "organizers" };
  // Early solvers judge the later submissions, in clusters of three that are drawn again every few seconds.
  const sessionMs = Math.min(scenario.sessionMs, 8000);
  const nodes = random.shuffle(nodesFrom(sages, participants));
  const early = nodes.slice(0, Math.max(3, participants >> 1)).map((node) => solve(node, 1500));
  const late = nodes.flatMap((node) => [
    { ...solve(node, safetyMs - random.integer(safetyMs / 3)), verdict: random.pick(["AC", "WA", "TLE"] as const) },
  ]);
  return {
    ...secret,
    evaluators: "solvers",
    clusterSize: 1,
    // A hung solver holds its slot this long, and the run must outlast that.
    timing: { ...scenario.timing, evaluationMaxMs: 120_000 },
    sessionMs,
    workload: [...scenario.workload, ...early, ...late],
  };
}

function solve(node: number, atMs: number): PlannedSubmission {
  return { atMs, node, problem: 0, verdict: "AC", costMs: 20 };
}
