/** Some seeds get output-only or optimization problems, or rank by time or memory. */
import { supports } from "../../src/model/index.ts";
import { nodesFrom, type ProblemKind, type Scenario, type Scoring } from "../contest/scenario.ts";
import { Randomness } from "../engine/random.ts";

const SCORING_SHARE = 0.25;

const RULES: readonly Scoring["rules"][] = [
  { type: "ioi" },
  { type: "ioi" },
  { type: "ioi", tieBreak: "time" },
  { type: "icpc", rankBy: "time" },
  { type: "icpc", tieBreak: "memory" },
];

export function withDrawnScoring(scenario: Scenario): Scenario {
  const random = new Randomness(scenario.seed).stream(-1, "draw/scoring");
  const isOld = scenario.protocol !== undefined && !supports(scenario, "testValues");
  if (isOld || !random.chance(SCORING_SHARE)) return scenario;
  const rules = random.pick(RULES);
  const kinds: readonly ProblemKind[] =
    rules.type === "ioi" ? ["program", "max", "min", "answers", "answers-max"] : ["program", "program", "answers"];
  // Contestants get all inputs of an output-only problem, so none of its tests can be final.
  const allowed = kinds.filter((kind) => scenario.finalTests !== true || !kind.startsWith("answers"));
  return { ...scenario, scoring: { rules, kinds: nodesFrom(0, scenario.problems).map(() => random.pick(allowed)) } };
}
