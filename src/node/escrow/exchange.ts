/**
 * `/dikast/escrow/1`: the recovery key for a new standby, and the manifest, with the whole copy that a release up to
 * 0.10.0 has stored. Requests name no contest, because a machine that has only the recovery key knows none.
 */
import { createHmac } from "node:crypto";
import type { Connection } from "@libp2p/interface";
import {
  AUTHORITIES_BYTES_MAX,
  AUTHORITIES_MAX,
  codec,
  type ContestId,
  MANIFEST_BYTES_MAX,
  type NodeId,
  signedMessage,
} from "../../../protocol/model/index.ts";
import { RECOVERY_SECRET_BYTES } from "../../../protocol/model/recovery-key.ts";
import type { Libp2pHost } from "../network/host.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";
import { ESCROW_BYTES_MAX } from "./contents.ts";

const request = codec.struct({
  ask: codec.oneOf(["copy", "secret"]),
  /** With `secret`, the proof in a standby's invite. With `copy`, that of {@link proofOfKnowing}. */
  proof: codec.optional(codec.text(100)),
});
const PROTOCOL = {
  name: "/dikast/escrow/1",
  request,
  requestBytesMax: 256,
  timeoutMs: 30_000,
};

const secret = codec.nullable(codec.bytes(RECOVERY_SECRET_BYTES, RECOVERY_SECRET_BYTES));
const copy = codec.struct({
  manifest: signedMessage,
  chain: codec.list(signedMessage, AUTHORITIES_MAX),
  box: codec.nullable(codec.bytes(ESCROW_BYTES_MAX)),
});
export type EscrowCopy = codec.ShapeOf<typeof copy>;
const COPY_BYTES_MAX = ESCROW_BYTES_MAX + MANIFEST_BYTES_MAX + AUTHORITIES_BYTES_MAX;

export interface EscrowSource {
  /** Undefined unless the proof shows that the client knows this contest. */
  copyFor(proof: string): EscrowCopy | undefined;
  /** Null unless the proof is that of a valid standby's invite. */
  secretFor(proof: string): Uint8Array | null;
}

export async function serveEscrow(host: Libp2pHost, source: EscrowSource): Promise<void> {
  await serveRequests(host, PROTOCOL, ({ ask, proof = "" }) => {
    if (ask === "secret") return codec.encode(secret, source.secretFor(proof));
    const found = source.copyFor(proof);
    return found && codec.encode(copy, found);
  });
}

/**
 * The manifest names the contest and those who may join it, so a client must know the contest's id or the public half
 * of its recovery key. The proof names the server, which therefore cannot use it anywhere else.
 */
export function proofOfKnowing(known: ContestId | NodeId, server: string): string {
  return createHmac("sha256", known).update(`dikast/escrow/${server}`).digest("hex");
}

/** Like the other request, it returns undefined if the peer does not answer. */
export async function fetchEscrow(peer: Connection, known: ContestId | NodeId): Promise<EscrowCopy | undefined> {
  const proof = proofOfKnowing(known, peer.remotePeer.toString());
  const reply = { shape: copy, bytesMax: COPY_BYTES_MAX };
  return await sendRequest(peer.newStream.bind(peer), PROTOCOL, { ask: "copy", proof }, reply);
}

export async function requestRecoverySecret(peer: Connection, proof: string): Promise<Uint8Array | null | undefined> {
  const reply = { shape: secret, bytesMax: 128 };
  return await sendRequest(peer.newStream.bind(peer), PROTOCOL, { ask: "secret", proof }, reply);
}
