/** Some organized contests limit how often a team may submit. In other worlds people retry a refusal for ever. */
import type { Scenario } from "../contest/scenario.ts";
import { Randomness } from "../engine/random.ts";

const LIMITS_SHARE = 0.3;

export function withDrawnLimits(scenario: Scenario): Scenario {
  const random = new Randomness(scenario.seed).stream(-1, "draw/limits");
  if (scenario.agenda === undefined || !random.chance(LIMITS_SHARE)) return scenario;
  const limits = random.pick([
    { submissionsMax: random.between(1, 3), intervalMs: 0 },
    { submissionsMax: null, intervalMs: random.pick([2000, 8000]) },
    { submissionsMax: 3, intervalMs: 8000 },
  ]);
  return { ...scenario, limits };
}
