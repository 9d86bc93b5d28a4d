/** Repeats a run of `bench/crowd.ts` in the simulator, and pairs what each role has uploaded in each phase. */
import { ContestWorld, idealKeys, plainScenario, type Scenario, withShortCuts } from "../../sim/index.ts";
import { meanOf } from "../../sim/statistics/intervals.ts";
import { type CrowdReport, type PhaseName, PHASES } from "../crowd/index.ts";
import { sessionSecondsOf } from "../crowd/round.ts";
import { LIKE_REAL_NODES, packedBytes, type Pair } from "./pairs.ts";

const COMPARED_PHASES = ["waiting", "idle", "busy"] as const;
/** Gossip comes from the first peer to offer it. Each hop takes one step, so that no process is ahead. */
export const COMPARED_CROWD = { phases: COMPARED_PHASES, stepMs: 20, latencyMs: 20, problems: 1, verify: "process" };
const ROLES = ["sage", "leader", "contestant"] as const;
type Uploads = Readonly<Record<(typeof ROLES)[number], number>>;

/** The phase `start` ends with the first election. */
const ELECTION_MS = 200;
const JUDGING_MS = 300;

function spanOf({ phases }: CrowdReport, phase: PhaseName): { readonly fromMs: number; readonly toMs: number } {
  const lengthMs = (name: PhaseName): number => Math.round(1000 * (phases[name]?.seconds ?? 0));
  const fromMs = PHASES.slice(0, PHASES.indexOf(phase)).reduce((sum, name) => sum + lengthMs(name), 0);
  return { fromMs, toMs: fromMs + lengthMs(phase) };
}

function scenarioOf(real: CrowdReport, seed: number): Scenario {
  const { nodes, arrivals, rate, sourceBytes, problems, relayed, evaluators, latencyMs } = real.options;
  return plainScenario({
    ...LIKE_REAL_NODES,
    ...(real.options.phases.includes("session") && { sessionMs: 1000 * sessionSecondsOf(real.options) }),
    ...(latencyMs > 0 && { latency: { type: "log-normal", medianMicros: 1000 * latencyMs, sigma: 0.05 } }),
    seed,
    participants: nodes,
    problems,
    evaluators: evaluators as Scenario["evaluators"],
    peering: { reach: Array.from({ length: 1 + nodes }, (_, node) => (node > nodes - relayed ? "relayed" : "open")) },
    lobby: { arrivalsMs: Math.ceil((1000 * nodes) / arrivals), startMs: spanOf(real, "start").toMs - ELECTION_MS },
    workload: Array.from({ length: real.phases.busy?.verdicts ?? 0 }, (_, turn) => ({
      atMs: spanOf(real, "busy").fromMs + (1000 * turn) / rate,
      node: 1 + (turn % nodes),
      problem: turn % problems,
      verdict: turn % 3 === 2 ? "WA" : "AC",
      costMs: JUDGING_MS,
      extraBytes: packedBytes(sourceBytes),
    })),
  });
}

/** TCP's payload in bytes, for each of the compared phases. */
function simulate(real: CrowdReport, seed: number): readonly Uploads[] {
  const contest = new ContestWorld(scenarioOf(real, seed), idealKeys(seed));
  const { world } = contest;
  contest.begin();
  return COMPARED_PHASES.map((phase) => {
    const { fromMs, toMs } = spanOf(real, phase);
    world.runUntil(1000 * fromMs);
    const before = [...world.network.payloadBytes];
    world.runUntil(1000 * toMs);
    const sent = before.map((bytes, node) => (world.network.payloadBytes[node] as number) - bytes);
    const leader = world.hosts.findIndex((host) => contest.stateOf(host)?.live?.leading != null);
    return { sage: sent[0] as number, leader: sent[leader] ?? Number.NaN, contestant: meanOf(sent.slice(1)) };
  });
}

/** In bits per second. No one leads before the start, so a whole run gives eight pairs. */
export function compareUploads(real: CrowdReport, seeds: number): readonly Pair[] {
  const runs = Array.from({ length: seeds }, (_, index) => withShortCuts({}, () => simulate(real, 1 + index)));
  return COMPARED_PHASES.flatMap((name, index) =>
    ROLES.flatMap((role) => {
      const phase = real.phases[name];
      const measured = phase?.roles[role];
      if (phase === undefined || measured === undefined) return [];
      const simulated = runs.map((run) => (8 * (run[index] as Uploads)[role]) / phase.seconds);
      const situation = `${real.options.nodes} nodes, ${name}`;
      return [{ subject: role, situation, real: (8 * measured.sentBytes) / phase.seconds, simulated }];
    }),
  );
}
