/** This machine's interfaces on local networks. */
import { BlockList } from "node:net";
import type { NetworkInterfaceInfo } from "node:os";

export interface MdnsEndpoint {
  /** The interface's IPv4 address. */
  readonly address: string;
  /** Whether an address is on the interface's own network. Other addresses are ignored. */
  readonly isNear: (address: string) => boolean;
}

export interface ListeningEndpoint extends MdnsEndpoint {
  readonly port: number;
}

type Interfaces = Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>;

/** A machine with many virtual networks does not need all of them. */
const PLACES_MAX = 8;

export function placesOf(interfaces: Interfaces): readonly MdnsEndpoint[] {
  return Object.values(interfaces)
    .flatMap((own) => own ?? [])
    .filter(({ family, internal, cidr }) => family === "IPv4" && !internal && cidr !== null)
    .slice(0, PLACES_MAX)
    .map(({ address, cidr }) => {
      const near = new BlockList();
      near.addSubnet(address, Number((cidr ?? "").split("/")[1]), "ipv4");
      return { address, isNear: (other) => near.check(other, "ipv4") };
    });
}

/** The interfaces on which others can reach these listening multiaddrs. Loopback is excluded. */
export function listeningPlaces(listen: readonly string[], interfaces: Interfaces): readonly ListeningEndpoint[] {
  return placesOf(interfaces).flatMap((place) => {
    for (const each of listen) {
      const [, host, port] = /^\/ip4\/([\d.]+)\/tcp\/([1-9]\d*)$/.exec(each) ?? [];
      if (host === "0.0.0.0" || host === place.address) return [{ ...place, port: Number(port) }];
    }
    return [];
  });
}
