/** Which world a seed of `dikast sim test` stands for. */
import { assignsByLoad, type Scenario } from "../contest/scenario.ts";
import { Randomness } from "../engine/random.ts";
import { drawMishapScenario } from "./generate-mishap.ts";
import { drawOrganizedScenario } from "./generate-organized.ts";
import { drawScenario } from "./generate.ts";
import { withDrawnOfficialRules, withDrawnScoring } from "./generate-scoring.ts";
import { drawOverloadScenario } from "./generate-overload.ts";

/**
 * - faults: short contests with many faults and liars.
 * - organized: contests with admin commands, logins, windows and outages that fork the log.
 * - one-machine: organized contests in which one machine fails, and which must be finalized all the same.
 * - overload: a rush of submissions on slow processors, with a stall or a lost leader.
 * - mixed: any of these, depending on the seed.
 */
export type WorldKind = "mixed" | "faults" | "organized" | "one-machine" | "overload";

/** Few, because each has ten times the usual number of submissions. */
const OVERLOAD_SHARE = 0.04;
/** Sages that confirm decide nearly every dispute before its panel is drawn, so in some worlds they do not. */
const UNCONFIRMED_SHARE = 0.3;
const LOT_SHARE = 0.15;
const ONE_MACHINE_SHARE = 0.25;
/** The share of the other seeds. Most organized contests fork, so well over a fifth of a mixed campaign does. */
const ORGANIZED_SHARE = 0.5;
/** Contests of protocol 3 still run on today's code. The generator itself gives some seeds protocol 2. */
const PROTOCOL_3_SHARE = 0.1;

export function campaignScenario(seed: number, worlds: WorldKind): Scenario {
  const scenario = withDrawnOfficialRules(withDrawnScoring(withDrawnReruns(drawWorld(seed, worlds))));
  const isByLot = assignsByLoad(scenario) && new Randomness(seed).stream(-1, "draw/scheduling").chance(LOT_SHARE);
  return isByLot ? { ...scenario, manifest: { ...scenario.manifest, scheduling: "lot" } } : scenario;
}

function withDrawnReruns(scenario: Scenario): Scenario {
  const isUnconfirmed = new Randomness(scenario.seed).stream(-1, "draw/reruns").chance(UNCONFIRMED_SHARE);
  return isUnconfirmed ? { ...scenario, reruns: "members" } : scenario;
}

function drawWorld(seed: number, worlds: WorldKind): Scenario {
  if (worlds === "faults") return drawScenario(seed);
  const isRush = worlds === "mixed" && new Randomness(seed).stream(-1, "draw/rush").chance(OVERLOAD_SHARE);
  if (worlds === "overload" || isRush) return drawOverloadScenario(seed);
  const isMishap = worlds === "mixed" && new Randomness(seed).stream(-1, "draw/mishap").chance(ONE_MACHINE_SHARE);
  if (worlds === "one-machine" || isMishap) return drawMishapScenario(seed);
  const random = new Randomness(seed).stream(-1, "draw/kind");
  if (worlds === "organized" || random.chance(ORGANIZED_SHARE)) return drawOrganizedScenario(seed);
  return { ...(random.chance(PROTOCOL_3_SHARE) ? { protocol: 3 } : {}), ...drawScenario(seed) };
}
