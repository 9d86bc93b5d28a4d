/**
 * Outages and coalitions in the simulator, with the figures that protocol 3 promises.
 *
 *   node bench/simulator/outages.ts CASE [NODES SEEDS]
 *
 * CASE is most-leave, all-leave, sage-cut-off, coalition or week. Without NODES it runs 100 seeds, with 30 to 1,000
 * nodes. Every invariant is checked as well.
 */
import { fileURLToPath } from "node:url";
import type { Notice } from "../../sessions/index.ts";
import { ContestWorld, idealKeys, plainScenario, runScenario, type Scenario } from "../../sim/index.ts";
import { Randomness } from "../../sim/engine/random.ts";

const MINUTE = 60_000;
const range = (from: number, count: number): number[] => Array.from({ length: count }, (_, index) => from + index);
const work = (atMs: number, node: number) => ({ atMs, node, problem: 0, verdict: "AC", costMs: 50 }) as const;
const leave = (nodes: readonly number[]) =>
  nodes.map((node) => ({ type: "crash", atMs: 20_000, node, downMs: 1e9 }) as const);

function baseOf(nodes: number, seed: number): Partial<Scenario> {
  const times = { sessionMs: 10 * MINUTE, livenessMs: 6 * MINUTE };
  return { seed, participants: nodes, joining: "given", clusterSize: 5, ...times };
}

function firstLeader(scenario: Scenario): number {
  const contest = new ContestWorld(scenario, idealKeys(scenario.seed));
  const leader = (): number => contest.world.hosts.findIndex((host) => contest.stateOf(host)?.live?.leading != null);
  contest.begin();
  contest.world.runWhile(() => leader() < 0, 10_000_000, 100);
  return leader();
}

/** Node 0 is the sage. */
export const CASES = {
  "most-leave": (nodes: number): Partial<Scenario> => ({
    faults: leave(range(1 + nodes / 5, (4 * nodes) / 5)),
    workload: [work(30_000, 1)],
    safetyMs: 190_000,
  }),
  "all-leave": (nodes: number): Partial<Scenario> => ({
    faults: [...leave(range(2, nodes - 1)), { type: "crash", atMs: 33_000, node: 1, downMs: 1e9 }],
    workload: [work(30_000, 1)],
    safetyMs: 190_000,
  }),
  "sage-cut-off": (): Partial<Scenario> => ({
    faults: [{ type: "partition", atMs: 20_000, side: [0, 1, 2, 3], oneWay: false, forMs: 10 * MINUTE }],
    workload: range(0, 18).map((index) => work(30_000 + index * 30_000, 1 + (index % 6))),
    safetyMs: 11 * MINUTE,
  }),
  /** A fifth of the nodes, the first central leader among them. */
  coalition: (nodes: number, seed: number): Partial<Scenario> => {
    const leader = firstLeader(plainScenario({ ...baseOf(nodes, seed), sessionMs: 20_000 }));
    const others = range(1, nodes).filter((node) => node !== leader);
    const coalition = [leader, ...others.splice(0, nodes / 5 - 1)];
    const role = (["packing", "slandering", "steering", "favouring"] as const)[seed % 4] ?? "packing";
    return {
      sessionMs: 20_000,
      liars: Object.fromEntries(coalition.map((node) => [node, role])),
      workload: range(0, 50).map((index) => work(5000 + index * 2000, others[index % others.length] as number)),
      safetyMs: 2 * MINUTE,
    };
  },
  /**
   * Each contestant's machine is up for eight hours a day, and the sage's all the time. Timers are slow, or one week
   * would take hours to simulate. That makes outages longer, not shorter.
   */
  week: (nodes: number, seed: number): Partial<Scenario> => {
    const day = 1440 * MINUTE;
    const random = new Randomness(seed).stream(-1, "week");
    const starts = range(1, nodes).map((node) => ({ node, atMs: MINUTE + random.integer(day) }));
    return {
      sessionMs: 360 * MINUTE,
      durationMs: 10 * day,
      timing: {
        heartbeatMs: 4 * MINUTE,
        suspectMs: 14 * MINUTE,
        deadMs: 30 * MINUTE,
        evaluationSilentMs: 60 * MINUTE,
        censorshipMs: 30 * MINUTE,
        recoveryMs: 150 * MINUTE,
        electionTimeoutMinMs: MINUTE,
        electionTimeoutMaxMs: 15 * MINUTE,
        appendRetryMs: 10_000,
        retryMaxMs: 10 * MINUTE,
      },
      faults: starts.flatMap(({ node, atMs }) =>
        range(0, 7).map((each) => ({ type: "crash", atMs: atMs + each * day, node, downMs: (2 * day) / 3 }) as const),
      ),
      workload: starts
        .slice(0, 30)
        .flatMap(({ node, atMs }) =>
          range(1, 6).map((each) => work(atMs + each * day - 1 - random.integer(day / 4), node)),
        ),
      safetyMs: 7 * day,
      livenessMs: 2 * day,
    };
  },
} as const;

export interface Figures {
  readonly failure: string | undefined;
  readonly forked: boolean;
  /**
   * The worst submission's wait for its attestation or receipt, its wait for the verdict, and the time that it lost.
   */
  readonly attestedMs: number;
  readonly verdictMs: number;
  readonly lostMs: number;
  readonly deadLetters: number;
  /** Council seats and verdict signatures, and how many of them the liars had. */
  readonly seats: readonly [number, number];
  readonly votes: readonly [number, number];
}

export function measure(name: keyof typeof CASES, nodes: number, seed: number): Figures {
  const scenario = plainScenario({ ...baseOf(nodes, seed), ...CASES[name](nodes, seed) });
  const seen = new Map<string, { sentMs: number; sentAt: number; safeMs?: number; judgedMs?: number; at?: number }>();
  const liars = new Set<string>();
  const councils = new Map<number, readonly string[]>();
  const voters: string[] = [];
  let deadLetters = 0;
  const result = runScenario(scenario, {
    narrator: {
      crashed() {},
      stepped(nowMs, host, event, effects) {
        if (scenario.liars[host.index] !== undefined) liars.add(host.id);
        for (const effect of event.type === "command-received" ? effects : []) {
          const id = effect.type === "reply" ? (effect.body as { readonly submission?: string }).submission : undefined;
          if (id !== undefined) seen.set(id, { sentMs: nowMs, sentAt: event.at });
        }
      },
      noticed(nowMs, host, notice: Notice) {
        // A new term keeps the council, so this is the one that the session before ended with.
        if (notice.type === "leading" && notice.term >> 16 > 0) councils.set(notice.term >> 16, notice.council);
        if (notice.type === "dead-letter") deadLetters += 1;
        const own = "submission" in notice ? seen.get(notice.submission) : undefined;
        if (own === undefined) return;
        if (notice.type === "submission-attested" || notice.type === "submission-accepted") own.safeMs ??= nowMs;
        if (host.index !== 0) return;
        if (notice.type === "submission-accepted" || notice.type === "submission-retimed") own.at = notice.at;
        if (notice.type !== "verdict-settled") return;
        own.judgedMs ??= nowMs;
        voters.push(...notice.voters);
      },
    },
  });
  const worst = (of: (each: NonNullable<ReturnType<typeof seen.get>>) => number): number =>
    Math.round(Math.max(...[...seen.values()].map(of)));
  const share = (all: readonly string[]) => [all.filter((node) => liars.has(node)).length, all.length] as const;
  return {
    failure: result.failure?.what,
    forked: result.forkedAt !== undefined,
    attestedMs: worst(({ safeMs = Infinity, sentMs }) => safeMs - sentMs),
    verdictMs: worst(({ judgedMs = Infinity, sentMs }) => judgedMs - sentMs),
    lostMs: worst(({ at = Infinity, sentAt }) => at - sentAt),
    deadLetters,
    seats: share([...councils.values()].flat()),
    votes: share(voters),
  };
}

/** Nodes, and how many of the 100 seeds have that many. */
const SIZES = [
  [30, 90],
  [100, 7],
  [300, 2],
  [1000, 1],
] as const;

function summaryOf(runs: readonly Figures[]): string {
  const most = (key: "attestedMs" | "verdictMs" | "lostMs" | "deadLetters"): string =>
    `${key} ${Math.max(...runs.map((run) => run[key]))}`;
  const sum = (key: "seats" | "votes"): string =>
    `liars' ${key} ${[0, 1].map((part) => runs.reduce((all, run) => all + (run[key][part] ?? 0), 0)).join("/")}`;
  const forked = `${runs.filter((run) => run.forked).length} forked`;
  const worst = (["attestedMs", "verdictMs", "lostMs", "deadLetters"] as const).map(most);
  return [forked, ...worst, sum("seats"), sum("votes")].join(", ");
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [name = "most-leave", wanted, seeds = "10"] = process.argv.slice(2);
  let first = 1;
  for (const [nodes, count] of wanted === undefined ? SIZES : [[Number(wanted), Number(seeds)] as const]) {
    const before = process.cpuUsage();
    const runs = range(first, count).map((seed) => {
      const run = measure(name as keyof typeof CASES, nodes, seed);
      if (run.failure === undefined) return run;
      console.log(`seed ${seed}: ${run.failure}`);
      process.exitCode = 1;
      return run;
    });
    first += count;
    const seconds = Math.round(process.cpuUsage(before).user / 1e6);
    console.log(`${name}, ${nodes} nodes, ${count} seeds, ${seconds} s: ${summaryOf(runs)}`);
  }
}
