/** How far each contest on a shared port reaches. A forwarded port leads to them all, but opens only its own. */
import { isIP } from "node:net";
import { isOnOwnSubnet, scopeOf } from "./addresses.ts";

/**
 * `forwarded`: the contest has asked the router for the port, or has named its public address or its proxy.
 * `room`: it is for this network. `unstated`: its owner may have forwarded the port by hand, as on a cloud machine.
 */
export type PortReach = "forwarded" | "room" | "unstated";

/** `direct` is from outside to a public address of the machine itself. `forwarded` is by a router or a proxy. */
export type Origin = "room" | "direct" | "forwarded";

interface Ends {
  readonly remoteAddress?: string | undefined;
  readonly localAddress?: string | undefined;
}

export function originOf({ remoteAddress, localAddress }: Ends, isNeighbour = isOnOwnSubnet): Origin {
  // A socket that has closed has no addresses.
  if (remoteAddress === undefined || localAddress === undefined) return "forwarded";
  const [peer, own] = [bareAddress(remoteAddress), bareAddress(localAddress)];
  if (scopeOf(peer) !== "public") return "room";
  // With IPv6, the machines in a room have public addresses. With IPv4, the neighbours may be other people's servers.
  if (isIP(peer) === 6 && isNeighbour(peer)) return "room";
  return scopeOf(own) === "public" ? "direct" : "forwarded";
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
  const owners = contests.filter(({ reach }) => reach?.() === "forwarded");
  return owners.length > 0 ? owners : contests.filter(({ reach }) => reach?.() !== "room");
}
