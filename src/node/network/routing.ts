/** Connects to a peer: at its own addresses if they work, and otherwise through a relay. */
import type { Connection } from "@libp2p/interface";
import { delay } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS, PeerError } from "../../../system/errors/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { DIAL_TIMEOUT_MS, RELAY_AFTER_MS } from "../../../sessions/peering/index.ts";
import { type AddressBook, type KnownPeer, positionOf } from "./address-book.ts";
import { relayIn } from "./addresses.ts";
import { type DialFailure, type DialOptions, directSteps, race } from "./dialer.ts";
import type { Libp2pHost } from "./host.ts";
import { bestConnection, directConnection, isSilent, routeOf } from "./paths.ts";
import type { Neighbour } from "./reach.ts";
import type { Relays } from "./relays.ts";
import { shuffled } from "./shuffled.ts";

/** Neighbours that are asked for a peer in one attempt, apart from the relays that it names. */
const NEIGHBOURS_ASKED = 3;
/** Relays come and go while a dial waits for addresses that never answer. */
const RETRY_PAUSES_MS = [0, 1_000, 2_000, 3_000];
const SILENT_RELAYS_MAX = 4;

export interface RoutingOptions {
  readonly host: Libp2pHost;
  /** Undefined if this node must not use relays. */
  readonly relays: Relays | undefined;
  readonly neighbours: () => readonly Neighbour[];
  /** Dials a relay that a peer names, whose address may be empty. Never rejects. */
  readonly dialRelay: (relay: NodeId, address: string) => Promise<void>;
  readonly book: AddressBook;
}

/** Resolves to false if the peer was not reached; `peer.dialFailures` then says why. */
export async function connectTo(peer: KnownPeer, options: RoutingOptions): Promise<boolean> {
  const { host, relays } = options;
  const earlier = bestConnection(host, peer.id);
  const route = earlier !== undefined && isSilent(earlier) ? routeOf(earlier) : undefined;
  if (route?.type === "relayed") noteSilent(peer, route.relay);
  const failures: DialFailure[] = [];
  let isConnected = false;
  const steps = directSteps(host, peer.id, peer.addresses, (failure) => {
    // Another address has won the race, so this failure would only mislead later.
    if (isConnected) return;
    failures.push(failure);
    peer.dialFailures = [...peer.dialFailures.filter(({ address }) => address !== failure.address), failure].filter(
      ({ address }) => peer.addresses.includes(address),
    );
  });
  const directCount = steps.length;
  const namesRelays = peer.addresses.some((address) => relayIn(address) !== undefined);
  if (relays !== undefined) {
    // A peer whose addresses all refuse at once has probably stopped, and one attempt is enough to find out.
    const keepsTrying = (): boolean => namesRelays || failures.length < directCount;
    steps.push({
      afterMs: RELAY_AFTER_MS[namesRelays ? "named" : "unnamed"],
      dial: async (dial) => await throughRelay(peer, relays, options, dial, keepsTrying),
    });
  }
  isConnected = (await race(host, steps, DIAL_TIMEOUT_MS)) !== undefined;
  if (isConnected) peer.dialFailures = [];
  return isConnected;
}

/** A relay can accept a circuit and then carry nothing, so the others come first from now on. */
function noteSilent(peer: KnownPeer, relay: NodeId): void {
  peer.silentRelays = [...peer.silentRelays.filter((id) => id !== relay), relay].slice(-SILENT_RELAYS_MAX);
}

/**
 * A circuit may open through a sage, because both ends are connected to it. If it lasts, this opens another one
 * through a reachable contestant that the peer names, and resolves to whether that has worked.
 */
export async function leaveSage(peer: NodeId, connection: Connection, options: RoutingOptions): Promise<boolean> {
  const { host, relays, book } = options;
  const route = routeOf(connection);
  if (relays === undefined || route.type !== "relayed" || book.get(route.relay)?.keep !== true) return false;
  const relay = await meetRelayOf(peer, options);
  if (relay === undefined) return false;
  const step = { afterMs: 0, dial: async (dial: DialOptions) => await relays.dial(relay, peer, dial) };
  return (await race(host, [step], DIAL_TIMEOUT_MS)) !== undefined;
}

/** Connects to the contestant that should relay for this pair, if there is one and it answers soon. */
async function meetRelayOf(peer: NodeId, { host, book, dialRelay }: RoutingOptions): Promise<NodeId | undefined> {
  const { addresses = [], silentRelays = [] } = book.get(peer) ?? {};
  const named = addresses.flatMap((address) => relayIn(address) ?? []).filter(({ id }) => !silentRelays.includes(id));
  // Each of a node's relays gets its share, so a single reachable contestant does not inherit everything.
  const relay = named[(positionOf(peer) + positionOf(host.peerId.toString() as NodeId)) % named.length];
  if (relay === undefined || relay.address === "" || book.get(relay.id)?.keep === true) return undefined;
  await Promise.race([dialRelay(relay.id, relay.address), delay(RELAY_AFTER_MS.unnamed, undefined, { ref: false })]);
  return directConnection(host, relay.id) === undefined ? undefined : relay.id;
}

async function throughRelay(
  peer: KnownPeer,
  relays: Relays,
  options: RoutingOptions,
  dial: DialOptions,
  keepsTrying: () => boolean,
): Promise<Connection> {
  // At each session's start, a crowd's introductions alone would fill a sage's line.
  const shared = options.book.isCrowd ? await meetRelayOf(peer.id, options) : undefined;
  for (const pauseMs of RETRY_PAUSES_MS) {
    if (pauseMs > 0 && !keepsTrying()) break;
    if (pauseMs > 0) await delay(pauseMs, undefined, { signal: dial.signal, ref: false });
    // A sage can usually introduce the peer, which saves further handshakes.
    if (!options.neighbours().some(({ isSage, canRelay }) => isSage && canRelay)) dialRelaysOf(peer, options);
    const able = [...new Set([shared ?? [], ...candidates(peer, options)].flat())];
    for (const relay of able.sort((a, b) => peer.silentRelays.indexOf(a) - peer.silentRelays.indexOf(b))) {
      dial.signal.throwIfAborted();
      // The peer may have connected to this node in the meantime.
      const existing = bestConnection(options.host, peer.id);
      if (existing !== undefined && !isSilent(existing)) return existing;
      const connection = await relays
        .dial(relay, peer.id, dial)
        .catch(logRoutine(NETWORK_ERRORS, "dial through a relay"));
      if (connection !== undefined) return connection;
      if (dial.signal.aborted && directConnection(options.host, peer.id) === undefined) noteSilent(peer, relay);
    }
    dialRelaysOf(peer, options);
  }
  throw new PeerError("no relay reaches the peer");
}

function dialRelaysOf({ addresses }: KnownPeer, { dialRelay }: RoutingOptions): void {
  for (const { id, address } of addresses.flatMap((each) => relayIn(each) ?? [])) void dialRelay(id, address);
}

/** The relays that the peer names, then the best of this node's neighbours, then some others at random. */
function candidates(peer: KnownPeer, { neighbours }: RoutingOptions): ReadonlySet<NodeId> {
  const able = neighbours().flatMap(({ id, canRelay }) => (canRelay && id !== peer.id ? [id] : []));
  const named = peer.addresses.flatMap((address) => relayIn(address) ?? []);
  const others = able.filter((id) => !named.some((relay) => relay.id === id));
  const chosen = others.splice(0, 1);
  while (chosen.length < NEIGHBOURS_ASKED && others.length > 0)
    chosen.push(...others.splice(Math.floor(Math.random() * others.length), 1));
  return new Set([
    ...shuffled(named)
      .map(({ id }) => id)
      .filter((id) => able.includes(id)),
    ...chosen,
  ]);
}
