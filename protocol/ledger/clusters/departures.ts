/**
 * Nodes that stop cleanly (liveness.md, "Clean stops"). A node's own signature makes it absent, so a departure needs
 * no report from the council and does not count against the council's allowance.
 */
import {
  type Block,
  decodeBody,
  type EntryOf,
  type NodeId,
  rule,
  type SignedMessage,
  type Verifier,
  verifyMessage,
} from "../../model/index.ts";
import { type Ledger, type LedgerChange, voided } from "../state.ts";
import { COUNCIL_MIN, hasFallback, presentCount } from "./attendance.ts";
import { mapOf } from "./history.ts";

/** Whether the log would record this node's departure now. */
export const mayDepart = rule((ledger: Ledger, node: NodeId): boolean => {
  const { basis, attendance, maps, administration } = ledger;
  if (attendance.absent.has(node)) return false;
  // Where the sages may not form the council, one or two contestants would be left in charge of the log.
  if (maps.members.has(node)) return hasFallback(basis.manifest) || presentCount(ledger) > COUNCIL_MIN;
  return administration.seats.isHolder(node) && administration.seats.holders().length > 1;
});

/** Whether this message would make its signer absent. The caller checks the signature. */
export function isDueDeparture(ledger: Ledger, { kind, signer, body }: SignedMessage): boolean {
  const index = kind === "departure" ? decodeBody("departure", body)?.index : undefined;
  if (index === undefined || !mayDepart(ledger, signer)) return false;
  // Otherwise a leader could keep a node out of every draw by logging its old departure again.
  return index >= (ledger.attendance.returned.get(signer) ?? -1);
}

export function applyDepartures(
  ledger: Ledger,
  { messages }: EntryOf<"departure">,
  block: Block,
  verifier: Verifier,
): LedgerChange {
  const { attendance, basis, maps } = ledger;
  const nodes: NodeId[] = [];
  for (const message of messages) {
    if (!isDueDeparture(ledger, message) || !verifyMessage(verifier, basis.contest, message)) continue;
    attendance.absent.set(message.signer, block.index);
    attendance.departed.set(message.signer, block.index);
    if (maps.members.has(message.signer)) attendance.presentAtDraw -= 1;
    nodes.push(message.signer);
  }
  return nodes.length === 0 ? voided("departure", "not-present") : { type: "absent", nodes };
}

/**
 * Whether at least half of the session's evaluators have departed, so that no cluster may be left with a majority. The
 * clusters may then be drawn again. A minority cannot bring that about in order to get a draw that it likes.
 */
export function isDeserted({ attendance: { departed }, maps, scheduler }: Ledger): boolean {
  const drawn = departed.size === 0 ? undefined : mapOf(maps, scheduler.session)?.map.clusterOf;
  if (drawn === undefined || drawn.size === 0) return false;
  return 2 * [...departed.keys()].filter((node) => drawn.has(node)).length >= drawn.size;
}
