/** The addresses at which other machines in the network can reach this one. */
import { networkInterfaces } from "node:os";
import { isTunnel, isVirtualAdapter } from "../../../system/platform/index.ts";

interface Adapter {
  readonly family: string;
  readonly internal: boolean;
  readonly address: string;
  readonly netmask?: string;
  readonly mac?: string;
}

type Interfaces = Readonly<Record<string, readonly Adapter[] | undefined>>;

/** IPv4 addresses, private networks first. */
export function ownAddresses(interfaces: Interfaces = networkInterfaces()): readonly string[] {
  const found = Object.entries(interfaces).flatMap(([name, addresses = []]) =>
    addresses.flatMap((adapter) =>
      adapter.family !== "IPv4" || adapter.internal ? [] : [{ address: adapter.address, rank: rankOf(name, adapter) }],
    ),
  );
  return found.toSorted((a, b) => a.rank - b.rank).map(({ address }) => address);
}

function rankOf(name: string, { address, netmask, mac }: Adapter): number {
  if (isTunnel(name, mac)) return 5;
  if (isVirtualAdapter(name, mac)) return 4;
  // A link-local address means that the interface has no real network.
  if (address.startsWith("169.254.")) return 3;
  // A network of one address has no room for guests. That is usually a VPN, but some clouds number their servers so.
  if (netmask === "255.255.255.255") return 2;
  return /^(?:10|192\.168|172\.(?:1[6-9]|2\d|3[01]))\./.test(address) ? 0 : 1;
}
