/** Everyone is honest during the warm-up. Otherwise the liars would be caught and excluded before anything counts. */
import type { EvaluationRequest, Hash } from "../../../protocol/model/index.ts";
import type { EvaluatorModel, Host } from "../../index.ts";
import type { Cast } from "./cast.ts";
import type { Watched } from "./gauge.ts";

/** Call this after all roles have been given to their hosts. */
export function postponeRoles(watched: Watched, cast: Cast): void {
  const { contest, fromMs } = watched;
  const { world, holdsBack } = contest;
  if (holdsBack !== undefined) contest.holdsBack = (planned) => planned.atMs >= fromMs && holdsBack(planned);
  for (const node of [...cast.values()].flat()) {
    const host = world.hosts[node] as Host;
    const { interceptors } = host;
    host.interceptors = [];
    world.at(fromMs * 1000, () => (host.interceptors = [...interceptors, ...host.interceptors]));
    host.evaluator = honestInWarmUp(watched, host);
  }
}

/** The submission's time decides, because a late rerun of one from the warm-up would give the liar away too. */
function honestInWarmUp({ contest, fromMs }: Watched, { index, evaluator }: Host): EvaluatorModel {
  const honest = contest.evaluatorAs("honest", index);
  const judgeOf = ({ task }: EvaluationRequest): EvaluatorModel => {
    const madeMs = contest.plannedOf.get(task.split("/")[0] as Hash)?.atMs ?? contest.world.now / 1000;
    return madeMs < fromMs ? honest : evaluator;
  };
  return {
    ...evaluator,
    costMicros: (request, random) => judgeOf(request).costMicros(request, random),
    outcome: (request, random) => judgeOf(request).outcome(request, random),
  };
}
