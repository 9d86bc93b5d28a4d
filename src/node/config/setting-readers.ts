/**
 * Reads the text of a node's setting. Each function returns undefined if the text is invalid.
 *
 * A multiaddr is libp2p's form of an address, such as `/ip4/192.0.2.7/tcp/9000`.
 */
import { isIP } from "node:net";
import { hostAddress, websocketAddress } from "../network/addresses.ts";
import { isNodeAddress } from "./node-address.ts";

export interface HostAndPort {
  readonly host: string;
  readonly port: number;
}

export interface ToolsAddress {
  /** An IP address. */
  readonly address: string;
  /** 0 takes any free port. */
  readonly port: number;
}

export interface GuestsAddress {
  /** An IP address; null means all addresses of this machine. */
  readonly address: string | null;
  /** 0 takes any free port. Null takes the last one used, or else {@link GUESTS_PORT}, or else any free one. */
  readonly port: number | null;
}

export const splitList = (text: string): readonly string[] =>
  text
    .split(",")
    .map((entry) => entry.trim())
    .filter((entry) => entry !== "");

const multiaddrs = (text: string): readonly string[] | undefined => {
  // A node without addresses dials others, and is reached through relays.
  if (text.trim() === "none") return [];
  const addresses = splitList(text);
  return addresses.every(isNodeAddress) ? addresses : undefined;
};

/** A bare port means all of this machine's addresses. */
export const listenAt = (text: string): readonly string[] | undefined =>
  isPort(text.trim()) ? [`/ip4/0.0.0.0/tcp/${Number(text)}`] : multiaddrs(text);

export const oneOf =
  <const L extends readonly string[]>(choices: L) =>
  (text: string): L[number] | undefined =>
    choices.includes(text) ? text : undefined;

/** Reads `example.org:9000`, `192.0.2.7:9000` or `[2001:db8::7]:9000`. */
function hostAndPort(text: string): HostAndPort | undefined {
  const [, name, ipv6 = "", port = ""] = /^(?:([a-z\d][a-z\d.-]*)|\[(.+)\]):(\d+)$/i.exec(text) ?? [];
  const isHost = name === undefined ? isIP(ipv6) === 6 : isIP(name) === 4 || /[a-z]/i.test(name);
  return isHost && isPort(port) ? { host: name ?? ipv6, port: Number(port) } : undefined;
}

/** Reads a list of multiaddrs, in which `HOST:PORT` may stand for one. */
export function announced(text: string): readonly string[] | undefined {
  const addresses = splitList(text).map((entry) => {
    const endpoint = hostAndPort(entry);
    return endpoint === undefined || endpoint.port === 0 ? entry : `${hostAddress(endpoint.host)}/tcp/${endpoint.port}`;
  });
  return multiaddrs(addresses.join());
}

/** Reads `off`, a port, or an IP address with a port. A name is refused, because the node listens there. */
export function websocketPlace(text: string): HostAndPort | "off" | undefined {
  if (text === "off") return "off";
  const endpoint = isPort(text) ? { host: "0.0.0.0", port: Number(text) } : hostAndPort(text);
  return endpoint !== undefined && isIP(endpoint.host) !== 0 ? endpoint : undefined;
}

export function websocketUrl(text: string): string | undefined {
  const address = text === "" ? "" : websocketAddress(text);
  return address && !isNodeAddress(address) ? undefined : address;
}

export function stunServers(text: string): readonly HostAndPort[] | undefined {
  const servers = splitList(text).map((entry) => hostAndPort(entry.replace(/^stun:/, "")));
  return servers.every((server) => server !== undefined && server.port > 0) ? (servers as HostAndPort[]) : undefined;
}

export function megabits(text: string): number | undefined {
  if (text === "none") return Number.POSITIVE_INFINITY;
  return /^\d{1,6}(\.\d{1,3})?$/.test(text) ? Number(text) : undefined;
}

export function isPort(text: string): boolean {
  return /^\d{1,5}$/.test(text) && Number(text) <= 65_535;
}

/** Returns undefined if the text is neither a port nor `off`. */
export function webPort(text: string): number | "off" | undefined {
  if (text === "off") return "off";
  return isPort(text) ? Number(text) : undefined;
}

/** The port of the HTTP API if the setting is just `on`. */
export const TOOLS_PORT = 9080;

/** Reads where the HTTP API for other tools listens. A bare port means loopback. */
export function toolsAddress(text: string): ToolsAddress | "off" | undefined {
  if (text === "off") return "off";
  if (text === "on") return { address: "127.0.0.1", port: TOOLS_PORT };
  const [, address = "127.0.0.1", port = ""] = /^(?:(.+):)?(\d{1,5})$/.exec(text) ?? [];
  const bare = address.replace(/^\[(.+)\]$/, "$1");
  return isPort(port) && isIP(bare) !== 0 ? { address: bare, port: Number(port) } : undefined;
}

/** Short to type on a phone. */
export const GUESTS_PORT = 8080;

export function guestsPlace(text: string): GuestsAddress | "off" | undefined {
  if (text === "on") return { address: null, port: null };
  // A URL cannot contain an IPv6 address's zone, as in `fe80::1%eth0`.
  const place = text.includes("%") ? undefined : toolsAddress(text);
  if (place === undefined || place === "off") return place;
  // Guests come from other machines, so a bare port means all addresses, and not loopback as it does for tools.
  return isPort(text) ? { address: null, port: place.port } : place;
}
