/** What grades need of the log. */
import type { ContestResults, Entrant } from "../contest/grades/index.ts";
import { boardOf, isScored } from "../contest/index.ts";
import type { NodeId } from "../model/index.ts";
import { displayNameOf } from "./clusters/history.ts";
import type { Ledger } from "./state.ts";
import { judged } from "./submission.ts";

/** `ledger` must be one whose verdicts can be read. */
export function resultsIn(ledger: Ledger, entrants?: ReadonlyMap<NodeId, Entrant>): ContestResults {
  const { standings, administration, basis, maps } = ledger;
  const all = [...ledger.submissions.values()].filter(({ dismissed }) => !dismissed);
  const { onTime = [], late = [] } = Object.groupBy(all, (each) =>
    !each.practice && isScored(standings.rules, judged(each)) ? "onTime" : "late",
  );
  return {
    name: basis.manifest.name,
    rules: standings.rules,
    board: boardOf(standings, null),
    submissions: onTime.map(judged),
    late: late.map(judged),
    overridden: new Set(all.flatMap(({ id, override }) => (override === undefined ? [] : [id]))),
    disqualified: [...administration.disqualified.keys()].flatMap(
      (id) => entrants?.get(id)?.name ?? displayNameOf(maps, id) ?? [],
    ),
    entrants,
  };
}
