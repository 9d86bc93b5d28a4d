/** Parses and classifies the multiaddrs that nodes announce. Small commands load this file, so it avoids libp2p. */
import { BlockList, isIP } from "node:net";
import { networkInterfaces } from "node:os";
import { monotonicTime } from "../../../system/clock/index.ts";
import { type NodeId, parseNodeId } from "../../../protocol/model/index.ts";
import { isVirtualAdapter, temporaryAddresses } from "../../../system/platform/index.ts";

export interface Endpoint {
  /** An IP address or a DNS name. */
  readonly host: string;
  readonly port: number;
  readonly transport: "tcp" | "websocket" | "webrtc";
}

/** `local` is this machine; a DNS name counts as `public` if it could exist on the internet. */
export type Scope = "local" | "private" | "public";

export interface Interface {
  readonly address: string;
  /** The length of the subnet's prefix in bits. */
  readonly prefix: number;
  /** It belongs to a VPN, a container or a virtual machine. */
  readonly isVirtual?: boolean;
  readonly isLoopback?: boolean;
}

const ENDPOINT = /^\/(?:ip4|ip6|dns|dns4|dns6)\/([^/]+)\/(tcp|udp)\/(\d{1,5})(\/.*)?$/;
const WEBSOCKET = /^\/(?:wss?|tls\/ws)(?:\/|$)/;

/** Returns undefined for an address through a relay, and for one that no transport can dial. */
export function endpointOf(address: string): Endpoint | undefined {
  const [, host, protocol, port, rest = ""] = ENDPOINT.exec(withoutPeer(address)) ?? [];
  if (host === undefined || isRelayed(address) || Number(port) > 65_535) return undefined;
  if (protocol === "udp") return rest === "/webrtc" ? { host, port: Number(port), transport: "webrtc" } : undefined;
  if (WEBSOCKET.test(rest)) return { host, port: Number(port), transport: "websocket" };
  return rest === "" ? { host, port: Number(port), transport: "tcp" } : undefined;
}

/** `/ip4/192.0.2.7`, `/ip6/2001:db8::7` or `/dns/example.org`. */
export function hostAddress(host: string): string {
  return `/${{ 0: "dns", 4: "ip4", 6: "ip6" }[isIP(host)]}/${host}`;
}

/** `192.0.2.7:9000`, as people write it. */
export function hostAndPort({ host, port }: Pick<Endpoint, "host" | "port">): string {
  return `${host.includes(":") ? `[${host}]` : host}:${port}`;
}

export function withoutPeer(address: string): string {
  return address.replace(/\/p2p\/[^/]+$/, "");
}

export function isRelayed(address: string): boolean {
  return address.includes("/p2p-circuit");
}

/** The relay in `[address]/p2p/<relay>/p2p-circuit`. Its address is empty if the relay has none that can be dialled. */
export function relayIn(address: string): { readonly id: NodeId; readonly address: string } | undefined {
  const [, before = "", text = ""] = /^(.*)\/p2p\/([^/]+)\/p2p-circuit/.exec(address) ?? [];
  const id = parseNodeId(text);
  return id === undefined ? undefined : { id, address: before };
}

function subnets(list: readonly Interface[]): BlockList {
  const blocks = new BlockList();
  for (const { address, prefix } of list) blocks.addSubnet(address, prefix, familyOf(address));
  return blocks;
}

function familyOf(ip: string): "ipv4" | "ipv6" {
  return ip.includes(":") ? "ipv6" : "ipv4";
}

function cidrs(...list: readonly string[]): BlockList {
  return subnets(list.map((cidr) => ({ address: cidr.split("/")[0] ?? "", prefix: Number(cidr.split("/")[1]) })));
}

const LOOPBACK = cidrs("127.0.0.0/8", "::1/128");
/**
 * RFC 1918, carrier-grade NAT (RFC 6598), link-local and unique local addresses, and the reserved ranges that VPNs and
 * providers use: for benchmarks (RFC 2544), for DS-Lite and 464XLAT (RFC 7335), and for the future.
 */
const PRIVATE = cidrs(
  "10.0.0.0/8",
  "172.16.0.0/12",
  "192.168.0.0/16",
  "100.64.0.0/10",
  "169.254.0.0/16",
  "198.18.0.0/15",
  "192.0.0.0/24",
  "240.0.0.0/4",
  "2001:2::/48",
  "fec0::/10",
  "fc00::/7",
  "fe80::/10",
);

/** A name without a dot, such as a container's, or in a domain of mDNS, home routers, clouds or Kubernetes. */
const PRIVATE_NAME = /^[\w-]+$|\.(?:local|lan|home\.arpa|internal|svc)\.?$/i;

export function scopeOf(host: string): Scope {
  if (host === "localhost") return "local";
  if (isIP(host) === 0) return PRIVATE_NAME.test(host) ? "private" : "public";
  if (LOOPBACK.check(host, familyOf(host))) return "local";
  return PRIVATE.check(host, familyOf(host)) ? "private" : "public";
}

/** Whether the address is a direct one that can be dialled from the internet, firewalls aside. */
export function isPublic(address: string): boolean {
  const endpoint = endpointOf(address);
  return endpoint !== undefined && scopeOf(endpoint.host) === "public";
}

export function isPublicUrl(address: string): boolean {
  const host = URL.parse(address)?.hostname.replace(/^\[|\]$/g, "");
  return host !== undefined && scopeOf(host) === "public";
}

/** The nodes through which one behind a router gets back in. Empty if none is behind a router. */
export function entryPoints(
  nodes: readonly { readonly id: NodeId; readonly addresses: readonly string[] }[],
): readonly NodeId[] {
  const direct = nodes.filter(({ addresses }) => !addresses.some(isRelayed));
  if (direct.length === nodes.length) return [];
  return direct.filter(({ addresses }) => addresses.some(isPublic)).map(({ id }) => id);
}

const INTERFACES_CACHED_MS = 1_000;
let cached:
  | { readonly atMs: number; readonly interfaces: readonly Interface[]; temporary?: readonly string[] }
  | undefined;

/** The addresses of this machine, without link-local IPv6 addresses, which cannot be dialled without a zone. */
export function ownInterfaces(): readonly Interface[] {
  const nowMs = monotonicTime();
  if (cached !== undefined && nowMs - cached.atMs < INTERFACES_CACHED_MS) return cached.interfaces;
  const interfaces = Object.entries(networkInterfaces())
    .flatMap(([name, entries = []]) =>
      entries.map((entry) => ({ ...entry, isVirtual: isVirtualAdapter(name, entry.mac) })),
    )
    // Other machines should try the real adapters first.
    .sort((a, b) => Number(a.isVirtual) - Number(b.isVirtual))
    .filter(({ address }) => !address.startsWith("fe80:"))
    .map(({ address, cidr, isVirtual, internal }) => ({
      address,
      isVirtual,
      isLoopback: internal,
      prefix: Number(cidr?.split("/")[1] ?? (isIP(address) === 4 ? 32 : 128)),
    }));
  cached = { atMs: nowMs, interfaces };
  return interfaces;
}

/** The interfaces behind which there may be a router. */
export function privateIpv4Interfaces(): readonly Interface[] {
  return ownInterfaces().filter(({ address }) => isIP(address) === 4 && scopeOf(address) === "private");
}

/** On Linux a whole range on the loopback interface is the machine's own. Floating addresses may be there. */
export function ownIpv4Addresses(ofRangeMax: number): readonly string[] {
  return ownInterfaces().flatMap(({ address, prefix, isLoopback }) => {
    if (isIP(address) !== 4) return [];
    const size = 2 ** (32 - prefix);
    const first = address.split(".").reduce((sum, part) => 256 * sum + Number(part), 0);
    const length = isLoopback === true ? Math.min(size, ofRangeMax) : 0;
    const range = Array.from({ length }, (_, index) => first - (first % size) + index);
    return [address, ...range.map((each) => [24, 16, 8, 0].map((shift) => (each >>> shift) & 255).join("."))];
  });
}

export function isThisMachine(host: string, interfaces = ownInterfaces()): boolean {
  return scopeOf(host) === "local" || interfaces.some(({ address }) => address === host);
}

/** Whether packets to the host need no router. */
export function isOnOwnSubnet(host: string, interfaces = ownInterfaces()): boolean {
  return isIP(host) !== 0 && subnets(interfaces).check(host, familyOf(host));
}

/** Replaces "any address" by the address of each interface; loopback comes last, because it helps only here. */
export function expandWildcard(address: string, interfaces = ownInterfaces()): readonly string[] {
  const [, wildcard, rest] = /^\/(ip4\/0\.0\.0\.0|ip6\/::)(\/.*)$/.exec(address) ?? [];
  if (wildcard === undefined) return [address];
  return interfaces
    .filter((own) => isIP(own.address) === (wildcard.startsWith("ip4") ? 4 : 6))
    .toSorted((a, b) => Number(scopeOf(a.address) === "local") - Number(scopeOf(b.address) === "local"))
    .map((own) => `${hostAddress(own.address)}${rest}`);
}

/**
 * Public addresses first and loopback last. Of a machine's many IPv6 addresses only two are kept. Lasting ones go
 * before temporary ones, because an invite may be used days later.
 */
export function byScope(addresses: readonly string[], temporary = ownTemporaryAddresses()): readonly string[] {
  const expires = (address: string): number => Number(temporary.includes(endpointOf(address)?.host ?? ""));
  const sorted = addresses.toSorted((a, b) => scopeRank(a) - scopeRank(b) || expires(a) - expires(b));
  const ipv6 = sorted.filter((address) => address.startsWith("/ip6/"));
  const further = ipv6.slice(1).filter((address) => scopeRank(address) < 2);
  const second = further.find((address) => expires(address) === 0) ?? further[0];
  const dropped = ipv6.slice(1).filter((address) => address !== second);
  return sorted.filter((address) => !dropped.includes(address));
}

function ownTemporaryAddresses(): readonly string[] {
  const interfaces = ownInterfaces();
  return cached === undefined ? [] : (cached.temporary ??= temporaryAddresses(interfaces));
}

function scopeRank(address: string): number {
  return { public: 0, private: 1, local: 2 }[scopeOf(endpointOf(address)?.host ?? "localhost")];
}

/** The multiaddr for a `ws:`, `wss:`, `http:` or `https:` URL; undefined for any other text. */
export function websocketAddress(text: string): string | undefined {
  const url = URL.parse(text);
  if (url === null || !/^(ws|http)s?:$/.test(url.protocol) || url.search !== "" || url.username !== "")
    return undefined;
  const isTls = url.protocol.endsWith("ss:") || url.protocol === "https:";
  const port = url.port === "" ? (isTls ? 443 : 80) : Number(url.port);
  const path = url.pathname === "/" ? "" : `/http-path/${encodeURIComponent(url.pathname.slice(1))}`;
  return `${hostAddress(url.hostname.replace(/^\[|\]$/g, ""))}/tcp/${port}${isTls ? "/tls" : ""}/ws${path}`;
}

/** The inverse of `websocketAddress`. */
export function websocketUrl(address: string): URL | undefined {
  const endpoint = endpointOf(address);
  if (endpoint?.transport !== "websocket") return undefined;
  const path = (/\/http-path\/([^/]+)/.exec(address)?.[1] ?? "").replaceAll(/%2F/gi, "/").replaceAll("%25", "%");
  const scheme = /\/tcp\/\d+\/(?:wss|tls)/.test(address) ? "wss" : "ws";
  return URL.parse(`${scheme}://${hostAndPort(endpoint)}/${path}`) ?? undefined;
}
