/** Worlds in which nodes are stopped cleanly, one or many at a time, in the middle of other faults. */
import { nodeCount, type Scenario } from "../contest/scenario.ts";
import { Randomness } from "../engine/random.ts";
import { drawFault, WARM_UP_MS } from "./generate-faults.ts";
import { drawOrganizedScenario } from "./generate-organized.ts";
import { drawScenario } from "./generate.ts";

const STOPS_MAX = 4;

export function drawStopsScenario(seed: number): Scenario {
  const random = new Randomness(seed).stream(-1, "draw/stops");
  const scenario = withStoppedJudge(random.pick([drawScenario, drawOrganizedScenario])(seed));
  const stops = Array.from({ length: random.between(1, STOPS_MAX) }, () =>
    drawFault("stop", random.between(WARM_UP_MS, scenario.safetyMs), nodeCount(scenario), random),
  );
  return { ...scenario, faults: [...scenario.faults, ...stops].sort((a, b) => a.atMs - b.atMs) };
}

/** The organizer trusts the last juror, which stops halfway through the faults. */
function withStoppedJudge(scenario: Scenario): Scenario {
  const { agenda, jurors, faults, safetyMs } = scenario;
  if (agenda === undefined || jurors === 0) return scenario;
  const steps = [{ atMs: WARM_UP_MS, seat: 0, type: "judge" } as const, ...agenda.steps];
  const stop = {
    type: "stop",
    atMs: Math.round(safetyMs / 2),
    nodes: [nodeCount(scenario) - 1],
    downMs: safetyMs,
  } as const;
  return { ...scenario, agenda: { ...agenda, steps }, faults: [...faults, stop] };
}
