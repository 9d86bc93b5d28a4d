/**
 * Asks a peer whether it can dial this node (`/dikast/reach/1`). libp2p's AutoNAT checks only public addresses and
 * needs peers in several networks, but contests are held in lecture halls too. A peer dials only the IP address that
 * the question came from, so it cannot be aimed at anyone else.
 */
import type { Connection, Stream } from "@libp2p/interface";
import { currentTime, setTimeout, timeoutSignal } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS, PeerError } from "../../../system/errors/index.ts";
import { codec, type NodeId } from "../../../protocol/model/index.ts";
import { endpointOf, hostAddress } from "./addresses.ts";
import { type DialStep, directSteps, race } from "./dialer.ts";
import { framesOf } from "./frames.ts";
import type { Libp2pHost } from "./host.ts";
import { directConnection } from "./paths.ts";
import { nodeIdOf } from "./peer-ids.ts";

export const REACH_PROTOCOL = "/dikast/reach/1";
const PORTS_MAX = 4;
/** A router that drops the connection is recognized quickly, but a busy machine gets time for the handshake. */
const CONNECT_TIMEOUT_MS = 2_000;
const DIAL_TIMEOUT_MS = 7_000;
const TIMEOUT_MS = 10_000;
const BYTES_MAX = 512;
/** A peer that asks more often is not answered. */
const ASK_EVERY_MS = 1_000;
const CLIENTS_MAX = 2_000;

const question = codec.list(codec.integer(1, 65_535), PORTS_MAX);
const answer = codec.struct({
  /** The IP address that the question came from. */
  observed: codec.text(100, /^\/(ip4\/[\d.]+|ip6\/[\da-f:.]+)$/),
  /** The ports that could be dialled there. */
  open: codec.list(codec.integer(1, 65_535), PORTS_MAX),
});
export type Reachability = codec.ShapeOf<typeof answer>;

export async function answerReachability(host: Libp2pHost): Promise<void> {
  const lastMs = new Map<string, number>();
  const reply = async (stream: Stream, connection: Connection): Promise<void> => {
    try {
      const signal = timeoutSignal(TIMEOUT_MS);
      const frames = framesOf(stream, { maxDataLength: BYTES_MAX });
      const ports = codec.decode(question, (await frames.read({ signal })).subarray(), BYTES_MAX);
      const client = nodeIdOf(connection.remotePeer);
      const ip = ipOf(connection.remoteAddr.toString());
      if (ports === undefined || ip === undefined || client === undefined) throw new PeerError("malformed question");
      if (currentTime() - (lastMs.get(client) ?? 0) < ASK_EVERY_MS) throw new PeerError("asked too often");
      if (lastMs.size >= CLIENTS_MAX) lastMs.clear();
      lastMs.set(client, currentTime());
      const reached = await Promise.all(ports.map(async (port) => await canDial(host, client, `${ip}/tcp/${port}`)));
      const open = ports.filter((_, at) => reached[at]);
      await frames.write(codec.encode(answer, { observed: ip, open }), { signal });
      await stream.close({ signal });
    } catch (error) {
      stream.abort(error as Error);
    }
  };
  await host.handle(REACH_PROTOCOL, reply, { maxInboundStreams: 2, maxOutboundStreams: 2 });
}

/** The `/ip4/192.0.2.7` of a TCP connection. Behind a reverse proxy, a WebSocket's address is the proxy's. */
function ipOf(address: string): string | undefined {
  const endpoint = endpointOf(address);
  return endpoint?.transport === "tcp" && address.startsWith("/ip") ? hostAddress(endpoint.host) : undefined;
}

/** Opens a new connection, because the existing one proves nothing. */
async function canDial(host: Libp2pHost, peer: NodeId, address: string): Promise<boolean> {
  const unanswered = new AbortController();
  const timer = setTimeout(() => unanswered.abort(), CONNECT_TIMEOUT_MS);
  const steps = directSteps(host, peer, [address]).map(
    ({ afterMs, dial }): DialStep => ({
      afterMs,
      dial: async ({ signal, upgrader }) => {
        const upgradeOutbound: typeof upgrader.upgradeOutbound = async (raw, options) => {
          clearTimeout(timer);
          return await upgrader.upgradeOutbound(raw, options);
        };
        return await dial({ signal: AbortSignal.any([signal, unanswered.signal]), upgrader: { upgradeOutbound } });
      },
    }),
  );
  const connection = await race(host, steps, DIAL_TIMEOUT_MS);
  clearTimeout(timer);
  await connection?.close({ signal: timeoutSignal(DIAL_TIMEOUT_MS) }).catch((error) => connection.abort(error));
  return connection !== undefined;
}

/** Returns undefined if the peer does not answer. `ports` are those on which this node listens. */
export async function askReachability(
  host: Libp2pHost,
  peer: NodeId,
  ports: readonly number[],
): Promise<Reachability | undefined> {
  const connection = directConnection(host, peer);
  if (connection === undefined) return undefined;
  let stream: Stream | undefined;
  try {
    const signal = timeoutSignal(TIMEOUT_MS);
    stream = await connection.newStream(REACH_PROTOCOL, { signal });
    const frames = framesOf(stream, { maxDataLength: BYTES_MAX });
    await frames.write(codec.encode(question, [...new Set(ports)].slice(0, PORTS_MAX)), { signal });
    return codec.decode(answer, (await frames.read({ signal })).subarray(), BYTES_MAX);
  } catch (error) {
    logRoutine(NETWORK_ERRORS, "ask a peer to dial back")(error);
    return undefined;
  } finally {
    stream?.abort(new Error("done"));
  }
}

/** The ports of the direct TCP addresses. */
export function portsOf(addresses: readonly string[]): readonly number[] {
  return addresses.map(endpointOf).flatMap((endpoint) => (endpoint?.transport === "tcp" ? [endpoint.port] : []));
}
