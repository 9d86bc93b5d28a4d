/** The simulated contests behind the figures. */
import {
  drawScenario,
  type Fault,
  plainScenario,
  type PlannedSubmission,
  runScenario,
  type Scenario,
} from "../../sim/index.ts";

function workload(
  count: number,
  participants: number,
  fromMs: number,
  everyMs: number,
  costMs: number,
): PlannedSubmission[] {
  return Array.from({ length: count }, (_, index) => ({
    atMs: fromMs + index * everyMs,
    node: 1 + (index % participants),
    problem: 0,
    verdict: index % 3 === 0 ? ("WA" as const) : ("AC" as const),
    costMs,
  }));
}

/** Processor time, so that a busy machine does not count. */
function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

export interface Compression {
  /** Virtual time per processor time. */
  readonly ratio: number;
  readonly eventsPerSecond: number;
  readonly eventsPerVirtualSecond: number;
}

/**
 * Two hours of a contest on one core, every checker after every step, ordinary timing. Busy: a submission every 10 s
 * and a crash every 30 s; else nothing but heartbeats and sessions.
 */
export function compression(nodes: number, isBusy: boolean): Compression {
  const safetyMs = 7_200_000;
  const faults: Fault[] = Array.from({ length: 239 }, (_, index) => ({
    type: "crash",
    atMs: 20_000 + index * 30_000,
    node: 1 + (index % (nodes - 1)),
    downMs: 4000,
  }));
  const scenario = plainScenario({
    participants: nodes - 1,
    safetyMs,
    durationMs: 2 * safetyMs,
    faults: isBusy ? faults : [],
    workload: isBusy ? workload(718, nodes - 1, 10_000, 10_000, 300) : [],
  });
  // Excludes the JIT's warm-up.
  runScenario({ ...scenario, safetyMs: 300_000 });
  return measured([scenario]);
}

/** What `dikast sim test` does: everything drawn from seeds, small contests full of faults. */
export function campaign(seeds: number): Compression {
  const scenarios = Array.from({ length: seeds }, (_, index) => drawScenario(1 + index));
  for (const scenario of scenarios.slice(0, Math.ceil(seeds / 3))) runScenario(scenario);
  return measured(scenarios);
}

function measured(scenarios: readonly Scenario[]): Compression {
  const start = cpuMs();
  let [virtualMs, events] = [0, 0];
  for (const scenario of scenarios) {
    const result = runScenario(scenario);
    if (result.failure !== undefined) throw new Error(`seed ${scenario.seed}: ${result.failure.what}`);
    virtualMs += result.virtualMs;
    events += result.events;
  }
  const elapsedMs = cpuMs() - start;
  return {
    ratio: virtualMs / elapsedMs,
    eventsPerSecond: (events * 1000) / elapsedMs,
    eventsPerVirtualSecond: (events * 1000) / virtualMs,
  };
}
