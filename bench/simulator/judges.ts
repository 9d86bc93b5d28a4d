/**
 * How throughput grows with the number of trusted judges. Each has one slot, joins with the judges' invite and always
 * has work. The sage leads and does not judge. Each event takes its measured processor time, on one core for each node.
 * Exits with 1 if the fleet reaches less than 0.8 times the throughput of as many single judges.
 *
 *     node bench/simulator/judges.ts [--judges 80] [--cost-ms 10000] [--rounds 10]
 */
import { parseArgs } from "node:util";
import { nodesFrom } from "../../sim/contest/scenario.ts";
import { ContestWorld, idealKeys, plainScenario, withShortCuts } from "../../sim/index.ts";
import { measuredMicros } from "../../sim/laboratory/run/message-cost.ts";

const { values } = parseArgs({
  options: {
    judges: { type: "string", default: "80" },
    "cost-ms": { type: "string", default: "10000" },
    rounds: { type: "string", default: "10" },
  },
});
const [fleet, costMs, rounds] = [Number(values.judges), Number(values["cost-ms"]), Number(values.rounds)];
const CONTESTANTS = 2;
/** The judges have their keys by then. */
const FROM_MS = 20_000;
const WARM_UP_ROUNDS = 2;
/** Submissions arrive this much faster than the judges could ever take them. */
const OVERLOAD = 1.3;
/** Judging times vary by a fifth, so one judge needs more rounds for a steady figure. */
const SINGLE_ROUNDS = 200;
const EFFICIENCY_MIN = 0.8;

function verdictsPerMinute(judges: number, measuredRounds: number): number {
  const nodes = nodesFrom(1 + CONTESTANTS, judges);
  const count = Math.ceil(OVERLOAD * judges * (WARM_UP_ROUNDS + measuredRounds));
  const scenario = plainScenario({
    participants: CONTESTANTS,
    jurors: judges,
    invitesJudges: true,
    lateJoiners: Object.fromEntries(nodes.map((node) => [node, 1])),
    evaluators: "organizers",
    machines: { 0: { slots: 0, speed: 1 }, ...Object.fromEntries(nodes.map((node) => [node, { slots: 1, speed: 1 }])) },
    attended: "sages",
    sessionMs: 600_000,
    disputers: "none",
    // The two contestants stand for many, so the limit for one submitter must not hold them back.
    timing: { submissionRefillMs: 1 },
    workload: nodesFrom(0, count).map((index) => ({
      atMs: FROM_MS + Math.round((index * costMs) / (OVERLOAD * judges)),
      node: 1 + (index % CONTESTANTS),
      problem: 0,
      verdict: "WA",
      costMs,
    })),
  });
  const contest = new ContestWorld(scenario, idealKeys(scenario.seed));
  const { world } = contest;
  for (const host of world.hosts) host.costOf = (event) => measuredMicros(event);
  contest.begin();
  const judgedAfter = (round: number): number => {
    world.runUntil(1000 * (FROM_MS + round * costMs));
    return Math.max(...world.hosts.map((host) => contest.stateOf(host)?.live?.ledger.judged ?? 0));
  };
  const before = judgedAfter(WARM_UP_ROUNDS);
  return (60_000 * (judgedAfter(WARM_UP_ROUNDS + measuredRounds) - before)) / (measuredRounds * costMs);
}

const one = withShortCuts({}, () => verdictsPerMinute(1, SINGLE_ROUNDS));
console.log(`1 judge: ${one.toFixed(2)} verdicts a minute`);
const many = withShortCuts({}, () => verdictsPerMinute(fleet, rounds));
console.log(`${fleet} judges: ${many.toFixed(2)} verdicts a minute, ${(many / one).toFixed(1)} times as many`);
process.exitCode = many / one >= EFFICIENCY_MIN * fleet ? 0 : 1;
