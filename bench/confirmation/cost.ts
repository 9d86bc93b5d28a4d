/** The waits and the number of runs in a contest without cheaters, until everything is confirmed. */
import type { Notice } from "../../sessions/index.ts";
import { type PlannedSubmission, Randomness, type Scenario } from "../../sim/index.ts";
import { CORRECT_SHARE, defaultContest, FROM_MS } from "./world.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";

const SUBMISSIONS = 200;
/** Running times are exponentially distributed. */
const MEAN_MS = 1000;
const CLUSTER_SIZE = 5;
/** Long enough for the confirmations, and for the spot checks of the next session. */
const AFTERMATH_MS = 700_000;

export interface Cost {
  readonly waitsMs: number[];
  /** The runs that finished, and those that began. */
  runs: number;
  starts: number;
}

/** @param load the share of all nodes' time that first verdicts take */
export function playHonestly(seed: number, nodes: number, load: number, rules: Partial<Scenario> = {}): Cost {
  const random = new Randomness(seed).stream(-1, "workload");
  // Fewer than ten nodes form one larger cluster.
  const evaluations = majorityOf(Math.floor(nodes / Math.max(1, Math.floor(nodes / CLUSTER_SIZE))));
  let atMs = FROM_MS;
  const workload = Array.from({ length: SUBMISSIONS }, (): PlannedSubmission => {
    atMs += Math.round(((evaluations * MEAN_MS) / (nodes * load)) * random.exponential());
    const verdict = random.chance(CORRECT_SHARE) ? "AC" : "WA";
    return {
      atMs,
      node: 1 + random.integer(nodes),
      problem: 0,
      verdict,
      costMs: Math.ceil(MEAN_MS * random.exponential()),
    };
  });
  const contest = defaultContest({ seed, participants: nodes, workload, ...rules });
  const cost: Cost = { waitsMs: [], runs: 0, starts: 0 };
  contest.world.observers.push({
    stepped(_host, event, effects) {
      if (event.type === "evaluation-finished") cost.runs += 1;
      for (const { type } of effects) if (type === "evaluate") cost.starts += 1;
    },
    noticed(host, given) {
      const notice = given as Notice;
      if (notice.type !== "verdict-settled" || notice.submitter !== host.id) return;
      cost.waitsMs.push(Math.round(contest.world.now / 1000 - (contest.plannedOf.get(notice.submission)?.atMs ?? 0)));
    },
  });
  contest.begin();
  contest.world.runUntil((atMs + AFTERMATH_MS) * 1000);
  return cost;
}
