/** Generates organized contests in which cheaters begin with the central leader and, often, most of the council. */
import { SEAT_STEPS } from "../contest/organizer.ts";
import type { PlannedAttack, Plot, Scenario } from "../contest/scenario.ts";
import { Randomness, type RandomStream } from "../engine/random.ts";
import { drawContest, STARTED_MS } from "./generate-organized.ts";
import { drawRemovalScenario } from "./generate-removal.ts";

const REMOVAL_SHARE = 0.25;
const SILENCE_SHARE = 0.3;
/** Attacks continue for this long after the contest was closed, when its results are usually final. */
const AFTERMATH_MS = 20_000;

export function drawCartelScenario(seed: number): Scenario {
  const random = new Randomness(seed).stream(-1, "cartel");
  const contest = random.chance(REMOVAL_SHARE)
    ? withTheft(drawRemovalScenario(seed), random)
    : drawContest(seed, { participants: random.between(5, 9), isCalm: random.chance(0.6) });
  const { participants, councilSize, agenda, removal } = contest;
  const safetyMs = Math.max(contest.safetyMs, (agenda?.closesMs ?? 0) + AFTERMATH_MS);
  const majority = (councilSize >> 1) + 1;
  const plot: Plot = {
    size: Math.min(participants - 1, random.pick([1, majority, majority + 1, majority + 1, participants])),
    attacks: [
      ...Array.from({ length: random.between(1, 6) }, () => drawAttack(random, safetyMs)),
      ...drawSilence(new Randomness(seed).stream(-1, "cartel's silence"), safetyMs),
      ...(removal === undefined ? [] : [{ type: "ignore-removals", atMs: removal.atMs } as const]),
    ],
    judging: random.pick([undefined, undefined, "conspiring", "sabotaging"] as const),
    pretendedOutage: random.chance(0.25)
      ? { atMs: random.between(STARTED_MS, safetyMs), forMs: random.between(8000, 25_000) }
      : undefined,
  };
  // The cartel is cast from the first council. No organizer would hand a seat to a machine that is out of reach.
  const steps = agenda?.steps.filter(({ type }) => !SEAT_STEPS.has(type)) ?? [];
  return { ...contest, ...(agenda && { agenda: { ...agenda, steps } }), plot, safetyMs, livenessMs: 900_000 };
}

function drawSilence(random: RandomStream, safetyMs: number): readonly PlannedAttack[] {
  const forMs = random.between(8000, 30_000);
  const atMs = random.between(STARTED_MS, Math.max(STARTED_MS, safetyMs - forMs));
  return random.chance(SILENCE_SHARE) ? [{ type: "ignore-polls", atMs, forMs }] : [];
}

function withTheft(scenario: Scenario, random: RandomStream): Scenario {
  const { removal } = scenario;
  return removal === undefined ? scenario : { ...scenario, removal: { ...removal, isStolen: random.chance(0.7) } };
}

export function drawAttack(random: RandomStream, safetyMs: number): PlannedAttack {
  const atMs = random.between(STARTED_MS, safetyMs);
  return random.pick<PlannedAttack>([
    { type: "backdate", atMs, toMs: random.between(STARTED_MS / 2, atMs) },
    { type: "backdate", atMs: safetyMs - random.integer(AFTERMATH_MS / 2), toMs: random.between(STARTED_MS, atMs) },
    { type: "postdate", atMs, byMs: random.pick([13_000, 13_000, 600_000]) },
    { type: "future-block", atMs, byMs: random.pick([60_000, 86_400_000]) },
    { type: "future-term", atMs, byMs: random.pick([120_000, 86_400_000]) },
    { type: "keep-busy", atMs, forMs: random.between(5000, 20_000) },
    { type: "shun-sages", atMs, forMs: random.between(5000, 60_000) },
    { type: "strike", atMs, forMs: random.between(5000, 60_000) },
    { type: "invent", atMs },
    { type: "censor", atMs, forMs: random.between(5000, 60_000) },
    { type: "backdate-commands", atMs },
  ]);
}
