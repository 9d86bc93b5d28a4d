/**
 * Several contests can share one port, and this decides which of them a connection can reach. Suppose that a public
 * round has the router forward the port, while an exam on the same port is meant for the room only. The forwarded port
 * leads to both, but a connection that came through it must find only the round.
 */
import { isIP } from "node:net";
import { isOnOwnSubnet, scopeOf } from "./addresses.ts";

/**
 * `forwarded`: the contest has asked the router for the port, or has named its public address or its proxy.
 * `room`: it is for this network. `unstated`: its owner may have forwarded the port by hand, as on a cloud machine.
 */
export type PortReach = "forwarded" | "room" | "unstated";

/**
 * Where a connection comes from. `room` is this network, `direct` is from outside to a public address of the machine
 * itself, and `forwarded` is through a router or a proxy.
 */
export type Origin = "room" | "direct" | "forwarded";

interface Ends {
  readonly remoteAddress?: string | undefined;
  readonly localAddress?: string | undefined;
}

export function originOf({ remoteAddress, localAddress }: Ends, isNeighbour = isOnOwnSubnet): Origin {
  // A socket that has closed has no addresses.
  if (remoteAddress === undefined || localAddress === undefined) return "forwarded";
  const [peer, local] = [bareAddress(remoteAddress), bareAddress(localAddress)];
  if (scopeOf(peer) !== "public") return "room";
  // With IPv6, the machines in a room have public addresses. With IPv4, the neighbours may be other people's servers.
  if (isIP(peer) === 6 && isNeighbour(peer)) return "room";
  return scopeOf(local) === "public" ? "direct" : "forwarded";
}

/** Without the zone, and without the prefix of an IPv4 address on an IPv6 socket. */
export function bareAddress(address: string): string {
  return address.replace(/^::ffff:|%.*$/g, "");
}

/** The contests that a connection can reach. To that connection, the port has no others. */
export function reachedFrom<Contest extends { readonly reach?: () => PortReach }>(
  origin: Origin,
  contests: readonly Contest[],
): readonly Contest[] {
  if (origin !== "forwarded") return contests;
  // If no contest has asked for the forwarding, it was set up by hand, for any contest that is not only for the room.
  const owners = contests.filter(({ reach }) => reach?.() === "forwarded");
  return owners.length > 0 ? owners : contests.filter(({ reach }) => reach?.() !== "room");
}
