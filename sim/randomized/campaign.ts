/**
 * Turns a seed of `dikast sim test` into a scenario, also called a world: first it draws the kind of world, then the
 * world itself, and then optional rules and hardships on top.
 *
 * Give a new decision its own named stream of the seed's randomness, so that it does not change the worlds of recorded
 * seeds. An agenda is the organizers' planned commands.
 *
 * A mishap is the planned failure of one machine, and a plot is the plan of a cartel of cheaters. A stream's first
 * argument is a node's index, or -1 for the whole world.
 */
import { DEFAULT_TIMING } from "../../sessions/index.ts";
import { assignsByLoad, type Scenario } from "../contest/scenario.ts";
import { Randomness } from "../engine/random.ts";
import { drawCartelScenario } from "./generate-cartel.ts";
import { drawClosedLaptopScenario } from "./generate-closed-laptop.ts";
import { withDrawnCorrections } from "./generate-corrections.ts";
import { withDrawnHabits } from "./generate-habits.ts";
import { withDrawnLimits } from "./generate-limits.ts";
import { drawLoneLaptopScenario, drawMishapScenario, drawTwoMishapsScenario } from "./generate-mishap.ts";
import { drawOrganizedScenario, withLiar } from "./generate-organized.ts";
import { drawScenario } from "./generate.ts";
import { drawSchemeScenario } from "./generate-schemes.ts";
import { drawSolversScenario } from "./generate-solvers.ts";
import { drawStopsScenario } from "./generate-stops.ts";
import { withDrawnOfficialRules, withDrawnScoring } from "./generate-scoring.ts";
import { drawOrdinaryScenario } from "./generate-ordinary.ts";
import { drawOverloadScenario } from "./generate-overload.ts";
import { drawLongOutageScenario } from "./generate-long-outage.ts";
import { drawRemovalScenario } from "./generate-removal.ts";
import { drawUpgradeScenario } from "./generate-upgrade.ts";

/**
 * - ordinary: home lines, stalls, closed lids and a rush at the end, with the default timing and no liars.
 * - closed-laptop: the same with guests, and the organizer's laptop is closed for a while. It is in no mix.
 * - faults: short contests with many faults and liars.
 * - organized: contests with admin commands, logins, windows and outages that fork the log.
 * - one-machine: organized contests in which one machine fails, and which must be finalized all the same.
 * - overload: a rush of submissions on slow processors, with a stall or a lost leader.
 * - basic: any of the last four, depending on the seed. Recorded seeds rely on this mix, so it does not change.
 * - long-outage: organized contests with an outage of up to an hour.
 * - two-mishaps: one machine fails while something else is wrong.
 * - upgrade: the machines get a release with another sandbox.
 * - stops: nodes are stopped cleanly during other faults.
 * - removal: the organizer removes a standby, or replaces the recovery key.
 * - lone-laptop: the organizer's only machine fails.
 * - cartel: cheaters hold the leader and the council, and misdate, invent, withhold and censor.
 * - solvers: rounds with secret tests, which solvers judge and the clusters rerun after the end.
 * - schemes: small contests, each with one situation that the other kinds hardly ever reach.
 * - hardest: one of the kinds in `HARDEST_WORLDS`, or a scheme.
 * - adverse: any world but an ordinary one.
 * - mixed: every third seed is ordinary, and the others are adverse.
 */
export type WorldKind = "mixed" | "adverse" | "basic" | "hardest" | keyof typeof GENERATORS;

const GENERATORS = {
  ordinary: drawOrdinaryScenario,
  faults: drawScenario,
  organized: drawOrganizedScenario,
  "one-machine": drawMishapScenario,
  overload: drawOverloadScenario,
  "long-outage": drawLongOutageScenario,
  "two-mishaps": drawTwoMishapsScenario,
  stops: drawStopsScenario,
  upgrade: drawUpgradeScenario,
  removal: drawRemovalScenario,
  "lone-laptop": drawLoneLaptopScenario,
  cartel: drawCartelScenario,
  solvers: drawSolversScenario,
  schemes: drawSchemeScenario,
  "closed-laptop": drawClosedLaptopScenario,
};

/** The share of each of the worlds that are not basic. */
const SPECIAL_SHARE = 0.05;
/** The cartel is listed twice, which doubles its share. */
const SPECIAL_WORLDS = [
  "long-outage",
  "two-mishaps",
  "upgrade",
  "stops",
  "removal",
  "lone-laptop",
  "cartel",
  "cartel",
] as const;
/** The share of adverse worlds that are rounds of solvers. */
const SOLVERS_SHARE = 0.1;
/** The share of schemes among the other adverse worlds, and among the hardest. */
const SCHEMES_SHARE = 0.15;
const HARDEST_WORLDS = ["organized", "two-mishaps", "long-outage", "removal", "lone-laptop", "cartel"] as const;
/** The share of the organized contests that take rare paths, such as a dropped branch in many parts. */
const RARE_PATHS_SHARE = 0.15;

/** Overloaded worlds are few, because each has ten times the usual number of submissions. */
const OVERLOAD_SHARE = 0.04;
/**
 * Sages run verdicts again to confirm them. That decides nearly every dispute before a panel of judges is drawn for it,
 * so in this share of the worlds they do not.
 */
const UNCONFIRMED_SHARE = 0.3;
/** The share of worlds that assign tasks by lot instead of by load. */
const LOT_SHARE = 0.15;
const ONE_MACHINE_SHARE = 0.25;
/**
 * The share of organized contests among the remaining basic worlds. Most of them fork, so well over a fifth of adverse
 * worlds do.
 */
const ORGANIZED_SHARE = 0.5;

export function campaignScenario(seed: number, worlds: WorldKind): Scenario {
  const scenario = withDrawnHabits(steadyScenario(seed, campaignKind(seed, worlds)));
  return { ...scenario, timing: { quietMs: DEFAULT_TIMING.quietMs, ...scenario.timing } };
}

/** Solvers and schemes replace some worlds of a mix, and leave those of all other seeds alone. */
export function campaignKind(seed: number, worlds: WorldKind): WorldKind {
  const randomness = new Randomness(seed);
  const isMix = worlds === "adverse" || (worlds === "mixed" && !isOrdinary(seed));
  if (isMix && randomness.stream(-1, "draw/solvers").chance(SOLVERS_SHARE)) return "solvers";
  const isScheme = (isMix || worlds === "hardest") && randomness.stream(-1, "draw/schemes").chance(SCHEMES_SHARE);
  return isScheme ? "schemes" : worlds;
}

/** The world without habits, and with heartbeats that never slow down, for tests whose seeds were chosen that way. */
export function steadyScenario(seed: number, worlds: WorldKind): Scenario {
  const drawn = drawWorld(seed, worlds);

  // Only ordinary worlds model each node's link. They keep the default rules, and so do solvers and schemes.
  if (drawn.lines !== undefined || worlds === "solvers" || worlds === "schemes") return drawn;
  const world = withHardships(drawn);
  const scenario = withDrawnOfficialRules(withDrawnScoring(withDrawnReruns(world)));
  const isByLot = assignsByLoad(scenario) && new Randomness(seed).stream(-1, "draw/scheduling").chance(LOT_SHARE);
  return isByLot ? { ...scenario, manifest: { ...scenario.manifest, scheduling: "lot" } } : scenario;
}

/** In some worlds only the members run verdicts again, and the sages do not. */
function withDrawnReruns(scenario: Scenario): Scenario {
  // Nothing else stops a cartel's false verdicts.
  if (scenario.plot !== undefined) return scenario;
  const isUnconfirmed = new Randomness(scenario.seed).stream(-1, "draw/reruns").chance(UNCONFIRMED_SHARE);
  return isUnconfirmed ? { ...scenario, reruns: "members" } : scenario;
}

function withHardships(scenario: Scenario): Scenario {
  const mayMeetLiar = scenario.removal !== undefined && scenario.plot === undefined;
  return withDrawnCorrections(withDrawnLimits(mayMeetLiar ? withLiar(scenario) : scenario));
}

function isOrdinary(seed: number): boolean {
  return seed % 3 === 0;
}

function drawWorld(seed: number, worlds: WorldKind): Scenario {
  if (worlds === "mixed") return drawWorld(seed, isOrdinary(seed) ? "ordinary" : "adverse");
  if (worlds === "adverse") return withDrawnTurns(drawAdverseWorld(seed));
  if (worlds === "hardest")
    return drawWorld(seed, new Randomness(seed).stream(-1, "draw/hardest").pick(HARDEST_WORLDS));
  return worlds === "basic" ? drawBasicWorld(seed) : GENERATORS[worlds](seed);
}

function drawAdverseWorld(seed: number): Scenario {
  const random = new Randomness(seed).stream(-1, "draw/mix");
  // The worlds of recorded seeds start from the stream's second number.
  random.fraction();
  // A fraction beyond the end of the list gives undefined, and so the default.
  const drawn = drawWorld(seed, SPECIAL_WORLDS[Math.floor(random.fraction() / SPECIAL_SHARE)] ?? "basic");
  // Add some of the jury's commands. `maybe` is the probability with which a machine takes a rare path.
  const withRulings = withDrawnSteps(withDrawnSteps(drawn, "withdraw", "withdrawals"), "adjust", "adjustments");
  const world = withDrawnSteps(withRulings, "message", "messages");
  return world.agenda !== undefined && random.chance(RARE_PATHS_SHARE) ? { ...world, maybe: 0.3 } : world;
}

/** The share of adverse worlds whose sandboxes take turns, and about how many long submissions each has. */
const TURNS_SHARE = 0.5;
const LONG_SUBMISSIONS = 3;
/** A run of this length is paused, and makes the sandbox open its lane for short runs. */
const LONG_COST_MS = 4_000;

/** In some worlds a few submissions take long, and the sandboxes pause them to let short ones through. */
function withDrawnTurns(scenario: Scenario): Scenario {
  const random = new Randomness(scenario.seed).stream(-1, "draw/turns");
  if (!random.chance(TURNS_SHARE)) return scenario;
  const share = Math.min(0.5, LONG_SUBMISSIONS / scenario.workload.length);
  const workload = scenario.workload.map((planned) =>
    random.chance(share) ? { ...planned, costMs: LONG_COST_MS } : planned,
  );
  return { ...scenario, takesTurns: true, workload };
}

const JURY_STEPS_SHARE = 0.2;

/** In some worlds the organizers give up to three more commands of this type. */
function withDrawnSteps(scenario: Scenario, type: "withdraw" | "adjust" | "message", stream: string): Scenario {
  const { agenda, seed, sages } = scenario;
  const random = new Randomness(seed).stream(-1, `draw/${stream}`);
  if (agenda?.closesMs == null || !random.chance(JURY_STEPS_SHARE)) return scenario;
  const endMs = agenda.closesMs;
  const steps = Array.from({ length: random.between(1, 3) }, () => ({
    atMs: random.between(Math.floor(endMs / 4), endMs),
    seat: random.integer(sages),
    type,
  }));
  return { ...scenario, agenda: { ...agenda, steps: [...agenda.steps, ...steps] } };
}

function drawBasicWorld(seed: number): Scenario {
  const randomness = new Randomness(seed);
  if (randomness.stream(-1, "draw/rush").chance(OVERLOAD_SHARE)) return drawOverloadScenario(seed);
  if (randomness.stream(-1, "draw/mishap").chance(ONE_MACHINE_SHARE)) return drawMishapScenario(seed);
  return randomness.stream(-1, "draw/kind").chance(ORGANIZED_SHARE) ? drawOrganizedScenario(seed) : drawScenario(seed);
}
