/** Every bound of the network layer, with its reason (docs/ARCHITECTURE.md). */
import { MESSAGE_BYTES_MAX } from "../../../protocol/model/limits.ts";

/** One frame of a direct stream or of gossip: a signed message and its envelope. */
export const FRAME_BYTES_MAX = MESSAGE_BYTES_MAX + 64 * 1024;

/** The unread bytes of a stream. With two of the largest frames, a reader that keeps up never overflows it. */
export const STREAM_READ_BUFFER_BYTES_MAX = 2 * FRAME_BYTES_MAX;

/** The unwritten bytes of a stream. Yamux has no limit, so this bounds the cost of a peer that reads nothing. */
export const STREAM_WRITE_BUFFER_BYTES_MAX = 2 * FRAME_BYTES_MAX;

/** A stream is reset if its peer reads nothing for this long. */
export const WRITE_STALL_MS_MAX = 20_000;

/** The number of malformed or oversized frames after which a peer's connection is closed. */
export const PEER_FAULTS_MAX = 10;
/** How long a peer is refused after it was disconnected for faults. */
export const PEER_BAN_MS = 60_000;

/** The maximum number of connections. */
export const CONNECTIONS_MAX = 500;
/** Connections of a sage: it relays for up to 1,000 nodes, and all participants register with it. */
export const SAGE_CONNECTIONS_MAX = 2_000;
/**
 * libp2p refuses everyone at the limit, so above this share of it a node closes the connections that it needs least.
 */
export const CONNECTIONS_TAKEN_SHARE = 0.9;
/** Long enough to register and to learn of other peers. */
export const CONNECTION_STAY_MS = 3_000;
/** A connection to a sage that ends sooner counts as short-lived. */
export const CONNECTION_LASTS_MS = 60_000;
/**
 * A node with this many other connections waits before it redials a sage that hung up, unless it has a message for it.
 */
export const CONNECTIONS_ENOUGH = 8;
export const SAGE_REDIAL_MS = 60_000;

/**
 * Inbound connections a second from one address: a whole room behind one NAT, or ten nodes on loopback, start at once.
 */
export const INBOUND_CONNECTIONS_PER_SECOND_MAX = 200;
export const INBOUND_CONNECTIONS_PENDING_MAX = 100;

/** With up to this many peers, every node connects to every other, so each vote takes one hop. */
export const FULL_MESH_PEERS_MAX = 24;
/** The connections that a node keeps open in a large network. Gossip needs about a dozen. */
export const CONNECTIONS_WANTED = 12;

/** Remembered peers, in memory and in the store. */
export const PEERS_KNOWN_MAX = 10_000;
export const ADDRESSES_PER_PEER_MAX = 8;
export const ADDRESS_CHARACTERS_MAX = 200;
/** The peers listed in one answer. */
export const PEER_LIST_MAX = 128;
/** In a smaller network one answer lists every peer, so the DHT would find no more. */
export const TABLE_PEERS_MIN = PEER_LIST_MAX;

/** How often a random connected peer is asked for its peer list. */
export const ASK_AGAIN_MS = 20_000;

/** At most one DHT look-up starts in this time. */
export const FIND_EVERY_MS = 1_000;

/** The maximum number of concurrent dials. */
export const DIALS_MAX = 8;
/** On busy machines a handshake takes seconds, and abandoning it only adds work. */
export const DIAL_TIMEOUT_MS = 10_000;
/**
 * The first redial is quick, in case the process has restarted. Later ones back off, but never stop (protocol.md §8).
 */
export const REDIAL_FIRST_MS = 250;
export const REDIAL_MAX_MS = 30_000;
/**
 * The node with the larger id waits before it dials, so that two nodes that learn of each other open one connection.
 */
export const DIAL_COURTESY_MS = 400;

/** The interval between dials that are not urgent, so that a starting node first reaches the peers that it needs. */
export const DIAL_INTERVAL_MS = 1_500;

/** How often the peer manager checks its peers. */
export const PEER_CHECK_MS = 250;
/** A missing gossip stream is opened again after this time. */
export const GOSSIP_STREAM_REPAIR_MS = 3_000;
/** A connected peer that has had no gossip stream for this long is disconnected and dialled again (libp2p.md). */
export const GOSSIP_STREAM_GRACE_MS = 15_000;
/** How often the round trip of a connection is measured. `liveness.ts` has the deadlines. */
export const PING_EVERY_MS = 15_000;

/** What a node other than a sage relays for others by default: a part of a home's uplink. */
export const RELAY_MEGABITS_PER_SECOND = 10;

/** A bundle's chunk. Small enough to verify and resume often, large enough to keep the overhead of a frame small. */
export const BUNDLE_CHUNK_BYTES = 256 * 1024;
/** One problem package, packed. */
export const BUNDLE_BYTES_MAX = 1024 * 1024 * 1024;
export const BUNDLE_CHUNKS_MAX = BUNDLE_BYTES_MAX / BUNDLE_CHUNK_BYTES;
/** A download gives up on a peer that sends nothing for this long. */
export const BUNDLE_READ_TIMEOUT_MS = 10_000;
/** Bundle streams that one peer may have open to this node. */
export const BUNDLE_STREAMS_PER_PEER_MAX = 4;
