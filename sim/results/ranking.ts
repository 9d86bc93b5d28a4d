/** The ranking that the same contest would have had without any cheating. */
import { boardOf } from "../../protocol/contest/index.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import { type Attempt, expectedCell, rankingKey, sum } from "../checkers/scoreboard/formulas.ts";
import { EPOCH_MS } from "../world/clock.ts";
import type { History } from "./history.ts";
import { TOLERANCE_MS } from "./promises.ts";

/**
 * The teams whose rank differs from the one that they get if every submission counts with its true verdict, from when
 * it was sent. It is for contests of ordinary problems without admin commands, windows or limits.
 */
export function wronglyRanked(history: History, shown: Ledger): readonly NodeId[] {
  const { manifest } = shown.basis;
  const startsMs = Math.min(...history.announcedStartsMs);
  for (const { id, submitter } of shown.submissions.values()) history.submission(id, submitter);
  const attempts = [...history.submissions.values()]
    .map(({ id, team, problem, verdict: deserved, madeMs, isHonest }): Attempt => {
      // A cheater that hides its own source has chosen a wrong answer.
      const verdict = !isHonest && shown.submissions.get(id)?.override?.verdict === "WA" ? "WA" : deserved;
      // An honest network also takes a moment, in which the next minute can begin.
      const shownMs = (shown.submissions.get(id)?.at ?? Infinity) - EPOCH_MS;
      const at = Math.abs(shownMs - madeMs) <= TOLERANCE_MS ? shownMs : madeMs;
      const minute = Math.floor((at - startsMs) / 60_000);
      const pointsMicros = verdict === "AC" ? 1_000_000 : 0;
      return { team, problem, at, minute, verdict, pointsMicros, values: [], measured: undefined };
    })
    .filter(({ at }) => at < startsMs + manifest.durationMs)
    .sort((a, b) => a.at - b.at);
  const byCell = Map.groupBy(attempts, ({ team, problem }) => `${team}/${problem}`);
  const rows = boardOf(shown.standings, null).rows.map(({ team, rank }) => {
    const made = manifest.problems.map(({ id }) => byCell.get(`${team}/${id}`) ?? []);
    const cells = made.map((each) => expectedCell(manifest.rules, "program", each, []));
    const penaltyMinutes = sum(cells.map((cell) => cell.penaltyMinutes));
    const pointsMicros = sum(cells.map((cell) => cell.pointsMicros));
    return { team, rank, key: rankingKey(manifest.rules, { cells, penaltyMinutes, pointsMicros }) };
  });
  rows.sort((a, b) => compare(a.key, b.key));
  let trueRank = 0;
  return rows.flatMap(({ team, rank, key }, place) => {
    const above = rows[place - 1];
    if (above === undefined || compare(above.key, key) !== 0) trueRank = place + 1;
    return rank === trueRank ? [] : [team];
  });
}

function compare(one: readonly number[], other: readonly number[]): number {
  return one.map((value, index) => value - (other[index] ?? 0)).find((gap) => gap !== 0) ?? 0;
}
