/** The results that a contestant's node can compute when the organizer's machines are lost for good. */
import type { ParticipantState } from "../../../sessions/index.ts";
import { type Board, boardOf, isOverForAll } from "../../../protocol/contest/index.ts";
import { keepsSecrets } from "../../../protocol/ledger/secrecy/judges.ts";
import { ApiError } from "../client/errors.ts";
import { startedContest } from "./machine.ts";
import { organizersOf } from "./machines.ts";
import type { ServiceNode } from "./node-info.ts";

/** Without secrets every node's log has the frozen verdicts, so this reveals nothing new to it. @throws ApiError */
export function unofficialBoard(node: ServiceNode, state: ParticipantState): Board {
  const { ledger } = startedContest(state);
  if (keepsSecrets(ledger))
    throw new ApiError(
      "DIKAST_NOT_AN_ORGANIZER",
      "this contest encrypts its hidden results; the organizer needs `dikast recover` or `dikast restore --continue` to open them",
    );
  if (!isOverForAll(ledger.administration.timeline, state.now))
    throw new ApiError("DIKAST_NOT_OVER", "unofficial results are available only after the contest has ended");
  if (organizersOf(node).some(({ connected, isSelf }) => connected && !isSelf))
    throw new ApiError("DIKAST_NOT_AN_ORGANIZER", "the organizer's machine is online, and will publish the results");
  return boardOf(ledger.standings, null);
}
