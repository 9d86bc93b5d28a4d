/** A disqualified team leaves the scoreboard, and its nodes lose every role. */
import { type NodeId, rule } from "../../model/index.ts";
import { mandateOf } from "../clusters/mandates.ts";
import { suspendVotes } from "../disputes/quarantine.ts";
import type { Ledger } from "../state.ts";
import { mayOrder } from "./authority.ts";

/** A null reason reinstates the team. The caller updates the scoreboard. */
export function setDisqualified(ledger: Ledger, team: NodeId, reason: string | null): void {
  const { disqualified } = ledger.administration;
  if (reason === null) disqualified.delete(team);
  else disqualified.set(team, reason);
  for (const node of [team, ...mandateOf(ledger, team).nodes]) setBarred(ledger, node, reason !== null);
}

/** A disqualified node loses every role from the next block on, as a proven liar does. A sage keeps its seat. */
export const setBarred = rule((ledger: Ledger, node: NodeId, isOut: boolean): void => {
  const { attendance, excluded, quarantine } = ledger;
  if (isOut && !excluded.has(node) && ledger.maps.members.has(node) && !mayOrder(ledger, node)) {
    attendance.barred.add(node);
    excluded.add(node);
    // Its results stop counting even in tasks that are assigned already.
    suspendVotes(ledger, node, -1);
    quarantine.suspended.set(node, -1);
  } else if (!isOut && attendance.barred.delete(node)) {
    excluded.delete(node);
    quarantine.suspended.delete(node);
  }
});
