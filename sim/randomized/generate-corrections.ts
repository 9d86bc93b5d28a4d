/** In some contests the organizer rejects an outage or corrects a clock, and often takes that back a little later. */
import type { PlannedStep, Scenario } from "../contest/scenario.ts";
import { Randomness } from "../engine/random.ts";

const SHARES = { "reject-outage": 0.15, "correct-clock": 0.1 } as const;
/** An outage is recorded only when it is over, so the organizer gets this long after the last fault. */
const REVIEW_MS = 15_000;

export function withDrawnCorrections(scenario: Scenario): Scenario {
  const { seed, agenda, sages, safetyMs } = scenario;
  const random = new Randomness(seed).stream(-1, "draw/corrections");
  const steps = (["reject-outage", "correct-clock"] as const).flatMap((type): readonly PlannedStep[] => {
    if (!random.chance(SHARES[type])) return [];
    const fromMs = random.chance(0.3) ? Math.floor(safetyMs / 2) : safetyMs;
    const step = { type, seat: random.integer(sages), atMs: random.between(fromMs, safetyMs + REVIEW_MS / 3) };
    return random.chance(0.4) ? [step, { ...step, atMs: step.atMs + random.between(2000, REVIEW_MS / 2) }] : [step];
  });
  if (agenda === undefined || steps.length === 0) return scenario;
  return { ...scenario, agenda: { ...agenda, steps: [...agenda.steps, ...steps] }, safetyMs: safetyMs + REVIEW_MS };
}
