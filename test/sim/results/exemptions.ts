/**
 * Everything that the checkers of results let pass in a contest of protocol 7. Each exemption has a world of the kind
 * that it is meant for, and a mutant that must still be caught there. `node THIS MUTANT` prints what it breaks.
 */
import { applyMutant } from "../../../bin/commands/sim/worker.ts";

if (import.meta.main) await applyMutant(process.argv[2]);
const { results, runScenario } = await import("../../../sim/index.ts");
const { finalTests } = await import("../../../sim/checkers/final-tests.ts");
const { agendaOf, ATTACKS, contest, everyone, plotOf } = await import("./attacks.ts");

const attack = (words) => Object.entries(ATTACKS).find(([name]) => name.includes(words))[1][1];
const step = (type, atMs, seat = 0) => ({ type, atMs, seat });
const SAGE_OFF = { faults: [{ type: "crash", node: 0, atMs: 8000, downMs: 17_000 }] };
const STANDBY = { sages: 2, appointed: { 1: "standby" }, durationMs: 600_000 };
const cutOff = (side, atMs = 8000) => ({ faults: [{ type: "partition", side, oneWay: false, atMs, forMs: 8000 }] });
const colluding = (judging) =>
  contest({
    workload: [...everyone(8000), ...everyone(12_000, "WA"), ...everyone(45_000)],
    agenda: agendaOf(35_000),
    plot: { size: 4, attacks: [], judging },
  });

export const EXEMPTIONS = {
  "what only a lost disk had may be lost": [
    "outage-ignored",
    contest({
      ...SAGE_OFF,
      workload: everyone(12_000),
      agenda: agendaOf(40_000),
      mishap: { type: "rolled-back", victim: 5, copiedMs: 5000, atMs: 14_000, downMs: 1000 },
    }),
  ],
  "a submission that reached no one has only the time that it claims": ["late-facts-untold", attack("drops a room")],
  "a cheater can gain time within an outage that the organizer is shown": [
    "council-always-believed",
    contest({ ...SAGE_OFF, plot: plotOf({ type: "backdate", atMs: 48_000, toMs: 15_000 }) }),
  ],
  "the rules may refuse a team that is disqualified, has an old login, has no window or is at its limit": [
    "header-unchecked",
    attack("invented receipts"),
  ],
  "of decisions that did not know of each other, or were never reported done, any may win": [
    "first-decision-stays",
    contest({
      ...STANDBY,
      ...cutOff([1], 14_000),
      agenda: agendaOf(null, step("withdraw", 15_000), step("withdraw", 16_000, 1), step("withdraw", 40_000)),
    }),
  ],
  "a removal or a reclaimed seat may take back what its signer had not seen": [
    "removal-accepts-nothing",
    contest({
      ...STANDBY,
      agenda: agendaOf(null, step("disqualify", 15_000, 1)),
      removal: { type: "remove-standby", by: 0, removed: 1, atMs: 30_000 },
    }),
  ],
  "a removed machine's decision may show until the log has the removal": ["removal-ignored", attack("locked out")],
  "a room that has not heard of an early end may continue to submit": [
    "always-open",
    contest({ ...cutOff([1], 38_000), workload: everyone(42_000) }),
  ],
  "a room that has not heard of a freeze may read its verdicts": [
    "frozen-receipt-plain",
    contest({ ...cutOff([1]), evaluators: "organizers", freezeMs: 20_000, workload: everyone(20_000) }),
  ],
  "false verdicts may last if no machine of the organizer's runs programs again": [
    "council-always-believed",
    { ...attack("dated back"), reruns: "none" },
  ],
  "a cheater that hides its source may get any rejection": ["confirmed-unseen", colluding("conspiring")],
  "practice is not confirmed once the contest is final": ["confirmed-unseen", colluding("sabotaging")],
  "a person who overrules the guard may start the final tests during an unheard extension": [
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
};

export const failureIn = (world) => runScenario(world, { checkers: [results, finalTests] }).failure;

for (const [exemption, [mutant, world]] of Object.entries(import.meta.main ? EXEMPTIONS : {}))
  if (mutant === process.argv[2]) console.log(JSON.stringify({ exemption, ...failureIn(world) }));
