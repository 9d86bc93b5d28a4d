/** One run: a safety phase under faults, then a liveness phase in which everything must settle. */
import type { Notice } from "../../sessions/index.ts";
import type { SageNotice } from "../../sage/index.ts";
import {
  append,
  codec,
  committed,
  type Effect,
  type Event,
  InvariantError,
  logRange,
  MESSAGE_BYTES_MAX,
  type NodeId,
  type SignedMessage,
  verifyMessage,
} from "../../src/model/index.ts";
import { CHECKERS } from "../checkers/index.ts";
import { type Checker, type CheckerContext, Violation } from "../checkers/checker.ts";
import { validateCertificate } from "../checkers/certified-verdict.ts";
import { SeenMaps } from "../checkers/seen-maps.ts";
import { CommittedLog } from "../checkers/committed-log.ts";
import { unsettled } from "../checkers/liveness.ts";
import { LogModel } from "../checkers/log-model.ts";
import { Sometimes } from "../checkers/sometimes.ts";
import { ContestWorld } from "../contest/contest-world.ts";
import { hasLots, isHonest, nodeCount, type Scenario } from "../contest/scenario.ts";
import { type IdealKeys, idealKeys } from "../crypto/ideal.ts";
import { withShortCuts } from "../crypto/short-cuts.ts";
import { FaultInjector } from "../faults/injector.ts";
import { type Narrator, SILENT } from "./transcript.ts";

export interface RunResult {
  readonly seed: number;
  /** Undefined when everything held. */
  readonly failure: { readonly invariant: string; readonly what: string; readonly atMs: number } | undefined;
  /** The index at which two honest nodes committed different blocks. Absent if they never did. */
  readonly forkedAt?: number;
  readonly traceHash: string;
  readonly virtualMs: number;
  readonly events: number;
  readonly steps: number;
  readonly faults: Readonly<Record<string, number>>;
  readonly sometimes: Readonly<Record<string, number>>;
}

export interface RunOptions {
  readonly narrator?: Narrator;
  /** Instead of ideal signatures. */
  readonly keys?: IdealKeys;
  /** Every message is encoded, hashed and read as between real nodes; slower, and nothing else changes. */
  readonly isPlain?: boolean;
}

/**
 * A voter that contradicts itself, or a sage that takes over from a living council, breaks these two. From protocol 3
 * on the run continues, and must end on one log. Before that a fork was for ever, so the run ends there.
 */
const SPLIT: ReadonlySet<string> = new Set(["1-one-leader", "2-committed-log"]);

function honesty(scenario: Scenario): (node: number) => boolean {
  const honest = Array.from({ length: nodeCount(scenario) + 1 }, (_, node) => isHonest(scenario, node));
  return (node) => honest[node] ?? false;
}

const SLICE_MICROS = 250_000;
const CHECKPOINT_SLICES = 8;
/** Everything must stay settled for this many slices before a run ends. */
const CALM_SLICES = 2;

export function runScenario(scenario: Scenario, options: RunOptions = {}): RunResult {
  return withShortCuts(options, () => run(scenario, options));
}

function run(scenario: Scenario, options: RunOptions): RunResult {
  const narrator = options.narrator ?? SILENT;
  const contest = new ContestWorld(scenario, options.keys ?? idealKeys(scenario.seed), options.isPlain);
  const { world } = contest;
  const maps = new SeenMaps();
  const model = new LogModel(
    (entry, submission, wasRefilled) =>
      validateCertificate(contest, maps, entry, submission, wasRefilled) === undefined,
    (leader) => scenario.liars[contest.nodeOf.get(leader) ?? -1] === "favouring",
  );
  const context: CheckerContext = {
    contest,
    maps,
    model,
    isHonest: honesty(scenario),
    contradicted: new Set(),
    fork: { index: null },
  };
  const sometimes = new Sometimes();
  const checkers: readonly Checker[] = [...CHECKERS.map((make) => make(context)), sometimes].filter(
    (checker: Checker) => scenario.agenda === undefined || checker.needsFixedRules !== true,
  );
  let hasRecovery = false;
  let isSplit = false;
  /** Runs a check. Once the log may have split, only the checkers that expect that are asked. */
  const check = (checker: Pick<Checker, "survivesForks">, act: () => void): void => {
    if (isSplit && checker.survivesForks !== true) return;
    try {
      act();
    } catch (error) {
      const isExplained = hasLots(scenario) && (hasRecovery || context.contradicted.size > 0);
      if (!(error instanceof Violation && SPLIT.has(error.invariant) && isExplained)) throw error;
      isSplit = true;
    }
  };
  const log = new CommittedLog((message) => verifyMessage(contest.keys.verifier, contest.contest, message));
  log.listen((each) => {
    // A liar's branch can be merged although no honest node followed it.
    isSplit ||= each.block.entries.some(({ type }) => type === "merge");
    for (const change of model.apply(each)) sometimes.count(`log: ${change.type}`);
    for (const checker of checkers) check(checker, () => checker.committed?.(each));
  });
  const leaders = new Leaders();
  const admitted = new Set<number | undefined>();
  const injector = new FaultInjector(
    world,
    (cluster) => {
      const id = leaders.leaderOf(cluster);
      return id === undefined ? undefined : contest.nodeOf.get(id);
    },
    (seats, members) => contest.organizer.minoritySide(seats, members),
  );
  /** Blocks of other branches whose entries have been counted. */
  const strays = new Set<string>();
  const steppers = checkers.filter((checker) => checker.stepped !== undefined);
  const listeners = checkers.filter((checker) => checker.sent !== undefined);
  const kinds = kindsOf([...steppers, ...listeners]);
  const readers = checkers.filter((checker) => checker.noticed !== undefined);
  world.observers.push({
    stepped(host, event, effects, validity) {
      if (narrator !== SILENT) narrator.stepped(world.now / 1000, host, event, effects, validity);
      if (!concerns(kinds, event, effects)) return;
      for (const effect of effects) {
        if (effect.type === "send" || effect.type === "publish") seeBlocks(log, effect.message);
      }
      for (const checker of steppers) check(checker, () => checker.stepped?.(host, event, effects));
    },
    sent(host, message) {
      injector.sent(host, message);
      if (kinds?.has(message.kind) === false) return;
      for (const checker of listeners) check(checker, () => checker.sent?.(host, message));
    },
    noticed(host, given) {
      const notice = given as Notice;
      narrator.noticed(world.now / 1000, host, notice);
      leaders.noticed(host.id, notice);
      const ofSage = given as SageNotice;
      if (ofSage.type === "admitted") admitted.add(contest.nodeOf.get(ofSage.node));
      if (notice.type === "session-started") maps.see(notice.session, notice.clusters);
      // A dishonest node's commit binds no one else, because it may never have published it.
      if (notice.type === "block-committed" && context.isHonest(host.index)) {
        if ((log.hashes.get(notice.index) ?? notice.hash) !== notice.hash) {
          context.fork.index ??= notice.index;
          const block = strays.has(notice.hash) ? undefined : log.strayBlock(notice.hash);
          if (block !== undefined) sometimes.countEntries(block);
          strays.add(notice.hash);
        }
        check({ survivesForks: true }, () => log.commit(notice.index, notice.hash));
      }
      hasRecovery ||= notice.type === "recovery";
      for (const checker of readers) check(checker, () => checker.noticed?.(host, notice));
    },
    crashed: (host) => narrator.crashed(world.now / 1000, host),
  });
  let failure: RunResult["failure"];
  try {
    contest.begin();
    injector.schedule(scenario.faults);
    // The contest opens when all have registered: a node that has not must come back.
    const maySleep = (node: number): boolean => scenario.joining === "given" || admitted.has(node);
    play(
      contest,
      () => checkers.filter((checker) => !isSplit || checker.survivesForks === true),
      () => injector.heal(scenario.leftDown.filter(maySleep)),
      context,
    );
  } catch (error) {
    failure = { ...explain(error), atMs: Math.round(world.now / 1000) };
    if (
      !hasLots(scenario) &&
      context.contradicted.size > 0 &&
      (SPLIT.has(failure.invariant) || failure.invariant === "machine")
    ) {
      failure = undefined;
      sometimes.count("safety broken by a node that contradicted itself");
    }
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
    faults: injector.counts,
    sometimes: sometimes.counts,
  };
}

function play(
  contest: ContestWorld,
  checkers: () => readonly Checker[],
  heal: () => void,
  context: CheckerContext,
): void {
  const { world, scenario } = contest;
  // A world with slow timers needs fewer looks.
  const sliceMicros = Math.max(SLICE_MICROS, (scenario.timing.heartbeatMs ?? 0) * 500);
  let slices = 0;
  const slice = (limitMicros: number): void => {
    world.runUntil(Math.min(limitMicros, world.now + sliceMicros));
    slices += 1;
    if (slices % CHECKPOINT_SLICES === 0) for (const checker of checkers()) checker.checkpoint?.();
  };
  const safetyEnd = scenario.safetyMs * 1000;
  while (world.now < safetyEnd) slice(safetyEnd);
  heal();
  const livenessEnd = safetyEnd + scenario.livenessMs * 1000;
  // The last step's notices wait for the disk, and the log's model waits for those notices.
  for (let calm = 0; world.now < livenessEnd && calm < CALM_SLICES; ) {
    slice(livenessEnd);
    const isSettled = unsettled(context) === undefined && checkers().every((each) => each.awaited?.() === undefined);
    calm = isSettled ? calm + 1 : 0;
  }
  for (const checker of checkers()) checker.checkpoint?.();
  for (const checker of checkers()) checker.settled?.();
}

function explain(error: unknown): { invariant: string; what: string } {
  if (error instanceof Violation) return { invariant: error.invariant, what: error.message };
  if (error instanceof InvariantError) return { invariant: "machine", what: `${error.message}\n${error.stack ?? ""}` };
  if (error instanceof Error) return { invariant: "thrown", what: error.stack ?? error.message };
  return { invariant: "thrown", what: String(error) };
}

/** The kinds that the checkers need, plus blocks. Undefined if one of them needs everything. */
function kindsOf(checkers: readonly Checker[]): ReadonlySet<string> | undefined {
  const kinds = new Set(BLOCK_KINDS);
  for (const checker of checkers) {
    if (checker.kinds === undefined) return undefined;
    for (const kind of checker.kinds) kinds.add(kind);
  }
  return kinds;
}

function concerns(kinds: ReadonlySet<string> | undefined, event: Event, effects: readonly Effect[]): boolean {
  if (kinds === undefined || (event.type === "message-received" && kinds.has(event.message.kind))) return true;
  for (let index = 0; index < effects.length; index += 1) {
    const effect = effects[index] as Effect;
    if (effect.type === "notify") return true;
    if ((effect.type === "send" || effect.type === "publish") && kinds.has(effect.message.kind)) return true;
  }
  return false;
}

const BLOCK_KINDS: ReadonlySet<string> = new Set(["append", "committed", "log-range"]);
const carriers = new WeakSet<Uint8Array>();

function seeBlocks(log: CommittedLog, message: SignedMessage): void {
  if (!BLOCK_KINDS.has(message.kind)) return;
  if (carriers.has(message.body)) return;
  carriers.add(message.body);
  for (const block of blocksIn(message)) log.see(block);
}

function blocksIn(message: SignedMessage): readonly SignedMessage[] {
  switch (message.kind) {
    case "append":
      return codec.decode(append, message.body, MESSAGE_BYTES_MAX)?.blocks ?? [];
    case "committed":
      return codec.decode(committed, message.body, MESSAGE_BYTES_MAX)?.blocks ?? [];
    default:
      return codec.decode(logRange, message.body, MESSAGE_BYTES_MAX)?.committed.flatMap((each) => each.blocks) ?? [];
  }
}

/** Tracks the latest leaders, for faults that target them. */
class Leaders {
  readonly #elected = new Map<
    number | null,
    { readonly session: number; readonly round: number; readonly leader: NodeId }
  >();

  noticed(_node: NodeId, notice: Notice): void {
    if (notice.type !== "leader-elected") return;
    const scope = notice.scope === "central" ? null : notice.scope;
    const known = this.#elected.get(scope);
    if (
      known === undefined ||
      notice.session > known.session ||
      (notice.session === known.session && notice.round > known.round)
    ) {
      this.#elected.set(scope, notice);
    }
  }

  leaderOf(cluster: number | null): NodeId | undefined {
    return this.#elected.get(cluster)?.leader;
  }
}
