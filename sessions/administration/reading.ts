/** Who is shown frozen results and the organizer's views. */
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import type { Machine } from "../state.ts";

/** A machine that has taken over need not be in the log yet, because a finished contest may never run again. */
export function readsAsOrganizer(m: Machine, ledger: Ledger, reader: NodeId = m.self): boolean {
  const { authorities, signer } = m.config;
  return mayOrder(ledger, reader) || (authorities !== undefined && reader === signer.id);
}
