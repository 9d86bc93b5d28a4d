/**
 * After an organizer resets a team's login, the team keeps its key and with it its id, but its messages count only with
 * a second signature by the new login's key (guests.md, "Rosters"). Since protocol 3.
 */
import { bytes, encode, nodeId, optional, type Shape, type ShapeOf, struct } from "../codec.ts";
import type { ContestId } from "../ids.ts";
import { SIGNATURE_BYTES, type Signer, signingDigest, type Verifier } from "../signing.ts";

const shape = struct({ key: nodeId, signature: bytes(SIGNATURE_BYTES, SIGNATURE_BYTES) });
/** The field `login` of every message that a guest signs. */
export const countersignature = optional(shape);

export interface Countersigned {
  readonly login?: ShapeOf<typeof shape>;
}

function digestOf<Body extends Countersigned>(contest: ContestId, of: Shape<Body>, body: Body): Uint8Array {
  const { login: _, ...rest } = body;
  return signingDigest("countersignature", contest, encode(of, rest as Body));
}

/** Returns the body unchanged if there is no login key. */
export function countersign<Body extends Countersigned>(
  login: Signer | undefined,
  contest: ContestId,
  of: Shape<Body>,
  body: Body,
): Body {
  if (login === undefined) return body;
  return { ...body, login: { key: login.id, signature: login.sign(digestOf(contest, of, body)) } };
}

/** False if the body names a login key that did not sign it. Whether that key is the current one is in the ledger. */
export function countersignatureHolds<Body extends Countersigned>(
  verifier: Verifier,
  contest: ContestId,
  of: Shape<Body>,
  body: Body,
): boolean {
  const { login } = body;
  return login === undefined || verifier.verify(digestOf(contest, of, body), login.signature, login.key);
}
