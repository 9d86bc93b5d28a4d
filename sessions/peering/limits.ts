/** The numbers that shape the network of a contest (docs/internals/crowds.md). */

/** With up to this many peers, every node connects to every other, so each vote takes one hop. More are a crowd. */
export const FULL_MESH_PEERS_MAX = 24;
/** In a crowd a node dials this many peers for gossip and keeps them. As many dial it, on average. */
export const NEIGHBOURS_DIALLED = 4;
/** A node with this many connections dials no further neighbours. */
export const CONNECTIONS_WANTED = 12;
/** An unneeded connection closes this long after its last direct message. Regular greetings come more often. */
export const CONNECTION_IDLE_MS = 45_000;
/** Long enough to register and to learn of other peers. */
export const CONNECTION_STAY_MS = 3_000;

/** The maximum number of connections, besides one for each cluster, which a central leader needs. */
export const CONNECTIONS_MAX = 500;
/** All participants register with a sage. In a larger contest they take turns. */
export const SAGE_CONNECTIONS_MAX = 4_000;
/** libp2p refuses everyone at the limit, so above this share of it a node closes what it needs least. */
export const CONNECTIONS_TAKEN_SHARE = 0.9;

/**
 * Gossipsub's mesh: the degree that it aims for, and the degrees at which it adds and refuses peers. Each newcomer adds
 * `low` edges, so `high` must be well above twice that, or the last to arrive find every mesh full.
 */
export const MESH = { degree: 6, low: 4, high: 12 } as const;
/** The rest of a publisher's mesh gets a block from others. */
export const BLOCK_COPIES_MAX = 8;
/** In a crowd, short gossip such as keys or a new leader goes to this many peers at once, which saves it a hop. */
export const NEWS_RECEIVERS = 12;
export const NEWS_BYTES_MAX = 2048;

/** A newcomer's peer list names all of a small network. Later lists only keep its knowledge fresh. */
export const PEER_LIST = { first: 32, later: 8 } as const;
/** How often a random connected peer is asked for a list. */
export const PEER_LIST_EVERY_MS = { small: 20_000, crowd: 60_000 } as const;

/** The relays that a node names if it cannot be dialled. */
export const RELAYS_WANTED = 2;
/** A relayed node has about a dozen peers, and a sage may be the only relay of all its nodes. */
export const CIRCUITS_MAX = { sage: CONNECTIONS_WANTED * SAGE_CONNECTIONS_MAX, other: 512 } as const;
