/** How a team of the roster names one of its nodes, and how that node takes the team's mandate (protocol.md §2). */
import { bytes, integer, nodeId, type ShapeOf, struct } from "../codec.ts";
import type { ContestId, NodeId } from "../ids.ts";
import { SIGNATURE_BYTES, type Signer, signingDigest, type Verifier } from "../signing.ts";
import { countersignature } from "./countersignature.ts";

export const MANDATE_KIND = "team-seat";
export const MANDATE_BYTES_MAX = 2048;
/** A mandate moves at most once per absence or reset, so no contest comes near this. */
export const MANDATE_MOVES_MAX = 1_000_000;

/** The team's key, and after a reset its login key too, sign the id of a node. */
export const teamProof = struct({
  team: nodeId,
  signature: bytes(SIGNATURE_BYTES, SIGNATURE_BYTES),
  login: countersignature,
});
export type TeamProof = ShapeOf<typeof teamProof>;

/** How often the mandate has changed hands. A claim names it, so that an old claim cannot be replayed. */
export const mandateSerial = integer(0, MANDATE_MOVES_MAX);

function digestOf(contest: ContestId, team: NodeId, node: NodeId): Uint8Array {
  return signingDigest("team-node", contest, new TextEncoder().encode(`${team}/${node}`));
}

export function proveTeamNode(contest: ContestId, node: NodeId, team: Signer, login?: Signer): TeamProof {
  const digest = digestOf(contest, team.id, node);
  const second = login === undefined ? {} : { login: { key: login.id, signature: login.sign(digest) } };
  return { team: team.id, signature: team.sign(digest), ...second };
}

/** Whether the login key is the current one is in the ledger. */
export function isValidTeamProof(
  verifier: Verifier,
  contest: ContestId,
  node: NodeId,
  { team, signature, login }: TeamProof,
): boolean {
  const digest = digestOf(contest, team, node);
  return (
    verifier.verify(digest, signature, team) &&
    (login === undefined || verifier.verify(digest, login.signature, login.key))
  );
}
