/** The ids that only organizers have, such as student numbers, belong in their own exports. */
import type { NodeId } from "../../model/index.ts";
import type { Board } from "../board.ts";

export type ExternalIdOf = (team: NodeId) => string | undefined;

/** A team that has a public id keeps it. */
export function addExternalIds(board: Board, externalIdOf: ExternalIdOf): Board {
  const rows = board.rows.map((row) => {
    const externalId = row.externalId ?? externalIdOf(row.team);
    return externalId ? { ...row, externalId } : row;
  });
  return { ...board, rows };
}
