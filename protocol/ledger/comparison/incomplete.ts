/** Whether the part of the log that the final results lack would change a rank. */
import { boardOf, type BoardRow, type Difference, isUnexplained, record } from "../../contest/index.ts";
import type { NodeId } from "../../model/index.ts";
import type { Ledger } from "../state.ts";
import { judged } from "../submission.ts";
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
  const { standings, submissions } = supposing(ledger, { actions: [], at: ledger.blockAt });
  // Someone who has joined only to practise is in neither of these.
  const teams = [...official.keys(), ...[...open].flatMap(({ team }) => team ?? [])];
  const ranksDiffer = (): boolean => {
    const next = new Map(boardOf(standings, null).rows.map((row) => [row.team, row]));
    return teams.some((team) => placeOf(official.get(team)) !== placeOf(next.get(team)));
  };
  if (ranksDiffer()) return differences.map((each) => (open.has(each) ? { ...each, changesRank: true } : each));

  // Another finalization would keep a verdict that is said to come from a lost branch, but no judge has signed it.
  const unsigned = new Set<Difference>();
  for (const each of open) {
    const submission = each.submission && submissions.get(each.submission);
    if (each.type !== "verdict" || submission?.verdict !== null) continue;
    if (submission.practice || submission.dismissed) continue;
    unsigned.add(each);
    record(standings, judged({ ...submission, finalFigures: undefined }));
  }
  if (unsigned.size === 0 || !ranksDiffer()) return differences;
  return differences.map((each) => (unsigned.has(each) ? { ...each, changesRank: true, awaitsVerdict: true } : each));
}

function placeOf(row: BoardRow | undefined): string {
  return [row?.rank, row?.division, row?.displayName].join();
}
