/** Whether the part of the log that the final results lack would change a rank. */
import { boardOf, type BoardRow, type Difference, isUnexplained } from "../../contest/index.ts";
import type { NodeId } from "../../model/index.ts";
import type { Ledger } from "../state.ts";
import { supposing } from "../supposing.ts";

/**
 * Marks the differences that only the finalization makes, if another finalization would rank the teams differently.
 * The independent scoreboard cannot tell that, because it also lacks every proper decision.
 */
export function withRankChanges(
  ledger: Ledger,
  differences: readonly Difference[],
  official: ReadonlyMap<NodeId, BoardRow>,
): readonly Difference[] {
  const open = new Set(differences.filter((each) => each.basis === "unseen" || isUnexplained(each)));
  if (open.size === 0) return differences;
  const { rows } = boardOf(supposing(ledger, { actions: [], at: ledger.blockAt }).standings, null);
  const next = new Map(rows.map((row) => [row.team, row]));
  // Someone who has joined only to practise is in neither of these.
  const teams = [...official.keys(), ...[...open].flatMap(({ team }) => team ?? [])];
  const isOutdated = teams.some((team) => placeOf(official.get(team)) !== placeOf(next.get(team)));
  if (!isOutdated) return differences;
  return differences.map((each) => (open.has(each) ? { ...each, changesRank: true } : each));
}

function placeOf(row: BoardRow | undefined): string {
  return [row?.rank, row?.division, row?.displayName].join();
}
