/** Compares the scoreboard at the end of a run with that of the same contest without the cheating. */
import { History, wronglyRanked } from "../../index.ts";
import type { Gauge, Watched } from "./gauge.ts";

export function rankingGauge({ contest }: Watched): Gauge {
  const history = new History(contest);
  return {
    read() {
      const { world, scenario } = contest;
      const shown = world.hosts
        .slice(0, scenario.sages)
        .flatMap((host) => contest.stateOf(host)?.live ?? [])[0]?.ledger;
      if (shown === undefined) return { wrongRanks: { value: Number.NaN, isIncomplete: true } };
      const isWaiting = [...history.submissions.keys()].some((id) => shown.submissions.get(id)?.verdict == null);
      const value = wronglyRanked(history, shown).length / shown.standings.teams.size;
      return { wrongRanks: { value, isIncomplete: isWaiting } };
    },
  };
}
