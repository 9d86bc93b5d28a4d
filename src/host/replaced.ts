/**
 * Completes a change before the start that was interrupted when both contests were stored.
 *
 * A contest's rules are signed, so changing them makes a new contest that replaces the old one. After a crash between
 * storing the new one and deleting the old, the data directory has both. A contest's `stamp` says since when it exists,
 * and which earlier contests of the same folder it supersedes.
 */
import { contestIdOf } from "../../protocol/model/index.ts";
import { hasLeft, isFinished, type KnownContest, markLeft } from "../node/config/index.ts";

/**
 * Marks each replaced contest as left, so that it is not resumed. Otherwise the standby and the guests would stay with
 * it. It is not deleted, because no one has checked since that it is unused.
 */
export async function leaveReplaced(contests: readonly KnownContest[]): Promise<void> {
  for (const { directory, stamp } of contests) {
    const isUnusedSince = (old: KnownContest): boolean => !old.isRunning && (old.usedAt ?? 0) <= (stamp?.since ?? 0);
    const candidates = contests
      .filter((old) => stamp?.supersedes?.includes(old.contest) === true && isUnusedSince(old))
      .filter((old) => !hasLeft(old.directory) && !isFinished(old.directory));
    if (candidates.length === 0) continue;

    // A round that was created with `--new` supersedes the folder's earlier ones too, but replaces none.
    const { loadOrganized } = await import("../node/organizer/index.ts");
    const replaced = (await loadOrganized(directory))?.predecessors?.map(contestIdOf) ?? [];
    for (const old of candidates) if (replaced.includes(old.contest)) await markLeft(old.directory, true);
  }
}
