/** How often a node dials, pings and announces. */

/** The maximum number of concurrent dials. */
export const DIALS_MAX = 16;
/** On busy machines a handshake takes seconds, and abandoning it only adds work. */
export const DIAL_TIMEOUT_MS = 10_000;
/** The interval between dials that are not urgent, so that a starting node first reaches the peers that it needs. */
export const DIAL_INTERVAL_MS = 1_500;
/** How long a node in a crowd waits for a member of its next cluster to dial, so that they open one connection. */
export const CALLER_WAIT_MS = 1_000;
/** The first redial is quick, in case the process has restarted. Later ones back off, but never stop. */
export const REDIAL_FIRST_MS = 250;
export const REDIAL_MAX_MS = 30_000;
/** A node with this many other connections waits before it redials a sage, unless it has a message for it. */
export const CONNECTIONS_ENOUGH = 4;
export const SAGE_REDIAL_MS = 60_000;
/** How long the direct addresses are tried alone. A peer that names relays has found out that it cannot be dialled. */
export const RELAY_AFTER_MS = { named: 200, unnamed: 1_500 };
/** By then a circuit has given way to a punched hole or to another relay, if it ever will. */
export const INTRODUCTION_MS = 10_000;

/** How often the peer manager checks its peers. */
export const PEER_CHECK_MS = 250;
/** How often it looks for connections to close. */
export const CONNECTION_REVIEW_MS = { usual: 5_000, shortOfRoom: PEER_CHECK_MS };

/** How often the round trip of a connection is measured for the list of peers. */
export const PING_EVERY_MS = 60_000;
/** On a local network a path rarely changes, and a hall of busy machines must not redial each other. */
export const PING_DEADLINES = {
  local: { quietMs: 15_000, silentMs: 10_000, deadMs: 45_000 },
  internet: { quietMs: 4_000, silentMs: 2_500, deadMs: 20_000 },
};

/** Each second, gossipsub names its recent messages to this many peers outside its mesh. */
export const ANNOUNCED_TO = 3;
