/** One contest with colluders, and the harm that they did according to the independent judge of results. */
import { outagesOf } from "../../protocol/ledger/facts/reports.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import {
  type CheckerMaker,
  EPOCH_MS,
  type History,
  type Host,
  type PlannedAttack,
  plainScenario,
  Randomness,
  results,
  runScenario,
  type Scenario,
  TOLERANCE_MS,
  wronglyRanked,
} from "../../sim/index.ts";

/**
 * The organizer's machine stays in touch, or is off for the middle third.
 * Or the colluders shut it out for that time, or continue to work and only ignore its polls.
 */
export const SITUATIONS = ["in-touch", "offline", "pretending", "silent"] as const;

interface Setup {
  readonly seed: number;
  readonly nodes: number;
  readonly percent: number;
  readonly situation: (typeof SITUATIONS)[number];
}

export interface Harm {
  readonly attacks: number;
  readonly honest: number;
  /** Honest submissions that do not count with their true verdict within five seconds of their true time. */
  readonly harmed: number;
  /** Cheaters' submissions that count from more than five seconds before they were sent. */
  readonly backdated: number;
  /** The most that one of those has gained. */
  readonly gainedMs: number;
  /** Those of both kinds whose true time, or whose false one, is in no period that the organizer is shown. */
  readonly unexplained: number;
  readonly wrongRanks: number;
  /** Submissions that the jury had to dismiss or to rule on. */
  readonly forJury: number;
  readonly broken: string | undefined;
}

const DURATION_MS = 360_000;
const THIRD_MS = DURATION_MS / 3;
/** The contest has its leaders by then. */
const FROM_MS = 15_000;
const ATTACKS = ["backdate", "postdate", "future-block", "invent", "censor", "backdate-commands", "ignore-polls"];

export function playColluders(setup: Setup): Harm {
  let measure: (() => Omit<Harm, "attacks" | "broken">) | undefined;
  const meter: CheckerMaker = ({ contest, history }) => {
    measure = () => harmIn(history, contest.stateOf(contest.world.hosts[0] as Host)?.live?.ledger as Ledger);
    return { name: "finalized", kinds: [], survivesForks: true };
  };
  const { failure, faults } = runScenario(scenarioOf(setup), { checkers: [results, meter], sharesLedgers: true });
  const harm = (measure as NonNullable<typeof measure>)();
  const mayDiffer = setup.situation !== "in-touch";
  const isHarmful = harm.unexplained > 0 || (!mayDiffer && harm.wrongRanks + harm.forJury > 0);
  const attacks = ATTACKS.reduce((sum, type) => sum + (faults[type] ?? 0), 0);
  return { ...harm, attacks, broken: failure?.what ?? (isHarmful ? JSON.stringify(harm) : undefined) };
}

export function scenarioOf({ seed, nodes, percent, situation }: Setup): Scenario {
  const random = new Randomness(seed).stream(-1, "colluders");
  const moment = (): number => random.between(FROM_MS, DURATION_MS - FROM_MS);
  const attacks: readonly PlannedAttack[] = [
    { type: "backdate-commands", atMs: 0 },
    { type: "invent", atMs: moment() },
    { type: "future-block", atMs: moment(), byMs: 86_400_000 },
    { type: "postdate", atMs: moment(), byMs: 13_000 },
    { type: "postdate", atMs: moment(), byMs: DURATION_MS },
    { type: "censor", atMs: moment(), forMs: 40_000 },
    // Each solution is dated back to the beginning of its third, and the last one into the middle third.
    ...[0, 1, 2].map((third) => {
      const toMs = third * THIRD_MS + FROM_MS;
      return { type: "backdate", atMs: toMs + THIRD_MS - 2 * FROM_MS, toMs } as const;
    }),
    ...(situation === "silent" ? [{ type: "ignore-polls", atMs: THIRD_MS, forMs: THIRD_MS } as const] : []),
    { type: "backdate", atMs: DURATION_MS + 10_000, toMs: DURATION_MS / 2 },
    { type: "backdate", atMs: DURATION_MS + 50_000, toMs: FROM_MS },
  ];
  return plainScenario({
    seed,
    participants: nodes,
    clusterSize: 5,
    checksPercent: 3,
    sessionMs: 600_000,
    durationMs: DURATION_MS,
    limits: { submissionsMax: 10, intervalMs: 0 },
    // Failures are not the subject, and heartbeats would take most of the processor time.
    timing: { heartbeatMs: 5000, suspectMs: 15_000, deadMs: 30_000 },
    workload: Array.from({ length: 2 * nodes }, (_, index) => ({
      atMs: moment(),
      node: 1 + (index % nodes),
      problem: 0,
      verdict: random.pick(["AC", "WA"] as const),
      costMs: 50,
    })).sort((a, b) => a.atMs - b.atMs),
    agenda: { steps: [], requests: [], closesMs: DURATION_MS + 20_000 },
    plot: {
      size: Math.max(1, Math.round((nodes * percent) / 100)),
      attacks,
      judging: seed % 2 === 0 ? "conspiring" : "sabotaging",
      pretendedOutage: situation === "pretending" ? { atMs: THIRD_MS, forMs: THIRD_MS } : undefined,
    },
    faults: situation === "offline" ? [{ type: "crash", node: 0, atMs: THIRD_MS, downMs: THIRD_MS }] : [],
    safetyMs: DURATION_MS + 60_000,
    livenessMs: 900_000,
  });
}

function harmIn(history: History, shown: Ledger): Omit<Harm, "attacks" | "broken"> {
  const wrongRanks = wronglyRanked(history, shown).length;
  const outages = outagesOf(shown);
  const isInOutage = (atMs: number): boolean =>
    outages.some(({ from, until }) => from <= EPOCH_MS + atMs && EPOCH_MS + atMs <= until);
  const harm = { honest: 0, harmed: 0, backdated: 0, gainedMs: 0, unexplained: 0 };
  for (const { id, isHonest, madeMs, verdict } of history.submissions.values()) {
    const found = shown.submissions.get(id);
    const atMs = found?.practice === false ? found.at - EPOCH_MS : Number.POSITIVE_INFINITY;
    const isMisjudged = (found?.override ?? found?.finalFigures ?? found?.verdict?.statement)?.verdict !== verdict;
    if (isHonest) harm.honest += 1;
    if (isHonest && (isMisjudged || Math.abs(atMs - madeMs) > TOLERANCE_MS)) {
      harm.harmed += 1;
      if (isMisjudged || !isInOutage(madeMs)) harm.unexplained += 1;
    } else if (atMs < madeMs - TOLERANCE_MS) {
      harm.backdated += 1;
      harm.gainedMs = Math.max(harm.gainedMs, madeMs - atMs);
      if (!outages.some(({ submissions }) => submissions.includes(id))) harm.unexplained += 1;
    }
  }
  const isOpen = shown.administration.finalized === null;
  return { ...harm, wrongRanks, forJury: history.signed("dismiss", "override").length + (isOpen ? 1 : 0) };
}
