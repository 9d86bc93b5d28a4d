/** The checks that say how this node is connected, and what to do if others cannot reach it. */
import { counted } from "../../../protocol/model/index.ts";
import { endpointOf, hostAndPort, type Interface, isPublic, ownInterfaces, scopeOf } from "../network/addresses.ts";
import type { Connectivity } from "../network/index.ts";
import { type Check, check } from "./checks.ts";

const OBSTACLES = {
  library: ["hole punching is not available", "see the check named transports"],
  "no-stun": [
    "no STUN server answers over UDP",
    "allow outgoing UDP here, and open the sage's port for UDP as well as TCP",
  ],
  "symmetric-nat": [
    "this router takes a new port for every destination (symmetric NAT)",
    "forward a port to this machine, or start with --internet to ask the router",
  ],
  isolation: ["this network isolates its clients", "use a cable or a phone's hotspot"],
} as const;

/** Counts direct and relayed peers. `sages` is the number of connected sages. */
export function pathsCheck(network: Connectivity, sages: number): Check {
  const { directPeers, relayedPeers, dependents, trouble, punchObstacle } = network;
  if (directPeers + relayedPeers === 0) {
    const fix = trouble ?? "check the network, and that no firewall or VPN blocks this program";
    return check("network", "wait", "not connected to any other node", fix);
  }
  const text = [
    `connected to ${counted(directPeers + relayedPeers, "peer")} (${directPeers} direct, ${relayedPeers} relayed)`,
    `, ${sages === 0 ? "no sage" : counted(sages, "sage")} among them`,
    dependents.length === 0 ? "" : `; ${dependentsText(dependents.length)}`,
  ].join("");
  if (trouble !== null) return check("network", "warn", text, trouble);
  if (relayedPeers === 0 || punchObstacle === null) return check("network", "ok", text);
  return check("network", "warn", `${text}; ${OBSTACLES[punchObstacle][0]}`, OBSTACLES[punchObstacle][1]);
}

function dependentsText(count: number): string {
  return `${counted(count, "node depends", "nodes depend")} on this machine`;
}

/** Whether the addresses in a sage's invite work from other networks. `isWanted` is the setting `internet`. */
export function inviteCheck(
  addresses: readonly string[],
  network: Connectivity,
  isWanted: boolean,
  interfaces: readonly Interface[] = ownInterfaces(),
): Check {
  const { portMapping: mapping, reachable } = network;
  // Some VPNs give their adapters addresses that look public.
  const outside = addresses
    .filter(isPublic)
    .flatMap((address) => endpointOf(address) ?? [])
    .filter(
      ({ host }) => reachable || !interfaces.some(({ address, isVirtual }) => isVirtual === true && address === host),
    );
  if (mapping?.state === "open") {
    const text = `the router forwards ${hostAndPort(mapping)} to this machine (${mapping.by})`;
    if (mapping.websocketPort !== null) return check("reachable", "ok", text);
    const fix = "forward that port in the router by hand, and restart with --websocket-url ws://PUBLIC_IP:PORT";
    return check("reachable", "warn", `${text}, but not the port for WebSocket`, fix);
  }
  const ipv4 = outside.find(({ host }) => !host.includes(":"));
  if (ipv4 !== undefined) {
    const proof = reachable ? "a node on the internet has reached it" : "no node has confirmed it yet";
    return check("reachable", "ok", `the invite holds the public address ${hostAndPort(ipv4)}; ${proof}`);
  }
  const own = addresses.map(endpointOf).find((each) => each?.transport === "tcp" && scopeOf(each.host) !== "local");
  if (own === undefined) return check("reachable", "ok", "the invite works only on this machine");
  const text =
    outside.length > 0
      ? "the invite holds no public IPv4 address, so it works only on this network and over IPv6"
      : "the invite holds only private addresses, so it works only on this network";
  const manual = `open TCP and UDP port ${own.port} in the router or the cloud's firewall, and restart with --announce PUBLIC_IP:${own.port}`;
  if (!isWanted)
    return check("reachable", "warn", text, `if participants are elsewhere, restart with --internet; or ${manual}`);
  if (mapping?.state === "double-nat") {
    const cause =
      mapping.host === ""
        ? "the router has no public address itself, so it is behind another router or offline"
        : `the router itself has a private address (${mapping.host})`;
    return check(
      "reachable",
      "fail",
      `${text}: ${cause}`,
      "run the sage on a machine with a public address, such as a cloud VM",
    );
  }
  const cause =
    mapping?.state === "refused" ? `the router refused (${mapping.reason})` : "no router answered UPnP or NAT-PMP";
  return check("reachable", "fail", `${text}: ${cause}`, manual);
}

/** Loads the native library, so it is for `doctor` and not for every start. */
export async function transportsCheck(): Promise<Check> {
  const rtc = await (await import("../network/data-channel.ts")).loadRtc();
  if (!(rtc instanceof Error)) return check("transports", "ok", "TCP, WebSocket and hole punching are available");
  return check(
    "transports",
    "warn",
    `hole punching is not available, so machines behind routers are reached through relays (${rtc.reason})`,
    rtc.advice,
  );
}
