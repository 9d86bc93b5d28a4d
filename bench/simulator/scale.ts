/**
 * How a simulated contest grows with its nodes: one of so many, ordinary timing, a submission each second.
 *
 *     node bench/simulator/scale.ts NODES [--seconds 120] [--per-second 1] [--kinds]
 *
 * `bench/simulator.ts scale` runs it once for each size, in processes of their own, so that memory is each one's own.
 * `--kinds` tells what the nodes were given, and how often.
 */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { ContestWorld, idealKeys, plainScenario, V8_FLAGS, withShortCuts } from "../../sim/index.ts";
import type { Event } from "../../protocol/model/index.ts";

/** When contests with a given member list begin. */
const START_MS = 1500;
/** By then the first session's leaders are elected and logged. */
const OPENING_MS = 5000;

export interface Scale {
  readonly nodes: number;
  /** Virtual time per processor time, after the opening. */
  readonly timesRealTime: number;
  readonly eventsPerSecond: number;
  /** Measured for the whole process, at its end. */
  readonly memoryMb: number;
  /** Events from the contest's start until its leaders are elected and logged. */
  readonly openingEvents: number;
  /** What the central leader sends after the opening. */
  readonly leaderMbits: number;
  readonly submissions: number;
  readonly settled: number;
}

export interface ScaleLine extends Scale {
  /** The exponent with which the opening's events grow in the number of nodes. Null for the first size. */
  readonly exponent: number | null;
}

export function* scaleOf(sizes: readonly number[], options: readonly string[] = []): Generator<ScaleLine> {
  let first: Scale | undefined;
  for (const nodes of sizes) {
    const args = [...V8_FLAGS, "--max-old-space-size=12000", fileURLToPath(import.meta.url), String(nodes), ...options];
    const { stdout, stderr, status } = spawnSync(process.execPath, args, { encoding: "utf8" });
    if (status !== 0) throw new Error(`${nodes} nodes: ${stderr}`);
    const scale = JSON.parse(stdout) as Scale;
    first ??= scale;
    const exponent =
      scale === first ? null : Math.log(scale.openingEvents / first.openingEvents) / Math.log(nodes / first.nodes);
    yield { ...scale, exponent: exponent === null ? null : Number(exponent.toFixed(3)) };
  }
}

/** Processor time, so that a busy machine counts little. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function nameOf(event: Event): string {
  if (event.type === "message-received") return `${event.via} ${event.message.kind}`;
  return event.type === "timer-fired" ? `timer ${event.timer.replace(/\/[0-9a-f]{16}.*/, "")}` : event.type;
}

function measure(nodes: number, seconds: number, perSecond: number, kinds: Map<string, number> | null): Scale {
  const submissions = Math.floor(seconds * perSecond);
  const scenario = plainScenario({
    joining: "given",
    participants: nodes,
    clusterSize: 5,
    sessionMs: 600_000,
    durationMs: 7_200_000,
    latency: { type: "log-normal", medianMicros: 20_000, sigma: 0.3 },
    workload: Array.from({ length: submissions }, (_, index) => ({
      atMs: START_MS + OPENING_MS + Math.floor((index * 1000) / perSecond),
      node: 1 + ((index * 7919) % nodes),
      problem: 0,
      verdict: index % 3 === 0 ? ("WA" as const) : ("AC" as const),
      costMs: 300,
    })),
  });
  const contest = new ContestWorld(scenario, idealKeys(scenario.seed));
  const { world } = contest;
  const settled = new Set<string>();
  let leader = 0;
  world.observers.push({
    noticed(host, given) {
      if (given.type === "leading") leader = host.index;
      if (given.type === "verdict-settled" && host.index === leader)
        settled.add((given as unknown as { readonly submission: string }).submission);
    },
    ...(kinds === null
      ? {}
      : { stepped: (_host, event) => void kinds.set(nameOf(event), (kinds.get(nameOf(event)) ?? 0) + 1) }),
  });
  contest.begin();
  world.runUntil(START_MS * 1000 - 1);
  const before = world.counters.events;
  world.runUntil((START_MS + OPENING_MS) * 1000);
  const openingEvents = world.counters.events - before;
  const sentBefore = world.network.sentBytes[leader] ?? 0;
  const from = { cpuMs: cpuMs(), events: world.counters.events };
  world.runUntil((START_MS + OPENING_MS + seconds * 1000) * 1000);
  const tookMs = cpuMs() - from.cpuMs;
  return {
    nodes,
    timesRealTime: Number(((seconds * 1000) / tookMs).toPrecision(3)),
    eventsPerSecond: Math.round(((world.counters.events - from.events) * 1000) / tookMs),
    memoryMb: Math.round(process.memoryUsage().rss / 1e6),
    openingEvents,
    leaderMbits: Number(((((world.network.sentBytes[leader] ?? 0) - sentBefore) * 8) / seconds / 1e6).toPrecision(3)),
    submissions,
    settled: settled.size,
  };
}

if (import.meta.main) {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      seconds: { type: "string", default: "120" },
      "per-second": { type: "string", default: "1" },
      kinds: { type: "boolean", default: false },
    },
  });
  const kinds = values.kinds ? new Map<string, number>() : null;
  const nodes = Number(positionals[0] ?? 1000);
  const scale = withShortCuts({}, () => measure(nodes, Number(values.seconds), Number(values["per-second"]), kinds));
  process.stdout.write(`${JSON.stringify(scale)}\n`);
  for (const [kind, count] of [...(kinds ?? [])].sort((a, b) => b[1] - a[1])) {
    process.stdout.write(`${String(count).padStart(10)} ${kind}\n`);
  }
}
