/** What the network layer of one running node knows. A restart begins with a new one. */
import type { Role } from "../../../sessions/peering/index.ts";
import type { Host } from "../host.ts";

/** A node is `open` if it can be dialled. Two nodes that are not can connect directly only if both are `punching`. */
export type Reach = "open" | "punching" | "relayed";

export interface PeeringOptions {
  /** The nodes that everyone knows from the invite. */
  readonly sages: readonly number[];
  /** By node index. The default is `open`. */
  readonly reach?: readonly Reach[] | undefined;
  /** As the node's setting of that name. */
  readonly connectionsMax?: number | undefined;
  /** Everyone is on one local network, where connections are pinged less often. */
  readonly isLocal?: boolean | undefined;
  readonly roleOf: (host: Host) => Role;
}

/** One side's view of a connection. */
export interface End {
  readonly connection: Connection;
  readonly remote: Peer;
  heardMs: number;
  nextPingMs: number;
  /** When its unanswered ping was sent. */
  askedMs: number | undefined;
}

export interface Connection {
  readonly dialler: Peer;
  readonly listener: Peer;
  readonly sinceMs: number;
  usedMs: number;
  relay: Peer | undefined;
  /** The path that it takes as soon as nothing is under way, so that its packets stay in order. */
  better: { readonly relay: Peer | undefined } | undefined;
  underWay: number;
  isOpen: boolean;
}

export class Peer {
  readonly host: Host;
  readonly index: number;
  readonly isSage: boolean;
  readonly reach: Reach;
  isAlive = true;
  places = 0;
  /** Its connections, by the index of the other node. */
  readonly ends = new Map<number, End>();
  /** The nodes whose addresses it has. */
  readonly known = new Set<number>();
  readonly mesh = new Set<Peer>();
  /** The relays that it names. */
  relays: readonly Peer[] = [];
  /** The connections of others that pass through it. */
  readonly circuits = new Set<Connection>();

  constructor(host: Host, { sages, reach }: PeeringOptions) {
    this.host = host;
    this.index = host.index;
    this.isSage = sages.includes(host.index);
    this.reach = reach?.[host.index] ?? "open";
    for (const sage of sages) this.learn(sage);
  }

  learn(node: number): void {
    if (node !== this.index) this.known.add(node);
  }

  neighbours(): readonly Peer[] {
    return [...this.ends.values()].map(({ remote }) => remote);
  }

  /** The nodes at both ends of its circuits. */
  clients(openedByMs = Number.POSITIVE_INFINITY): ReadonlySet<Peer> {
    const circuits = [...this.circuits].filter(({ sinceMs }) => sinceMs <= openedByMs);
    return new Set(circuits.flatMap(({ dialler, listener }) => [dialler, listener]));
  }

  dependsOn(relay: Peer): boolean {
    return this.relays.length === 1 && this.relays[0] === relay;
  }

  relayTo(other: Peer): Peer | undefined {
    return this.ends.get(other.index)?.connection.relay;
  }

  hasDialled(other: Peer): boolean {
    return this.ends.get(other.index)?.connection.dialler === this;
  }

  isDirectlyConnected(other: Peer): boolean {
    return this.ends.has(other.index) && this.relayTo(other) === undefined;
  }
}

/** A table of one part's own state for each running node. */
export function perPeer<State>(create: () => State): (peer: Peer) => State {
  const states = new WeakMap<Peer, State>();
  return (peer) => {
    if (!states.has(peer)) states.set(peer, create());
    return states.get(peer) as State;
  };
}
