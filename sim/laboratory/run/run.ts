/**
 * One run: a point of a study with one seed. Equal ones give equal numbers and the same trace hash on every machine.
 */
import type { Notice } from "../../../sessions/index.ts";
import { ContestWorld, idealKeys, withShortCuts } from "../../index.ts";
import { EVALUATOR_ROLES, KEYS, type Point } from "../scenario/index.ts";
import { type Availability, type LatencyMatrix, livesFrom } from "../worlds/index.ts";
import { freeRideGauge, playRoles } from "./cast.ts";
import { type CrashPlan, electionGauge, failOverGauge } from "./elections.ts";
import type { Extension, RunView, SubmissionRecord } from "./extension.ts";
import { formulas } from "./formulas.ts";
import type { Gauge, Watched } from "./gauge.ts";
import { messageCost } from "./message-cost.ts";
import { presenceGauge, scheduleDeparture } from "./presence.ts";
import { castOf, measuredTime, number, scenarioOf } from "./scenario.ts";
import { submissionGauge } from "./submissions.ts";
import { type NodeTraffic, trafficGauge } from "./traffic.ts";
import { steeringGauge } from "./steering.ts";

/** The contents of the files beside a scenario. */
export interface Surroundings {
  readonly extension: Extension;
  readonly matrix: LatencyMatrix | undefined;
  readonly availability: Availability | undefined;
}

export interface Outcome {
  /** All measures. A value is NaN if there was nothing to measure. */
  readonly values: Readonly<Record<string, number>>;
  readonly traceHash: string;
  readonly events: number;
}

export interface RunListeners {
  /** Before anything happens. */
  readonly prepared?: (contest: ContestWorld, cast: ReadonlyMap<string, readonly number[]>) => void;
  readonly traffic?: (byNode: readonly NodeTraffic[]) => void;
}

const SLICE_MICROS = 250_000;

export function perform(point: Point, seed: number, around: Surroundings, listeners: RunListeners = {}): Outcome {
  return withShortCuts({}, () => run(point, seed, around, listeners));
}

function run(point: Point, seed: number, around: Surroundings, listeners: RunListeners): Outcome {
  const { extension, matrix, availability } = around;
  const roles = [
    ...KEYS.filter((key) => key.section === "roles").map((key) => key.name),
    ...Object.keys(extension.roles),
  ];
  const cast = castOf(point, seed, roles);
  // The built-in gauges need only a sage's or the submitter's notices. Custom code and replays may listen to any node.
  const isHeard =
    listeners.prepared !== undefined || Object.keys({ ...extension.measures, ...extension.roles }).length > 0;
  const attended = isHeard ? "all" : "sages";
  const contest = new ContestWorld({ ...scenarioOf(point, seed, cast, matrix), attended }, idealKeys(seed));
  const { world } = contest;
  playRoles(contest, cast, extension.roles);
  const dishonest = new Set(
    [...cast].flatMap(([role, nodes]) =>
      Object.hasOwn(EVALUATOR_ROLES, role) || Object.hasOwn(extension.roles, role) ? nodes : [],
    ),
  );
  const watched: Watched = { contest, ...measuredTime(point), dishonest };
  const submissions: SubmissionRecord[] = [];
  const traffic = trafficGauge(watched, messageCost(point));
  const gauges: readonly Gauge[] = [
    submissionGauge(watched, submissions),
    electionGauge(watched),
    steeringGauge(watched),
    presenceGauge(watched),
    failOverGauge(watched, crashPlan(point)),
    freeRideGauge(cast),
    traffic,
  ];
  const listening = gauges.filter((gauge) => gauge.noticed !== undefined);
  const own = ownMeasures(extension, watched, submissions, point);
  world.observers.push({
    noticed(host, given) {
      const notice = given as Notice;
      const atMs = world.now / 1000;
      for (const gauge of listening) gauge.noticed?.(atMs, host, notice);
      for (const listener of own.listeners) listener(atMs, host.index, notice);
    },
  });
  if (availability !== undefined) live(contest, availability, watched);
  scheduleDeparture(watched, number(point, "departure"), number(point, "departureAfter"));
  listeners.prepared?.(contest, cast);
  contest.begin();
  world.runUntil(watched.toMs * 1000);
  // The last verdicts.
  const deadline = (watched.toMs + number(point, "patience")) * 1000;
  while (world.now < deadline && submissions.some((each) => each.verdict === undefined))
    world.runUntil(Math.min(deadline, world.now + SLICE_MICROS));
  listeners.traffic?.(traffic.byNode());
  return {
    values: Object.assign(
      formulas(point, dishonest.size),
      ...gauges.map((gauge) => gauge.read()),
      own.read(),
    ) as Outcome["values"],
    traceHash: world.trace.digest,
    events: world.counters.events,
  };
}

function crashPlan(point: Point): CrashPlan {
  const every = (key: string): number | undefined => (point[key] === "none" ? undefined : number(point, key));
  return {
    centralEveryMs: every("crashLeader"),
    clusterEveryMs: every("crashClusterLeader"),
    downMs: number(point, "downtime"),
  };
}

/** Nodes come and go as the machines of a trace did. Sages stay. */
function live({ world, scenario }: ContestWorld, availability: Availability, { fromMs, toMs }: Watched): void {
  const random = world.randomness.stream(-1, "laboratory/availability");
  const lives = livesFrom(availability, scenario.participants, toMs - fromMs, random);
  for (const [index, sessions] of lives.entries()) {
    const node = scenario.sages + index;
    let upUntilMs = 0;
    for (const session of sessions) {
      if (session.fromMs > upUntilMs || upUntilMs === 0) {
        if (session.fromMs > 0) world.at((fromMs + upUntilMs) * 1000, () => world.crash(node));
        world.at((fromMs + session.fromMs) * 1000, () => world.start(node));
      }
      upUntilMs = session.toMs;
    }
    if (upUntilMs < toMs - fromMs) world.at((fromMs + upUntilMs) * 1000, () => world.crash(node));
  }
}

type Listener = Parameters<RunView["onNotice"]>[0];

function ownMeasures(
  { measures }: Extension,
  { contest, fromMs, toMs }: Watched,
  submissions: readonly SubmissionRecord[],
  settings: Point,
): { readonly listeners: readonly Listener[]; readonly read: () => Readonly<Record<string, number>> } {
  const listeners: Listener[] = [];
  const view: RunView = {
    settings,
    fromMs,
    toMs,
    nodes: contest.world.hosts.length,
    submissions,
    onNotice: (listener) => void listeners.push(listener),
  };
  const watching = Object.entries(measures).map(([name, measure]) => [name, measure.watch(view)] as const);
  return { listeners, read: () => Object.fromEntries(watching.map(([name, read]) => [name, read()])) };
}
