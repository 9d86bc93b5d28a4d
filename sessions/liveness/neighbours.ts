/** In a crowd, a message to anyone but a neighbour costs a handshake, and everyone would pick the same few leaders. */
import type { NodeId } from "../../protocol/model/index.ts";
import { FULL_MESH_PEERS_MAX } from "../peering/index.ts";
import type { Live, Machine } from "../state.ts";

export function isCrowd({ ledger }: Live): boolean {
  return ledger.maps.members.size > FULL_MESH_PEERS_MAX;
}

export function connectedMembers(m: Machine, { ledger }: Live): readonly NodeId[] {
  return [...m.peers].flatMap(([id, { connected }]) => (connected && ledger.maps.members.has(id) ? [id] : []));
}
