/**
 * Outages and coalitions in the simulator, with the figures that protocol 3 promises.
 *
 *   node bench/simulator/outages.ts CASE NODES SEEDS
 *
 * CASE is most-leave, all-leave, sage-cut-off, coalition or week. Every invariant is checked as well.
 */
import { fileURLToPath } from "node:url";
import type { Notice } from "../../sessions/index.ts";
import { plainScenario, runScenario, type Scenario } from "../../sim/index.ts";
import { Randomness } from "../../sim/engine/random.ts";

const MINUTE = 60_000;
const range = (from: number, count: number): number[] => Array.from({ length: count }, (_, index) => from + index);
const work = (atMs: number, node: number) => ({ atMs, node, problem: 0, verdict: "AC", costMs: 50 }) as const;
const leave = (nodes: readonly number[]) =>
  nodes.map((node) => ({ type: "crash", atMs: 20_000, node, downMs: 1e9 }) as const);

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
  coalition: (nodes: number, seed: number): Partial<Scenario> => ({
    sessionMs: 20_000,
    liars: Object.fromEntries(range(1, nodes / 5).map((node) => [node, seed % 2 === 0 ? "packing" : "slandering"])),
    workload: range(0, 60).map((index) => work(5000 + index * 4000, 1 + nodes / 5 + (index % ((4 * nodes) / 5)))),
    safetyMs: 4 * MINUTE,
  }),
  /** Each machine is up for eight hours a day. Heartbeats are slow, or a week would take hours to simulate. */
  week: (nodes: number, seed: number): Partial<Scenario> => {
    const day = 1440 * MINUTE;
    const random = new Randomness(seed).stream(-1, "week");
    const starts = range(1, nodes).map((node) => ({ node, atMs: MINUTE + random.integer(day) }));
    return {
      sessionMs: 120 * MINUTE,
      durationMs: 9 * day,
      timing: {
        heartbeatMs: 15_000,
        suspectMs: 60_000,
        deadMs: 120_000,
        censorshipMs: 120_000,
        recoveryMs: 20 * MINUTE,
      },
      faults: starts.flatMap(({ node, atMs }) =>
        range(0, 7).map((each) => ({ type: "crash", atMs: atMs + each * day, node, downMs: (2 * day) / 3 }) as const),
      ),
      workload: starts.flatMap(({ node, atMs }) =>
        range(1, 6).map((each) => work(atMs + each * day - 1 - random.integer(day / 4), node)),
      ),
      safetyMs: 7 * day,
      livenessMs: 240 * MINUTE,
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
  const base = {
    seed,
    participants: nodes,
    joining: "given",
    clusterSize: 5,
    sessionMs: 10 * MINUTE,
    livenessMs: 6 * MINUTE,
  } as const;
  const scenario = plainScenario({ ...base, ...CASES[name](nodes, seed) });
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
        if (notice.type === "leading") councils.set(notice.term >> 16, notice.council);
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

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [name = "most-leave", nodes = "30", seeds = "10"] = process.argv.slice(2);
  const runs = range(1, Number(seeds)).map((seed) => measure(name as keyof typeof CASES, Number(nodes), seed));
  for (const [index, { failure }] of runs.entries())
    if (failure !== undefined) console.log(`seed ${index + 1}: ${failure}`);
  const most = (key: "attestedMs" | "verdictMs" | "lostMs" | "deadLetters"): string =>
    `${key} ${Math.max(...runs.map((run) => run[key]))}`;
  const sum = (key: "seats" | "votes"): string =>
    `liars' ${key} ${[0, 1].map((part) => runs.reduce((all, run) => all + (run[key][part] ?? 0), 0)).join("/")}`;
  const figures = [
    most("attestedMs"),
    most("verdictMs"),
    most("lostMs"),
    most("deadLetters"),
    sum("seats"),
    sum("votes"),
  ];
  console.log(
    `${name}, ${nodes} nodes, ${seeds} seeds, ${runs.filter(({ forked }) => forked).length} forked: ${figures.join(", ")}`,
  );
}
