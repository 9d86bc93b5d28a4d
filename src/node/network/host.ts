/**
 * Creates a node's libp2p instance, which libp2p calls a host. It has nothing to do with a host of guests.
 *
 * The settings were measured to work (docs/internals/crowds.md): many nodes behind one address, bounded buffers, gossip
 * without libp2p's own signatures, and no silent limits on redialling. Gossip is GossipSub, in which a node sends each
 * message to its mesh (`D` peers, kept between `Dlo` and `Dhi`) and announces it to `Dlazy` others.
 */
import { hash } from "node:crypto";
import { type GossipSub, gossipsub } from "@libp2p/gossipsub";
import { type Identify, identify } from "@libp2p/identify";
import type { Libp2p, PeerId, PrivateKey, Upgrader } from "@libp2p/interface";
import type { TransportManager } from "@libp2p/interface-internal";
import type { kadDHT } from "@libp2p/kad-dht";
import { type Ping, ping } from "@libp2p/ping";
import { multiaddr } from "@multiformats/multiaddr";
import { createLibp2p } from "libp2p";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import {
  FRAME_BYTES_MAX,
  INBOUND_CONNECTIONS_PENDING_MAX,
  INBOUND_CONNECTIONS_PER_SECOND_MAX,
  STREAM_WRITE_BUFFER_BYTES_MAX,
} from "./limits.ts";
import type { ContestId } from "../../../protocol/model/index.ts";
import { ANNOUNCED_TO, CONNECTIONS_MAX, DIAL_TIMEOUT_MS, DIALS_MAX, MESH } from "../../../sessions/peering/index.ts";
import { connectionNameOf } from "./connection-name.ts";
import { fastNoise } from "./encryption.ts";
import { thriftyYamux } from "./muxer.ts";
import { NetworkError } from "./network.ts";
import { type PortSharing, type PortUser, SharedPorts } from "./shared-ports.ts";
import { racingTcp } from "./tcp-transport.ts";
import { deniedPortAdvice } from "../../../system/platform/index.ts";

export interface HostServices extends Record<string, unknown> {
  readonly identify: Identify;
  readonly ping: Ping;
  readonly gossip: GossipSub;
  /** libp2p's internals, for services that start later and for the transports in this folder. */
  readonly components: () => HostComponents;
}
export type HostComponents = Parameters<ReturnType<typeof kadDHT>>[0] & {
  readonly upgrader: Upgrader;
  readonly transportManager: TransportManager;
};
export type Libp2pHost = Libp2p<HostServices>;

export interface HostOptions {
  /** The node's identity. */
  readonly privateKey: PrivateKey;
  /** Multiaddrs to listen on, e.g. `/ip4/127.0.0.1/tcp/0`. */
  readonly listen: readonly string[];
  /** The multiaddrs to announce. libp2p's own choice leaves out public addresses that AutoNAT has not confirmed. */
  readonly announced?: () => readonly string[];
  /** The one gossip topic of the contest. */
  readonly topic: string;
  /** The default is a host with ports of its own, whose connections name no contest. */
  readonly sharing?: PortSharing;
  readonly connectionsMax?: number;
  /** Whether to refuse all connections with a peer. */
  readonly isBlocked?: (peer: PeerId) => boolean;
}

/** A gossip message's id is the hash of its bytes, because it has no sender or sequence number of libp2p's. */
export function messageIdOf(data: Uint8Array): Uint8Array {
  return new Uint8Array(hash("sha256", data, "buffer"));
}

/** Lets a node share its ports with other contests. Its connections name the contest that they belong to. */
export function sharingOf(
  contest: ContestId,
  ports = new SharedPorts(),
  user: Omit<PortUser, "name"> = {},
): PortSharing {
  return { ports, user: { ...user, name: connectionNameOf(contest) } };
}

/** The host is not started yet, so that protocols can be registered first. See {@link startHost}. */
export async function createHost(options: HostOptions): Promise<Libp2pHost> {
  const { announced = () => [], isBlocked = () => false } = options;
  const { sharing = { ports: new SharedPorts(), user: { name: undefined } } } = options;
  const { name } = sharing.user;

  return await createLibp2p<HostServices>({
    start: false,
    privateKey: options.privateKey,
    addresses: { listen: [...options.listen], announceFilter: () => announced().map((address) => multiaddr(address)) },
    transports: [racingTcp(sharing)],
    // The handshake that names the contest is preferred. The plain one serves peers that lack it.
    connectionEncrypters: name === undefined ? [fastNoise()] : [fastNoise(name), fastNoise()],
    streamMuxers: [thriftyYamux()],
    connectionGater: { denyInboundEncryptedConnection: isBlocked, denyOutboundEncryptedConnection: isBlocked },
    connectionManager: {
      maxConnections: options.connectionsMax ?? CONNECTIONS_MAX,
      maxParallelDials: DIALS_MAX,
      dialTimeout: DIAL_TIMEOUT_MS,
      inboundConnectionThreshold: INBOUND_CONNECTIONS_PER_SECOND_MAX,
      maxIncomingPendingConnections: INBOUND_CONNECTIONS_PENDING_MAX,
      // The peer manager redials; libp2p's own queue gives up after a few tries.
      reconnectRetries: 0,
    },
    // A loaded machine misses pings; the peer manager decides when a connection is dead.
    connectionMonitor: { enabled: false, abortConnectionOnPingFailure: false },
    services: {
      identify: identify({ maxInboundStreams: 64, maxOutboundStreams: 64, runOnLimitedConnection: true }),
      ping: ping({ maxInboundStreams: 8, maxOutboundStreams: 8, runOnLimitedConnection: true }),
      gossip: gossipsub({
        // Messages carry our own signatures (protocol.md §1); libp2p's would cost 20 times the throughput.
        globalSignaturePolicy: "StrictNoSign",
        emitSelf: false,
        allowPublishToZeroTopicPeers: true,
        ignoreDuplicatePublishError: true,
        // Peer exchange is off, because nodes have their own discovery.
        doPX: false,
        // Relayed connections carry everything (relays.ts).
        runOnLimitedConnection: true,
        fallbackToFloodsub: false,
        allowedTopics: [options.topic],
        // A node fetches missed gossip from the log, so fewer copies and announcements are enough.
        D: MESH.degree,
        Dlo: MESH.low,
        Dhi: MESH.high,
        Dlazy: ANNOUNCED_TO,
        gossipFactor: 0,
        floodPublish: false,
        // Peers only offer what they pass on, and an offer costs less than telling the mesh not to send it (IDONTWANT).
        idontwantMinDataSize: Number.POSITIVE_INFINITY,
        maxInboundDataLength: FRAME_BYTES_MAX,
        maxOutboundBufferSize: STREAM_WRITE_BUFFER_BYTES_MAX,
        maxInboundStreams: 8,
        maxOutboundStreams: 8,
        msgIdFn: (message) => messageIdOf(message.data),
        scoreParams: {
          // A whole lecture hall may share one address.
          IPColocationFactorWeight: 0,
          behaviourPenaltyThreshold: 6,
          topics: {
            [options.topic]: {
              topicWeight: 1,
              timeInMeshWeight: 0.01,
              timeInMeshQuantum: 1_000,
              timeInMeshCap: 1_000,
              firstMessageDeliveriesWeight: 0.1,
              firstMessageDeliveriesDecay: 0.9,
              firstMessageDeliveriesCap: 100,
              // Traffic comes in bursts, so silence is not penalized.
              meshMessageDeliveriesWeight: 0,
              meshMessageDeliveriesDecay: 0.9,
              meshMessageDeliveriesCap: 100,
              meshMessageDeliveriesThreshold: 1,
              meshMessageDeliveriesWindow: 10,
              meshMessageDeliveriesActivation: 5_000,
              meshFailurePenaltyWeight: 0,
              meshFailurePenaltyDecay: 0.9,
              // Squared: 3 invalid messages cost 9, the graylist begins at −80.
              invalidMessageDeliveriesWeight: -1,
              invalidMessageDeliveriesDecay: 0.99,
            },
          },
        },
      }),
      // Wrapped in a function, because libp2p starts and stops every part of a service.
      components: (components) => () => components,
    },
  });
}

/** @throws NetworkError that says which address could not be listened on, and why. */
export async function startHost(host: Libp2pHost, listen: readonly string[]): Promise<void> {
  try {
    await host.start();
  } catch (error) {
    // A failed `start` does not stop the parts that have already started.
    await Promise.resolve(host.stop()).catch(logRoutine(NETWORK_ERRORS, "stop the network after a failed start"));
    throw listenError(listen.join(", "), error);
  }
}

/** libp2p keeps the system's error code only in its message, so this looks for it there. */
export function listenError(address: string, cause: unknown): NetworkError {
  const reason = listenFailure(cause);
  if (reason.includes("EADDRINUSE")) {
    const message = `the address ${address} is already in use; choose another port, or 0 for any free one`;
    return new NetworkError("DIKAST_ADDRESS_IN_USE", message, { cause });
  }
  const remedy = reason.includes("EACCES") ? `; ${deniedPortAdvice()}` : "";
  return new NetworkError("DIKAST_LISTEN_FAILED", `cannot listen on ${address}: ${reason}${remedy}`, { cause });
}

/** The messages of an error and of all its causes. */
function listenFailure(error: unknown): string {
  if (error instanceof AggregateError) return error.errors.map(listenFailure).join("; ");
  if (!(error instanceof Error)) return String(error);
  const cause = error.cause === undefined ? "" : `; ${listenFailure(error.cause)}`;
  return `${error.message}${cause}`;
}
