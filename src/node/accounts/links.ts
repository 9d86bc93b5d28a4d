/**
 * The secret in a mailed link: what it allows, signed by one of the organizer's machines. Nothing is stored until it is
 * used, so strangers cannot fill the disk, and a link works after a restart and on the other machines.
 *
 * What a link allows is its grant: to register with an address, or to reset a team's password, `until` a certain time.
 * The secret is the signature followed by the encoded grant, in base64url.
 */
import {
  codec,
  type ContestId,
  type Hash,
  hashOf,
  hashOfText,
  type NodeId,
  type Signer,
  signMessage,
  type Verifier,
  verifyMessage,
} from "../../../protocol/model/index.ts";
import { LINK_CHARACTERS_MAX } from "../../../protocol/model/account.ts";
import type { Login } from "../roster/index.ts";

const KIND = "mailed-link";
const until = codec.integer(0, Number.MAX_SAFE_INTEGER);
const grantShape = codec.union(
  codec.struct({ type: codec.literal("register"), address: codec.text(300), language: codec.text(8), until }),
  codec.struct({ type: codec.literal("reset"), team: codec.nodeId, stamp: codec.text(16), until }),
);
export type Grant = codec.ShapeOf<typeof grantShape>;
const SIGNATURE_BYTES = 64;

export function signLink(signer: Signer, contest: ContestId, grant: Grant): string {
  const { body, signature } = signMessage(signer, contest, KIND, codec.encode(grantShape, grant));
  return Buffer.concat([signature, body]).toString("base64url");
}

export interface Issuers {
  readonly verifier: Verifier;
  readonly machines: readonly NodeId[];
  /** This contest, and those that it has replaced. */
  readonly contests: readonly ContestId[];
}

/** Undefined unless one of the machines has signed it. It may have expired. */
export function openLink(link: string, { verifier, machines, contests }: Issuers): Grant | undefined {
  const bytes = new Uint8Array(Buffer.from(link, "base64url"));
  const [signature, body] = [bytes.slice(0, SIGNATURE_BYTES), bytes.slice(SIGNATURE_BYTES)];
  const grant = codec.decode(grantShape, body, LINK_CHARACTERS_MAX);
  if (grant === undefined) return undefined;
  const isSignedFor = (contest: ContestId): boolean =>
    machines.some((signer) => verifyMessage(verifier, contest, { kind: KIND, signer, body, signature }));
  return contests.some(isSignedFor) ? grant : undefined;
}

export function idOfGrant(grant: Grant): Hash {
  return hashOf(codec.encode(grantShape, grant));
}

/** Changes with the password and with the address, and so ends all links that were sent before. */
export function stampOf({ key, loginKey, password }: Login, email = ""): string {
  return hashOfText(JSON.stringify([KIND, key, loginKey, password, email])).slice(0, 16);
}
