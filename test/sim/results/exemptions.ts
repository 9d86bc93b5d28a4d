/**
 * For each exemption in `sim/checkers/exemptions.ts`, and for some premises: a mutant that must still be caught, in a
 * world of the kind that it is meant for. `node THIS MUTANT` prints what the mutant breaks.
 */
import { applyMutant } from "../../../bin/commands/sim/worker.ts";

if (import.meta.main) await applyMutant(process.argv[2]);
const { runScenario } = await import("../../../sim/index.ts");
const { CHECKERS } = await import("../../../sim/checkers/index.ts");
const { worldFor } = await import("../mutants/hunting-grounds.ts");
const { agendaOf, ATTACKS, contest, everyone, plotOf } = await import("./attacks.ts");

const attack = (words) => Object.entries(ATTACKS).find(([name]) => name.includes(words))[1][1];
const step = (type, atMs, seat = 0) => ({ type, atMs, seat });
const SAGE_OFF = { faults: [{ type: "crash", node: 0, atMs: 8000, downMs: 17_000 }] };
const STANDBY = { sages: 2, appointed: { 1: "standby" }, durationMs: 600_000 };
const cutOff = (side, atMs = 8000) => ({ faults: [{ type: "partition", side, oneWay: false, atMs, forMs: 8000 }] });
const colluding = (judging) =>
  contest({
    workload: [...everyone(8000, "WA"), ...everyone(12_000), ...everyone(45_000)],
    agenda: agendaOf(35_000),
    plot: { size: 4, attacks: [], judging },
  });

/** The mutant's usual world, with the sage cut off for long enough to take over. */
const takenOver = (seed, mutant) => {
  const world = worldFor(mutant, seed);
  const outage = { type: "isolate-sages", atMs: 3000, seats: 1, members: 0, forMs: 12_000 };
  const timing = { ...world.timing, recoveryMs: 6000 };
  return { ...world, timing, faults: [outage, ...world.faults], safetyMs: Math.max(world.safetyMs, 20_000) };
};
const usual = (rest) => (seed, mutant) => ({ ...worldFor(mutant, seed), ...rest });

/** The mutant, its world or a family of them, and the checker that must catch it, if not those of the results. */
export const CASES = {
  "one-copy": [
    "outage-ignored",
    contest({
      ...SAGE_OFF,
      workload: everyone(12_000),
      agenda: agendaOf(40_000),
      mishap: { type: "rolled-back", victim: 5, copiedMs: 5000, atMs: 14_000, downMs: 1000 },
    }),
  ],
  "reached-no-one": ["late-facts-untold", attack("drops a room")],
  "in-touch": [
    "council-always-believed",
    contest({ ...SAGE_OFF, plot: plotOf({ type: "backdate", atMs: 48_000, toMs: 15_000 }) }),
  ],
  refused: ["header-unchecked", attack("invented receipts")],
  "concurrent-decisions": [
    "first-decision-stays",
    contest({
      ...STANDBY,
      ...cutOff([1], 14_000),
      agenda: agendaOf(null, step("withdraw", 15_000), step("withdraw", 16_000, 1), step("withdraw", 40_000)),
    }),
  ],
  "disowned-decisions": [
    "removal-accepts-nothing",
    contest({
      ...STANDBY,
      agenda: agendaOf(null, step("disqualify", 15_000, 1)),
      removal: { type: "remove-standby", by: 0, removed: 1, atMs: 30_000 },
    }),
  ],
  "unlogged-removal": ["removal-ignored", attack("locked out")],
  "unheard-end": ["always-open", contest({ ...cutOff([1], 38_000), workload: everyone(42_000) })],
  "unheard-freeze": [
    "frozen-receipt-plain",
    contest({ ...cutOff([1]), evaluators: "organizers", freezeMs: 20_000, workload: everyone(20_000) }),
  ],
  reruns: ["council-always-believed", { ...attack("dated back"), reruns: "none" }],
  "hidden-source": ["confirmed-unseen", colluding("conspiring")],
  "final-practice": ["confirmed-unseen", colluding("sabotaging")],
  overruled: [
    "final-key-sent",
    contest({
      seed: 2,
      evaluators: "organizers",
      finalTests: true,
      workload: everyone(8000),
      agenda: agendaOf(null),
      jurors: 1,
      orders: [{ atMs: 3000, order: { type: "judge", node: 6, trusted: true } }],
    }),
  ],
  "times-corrected": [
    "rejection-ignored",
    contest({
      ...SAGE_OFF,
      agenda: agendaOf(null, step("reject-outage", 40_000)),
      plot: plotOf({ type: "backdate", atMs: 22_000, toMs: 12_000 }),
    }),
  ],
  "two-councils": ["certificate-not-checked", takenOver, "oneLeader"],
  "sage-forgets-branch": ["promise-not-stored", takenOver, "keptPromises"],
  "old-copy": [
    "cluster-vote-not-stored",
    usual({
      agenda: agendaOf(null),
      mishap: { type: "rolled-back", victim: 0, copiedMs: 2000, atMs: 3000, downMs: 200 },
    }),
    "keptPromises",
  ],
  twin: ["right-unused", usual({ twin: 5 }), "centralLeader"],
  "perjured-panel": ["framed-stays-out", usual(), "rightVerdict"],
  "missed-reveal": ["late-return-drawn", usual(), "draws"],
  cartel: ["penalty-forgotten", usual({ plot: plotOf({ type: "invent", atMs: 6000 }) }), "scores"],
};

/** With the checks of a receipt's time and of secrecy, which have no exemption of their own. */
export const ALL_CASES = {
  ...CASES,
  "answered-since": [
    "answers-ignored",
    contest({ ...SAGE_OFF, plot: plotOf({ type: "backdate", atMs: 48_000, toMs: 15_000 }) }),
  ],
  "silent-council": [
    "vouched-unmarked",
    contest({ plot: plotOf({ type: "ignore-polls", atMs: 10_000, forMs: 20_000 }) }),
  ],
  "thief-backdates": [
    "locked-out-unmarked",
    contest({
      ...STANDBY,
      agenda: agendaOf(null),
      removal: { type: "remove-standby", by: 0, removed: 1, atMs: 15_000, isStolen: true },
      plot: plotOf({ type: "backdate", atMs: 40_000, toMs: 10_000 }),
    }),
  ],
  "seat-on-own-branch": [
    "keys-after-takeover",
    contest({
      evaluators: "organizers",
      prying: true,
      faults: [{ type: "isolate-sages", atMs: 6000, seats: 1, members: 1, forMs: 35_000 }],
      workload: everyone(8000),
    }),
    "secrecy",
  ],
  "stalled-sage": [
    "outage-ignored",
    contest({
      lines: Array.from({ length: 6 }, () => ({ upBitsPerSecond: 2e6, downBitsPerSecond: 2e7, delayMicros: 10_000 })),
      faults: [{ type: "stall", node: 0, atMs: 8000, forMs: 20_000 }],
      workload: everyone(10_000),
    }),
    "slowLines",
  ],
  "receipt-beside-removal": [
    "outage-ignored",
    contest({
      ...STANDBY,
      faults: [0, 1].map((node) => ({ type: "crash", node, atMs: 15_000, downMs: 17_000 })),
      workload: everyone(18_000).slice(1),
      agenda: agendaOf(null),
      removal: { type: "remove-standby", by: 0, removed: 1, atMs: 45_000 },
    }),
  ],
};

const WORLDS_MAX = 12;

export function failureIn(name, seed) {
  const [mutant, world, checker] = ALL_CASES[name];
  const names = checker === undefined ? ["results", "finalTests"] : [checker];
  const checkers = CHECKERS.filter((each) => names.includes(each.name));
  return runScenario(typeof world === "function" ? world(seed, mutant) : world, { checkers }).failure;
}

function firstCatch(name) {
  for (let seed = 1; seed <= (typeof ALL_CASES[name][1] === "function" ? WORLDS_MAX : 1); seed += 1) {
    const failure = failureIn(name, seed);
    // The machine's assertions and the referee's own invariant do not count.
    if (/^\d/.test(failure?.invariant) && failure.invariant !== "2-committed-log") return { seed, what: failure.what };
  }
  return {};
}

for (const [name, [mutant]] of Object.entries(import.meta.main ? ALL_CASES : {}))
  if (mutant === process.argv[2]) console.log(JSON.stringify({ name, ...firstCatch(name) }));
