/**
 * Draws a short contest with many faults from a seed: its sizes, timings, network, liars and faults. Many features are
 * left out in some runs, so that they do not hide each other's bugs.
 *
 * The order of the draws within a named stream must not change, or recorded seeds would give other worlds.
 *
 * A plot is two evaluators who agree on false verdicts.
 *
 * A liar is a node whose messages are altered. Faults stop at `safetyMs`, and everything must then settle within
 * `livenessMs`. A value named `drawn…` is drawn even if it is then overridden, to keep the order of the draws.
 */
import { DEFAULT_TIMING, type Timing } from "../../sessions/index.ts";
import { LIAR_ROLES, type LiarRole } from "../byzantine/liar.ts";
import {
  type EvaluatorRole,
  nodesFrom,
  type PlannedGuest,
  type PlannedSubmission,
  type Scenario,
} from "../contest/scenario.ts";
import type { Fault } from "../faults/fault.ts";
import { Randomness, type RandomStream } from "../engine/random.ts";
import type { LatencyModel } from "../world/latency.ts";
import { withDrawnSecrets } from "./generate-secrets.ts";
import { WARM_UP_MS, drawFaults, drawRestarts, drawChurn, drawOutage } from "./generate-faults.ts";

/** A session that is as long as in real contests, and longer than a run. */
const LONG_SESSION_MS = 600_000;
const CLUSTER_SIZE_MIN = 3;
const CLUSTER_MAJORITY_MIN = 2;
/** A plot needs three clusters, so that six members are left to review the verdict of the third. */
const PLOT_PARTICIPANTS_MIN = 9;

export function drawScenario(seed: number): Scenario {
  return withDrawnSecrets(drawOpenScenario(seed));
}

/** A contest in which everyone judges. */
export function drawOpenScenario(seed: number): Scenario {
  const randomness = new Randomness(seed);
  const sizeRandom = randomness.stream(-1, "draw/size");
  const sages = sizeRandom.pick([1, 1, 2, 3]);
  // One session for the whole run, as in a real contest's first minutes: the next session does not help.
  // tidy-allow: the label seeds the stream, so a new one would change the world of every recorded seed.
  const smallContestRandom = randomness.stream(-1, "draw/evening");
  const isOneSession = smallContestRandom.chance(0.25);
  const isOneCluster = isOneSession && smallContestRandom.chance(0.6);
  // A plot is exposed only by a dispute panel, which needs a later session.
  const hasPlot = !isOneSession && randomness.stream(-1, "draw/plot").chance(0.3);

  const drawnParticipants = Math.max(hasPlot ? PLOT_PARTICIPANTS_MIN : 0, sizeRandom.between(3, 12));
  const participants = isOneCluster ? smallContestRandom.between(3, 5) : drawnParticipants;
  const drawnJurors = sizeRandom.chance(0.25) ? sizeRandom.between(1, 4) : 0;
  const jurors = isOneCluster ? 0 : drawnJurors;
  const nodes = sages + participants + jurors;

  const drawnSessionMs = sizeRandom.pick([8000, 12_000, 20_000, 60_000]);
  const sessionMs = isOneSession ? LONG_SESSION_MS : drawnSessionMs;
  const drawnSafetyMs = sizeRandom.between(10_000, 40_000);
  // Long enough for a majority to be without a leader for too long while others come and go.
  const safetyMs = isOneCluster ? smallContestRandom.between(40_000, 160_000) : drawnSafetyMs;

  const networkRandom = randomness.stream(-1, "draw/network");
  const timing = drawTiming(randomness.stream(-1, "draw/timing"));
  const diskRandom = randomness.stream(-1, "draw/disk");
  const clockRandom = randomness.stream(-1, "draw/clock");
  const workRandom = randomness.stream(-1, "draw/workload");
  const downRandom = randomness.stream(-1, "draw/left-down");

  // If one machine is absent or mute, submissions rightly wait for it: for ever in a cluster of three, and until the
  // next session in one of four.
  const isEachNeeded =
    isOneCluster || participants + jurors <= (isOneSession ? CLUSTER_SIZE_MIN + 1 : CLUSTER_SIZE_MIN);
  const drawnBadNode = drawBadNode(randomness, sages, participants, isOneSession ? LEADING_LIARS : []);
  const wouldBlockForEver = isEachNeeded && drawnBadNode.type === "liar" && drawnBadNode.role === "mute";
  const badNode: BadNode = wouldBlockForEver ? { ...drawnBadNode, role: "stalling" } : drawnBadNode;
  // At most one node stays down, because two of a cluster's three members must be left.
  const mayStayDown = badNode.type === "none" && !isEachNeeded;

  const faults = [
    ...drawFaults(randomness, nodes, safetyMs),
    ...drawChurn(randomness, sages, nodes, safetyMs),
    ...drawRestarts(randomness, safetyMs),
    ...drawOutage(randomness, sages, nodes, safetyMs),
  ]
    .flatMap((fault) => onlyOneForgets(fault, badNode))
    .sort((a, b) => a.atMs - b.atMs);

  const joining = sizeRandom.chance(0.8) ? "sages" : "given";
  const problems = sizeRandom.between(1, 4);
  const drawnClusterSize = sizeRandom.pick([3, 3, 5, 7]);
  const clusterSize = hasPlot ? CLUSTER_SIZE_MIN : drawnClusterSize;
  // Dishonest judges need later sessions too, so a run with one session has none.
  const evaluatorRoles = hasPlot
    ? drawPlot(randomness.stream(-1, "draw/plotters"), sages, nodes)
    : isOneSession
      ? {}
      : drawRoles(randomness.stream(-1, "draw/roles"), sages, nodes);
  const workload = drawWorkload(workRandom, sages, participants, safetyMs);

  // A simple world has neither recoveries, in which the sages replace a lost council, nor disqualifications.
  const rulesRandom = randomness.stream(-1, "draw/rules");
  const isSimple = rulesRandom.chance(0.1);
  // Short enough for the sages to take over during a partition or a long crash.
  const recovery =
    !isSimple && rulesRandom.chance(0.35) ? { recoveryMs: rulesRandom.pick([6000, 10_000, 20_000]) } : {};
  const banned = sages + rulesRandom.integer(participants + jurors);
  const hasBan = !isSimple && rulesRandom.chance(0.15) && !workload.some(({ node }) => node === banned);

  return {
    seed,
    ...(hasBan
      ? { orders: [{ atMs: rulesRandom.between(WARM_UP_MS, safetyMs), order: { type: "disqualify", node: banned } }] }
      : {}),
    sages,
    joining,
    participants,
    jurors,
    problems,
    clusterSize,
    councilSize: sizeRandom.pick([3, 5, 5]),
    redundancy: sizeRandom.chance(0.3) ? sizeRandom.pick([1, 3]) : null,
    checksPercent: randomness.stream(-1, "draw/checks").pick([0, 0, 3, 20, 60]),
    attemptsMax: sizeRandom.between(2, 5),
    evaluators: "all",
    fillsClusters: randomness.stream(-1, "draw/fills-clusters").chance(0.75),
    sessionMs,
    durationMs: 3_600_000,
    timing: {
      ...timing,
      ...recovery,
      // Some values make these few nodes behave as a large network does.
      standingClusters: randomness.stream(-1, "draw/standing").pick([1, 2, 16, 16]),
      announcePerThousandMs: randomness.stream(-1, "draw/announce").pick([1000, 1000, 20_000, 60_000]),
    },
    latency: drawLatencyModel(networkRandom),
    loss: networkRandom.chance(0.5) ? networkRandom.fraction() * 0.05 : 0,
    duplication: networkRandom.chance(0.5) ? networkRandom.fraction() * 0.05 : 0,
    reordering: networkRandom.chance(0.5) ? networkRandom.fraction() * 0.2 : 0,
    uplinkBitsPerSecond: networkRandom.chance(0.2) ? 10_000_000 : 0,
    detectionMicros: networkRandom.pick([20_000, 200_000, 2_000_000]),
    degree: networkRandom.pick([4, 8, 16]),
    diskMicros: diskRandom.pick([0, 0, 300, 2000, 10_000]),
    diskStallEvery: diskRandom.chance(0.3) ? 50 : 0,
    clockOffsetMsMax: clockRandom.pick([0, 0, 50, 1000]),
    clockDriftPpmMax: clockRandom.pick([0, 50, 100]),
    evaluatorRoles,
    liars:
      badNode.type === "liar" && !(isSimple && SUBTLE_LIARS.includes(badNode.role))
        ? { [badNode.node]: badNode.role }
        : {},
    twin: badNode.type === "twin" ? badNode.node : null,
    maybe: drawRarePathChance(randomness.stream(-1, "draw/maybe")),
    workload,
    // Both sides of a split then have guests.
    contestantsHost: true,
    guests: drawGuests(randomness.stream(-1, "draw/guests"), safetyMs),
    faults,
    safetyMs,
    disputers: randomness.stream(-1, "draw/disputers").pick(["none", "wronged", "wronged", "quarrelsome"]),
    // A dispute may be heard in three sessions.
    livenessMs: 360_000,
    leftDown: mayStayDown && downRandom.chance(0.25) ? [sages + downRandom.integer(participants)] : [],
  };
}

export function drawLatencyModel(random: RandomStream): LatencyModel {
  switch (random.integer(5)) {
    case 0:
      return { type: "constant", micros: random.pick([300, 5000, 50_000]) };
    case 1:
      return { type: "exponential", minMicros: 200, meanMicros: random.pick([1000, 20_000]) };
    case 2:
      return { type: "uniform", baseMicros: random.pick([500, 10_000, 50_000]), jitter: 3 };
    case 3: {
      const [near, far] = [2000, random.pick([20_000, 80_000])];
      return {
        type: "regions",
        medianMicros: [
          [near, far, far],
          [far, near, far],
          [far, far, near],
        ],
        sigma: 0.2,
      };
    }
    default:
      return { type: "log-normal", medianMicros: random.pick([500, 5000, 30_000]), sigma: random.pick([0.2, 0.8]) };
  }
}

/** Most worlds get timeouts between a third and three times their defaults, within the constraints between them. */
function drawTiming(random: RandomStream): Partial<Timing> {
  if (random.chance(0.3)) return { assignmentMs: 8000, evaluationSilentMs: 2000, retryMaxMs: 3000 };
  const around = (value: number): number => Math.round(value * 3 ** (random.fraction() * 2 - 1));
  const heartbeatMs = Math.min(400, around(DEFAULT_TIMING.heartbeatMs));
  const suspectMs = Math.max(heartbeatMs * 4, around(DEFAULT_TIMING.suspectMs));
  return {
    heartbeatMs,
    suspectMs,
    deadMs: Math.max(suspectMs * 2, around(DEFAULT_TIMING.deadMs)),
    electionSpreadMinMs: around(DEFAULT_TIMING.electionSpreadMinMs),
    electionSpreadMaxMs: around(DEFAULT_TIMING.electionSpreadMaxMs),
    electionTimeoutMinMs: around(DEFAULT_TIMING.electionTimeoutMinMs),
    centralGraceMs: around(DEFAULT_TIMING.centralGraceMs),
    centralOpenMs: around(DEFAULT_TIMING.centralOpenMs),
    retryMinMs: around(DEFAULT_TIMING.retryMinMs),
    retryMaxMs: 3000,
    appendRetryMs: around(DEFAULT_TIMING.appendRetryMs),
    blockBatchMs: around(DEFAULT_TIMING.blockBatchMs),
    catchUpMs: around(DEFAULT_TIMING.catchUpMs),
    evaluationSilentMs: around(2000),
    assignmentMs: around(8000),
    progressMs: around(DEFAULT_TIMING.progressMs),
    electionTimeoutMaxMs: around(DEFAULT_TIMING.electionTimeoutMaxMs),
    mapLeadMs: around(DEFAULT_TIMING.mapLeadMs),
    standbyMs: around(DEFAULT_TIMING.standbyMs),
    censorshipMs: around(DEFAULT_TIMING.censorshipMs),
    submissionBurst: around(DEFAULT_TIMING.submissionBurst),
    submissionRefillMs: around(DEFAULT_TIMING.submissionRefillMs),
  };
}

/** In about half of the calls, makes up to 30% of the judges faulty, most of them in the same way. */
function drawRoles(random: RandomStream, sages: number, nodes: number): Record<number, EvaluatorRole> {
  const roles: Record<number, EvaluatorRole> = {};
  if (random.chance(0.5)) return roles;
  const share = random.fraction() * 0.3;
  const kinds: readonly EvaluatorRole[] = ["wrong", "colluding", "lazy", "silent", "abstaining", "reforming"];
  const kind = random.pick(kinds);
  for (let node = sages; node < nodes; node += 1) {
    if (random.chance(share)) roles[node] = random.chance(0.7) ? kind : random.pick(kinds);
  }
  return roles;
}

/**
 * The plotters are a majority of the smallest cluster but too few for any panel, so their lies succeed at first and
 * must be exposed.
 */
function drawPlot(random: RandomStream, sages: number, nodes: number): Record<number, EvaluatorRole> {
  const plotters = random.shuffle(nodesFrom(sages, nodes - sages)).slice(0, CLUSTER_MAJORITY_MIN);
  return Object.fromEntries(plotters.map((node) => [node, "plotting"]));
}

/** The liars that do their worst as the only leader of a long session. */
const LEADING_LIARS: readonly LiarRole[] = ["stalling", "censoring", "mute", "withholding"];

/** A simple world has none of these. */
const SUBTLE_LIARS: readonly LiarRole[] = [
  "packing",
  "slandering",
  "impersonating",
  "splitting",
  "hiding",
  "steering",
  "shelving",
  "clinging",
  "stranding",
];

type BadNode =
  | { readonly type: "none" }
  | { readonly type: "liar"; readonly node: number; readonly role: LiarRole }
  | { readonly type: "twin"; readonly node: number }
  | { readonly type: "forgetful"; readonly node: number };

/**
 * Draws at most one bad node, because the smallest clusters and councils have three members and tolerate one liar. A
 * twin runs twice under one key, and a forgetful node loses its disk.
 */
function drawBadNode(
  randomness: Randomness,
  sages: number,
  participants: number,
  preferred: readonly LiarRole[],
): BadNode {
  const liars = randomness.stream(-1, "draw/liars");
  const twins = randomness.stream(-1, "draw/twins");
  if (!liars.chance(0.6)) {
    const node = sages + liars.integer(participants);
    const role = liars.pick(LIAR_ROLES);
    return { type: "liar", node, role: preferred.length > 0 && liars.chance(0.5) ? liars.pick(preferred) : role };
  }
  if (!twins.chance(0.3)) return { type: "none" };
  return { type: twins.chance(0.5) ? "twin" : "forgetful", node: sages + twins.integer(participants) };
}

function drawWorkload(
  random: RandomStream,
  sages: number,
  participants: number,
  safetyMs: number,
): PlannedSubmission[] {
  const count = random.pick([3, 10, 30]);
  return Array.from({ length: count }, () => ({
    atMs: random.between(2000, safetyMs),
    node: sages + random.integer(participants),
    problem: 0,
    verdict: random.pick(["AC", "AC", "WA", "TLE", "RE", "CE"] as const),
    costMs: random.pick([20, 200, 1000]),
  })).sort((a, b) => a.atMs - b.atMs);
}

/** A third of the runs have guests, some of whom join after the start. */
function drawGuests(random: RandomStream, safetyMs: number): PlannedGuest[] {
  if (random.chance(0.67)) return [];
  return Array.from({ length: random.between(1, GUESTS_MAX) }, () => ({
    comesMs: random.integer(random.chance(0.7) ? 2000 : safetyMs),
    submissions: Array.from({ length: random.integer(3) }, () => ({
      atMs: random.between(2000, safetyMs),
      verdict: random.pick(["AC", "WA"] as const),
      costMs: random.pick([20, 200]),
    })),
  }));
}

const GUESTS_MAX = 5;

function drawRarePathChance(random: RandomStream): number {
  return random.chance(0.5) ? 0 : random.pick([0.01, 0.1]);
}

/** A node that loses its disk is untrustworthy, so a run has at most one, and only if all others are honest. */
function onlyOneForgets(fault: Fault, badNode: BadNode): Fault[] {
  if (fault.type !== "wipe") return [fault];
  return badNode.type === "forgetful" ? [{ ...fault, node: badNode.node }] : [];
}
