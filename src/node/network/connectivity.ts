/** How a node is connected, and why it cannot reach a peer, in words that name the cause and the remedy. */
import { isIP } from "node:net";
import { counted, type NodeId } from "../../../protocol/model/index.ts";
import { isCrowd } from "../../../sessions/peering/index.ts";
import type { KnownPeer } from "./address-book.ts";
import { endpointOf, hostAndPort, type Interface, isOnOwnSubnet, ownInterfaces, scopeOf } from "./addresses.ts";
import type { DialFailure } from "./dialer.ts";
import type { PunchObstacle } from "./hole-punching.ts";
import type { PortMapping } from "./port-mapping/index.ts";
import { localNetworkAdvice } from "../../../system/platform/index.ts";

export interface Connectivity {
  /** The multiaddrs that this node announces. */
  readonly addresses: readonly string[];
  /** Whether a node on the internet has dialled this one. */
  readonly reachable: boolean;
  readonly directPeers: number;
  readonly relayedPeers: number;
  /** The relays that this node announces. */
  readonly relays: readonly NodeId[];
  /** Nodes whose only direct connection is to this one. They are cut off if it stops. */
  readonly dependents: readonly NodeId[];
  /** What this node has relayed for others since it started. */
  readonly relayedBytes: number;
  /** Why relayed peers stay relayed, if the cause is on this side. */
  readonly punchObstacle: PunchObstacle | "isolation" | null;
  /** Null unless the router was asked to forward the port. */
  readonly portMapping: PortMapping | null;
  /** Why machines are out of reach, if the network is the cause. */
  readonly trouble: string | null;
}

type Peer = Pick<KnownPeer, "id" | "keep" | "lastRelay" | "failures" | "dialFailures" | "isFull">;

const RELAY_GONE = "the relay is gone";
const FULL = "this machine is full";
const ISOLATION_REMEDY =
  "use a cable or a phone's hotspot, or run the sage on a machine outside this network, such as a cloud VM";

export function troubleOf(
  peers: readonly Peer[],
  isConnected: (peer: NodeId) => boolean,
  isIsolated: (peer: NodeId) => boolean,
): string | null {
  const hasSage = peers.some(({ id, keep }) => keep && isConnected(id));
  // In a crowd, idle circuits and their relays' connections close all the time, and a sage can replace any relay.
  const missed = isCrowd(peers.length) ? peers.filter(({ failures }) => !hasSage && failures > 0) : peers;
  const lost = missed.filter(({ id, lastRelay }) => !isConnected(id) && lastRelay !== null && !isConnected(lastRelay));
  const isAlone = !peers.some(({ id }) => isConnected(id));
  if (isAlone && peers.some(({ keep, isFull, dialFailures }) => keep && isFull && dialFailures.length === 0))
    return "the organizer's machine is full, and no other node can be reached; this machine keeps trying, and the organizer has been told";
  if (lost.length > 0) {
    const relay = peers.some(({ id, keep }) => keep && id === lost[0]?.lastRelay) ? "the sage" : "another node";
    const cause = lost.some(({ id }) => isIsolated(id))
      ? "this network isolates its clients from each other"
      : "there is no direct path";
    return (
      `${RELAY_GONE}: ${relay} connected this machine to ${counted(lost.length, "other")}, and ${cause}; ` +
      (isAlone ? "check this machine's own connection first, and otherwise " : "") +
      "start the relay again, or connect to a node that has a public address with `dikast peers --connect ADDRESS`"
    );
  }
  if (!isAlone) return null;
  const failures = peers.filter(({ keep }) => keep).flatMap(({ dialFailures }) => dialFailures);
  return failures.length === 0 ? null : whySageIsUnreachable(failures);
}

export function troubleOfFullSage(places: number): string {
  return (
    `${FULL}: it keeps ${counted(places, "connection")}, and turns away further nodes that need it as their relay; ` +
    "add a standby with a public address, or ask some contestants to join with --internet"
  );
}

/** A node that has been in the running contest has reached its sage before, so that machine may have been lost. */
export function troubleInContest(trouble: string | null, isSage: boolean): string | null {
  if (trouble === null || subjectOf(trouble) !== "sage") return trouble;
  if (isSage) return "the organizers' other machines do not answer, and no other node is connected";
  const [cause, ...remedies] = trouble.split("; ");
  return [cause, "if another machine has taken over, run `dikast peers --connect ADDRESS`", ...remedies].join("; ");
}

/** The only sage keeps dialling the machines that it has replaced, but it does not expect them to answer. */
export function troubleOfOnlySage(trouble: string | null): string | null {
  return trouble !== null && subjectOf(trouble) === "relay" ? trouble : null;
}

/** `Connectivity.trouble` was released as a sentence, so this tells from its first words what it is about. */
function subjectOf(trouble: string): "sage" | "relay" | "other" {
  if (trouble.startsWith("the sage")) return "sage";
  return trouble.startsWith(RELAY_GONE) || trouble.startsWith(FULL) ? "relay" : "other";
}

/** The most likely cause, from how each address of the sages has failed. */
export function whySageIsUnreachable(
  all: readonly DialFailure[],
  interfaces: readonly Interface[] = ownInterfaces(),
  platform: NodeJS.Platform = process.platform,
): string {
  const described = all.flatMap((failure) => {
    const endpoint = endpointOf(failure.address);
    return endpoint === undefined ? [] : [{ ...failure, ...endpoint, scope: scopeOf(endpoint.host) }];
  });
  const isHere = ({ host, scope }: (typeof described)[number]): boolean =>
    scope === "local" || interfaces.some(({ address }) => address === host);
  const outside = described.filter(({ scope }) => scope === "public");
  const elsewhere = described.filter((failure) => !isHere(failure));
  const failures = outside.length > 0 ? outside : elsewhere.length > 0 ? elsewhere : described;
  const failure = failures.toSorted((a, b) => ORDER.indexOf(a.reason) - ORDER.indexOf(b.reason))[0];
  if (failure === undefined) return "the sage cannot be reached";
  if (interfaces.every(({ address }) => scopeOf(address) === "local") && !isHere(failure))
    return "this machine is not connected to any network";
  const at = hostAndPort(failure);
  const elsewhereHint = "if the sage is on another network, the organizer must start it with --internet or --announce";
  switch (failure.reason) {
    case "other":
      return `cannot connect to the sage at ${at}: ${failure.message.slice(0, 200)}`;
    case "other-node":
    case "refused":
      return `the sage is not running at ${at}; ${failure.scope === "public" ? "if it has moved, ask for a new invite" : elsewhereHint}`;
    case "unknown-name":
      return `the sage's name ${failure.host} cannot be resolved; check the network and its DNS, or set HTTPS_PROXY`;
    case "no-route":
    case "silent":
      break;
  }
  // A private name resolves only on its own network.
  const isResolvedName = isIP(failure.host) === 0;
  if (failure.scope !== "public" && (isResolvedName || isOnOwnSubnet(failure.host, interfaces))) {
    const advice = failure.reason === "no-route" ? localNetworkAdvice(platform) : undefined;
    if (advice !== undefined) return `there is no route to the sage's machine (${at}). If it is running, ${advice}`;
    return (
      `the sage's machine (${at}) does not answer. If it is running on this network, either its firewall blocks the ` +
      `port or the network isolates its clients, as campus and hotel Wi-Fi do: ${ISOLATION_REMEDY}. I${elsewhereHint.slice(1)}`
    );
  }
  if (failure.scope !== "public") {
    return (
      `the invite holds only private addresses (${at}), and this machine is on another network; ` +
      "the organizer must start the sage with --internet or --announce and send the new invite"
    );
  }
  if (failure.reason === "no-route" && failure.host.includes(":"))
    return `the sage has only an IPv6 address (${at}), and this machine has no IPv6`;
  const remedy = failures.some(({ transport }) => transport === "websocket")
    ? "if this network has a web proxy, set HTTPS_PROXY"
    : "if this network allows only web traffic, the organizer must start the sage with --websocket 443";
  return `the sage at ${at} does not answer: it is switched off, or a firewall blocks the port; ${remedy}`;
}

/** An answer says more than silence. */
const ORDER: readonly DialFailure["reason"][] = [
  "other",
  "other-node",
  "refused",
  "silent",
  "unknown-name",
  "no-route",
];
