/** Named keys, and messages that they sign in one made-up contest. */
import { encodeBody, hashOfText, signMessage } from "../../protocol/model/index.ts";
import { fastSigner } from "../../src/node/identity/index.ts";
import { secretKeyFor } from "./keys.ts";

export { fastVerifier as verifier } from "../../src/node/identity/index.ts";

export const contest = hashOfText("contest");
export const signerNamed = (name) => fastSigner(secretKeyFor(name));
export const idsOf = (signers) => signers.map(({ id }) => id);
export const sign = (signer, kind, body) => signMessage(signer, contest, kind, encodeBody(kind, body));
export const forged = (signed) => ({ ...signed, signature: new Uint8Array(64).fill(1) });

/** Sorted by id. */
export function signersNamed(name, count) {
  return Array.from({ length: count }, (_, index) => signerNamed(`${name} ${index}`)).sort((a, b) =>
    a.id < b.id ? -1 : 1,
  );
}
