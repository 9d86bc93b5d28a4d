/**
 * Invariant 24: a slow machine costs only its owner. It compares two runs of one ordinary world, in one of which a
 * contestant's line or processor gets worse.
 */
import type { Hash } from "../../protocol/model/index.ts";
import type { Notice, ParticipantReply } from "../../sessions/index.ts";
import { ContestWorld } from "../contest/contest-world.ts";
import type { Scenario } from "../contest/scenario.ts";
import { Randomness } from "../engine/random.ts";
import type { Host } from "../world/host.ts";
import { drawOrdinaryScenario } from "./generate-ordinary.ts";
import { idealKeys } from "../crypto/ideal.ts";
import { withShortCuts } from "../crypto/short-cuts.ts";
import { FaultInjector } from "../faults/injector.ts";

const CONTESTANTS_MIN = 6;
const WORSENS_MS = 6000;
const MEASURED_FROM_MS = WORSENS_MS + 15_000;
const END_MS = MEASURED_FROM_MS + 18_000;
const SUBMIT_EVERY_MS = 1500;
const ALLOWED = { factor: 1.5, extraMs: 500 };

const ROLES = ["leader", "council member", "contestant"] as const;
const TROUBLES = {
  "full router": ({ world }: ContestWorld, { index }: Host): void =>
    world.network.lines!.fillQueue(index, 1_500_000, Number.POSITIVE_INFINITY),
  "slow line": ({ world }: ContestWorld, { index }: Host): void =>
    world.network.lines!.change(index, { upBitsPerSecond: 250_000, downBitsPerSecond: 500_000, delayMicros: 150_000 }),
  "slow processor": (_contest: ContestWorld, host: Host): void => {
    const { evaluator } = host;
    host.evaluator = { ...evaluator, costMicros: (...task) => 10 * evaluator.costMicros(...task) };
    host.costOf = ({ type }) => (type === "message-received" ? 5000 : 0);
  },
};
type Trouble = keyof typeof TROUBLES;

export interface SlowContestantResult {
  readonly role: (typeof ROLES)[number];
  readonly trouble: Trouble;
  /** The others' median wait for a verdict, without the trouble and with it. */
  readonly usualMs: number;
  readonly worsenedMs: number;
  readonly holds: boolean;
}

/** Why a seed's world cannot be used. */
export type Unsuitable = "too few contestants" | "no contestant has the role";

export function compareWithSlowContestant(seed: number): SlowContestantResult | Unsuitable {
  const drawn = drawOrdinaryScenario(seed);
  if (drawn.participants < CONTESTANTS_MIN) return "too few contestants";
  const random = new Randomness(seed).stream(-1, "draw/slow-contestant");
  const role = random.pick(ROLES);
  const trouble = random.pick(Object.keys(TROUBLES) as Trouble[]);
  // Many ordinary worlds end before the measurement begins, so their programs are submitted at a steady rate instead.
  const workload = Array.from({ length: (END_MS - WORSENS_MS) / SUBMIT_EVERY_MS }, (_, turn) => ({
    ...random.pick(drawn.workload),
    atMs: WORSENS_MS + turn * SUBMIT_EVERY_MS,
    node: 1 + (turn % drawn.participants),
  }));
  const scenario = { ...drawn, workload, durationMs: 2 * END_MS, safetyMs: END_MS };
  const usualMs = withShortCuts({}, () => medianWaitMs(scenario, role));
  const worsenedMs = withShortCuts({}, () => medianWaitMs(scenario, role, trouble));
  if (usualMs === undefined || worsenedMs === undefined) return "no contestant has the role";
  return { role, trouble, usualMs, worsenedMs, holds: worsenedMs <= ALLOWED.factor * usualMs + ALLOWED.extraMs };
}

function hostIn(contest: ContestWorld, role: SlowContestantResult["role"]): Host | undefined {
  const contestants = contest.world.hosts.slice(contest.scenario.sages);
  return contestants.find((host) => {
    const live = contest.stateOf(host)?.live;
    if (live?.leading != null) return role === "leader";
    return role === (live?.ledger.council.includes(host.id) === true ? "council member" : "contestant");
  });
}

/** No checker runs, and the world stops as soon as no outstanding verdict can change the median. */
function medianWaitMs(scenario: Scenario, role: SlowContestantResult["role"], trouble?: Trouble): number | undefined {
  const contest = new ContestWorld(scenario, idealKeys(scenario.seed));
  const { world } = contest;
  const waits = new Map<Hash, { readonly host: Host; readonly sinceMs: number; tookMs: number }>();
  contest.begin();
  // Ordinary faults name their nodes, so no leader is looked up.
  new FaultInjector(world, () => undefined).schedule(scenario.faults);
  world.runUntil(1000 * WORSENS_MS - 1);
  const victim = hostIn(contest, role);
  if (victim === undefined) return undefined;
  if (trouble !== undefined) TROUBLES[trouble](contest, victim);
  world.observers.push({
    stepped(host, _event, effects) {
      const nowMs = world.now / 1000;
      if (host === victim || nowMs < MEASURED_FROM_MS) return;
      for (const effect of effects) {
        const reply = effect.type === "reply" ? (effect.body as ParticipantReply) : undefined;
        if (reply?.type === "submitted") waits.set(reply.submission, { host, sinceMs: nowMs, tookMs: Infinity });
        const notice = effect.type === "notify" ? (effect.notice as Notice) : undefined;
        const wait = notice?.type === "verdict-settled" ? waits.get(notice.submission) : undefined;
        if (wait?.host === host) wait.tookMs = Math.min(wait.tookMs, nowMs - wait.sinceMs);
      }
    },
  });
  for (let nowMs = END_MS; nowMs < END_MS + scenario.livenessMs; nowMs += SUBMIT_EVERY_MS) {
    world.runUntil(1000 * nowMs);
    const sorted = [...waits.values()].sort((a, b) => a.tookMs - b.tookMs);
    const medianMs = sorted[sorted.length >> 1]?.tookMs ?? Infinity;
    const isFinal = sorted.every(({ sinceMs, tookMs }) => tookMs < Infinity || nowMs - sinceMs >= medianMs);
    if (isFinal && medianMs < Infinity) return Math.round(medianMs);
  }
  return Number.NaN;
}
