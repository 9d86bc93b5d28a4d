/**
 * Runs one scenario: a safety phase under faults, and then a liveness phase, in which the faults are healed and
 * everything must settle. The referee passes each event to the checkers, which throw a `Violation` if an invariant
 * breaks. Time is virtual, and advances in slices.
 *
 * A scenario describes a simulated contest and its faults. A host is a simulated machine, and a notice is an event that
 * it reports to its user. A ledger is the contest's state as a node computes it from the log.
 */
import type { Notice } from "../../sessions/index.ts";
import type { SageNotice } from "../../sage/index.ts";
import { InvariantError, type NodeId } from "../../protocol/model/index.ts";
import { checkersFor } from "../checkers/index.ts";
import { type CheckerMaker, Violation } from "../checkers/checker.ts";
import { Referee } from "../checkers/referee.ts";
import { ContestWorld } from "../contest/contest-world.ts";
import { nodeCount, type Scenario } from "../contest/scenario.ts";
import { type IdealKeys, idealKeys } from "../crypto/ideal.ts";
import { withShortCuts } from "../crypto/short-cuts.ts";
import { FaultInjector } from "../faults/injector.ts";
import { castCartel, castLyingLeader } from "./lying-leader.ts";
import { type Narrator, SILENT } from "./transcript.ts";
import { playCartel } from "../byzantine/cartel.ts";
import { playCoalition } from "../byzantine/coalition.ts";

export interface RunResult {
  readonly seed: number;
  /** Undefined when everything held. */
  readonly failure: { readonly invariant: string; readonly what: string; readonly atMs: number } | undefined;
  /** The index at which two honest nodes committed different blocks. Absent if they never did. */
  readonly forkedAt?: number;
  /** A hash of the run's trace. A replay must give the same one. */
  readonly traceHash: string;
  /** How long the run lasted in simulated time. */
  readonly virtualMs: number;
  readonly events: number;
  readonly steps: number;
  /** How often each kind of fault or attack occurred. */
  readonly faults: Readonly<Record<string, number>>;
  /** How often each noteworthy situation came up, which shows what the run has covered. */
  readonly sometimes: Readonly<Record<string, number>>;
}

export interface RunOptions {
  /** Writes a transcript of the run. */
  readonly narrator?: Narrator;
  /** Replaces the scenario's checkers, to show what one checker catches alone. */
  readonly checkers?: readonly CheckerMaker[];
  /** Runs beside the checkers, for a test that wants to see what has happened. */
  readonly spy?: CheckerMaker;
  /** Replaces the ideal signatures, which are the simulation's cheap stand-in for real ones. */
  readonly keys?: IdealKeys;
  /** Every message is encoded, hashed and read as between real nodes; slower, and nothing else changes. */
  readonly isPlain?: boolean;
  /** Whether nodes with the same log share one ledger. By default they do only in large contests. */
  readonly sharesLedgers?: boolean;
}

/** A shared ledger hides a fold that differs between nodes, so it is used only where separate ones cost too much. */
const OWN_LEDGERS_NODES_MAX = 50;
const SLICE_MICROS = 250_000;
/** The referee makes its periodic checks once in this many slices. */
const CHECKPOINT_SLICES = 8;
/** Everything must stay settled for this many slices before a run ends. */
const CALM_SLICES = 2;

export function runScenario(scenario: Scenario, options: RunOptions = {}): RunResult {
  return withShortCuts(options, () => run(scenario, options));
}

function run(drawn: Scenario, options: RunOptions): RunResult {
  // Build the world. Some cheaters are chosen only now, because they must be the nodes that win the first election.
  const narrator = options.narrator ?? SILENT;
  const keys = options.keys ?? idealKeys(drawn.seed);
  const scenario = castCartel(castLyingLeader(drawn, keys), keys);
  const { sharesLedgers = options.isPlain !== true && nodeCount(scenario) > OWN_LEDGERS_NODES_MAX } = options;
  const contest = new ContestWorld(scenario, keys, !sharesLedgers);
  const { world } = contest;
  playCoalition(contest);
  const attacks = playCartel(contest);

  const { checkers = checkersFor(scenario), spy } = options;
  const referee = new Referee(contest, spy === undefined ? checkers : [...checkers, spy]);
  const { context, sometimes } = referee;

  // Faults can target the current leaders, so the run follows the elections.
  const leaders = new Leaders();
  const admitted = new Set<number | undefined>();
  const injector = new FaultInjector(
    world,
    (cluster) => {
      const id = leaders.leaderOf(cluster);
      return id === undefined ? undefined : contest.nodeOf.get(id);
    },
    (...side) => contest.organizer.minoritySide(...side),
  );
  world.observers.push({
    stepped(host, event, effects, validity) {
      if (narrator !== SILENT) narrator.stepped(world.now / 1000, host, event, effects, validity);
      referee.stepped(host, event, effects);
    },
    sent(host, message) {
      injector.sent(host, message);
      referee.sent(host, message);
    },
    noticed(host, anyNotice) {
      const notice = anyNotice as Notice;
      narrator.noticed(world.now / 1000, host, notice);
      leaders.noticed(notice);
      const sageNotice = anyNotice as SageNotice;
      if (sageNotice.type === "admitted") admitted.add(contest.nodeOf.get(sageNotice.node));
      referee.noticed(host, notice);
    },
    crashed: (host) => narrator.crashed(world.now / 1000, host),
  });

  let failure: RunResult["failure"];
  try {
    contest.begin();
    injector.schedule(scenario.faults);
    // The contest opens when all have registered: a node that has not must come back.
    const maySleep = (node: number): boolean =>
      scenario.joining === "given" || node < scenario.sages || admitted.has(node);
    play(referee, () => injector.heal(scenario.leftDown.filter(maySleep), contest.mishap.victim));
  } catch (error) {
    failure = { ...explain(error), atMs: Math.round(world.now / 1000) };
  }

  if (context.contradicted.size > 0) sometimes.count("a node contradicted itself");
  if (context.fork.index !== null) sometimes.count("the log forked");
  return {
    seed: scenario.seed,
    failure,
    ...(context.fork.index === null ? {} : { forkedAt: context.fork.index }),
    traceHash: world.trace.digest,
    virtualMs: world.now / 1000,
    events: world.counters.events,
    steps: world.counters.steps,
    faults: {
      ...injector.counts,
      ...Object.fromEntries(attacks),
      ...(scenario.mishap && { [scenario.mishap.type]: 1 }),
      ...(scenario.removal && { [scenario.removal.type]: 1 }),
    },
    sometimes: sometimes.counts,
  };
}

/** Runs the safety phase, heals the faults, and continues until everything has settled or the time is up. */
function play(referee: Referee, heal: () => void): void {
  const { world, scenario } = referee.context.contest;
  // A world with slow timers changes slowly, so it can be checked less often.
  const sliceMicros = Math.max(SLICE_MICROS, (scenario.timing.heartbeatMs ?? 0) * 500);
  let slices = 0;
  const runSlice = (limitMicros: number): void => {
    world.runUntil(Math.min(limitMicros, world.now + sliceMicros));
    slices += 1;
    if (slices % CHECKPOINT_SLICES === 0) referee.checkpoint();
  };

  const safetyEnd = scenario.safetyMs * 1000;
  while (world.now < safetyEnd) runSlice(safetyEnd);
  heal();

  const livenessEnd = safetyEnd + scenario.livenessMs * 1000;
  // The last step's notices wait for the disk, and the log's model waits for those notices.
  for (let calmSlices = 0; world.now < livenessEnd && calmSlices < CALM_SLICES; ) {
    runSlice(livenessEnd);
    calmSlices = referee.isSettled ? calmSlices + 1 : 0;
  }
  referee.finish();
}

function explain(error: unknown): { invariant: string; what: string } {
  if (error instanceof Violation) return { invariant: error.invariant, what: error.message };
  if (error instanceof InvariantError) return { invariant: "machine", what: `${error.message}\n${error.stack ?? ""}` };
  if (error instanceof Error) return { invariant: "thrown", what: error.stack ?? error.message };
  return { invariant: "thrown", what: String(error) };
}

/** Tracks the latest leaders, for faults that target them. */
class Leaders {
  readonly #elected = new Map<
    number | null,
    { readonly session: number; readonly round: number; readonly leader: NodeId }
  >();

  noticed(notice: Notice): void {
    if (notice.type !== "leader-elected") return;
    const scope = notice.scope === "central" ? null : notice.scope;
    const latest = this.#elected.get(scope);
    const isNewer =
      latest === undefined ||
      notice.session > latest.session ||
      (notice.session === latest.session && notice.round > latest.round);
    if (isNewer) this.#elected.set(scope, notice);
  }

  leaderOf(cluster: number | null): NodeId | undefined {
    return this.#elected.get(cluster)?.leader;
  }
}
