/**
 * The share of submissions that trusted judges run at `evaluators: solvers`, calculated from the rules of
 * `src/ledger/secrecy/solvers.ts`. It extends `sim/studies/trusted-judges.yaml` to sizes that are too large to
 * simulate.
 */
import process from "node:process";
import { Randomness } from "../sim/index.ts";
import { problemSetWorkload } from "../sim/laboratory/run/problem-set.ts";

const SESSIONS = 30;
const POOL_PER_SEAT = 3;
const CONFIRMED_PER_SESSION = 16;

/** Time is counted in sessions. A solve counts from half a session later, as in the study. */
function shares(teams: number, seats: number): string {
  const poolMin = POOL_PER_SEAT * seats;
  const nodes = Array.from({ length: teams }, (_, index) => index);
  const random = new Randomness(1).stream(-1, "laboratory/arrivals");
  const workload = problemSetWorkload(random, { nodes, fromMs: 0, toMs: SESSIONS, costMs: 1 });
  const wanted = Math.max(2 * poolMin, Math.min(1000, teams / 10));
  const solves = new Map<number, number[]>();
  const confirmed = new Map<number, number>();
  let runs = 0;
  let panelRuns = 0;
  for (const { atMs, problem, verdict } of workload) {
    const session = Math.floor(atMs);
    const times = solves.get(problem) ?? [];
    solves.set(problem, times);
    if (times.filter((at) => at <= session - 0.5).length >= poolMin) {
      panelRuns += Math.floor(seats / 2) + 1;
      const count = confirmed.get(session) ?? 0;
      if (verdict !== "AC" || times.length >= wanted || count >= CONFIRMED_PER_SESSION) continue;
      confirmed.set(session, count + 1);
    }
    runs += 1;
    if (verdict === "AC") times.push(atMs);
  }
  const percent = (total: number): string => `${((100 * runs) / total).toFixed(1)} %`;
  return `${percent(workload.length)} of the submissions, ${percent(runs + panelRuns)} of all runs`;
}

for (const seats of [3, 5])
  for (const teams of [50, 100, 250, 1000])
    process.stdout.write(`panels of ${seats}, ${teams} teams: ${shares(teams, seats)}\n`);
