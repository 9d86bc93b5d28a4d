/** Small contests that each exercise one rule of secrecy. `node THIS MUTANT SCENARIO` prints what the mutant breaks. */
import process from "node:process";
import { applyMutant } from "../../../bin/commands/sim/worker.ts";

const JUDGE = 5;
const burst = (atMs: number, verdict = "WA") =>
  [1, 2, 3, 4].map((node) => ({ atMs, node, problem: 0, verdict, costMs: 200 }));
const trust = (atMs: number, trusted: boolean) => ({ atMs, order: { type: "judge", node: JUDGE, trusted } });
const small = { participants: 4, jurors: 1, councilSize: 3 };
const final = { ...small, finalTests: true, durationMs: 8000, sessionMs: 8000, workload: burst(5000, "AC") };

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
