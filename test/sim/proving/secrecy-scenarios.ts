/** Small contests that each exercise one rule of secrecy. `node THIS MUTANT SCENARIO` prints what the mutant breaks. */
import process from "node:process";
import { applyMutant } from "../../../bin/commands/sim/worker.ts";

const JUDGE = 5;
const burst = (atMs: number, verdict = "WA") =>
  [1, 2, 3, 4].map((node) => ({ atMs, node, problem: 0, verdict, costMs: 200 }));
const trust = (atMs: number, trusted: boolean) => ({ atMs, order: { type: "judge", node: JUDGE, trusted } });
const small = { participants: 4, jurors: 1, councilSize: 3 };
const final = { ...small, finalTests: true, durationMs: 8000, sessionMs: 8000, workload: burst(5000, "AC") };
const solves = burst(3000, "AC").slice(0, 3);
const solvers = {
  participants: 5,
  councilSize: 3,
  evaluators: "solvers",
  prying: true,
  // The first task is slow enough for everyone to pry into it.
  workload: [...solves, { atMs: 20_000, node: 4, problem: 0, verdict: "WA", costMs: 12_000 }],
  safetyMs: 35_000,
};

export const SCENARIOS = {
  "removed judge": {
    ...small,
    evaluators: "organizers",
    orders: [
      trust(3000, true),
      { atMs: 4000, order: { type: "freeze" } },
      trust(9000, false),
      { atMs: 16_000, order: { type: "unfreeze" } },
    ],
    workload: [...burst(8000), ...burst(14_000)],
    safetyMs: 16_000,
  },
  "solvers at work": solvers,
  "two-faced submitter": {
    ...solvers,
    workload: [...solves, { atMs: 20_000, node: 5, problem: 0, verdict: "CE", decoy: "AC", costMs: 20 }],
  },
  "final tests at all": final,
  "final tests at organizers": { ...final, evaluators: "organizers", orders: [trust(3000, true)] },
};

export async function failureOf(name: keyof typeof SCENARIOS) {
  const { plainScenario, runScenario } = await import("../../../sim/index.ts");
  return runScenario(plainScenario(SCENARIOS[name])).failure;
}

if (import.meta.main) {
  await applyMutant(process.argv[2]);
  process.stdout.write((await failureOf(process.argv[3]))?.what ?? "nothing");
}
