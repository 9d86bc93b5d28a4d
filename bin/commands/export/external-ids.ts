/** Adds the ids that only organizers have, such as student numbers, to their own exports. */
import { addExternalIds } from "../../../protocol/contest/export/index.ts";
import type { Board } from "../../../protocol/contest/index.ts";
import type { ApiClient } from "../../../src/api/client/index.ts";
import { warnUnknown } from "../../support/unknown.ts";

export async function withExternalIds(api: Pick<ApiClient, "call">, board: Board): Promise<Board> {
  // A contestant's node refuses this.
  const roster = await api.call("roster", {}).catch(warnUnknown("the teams' external ids"));
  const ids = new Map(roster?.teams.map(({ id, externalId }) => [id, externalId]));
  return addExternalIds(board, (team) => ids.get(team));
}
