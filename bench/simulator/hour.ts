/**
 * An hour of a very large contest with all that goes wrong in it: sessions of ten minutes with their elections, a node
 * that dies each minute, the central leader every five minutes, messages lost for a minute in ten, and once a fifth of
 * the network cut off.
 *
 *     node bench/simulator/hour.ts [--nodes 10000] [--minutes 60] [--per-second 50]
 *
 * A line for each minute, with the most memory so far, and how fast it is by the clock and by the processor time of all
 * threads: V8 collects garbage on others. The last line counts a minute after the last submission; the exit code is 1
 * unless every submission is settled then, and all living nodes have one log.
 */
import { spawnSync } from "node:child_process";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import {
  ContestWorld,
  type Fault,
  idealKeys,
  plainScenario,
  Randomness,
  V8_FLAGS,
  withShortCuts,
} from "../../sim/index.ts";
import { FaultInjector } from "../../sim/faults/injector.ts";
import { cpuMs } from "./scale.ts";

const MINUTE_MS = 60_000;
const BEGIN_MS = 10_000;

function drawFaults(nodes: number, minutes: number, random: { integer(bound: number): number }): readonly Fault[] {
  const faults: Fault[] = [];
  for (let minute = 1; minute < minutes; minute += 1) {
    const atMs = minute * MINUTE_MS;
    const [later, downMs] = [random.integer(MINUTE_MS), 5000 + random.integer(60_000)];
    faults.push({ type: "crash", atMs: atMs + later, node: 1 + random.integer(nodes), downMs });
    if (minute % 5 === 3) faults.push({ type: "crash-leader", atMs, cluster: null, downMs: 30_000 });
    if (minute % 10 === 6) faults.push({ type: "loss", atMs, extra: 0.02, forMs: MINUTE_MS });
  }
  const side = Array.from({ length: Math.floor(nodes / 5) }, (_, index) => 1 + index);
  faults.push({ type: "partition", atMs: (minutes / 2) * MINUTE_MS, side, oneWay: false, forMs: 20_000 });
  return faults;
}

function simulate(nodes: number, minutes: number, perSecond: number): void {
  const untilMs = minutes * MINUTE_MS;
  const random = new Randomness(21).stream(-1, "hour");
  const scenario = plainScenario({
    joining: "given",
    attended: "sages",
    participants: nodes,
    clusterSize: 5,
    sessionMs: 10 * MINUTE_MS,
    durationMs: 2 * untilMs,
    latency: { type: "log-normal", medianMicros: 20_000, sigma: 0.3 },
    workload: Array.from({ length: Math.floor(((untilMs - BEGIN_MS) * perSecond) / 1000) }, (_, index) => ({
      atMs: BEGIN_MS + Math.floor((index * 1000) / perSecond),
      node: 1 + random.integer(nodes),
      problem: 0,
      verdict: index % 3 === 0 ? ("WA" as const) : ("AC" as const),
      costMs: 300 + random.integer(1000),
    })),
  });
  const contest = new ContestWorld(scenario, idealKeys(scenario.seed));
  const { world } = contest;
  const settled = new Set<string>();
  let [leader, leaders] = [0, 0];
  world.observers.push({
    noticed(host, given) {
      if (given.type === "leading") [leader, leaders] = [host.index, leaders + 1];
      else if (given.type === "verdict-settled" && host.index === 0)
        settled.add((given as unknown as { readonly submission: string }).submission);
    },
  });
  contest.begin();
  new FaultInjector(world, () => leader).schedule(drawFaults(nodes, minutes, random));
  const start = { atMs: performance.now(), cpuMs: cpuMs() };
  const speed = (minute: number, tookMs: number): number => Number(((minute * MINUTE_MS) / tookMs).toPrecision(3));
  for (let minute = 1; minute <= minutes + 1; minute += 1) {
    world.runUntil(minute * MINUTE_MS * 1000);
    const line = {
      minute,
      timesRealTime: speed(minute, performance.now() - start.atMs),
      timesProcessorTime: speed(minute, cpuMs() - start.cpuMs),
      memoryMb: Math.round((process.resourceUsage().maxRSS * 1024) / 1e6),
      submissions: contest.taken.length,
      settled: settled.size,
      leaders,
      restarts: world.hosts.reduce((sum, { incarnation }) => sum + incarnation, 0),
      logEnds: logEndsOf(contest),
    };
    process.stdout.write(`${JSON.stringify(line)}\n`);
  }
  const isSettled = contest.taken.every(({ submission }) => settled.has(submission));
  process.exitCode = isSettled && logEndsOf(contest) === 1 ? 0 : 1;
}

/** How many different last blocks the living nodes have. */
function logEndsOf(contest: ContestWorld): number {
  const ends = contest.world.hosts.flatMap((host) => contest.stateOf(host)?.live?.chain.committed.head.hash ?? []);
  return new Set(ends).size;
}

const { values } = parseArgs({
  options: {
    nodes: { type: "string", default: "10000" },
    minutes: { type: "string", default: "60" },
    "per-second": { type: "string", default: "50" },
  },
});
if (process.execArgv.includes(V8_FLAGS[0] as string)) {
  withShortCuts({}, () => simulate(Number(values.nodes), Number(values.minutes), Number(values["per-second"])));
} else {
  // Where memory is plenty, V8 lets garbage grow to three times what lives.
  const args = [
    ...V8_FLAGS,
    "--max-old-space-size=3000",
    "--heap-growing-percent=50",
    fileURLToPath(import.meta.url),
    ...process.argv.slice(2),
  ];
  process.exitCode = spawnSync(process.execPath, args, { stdio: "inherit" }).status ?? 1;
}
