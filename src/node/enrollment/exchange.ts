/**
 * `/dikast/enroll/1`. The client knows only an address, so each side proves that it has the secret. A proof names both
 * keys of the encrypted connection, which makes it useless to a machine in the middle.
 */
import { createHmac, timingSafeEqual } from "node:crypto";
import type { Connection } from "@libp2p/interface";
import { codec, type NodeId } from "../../../protocol/model/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";

/** Several times the size of the largest invite. */
const INVITE_BYTES_MAX = 16 * 1024;

const proof = codec.bytes(32, 32);
const PROTOCOL = { name: "/dikast/enroll/1", request: proof, requestBytesMax: 64, timeoutMs: 10_000 };
/** Null if the secret is wrong. */
const reply = codec.nullable(codec.struct({ invite: codec.text(INVITE_BYTES_MAX), proof }));

/** One kind of machine that a sage enrolls. */
export interface Enroller {
  /** Null if its secret is no longer accepted. */
  secret(): Promise<string | null>;
  /** Null if this sage cannot give one. */
  invite(): Promise<string | null>;
}

interface Ends {
  readonly client: NodeId;
  readonly sage: NodeId;
}

function proofOf(prover: keyof Ends, secret: string, { client, sage }: Ends): Uint8Array {
  return new Uint8Array(createHmac("sha256", secret).update(`${PROTOCOL.name} ${prover} ${client} ${sage}`).digest());
}

/** The first enroller whose secret the client has gives the invite. */
export async function serveEnrollment(host: Libp2pHost, sage: NodeId, enrollers: readonly Enroller[]): Promise<void> {
  await serveRequests(host, PROTOCOL, async (given, client) => {
    const ends = { client, sage };
    for (const enroller of enrollers) {
      const secret = await enroller.secret();
      if (secret === null || !timingSafeEqual(given, proofOf("client", secret, ends))) continue;
      const invite = await enroller.invite();
      return invite === null ? undefined : codec.encode(reply, { invite, proof: proofOf("sage", secret, ends) });
    }
    return codec.encode(reply, null);
  });
}

export async function requestInvite(
  connection: Connection,
  secret: string,
  ends: Ends,
): Promise<{ readonly invite: string } | "wrong-secret" | "no-invite"> {
  const expected = { shape: reply, bytesMax: INVITE_BYTES_MAX + 128 };
  const open = connection.newStream.bind(connection);
  const answer = await sendRequest(open, PROTOCOL, proofOf("client", secret, ends), expected);
  if (answer === undefined) return "no-invite";
  if (answer === null || !timingSafeEqual(answer.proof, proofOf("sage", secret, ends))) return "wrong-secret";
  return { invite: answer.invite };
}
