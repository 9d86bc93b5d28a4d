/** The addresses at which other machines in the network can reach this one. */
import { networkInterfaces } from "node:os";

type Interfaces = Readonly<
  Record<
    string,
    readonly { readonly family: string; readonly internal: boolean; readonly address: string }[] | undefined
  >
>;

/** Networks that only this machine sees: containers, virtual machines, tunnels. */
const VIRTUAL = /^(?:br-|docker|veth|virbr|vmnet|vboxnet|vEthernet|tun|tap|utun|zt|tailscale|wg|podman|cni|bridge)/i;

/** IPv4 addresses, private networks first. */
export function ownAddresses(interfaces: Interfaces = networkInterfaces()): readonly string[] {
  const found = Object.entries(interfaces).flatMap(([name, addresses = []]) =>
    addresses.flatMap(({ family, internal, address }) =>
      family !== "IPv4" || internal ? [] : [{ address, rank: rankOf(name, address) }],
    ),
  );
  return found.toSorted((a, b) => a.rank - b.rank).map(({ address }) => address);
}

function rankOf(name: string, address: string): number {
  if (VIRTUAL.test(name)) return 3;
  // A link-local address means that the interface has no real network.
  if (address.startsWith("169.254.")) return 2;
  return /^(?:10|192\.168|172\.(?:1[6-9]|2\d|3[01]))\./.test(address) ? 0 : 1;
}
