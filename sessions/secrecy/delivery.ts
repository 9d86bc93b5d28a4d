/** What keys, shares and grants have in common: who is given work, whom to ask, and the encryption on the way. */
import { codec, type NodeId } from "../../protocol/model/index.ts";
import { PARCEL_NONCE_BYTES, type Parcel } from "../../protocol/model/messages/secrecy.ts";
import { decryptOnce, encryptOnce, parcelKeyOf } from "../../protocol/model/secrecy.ts";
import { assignedSolvers } from "../../protocol/ledger/secrecy/grants.ts";
import { trustedJudges } from "../../protocol/ledger/secrecy/judges.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { Machine } from "../state.ts";
import { agreementOf } from "./keyring.ts";

/** Encrypts keys between this node and a peer. */
export function deliveryKeyOf(m: Machine, peer: NodeId, nonce: Uint8Array): Uint8Array {
  return parcelKeyOf(agreementOf(m).own(peer), m.contest, nonce);
}

export function parcelFor(m: Machine, peer: NodeId, plain: Uint8Array): Parcel {
  const nonce = m.config.secretBytes(PARCEL_NONCE_BYTES);
  return { nonce, box: encryptOnce(deliveryKeyOf(m, peer, nonce), plain) };
}

export function openParcel(m: Machine, peer: NodeId, { nonce, box }: Parcel): Uint8Array | undefined {
  return decryptOnce(deliveryKeyOf(m, peer, nonce), box);
}

export function decodeParcel<T>(m: Machine, peer: NodeId, parcel: Parcel, shape: codec.Shape<T>): T | undefined {
  const plain = openParcel(m, peer, parcel);
  return plain && codec.decode(shape, plain, plain.length);
}

/** The solvers that judge a submission of this problem together with `node`. Undefined if it has no such work. */
export function workmatesOf(ledger: Ledger, node: NodeId, problem: string): readonly NodeId[] | undefined {
  for (const submission of ledger.pending.values()) {
    if (submission.problem !== problem || !submission.assignments.some(({ jury }) => jury?.includes(node))) continue;
    const members = assignedSolvers(ledger, submission);
    if (members.includes(node)) return members;
  }
  return undefined;
}

/** Judges that start together have no keys for each other, so a sage is always asked. Others help if it is offline. */
export function trustedToAsk(m: Machine, ledger: Ledger, turn: number): readonly NodeId[] {
  const sage = inTurn(m, ledger.administration.seats.holders(), turn);
  if (turn === 0) return sage;
  // The sages are trusted judges too. If it is the same one's turn among those, the next one is asked.
  const others = [turn, turn + 1].flatMap((each) => inTurn(m, trustedJudges(ledger), each));
  return [...sage, ...others.filter((node) => !sage.includes(node)).slice(0, 1)];
}

/** One of these nodes, or none if this one is alone among them. */
export function inTurn(m: Machine, nodes: readonly NodeId[], turn: number): readonly NodeId[] {
  const others = nodes.filter((node) => node !== m.self);
  const index = turn % Math.max(1, others.length);
  return others.slice(index, index + 1);
}
