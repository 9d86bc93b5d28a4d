/** The teams that one branch of the log has banned, each with the block of its ban. */
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { NodeId } from "../../protocol/model/index.ts";

export class Bans extends Map<NodeId, number> {
  /** Call it after each block. Other checkers compare the list of disqualified teams with the organizer's commands. */
  follow({ administration: { disqualified } }: Ledger, index: number): void {
    for (const team of this.keys()) if (!disqualified.has(team)) this.delete(team);
    for (const team of disqualified.keys()) if (!this.has(team)) this.set(team, index);
  }
}
