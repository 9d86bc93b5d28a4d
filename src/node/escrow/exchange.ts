/**
 * `/dikast/escrow/1`: the recovery key for a new standby, and whole copies for releases up to 0.10.0. Requests name no
 * contest, because a machine that has only the recovery key knows none.
 */
import type { Connection } from "@libp2p/interface";
import {
  AUTHORITIES_BYTES_MAX,
  AUTHORITIES_MAX,
  codec,
  type Hash,
  MANIFEST_BYTES_MAX,
  type NodeId,
  signedMessage,
} from "../../../protocol/model/index.ts";
import { RECOVERY_SECRET_BYTES } from "../../../protocol/model/recovery-key.ts";
import type { Libp2pHost } from "../network/host.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";
import { ESCROW_BYTES_MAX } from "./contents.ts";

/** `pull` asks a node to fetch the client's copy, so that no large message arrives unasked. */
const request = codec.struct({
  ask: codec.oneOf(["digest", "copy", "pull", "secret"]),
  /** With `pull` and `copy`, the digest of a large copy that neighbours pass on. Releases before 0.8.0 ignore that. */
  proof: codec.optional(codec.text(100)),
});
const PROTOCOL = {
  name: "/dikast/escrow/1",
  request,
  requestBytesMax: 256,
  timeoutMs: 30_000,
  isBulk: ({ ask, proof }: codec.ShapeOf<typeof request>): boolean => ask === "copy" && Boolean(proof),
};

const digest = codec.nullable(codec.hash);
const secret = codec.nullable(codec.bytes(RECOVERY_SECRET_BYTES, RECOVERY_SECRET_BYTES));
const copy = codec.struct({
  manifest: signedMessage,
  chain: codec.list(signedMessage, AUTHORITIES_MAX),
  box: codec.nullable(codec.bytes(ESCROW_BYTES_MAX)),
});
export type EscrowCopy = codec.ShapeOf<typeof copy>;
const COPY_BYTES_MAX = ESCROW_BYTES_MAX + MANIFEST_BYTES_MAX + AUTHORITIES_BYTES_MAX;

export interface EscrowSource {
  digest(): Promise<Hash | null>;
  copy(): Promise<EscrowCopy | undefined>;
  /** Returns the digest of what it has stored, or null. */
  pullFrom(client: NodeId, shared?: string): Promise<Hash | null>;
  /** Null unless the proof is that of a valid standby's invite. */
  secretFor(proof: string): Uint8Array | null;
}

export async function serveEscrow(host: Libp2pHost, source: EscrowSource): Promise<void> {
  await serveRequests(host, PROTOCOL, async ({ ask, proof = "" }, client) => {
    if (ask === "digest") return codec.encode(digest, await source.digest());
    if (ask === "pull") return codec.encode(digest, await source.pullFrom(client, proof));
    if (ask === "secret") return codec.encode(secret, source.secretFor(proof));
    const found = await source.copy();
    return found && codec.encode(copy, found);
  });
}

/** Like the other requests, it returns undefined if the peer does not answer. */
export async function requestDigest(
  peer: Connection,
  ask: "digest" | "pull",
  shared = "",
): Promise<Hash | null | undefined> {
  return await sendRequest(
    peer.newStream.bind(peer),
    PROTOCOL,
    { ask, proof: shared },
    { shape: digest, bytesMax: 128 },
  );
}

export async function fetchEscrow(peer: Connection, shared = ""): Promise<EscrowCopy | undefined> {
  const reply = { shape: copy, bytesMax: COPY_BYTES_MAX };
  return await sendRequest(peer.newStream.bind(peer), PROTOCOL, { ask: "copy", proof: shared }, reply);
}

export async function requestRecoverySecret(peer: Connection, proof: string): Promise<Uint8Array | null | undefined> {
  const reply = { shape: secret, bytesMax: 128 };
  return await sendRequest(peer.newStream.bind(peer), PROTOCOL, { ask: "secret", proof }, reply);
}
