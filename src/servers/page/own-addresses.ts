/** The addresses at which other machines in the network can reach this one. */
import { networkInterfaces } from "node:os";
import { isVirtualAdapter } from "../../../system/platform/index.ts";

type Interfaces = Readonly<
  Record<
    string,
    | readonly {
        readonly family: string;
        readonly internal: boolean;
        readonly address: string;
        readonly mac?: string;
      }[]
    | undefined
  >
>;

/** IPv4 addresses, private networks first. */
export function ownAddresses(interfaces: Interfaces = networkInterfaces()): readonly string[] {
  const found = Object.entries(interfaces).flatMap(([name, addresses = []]) =>
    addresses.flatMap(({ family, internal, address, mac }) =>
      family !== "IPv4" || internal ? [] : [{ address, rank: rankOf(name, address, mac) }],
    ),
  );
  return found.toSorted((a, b) => a.rank - b.rank).map(({ address }) => address);
}

function rankOf(name: string, address: string, mac: string | undefined): number {
  if (isVirtualAdapter(name, mac)) return 3;
  // A link-local address means that the interface has no real network.
  if (address.startsWith("169.254.")) return 2;
  return /^(?:10|192\.168|172\.(?:1[6-9]|2\d|3[01]))\./.test(address) ? 0 : 1;
}
