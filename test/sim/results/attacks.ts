/** Small contests in which cheaters, or a split, changed the ranking of protocol 6 without a false verdict. */
import { plainProblem } from "../../../sim/contest/plain-manifest.ts";
import { plainScenario } from "../../../sim/index.ts";

export const everyone = (atMs, verdict = "AC") =>
  [1, 2, 3, 4, 5].map((node) => ({ node, atMs: atMs + 200 * node, problem: 0, verdict, costMs: 20 }));
export const agendaOf = (closesMs, ...steps) => ({ steps, requests: [], closesMs });
export const plotOf = (...attacks) => ({ size: 3, attacks });

/** It ends 31.5 s after the world begins. */
export const contest = (rest) =>
  plainScenario({
    participants: 5,
    councilSize: 3,
    sessionMs: 600_000,
    durationMs: 30_000,
    timing: { heartbeatMs: 1000, suspectMs: 3000, deadMs: 6000, recoveryMs: 10_000 },
    disputers: "none",
    safetyMs: 50_000,
    livenessMs: 60_000,
    ...rest,
  });

/** For each attack: the promise that it broke, and its world. */
export const ATTACKS = {
  "a solution from after the end is dated back to the first minute": [
    "true-times",
    contest({ plot: plotOf({ type: "backdate", atMs: 45_000, toMs: 15_000 }) }),
  ],
  "a solution is added after the results are final": [
    "final-results",
    contest({
      workload: everyone(8000, "WA"),
      agenda: agendaOf(40_000),
      plot: plotOf({ type: "backdate-commands", atMs: 0 }, { type: "backdate", atMs: 48_000, toMs: 20_000 }),
    }),
  ],
  "invented receipts use up a rival's attempts": [
    "own-work",
    contest({
      manifest: { problems: [plainProblem("p0", { submissionsMax: 10 })] },
      workload: everyone(12_000),
      agenda: agendaOf(null),
      plot: plotOf({ type: "invent", atMs: 8000 }),
    }),
  ],
  "a rival's solution is dated after the end": [
    "true-times",
    contest({ workload: everyone(20_000), plot: plotOf({ type: "postdate", atMs: 0, byMs: 13_000 }) }),
  ],
  "a block from tomorrow keeps the organizer from pausing": [
    "decisions",
    contest({
      agenda: agendaOf(null, { type: "pause", seat: 0, atMs: 15_000 }),
      plot: plotOf({ type: "future-block", atMs: 8000, byMs: 86_400_000 }),
    }),
  ],
  "the council ignores that a stolen machine is locked out": [
    "decisions",
    contest({
      sages: 2,
      appointed: { 1: "standby" },
      removal: { type: "replace-key", by: 0, removed: 1, atMs: 16_000, isStolen: true },
      agenda: agendaOf(null, { type: "disqualify", seat: 1, atMs: 22_000 }),
      plot: plotOf({ type: "ignore-removals", atMs: 15_000 }),
    }),
  ],
  "finalizing drops a room that was cut off": [
    "outages",
    contest({
      participants: 7,
      workload: everyone(15_000),
      agenda: agendaOf(35_000),
      faults: [{ type: "isolate-sages", seats: 1, members: 1, atMs: 8000, forMs: 60_000 }],
      seed: 2,
      safetyMs: 70_000,
    }),
  ],
};
