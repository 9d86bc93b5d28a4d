/**
 * For each mutant, a family of small worlds that is made to expose it. Many worlds of a family catch the mutant, so the
 * search stays short when a change to the protocol shifts the traces. Mutants without a family get random worlds.
 */
import { steadyScenario, ContestWorld, drawScenario, idealKeys, plainScenario } from "../../../sim/index.ts";
import { SECRECY_MUTANTS } from "../../../sim/mutants/secrecy.ts";
import { ATTACKS } from "../results/attacks.ts";

const range = (from, count) => Array.from({ length: count }, (_, index) => from + index);
/** Submissions of the participants in turn. */
const work = (participants, count, fromMs = 4000, everyMs = 500, costMs = 20) =>
  range(0, count).map((index) => ({
    atMs: fromMs + index * everyMs,
    node: 1 + (index % participants),
    problem: 0,
    verdict: index % 3 === 0 ? "WA" : "AC",
    costMs,
  }));
const ONE_SESSION = { sessionMs: 600_000 };
const ONE_CLUSTER = { participants: 5, clusterSize: 5 };
const SLOW_NETWORK = { latency: { type: "log-normal", medianMicros: 30_000, sigma: 0.8 } };

/** A world whose first leader, by default the central one, has this role. It must make no difference until then. */
const ledBy =
  (role, rest, leads = (live) => live?.leading) =>
  (seed) => {
    const contest = new ContestWorld(plainScenario({ ...rest, seed }), idealKeys(seed));
    const leader = () => contest.world.hosts.find((host) => leads(contest.stateOf(host)?.live, host));
    contest.begin();
    contest.world.runWhile(() => leader() === undefined, 10_000_000);
    return { ...rest, liars: { [leader().index]: role } };
  };
const lying = (role, rest) => (seed) => ({ ...ONE_CLUSTER, liars: { [1 + (seed % 5)]: role }, ...rest });
/** Each submission is faster than the one before. */
const scored = (rules, kind, rest) => () => ({
  ...ONE_CLUSTER,
  ...ONE_SESSION,
  problems: 1,
  scoring: { rules, kinds: [kind] },
  workload: work(4, 12).map((each, index) => ({ ...each, costMs: 40 - index })),
  safetyMs: 12_000,
  ...rest,
});
/** Node 1 keeps submitting while these nodes stop for good. */
const stopping = (nodes, rest) => () => ({
  ...ONE_SESSION,
  workload: work(1, 12),
  faults: [{ type: "stop", atMs: 6200, nodes, downMs: 100_000, isPrompt: true }],
  safetyMs: 16_000,
  ...rest,
});
/** Nodes 1 to `count` solve the problem at once, and then all nodes keep submitting. */
const solving = (count, rest) => () => ({
  ...ONE_SESSION,
  evaluators: "solvers",
  participants: count + 1,
  workload: [
    ...range(1, count).map((node) => ({ atMs: 3000, node, problem: 0, verdict: "AC", costMs: 20 })),
    ...work(count + 1, 2 * count + 2, 9000, 100, 600),
  ],
  safetyMs: 18_000,
  ...rest,
});
const sageCutOff = () => ({
  participants: 7,
  ...ONE_SESSION,
  timing: { recoveryMs: 6000 },
  faults: [{ type: "partition", atMs: 5000, side: [0, 1], oneWay: false, forMs: 25_000 }],
  workload: work(2, 8, 6000, 3000),
  safetyMs: 32_000,
});
/** A sage that confirms would decide before any panel does. */
const PANELS_ONLY = { reruns: "none" };
const allChecked = () => ({
  ...PANELS_ONLY,
  sessionMs: 8000,
  checksPercent: 100,
  workload: work(9, 4, 3000),
  safetyMs: 22_000,
});
/** Everyone but node 1 colludes, and the sage is slow enough to be behind. */
const outnumbered = (rest) => () => ({
  ...ONE_CLUSTER,
  ...ONE_SESSION,
  disputers: "none",
  evaluatorRoles: Object.fromEntries(range(2, 4).map((node) => [node, "colluding"])),
  machines: { 0: { slots: 1, speed: 0.002 } },
  workload: work(1, 2),
  livenessMs: 120_000,
  ...rest,
});
const plot = () => ({
  ...PANELS_ONLY,
  participants: 9,
  sessionMs: 8000,
  evaluatorRoles: { 1: "colluding", 2: "colluding" },
  workload: work(9, 36, 3000, 800),
  safetyMs: 35_000,
});
const restarts = (kind, central, downMs) => () => ({
  ...ONE_CLUSTER,
  ...SLOW_NETWORK,
  sessionMs: 3000,
  loss: 0.1,
  detectionMicros: 2_000_000,
  workload: work(5, 60, 3000, 300),
  faults: range(0, 24).map((index) => ({
    type: "crash-speaker",
    atMs: 2000 + index * 900,
    word: { kind, central },
    skip: index % 3,
    downMs,
  })),
  safetyMs: 24_000,
});
const leaderCrashes = () => ({
  ...ONE_CLUSTER,
  ...ONE_SESSION,
  faults: [{ type: "crash-leader", atMs: 5000, cluster: null, downMs: 1e9 }],
  safetyMs: 60_000,
});
const returnsLate = () => ({
  participants: 9,
  sessionMs: 40_000,
  faults: [{ type: "crash", atMs: 4000, node: 1, downMs: 24_000 }],
  safetyMs: 45_000,
});

const afterRestart = () => ({
  ...ONE_CLUSTER,
  ...ONE_SESSION,
  faults: [{ type: "crash-all", atMs: 4000, downMs: [] }],
  workload: work(5, 2, 9000),
});

/** The sage judges alone, and then publishes the tests. */
const published = (rest) => () => ({
  ...ONE_CLUSTER,
  ...ONE_SESSION,
  evaluators: "organizers",
  reruns: "awaited",
  disputers: "none",
  durationMs: 8000,
  workload: work(5, 3),
  orders: [{ atMs: 12_000, order: { type: "finalize" } }],
  safetyMs: 14_000,
  ...rest,
});
const copies = () => ({
  ...ONE_CLUSTER,
  ...ONE_SESSION,
  evaluators: "organizers",
  disputers: "none",
  workload: work(5, 3, 4000, 1000, 300).map((each) => ({ ...each, verdict: "WA", copyOf: 0 })),
});

const FAMILIES = {
  "one-vote-decides": published(),
  "submitter-votes": published(),
  "publication-unnoticed": published(),
  "runs-forgotten": copies,
  "replay-at-once": copies,
  "vote-always-agrees": published({ evaluatorRoles: { 0: "wrong" } }),
  "two-solvers-judge": solving(3),
  "author-among-solvers": solving(3),
  "solvers-judge-frozen": solving(3, { orders: [{ atMs: 7000, order: { type: "freeze" } }] }),
  "solver-load-ignored": solving(9),
  "confirmed-solve-ignored": solving(3),
  "verdict-reported-twice": afterRestart,
  "block-reported-twice": afterRestart,
  "late-work-unexplained": (seed) => ({ ...ATTACKS["finalizing drops a room that was cut off"][1], seed }),
  "council-not-drawn": () => ({
    participants: 6,
    councilSize: 3,
    sessionMs: 8000,
    liars: { 1: "packing", 2: "packing", 3: "packing" },
    safetyMs: 25_000,
  }),
  "absence-of-one": ledBy("slandering", ONE_CLUSTER),
  "presence-unsaid": returnsLate,
  "late-return-drawn": returnsLate,
  "reveal-unwatched": ledBy("biasing", { participants: 3, safetyMs: 65_000 }),
  "leader-moves-task": ledBy("steering", { workload: work(9, 3) }),
  "held-up-unchecked": ledBy("steering", { ...PANELS_ONLY, fallback: false, workload: work(9, 9), safetyMs: 125_000 }),
  "verdicts-unwatched": ledBy("shelving", {
    ...ONE_SESSION,
    participants: 12,
    timing: { heartbeatMs: 600, suspectMs: 2400, deadMs: 5000 },
    workload: work(12, 12),
    livenessMs: 240_000,
  }),
  "tenure-forgotten": ledBy("clinging", { ...ONE_SESSION, ...ONE_CLUSTER, workload: work(5, 5), livenessMs: 30_000 }),
  "nonce-picks-cluster": () => ({ workload: work(1, 8) }),
  "loads-ignored": () => ({ workload: work(1, 4).map((each) => ({ ...each, costMs: 3000 })) }),
  "leader-favours": () => ({ workload: work(9, 9) }),
  "receipt-unchecked": ledBy("impersonating", { workload: work(3, 3) }),
  "ban-ignored": () => ({
    ...ONE_CLUSTER,
    orders: [{ atMs: 4000, order: { type: "disqualify", node: 5 } }],
    workload: work(4, 8, 6000),
  }),
  "fork-kept": sageCutOff,
  "timeout-restarted": (seed) => ({
    ...ONE_SESSION,
    liars: { [1 + (seed % 9)]: "squatting" },
    workload: work(9, 9),
    livenessMs: 150_000,
  }),
  "dropped-uncounted": ledBy("stranding", {
    ...ONE_SESSION,
    ...ONE_CLUSTER,
    workload: work(5, 5),
    livenessMs: 20_000,
  }),
  "guest-among-members": () => ({
    participants: 4,
    contestantsHost: true,
    guests: range(0, 3).map(() => ({ comesMs: 0, submissions: [] })),
  }),
  // A restart skips the rounds that can have begun, up to a limit. With so short a timeout, it is reached in 9 s.
  "cluster-vote-not-stored": () => {
    const { faults, ...world } = restarts("vote", false, 1)();
    const elections = range(0, 8).map((index) => ({ type: "crash-all", atMs: 11_000 + index * 2500, downMs: [] }));
    const later = faults.map((fault) => ({ ...fault, atMs: fault.atMs + 9000 }));
    const timing = { electionTimeoutMinMs: 1 };
    return {
      ...world,
      ...ONE_SESSION,
      timing,
      workload: work(5, 3),
      faults: [...elections, ...later],
      safetyMs: 33_000,
    };
  },
  "promise-not-stored": restarts("vote", true, 1),
  // A task that has timed out again and again gets more than a minute for its next attempt.
  "sources-not-awaited": () => ({ ...restarts("append", true, 1000)(), livenessMs: 240_000 }),
  "sealed-head-ignored": () => ({
    ...restarts("committed", true, 1000)(),
    participants: 9,
    clusterSize: 3,
    councilSize: 3,
  }),
  "stop-without-departure": stopping(range(2, 8)),
  "seat-not-handed-over": stopping(range(2, 8)),
  "tasks-not-finished": stopping(range(2, 8), { workload: work(1, 1, 5000, 0, 5000) }),
  "deserted-clusters-stay": stopping([0, ...range(6, 15)], { participants: 20, clusterSize: 10 }),
  "departure-without-successor": stopping([0, 2], {
    participants: 2,
    jurors: 1,
    evaluators: "organizers",
    orders: [{ atMs: 2000, order: { type: "judge", node: 3, trusted: true } }],
  }),
  "judges-keep-places": () => ({
    ...ONE_SESSION,
    participants: 4,
    jurors: 1,
    orders: [{ atMs: 4000, order: { type: "judge", node: 5, trusted: true } }],
    faults: [{ type: "crash", atMs: 8000, node: 5, downMs: 100_000 }],
    safetyMs: 46_000,
  }),
  "log-not-stored": () => ({ workload: work(9, 3), faults: [{ type: "crash-all", atMs: 7000, downMs: [] }] }),
  "leader-untold": () => ({
    ...ONE_SESSION,
    timing: { standingClusters: 1 },
    faults: [1, 2].map((cluster) => ({ type: "crash-leader", atMs: 5000, cluster, downMs: 3000 })),
    safetyMs: 40_000,
  }),
  "commit-without-majority": () => ({ workload: work(9, 2) }),
  "old-council-ignored": () => ({ participants: 15, councilSize: 3, sessionMs: 4000, safetyMs: 20_000 }),
  "outbox-not-stored": () => ({
    faults: [
      { type: "partition", atMs: 5000, side: [1], oneWay: false, forMs: 3000 },
      { type: "crash", atMs: 7000, node: 1, downMs: 2000 },
    ],
    workload: work(1, 1, 6000),
  }),
  "certificate-not-checked": lying("forging", { sessionMs: 3000 }),
  "right-unused": () => ({
    ...ONE_CLUSTER,
    ...ONE_SESSION,
    detectionMicros: 2_000_000,
    timing: { suspectMs: 2000, deadMs: 5000, suspicion: "fixed" },
    faults: [{ type: "crash-speaker", atMs: 0, word: { kind: "vote-request", central: true }, skip: 0, downMs: 1e9 }],
    safetyMs: 20_000,
  }),
  "leader-for-ever": leaderCrashes,
  "distrust-unsaid": ledBy("stalling", { ...ONE_SESSION, ...ONE_CLUSTER, councilSize: 3, safetyMs: 70_000 }),
  "jury-of-its-own-case": allChecked,
  "jury-of-few": allChecked,
  "overturned-stands": plot,
  "liar-stays": plot,
  "outvoted-unheard": () => ({ ...plot(), participants: 12, redundancy: 3, disputers: "none" }),
  "confirmed-unseen": outnumbered(),
  "rejections-unconfirmed": outnumbered(),
  "backlog-forgotten": outnumbered({ faults: [{ type: "crash", atMs: 8000, node: 0, downMs: 1000 }] }),
  "finalized-unconfirmed": outnumbered({ agenda: { steps: [], requests: [], closesMs: 6000 } }),
  "right-verdict-corrected": outnumbered({
    agenda: { steps: [], requests: [], closesMs: 6000 },
    machines: {},
    evaluatorRoles: {},
  }),
  "rejudgers-on-panel": () => ({
    ...allChecked(),
    sessionMs: 20_000,
    safetyMs: 45_000,
    agenda: {
      steps: [
        { atMs: 6000, seat: 0, type: "rejudge" },
        { atMs: 8000, seat: 0, type: "rejudge-apply" },
      ],
      requests: [],
      closesMs: null,
    },
  }),
  "framed-stays-out": () => ({
    // The whole council may be excluded, and the sage then has to take over.
    timing: { recoveryMs: 6000 },
    sessionMs: 8000,
    redundancy: 3,
    evaluatorRoles: Object.fromEntries(range(2, 8).map((node) => [node, "colluding"])),
    faults: [{ type: "crash", atMs: 3500, node: 0, downMs: 22_000 }],
    workload: work(9, 6),
    safetyMs: 30_000,
  }),
  "barred-counts": () => ({
    ...PANELS_ONLY,
    ...ONE_CLUSTER,
    evaluatorRoles: { 1: "reforming" },
    workload: work(5, 24),
    safetyMs: 18_000,
  }),
  "frozen-sets-best": scored({ type: "ioi" }, "max", {
    orders: [
      { atMs: 7000, order: { type: "freeze" } },
      { atMs: 11_000, order: { type: "unfreeze" } },
    ],
  }),
  "others-not-rescored": scored({ type: "ioi" }, "min", { workload: work(4, 12, 4000, 3000), safetyMs: 42_000 }),
  "answers-not-combined": scored({ type: "ioi" }, "answers", {
    workload: work(3, 12).map((each) => ({ ...each, verdict: "WA" })),
  }),
  "first-time-counts": scored({ type: "icpc", rankBy: "time" }, "program"),
  "best-beats-last": scored({ type: "ioi", scoreMode: "last" }, "program"),
  "frozen-last-shown": scored({ type: "ioi", scoreMode: "last" }, "program", {
    orders: [
      { atMs: 5000, order: { type: "freeze" } },
      { atMs: 11_000, order: { type: "unfreeze" } },
    ],
  }),
  "failing-test-logged": scored({ type: "icpc" }, "program", { feedback: "verdict", evaluators: "organizers" }),
  "failing-test-reported": scored({ type: "icpc" }, "program", { feedback: "verdict" }),
  "progress-counts-tests": scored({ type: "icpc" }, "program", {
    feedback: "verdict",
    workload: work(4, 2, 4000, 500, 3000),
  }),
  "late-joiner-unlisted": () => ({
    ...ONE_CLUSTER,
    contestantsHost: true,
    guests: [{ comesMs: 6000, submissions: [] }],
  }),
  "fold-differs": scored({ type: "icpc" }, "program"),
  "penalty-forgotten": scored({ type: "icpc" }, "program"),
  "penalty-unranked": scored({ type: "icpc" }, "program"),
  "last-score-counts": scored({ type: "ioi" }, "program"),
  "outbox-unordered": () => ({
    ...ONE_CLUSTER,
    faults: [{ type: "partition", atMs: 5000, side: [1], oneWay: false, forMs: 4000 }],
    workload: work(1, 6, 5500),
  }),
  "checkpoint-outgrown": () => ({
    ...ONE_CLUSTER,
    contestantsHost: true,
    guests: [0, 1].map(() => ({ comesMs: 0, submissions: work(1, 4, 5000, 1000) })),
  }),
  "batch-paths-swapped": () => ({
    ...ONE_CLUSTER,
    ...ONE_SESSION,
    timing: { busyLoad: 0 },
    workload: work(5, 20, 5000, 1, 1),
    livenessMs: 10_000,
  }),
  "deputies-never-told": ledBy(
    "withholding",
    { participants: 10, clusterSize: 5, ...ONE_SESSION, workload: work(10, 6, 4000, 10), livenessMs: 10_000 },
    (live, host) =>
      live?.leader &&
      !live.leading &&
      [...(live?.sessions[0]?.leaders.values() ?? [])].some((each) => each.leader === host.id),
  ),
  "refusals-obeyed": lying("stirring", { workload: work(3, 3) }),
};

/** The `n`th of the random worlds that fit. */
function drawn(n, fits, draw = drawScenario) {
  for (let [seed, left] = [1, n]; ; seed += 1) {
    const scenario = draw(seed);
    if (fits(scenario) && (left -= 1) === 0) return scenario;
  }
}

const forks = ({ faults, agenda }) => agenda.closesMs === null && faults.some(({ type }) => type === "isolate-sages");
const sharesSeat = ({ teamNodes = {} }) => {
  const teams = Object.values(teamNodes).map(({ guest }) => guest);
  return new Set(teams).size < teams.length;
};

/** Which organized worlds suit each mutant of invariants 15 to 17. */
const ORGANIZED = {
  "rival-term-unpassed": (scenario) => forks(scenario) && scenario.sessionMs > scenario.livenessMs,
  "seat-for-every-node": sharesSeat,
  "reset-keeps-seat": ({ teamNodes = {}, agenda }) =>
    Object.values(teamNodes).some(({ isLockedOut }) => isLockedOut) &&
    agenda.steps.some(({ type }) => type === "reset-login"),
};

const hitsSage = (type, { mishap }) => mishap.type === type && mishap.victim < 2;
const isSmall = ({ participants, jurors }) => participants + jurors < 3;

/** Which failure of one machine suits each mutant of invariant 18. */
const ONE_MACHINE = {
  "every-sage-needed": (world) => hitsSage("destroyed", world) && isSmall(world) && world.appointed === undefined,
  "standby-slow": (world) => hitsSage("hung", world) && isSmall(world) && world.mishap.forMs === null,
  "hung-judge-awaited": (world) => hitsSage("sandbox-hung", world) && world.evaluators === "organizers",
  "hung-member-awaited": ({ mishap, evaluators, participants, sessionMs }) =>
    mishap.type === "sandbox-hung" &&
    mishap.victim === "leader" &&
    evaluators === "all" &&
    participants === 3 &&
    sessionMs > 60_000,
  "list-kept-from-node": (world) => hitsSage("damaged", world) && world.mishap.lostShare === 0.3,
};

const campaign = (worlds) => (seed) => steadyScenario(seed, worlds);

/** The `n`th world in which to look for a mutant, from 1 on. */
export function worldFor(mutant, n) {
  if (mutant in FAMILIES) return plainScenario({ seed: n, ...FAMILIES[mutant](n) });
  if (mutant in ORGANIZED) return drawn(n, ORGANIZED[mutant], campaign("organized"));
  if (mutant in ONE_MACHINE) return drawn(n, ONE_MACHINE[mutant], campaign("one-machine"));
  if (mutant.endsWith("-solver")) return drawn(n, ({ evaluators }) => evaluators === "solvers");
  const isSecret = SECRECY_MUTANTS.some(([name]) => name === mutant);
  return drawn(n, (world) => (world.evaluators !== "all") === isSecret);
}
