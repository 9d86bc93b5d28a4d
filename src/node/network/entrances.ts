/** The ways into a node that the contestants' link needs. They open and close while the node runs. */
import { endpointOf, isPublic, ownInterfaces, websocketAddress } from "./addresses.ts";
import { Forwarding } from "./forwarding.ts";
import type { Libp2pHost } from "./host.ts";
import type { Listeners } from "./listeners.ts";
import type { PortSharing } from "./shared-ports.ts";
import type { Upgrade } from "./websocket.ts";

/** Where other networks reach one of this machine's ports, or why they cannot. */
export type PublicPort =
  | { readonly state: "asking" }
  | {
      readonly state: "open";
      readonly through: "router" | "public-address";
      readonly host: string;
      readonly port: number;
    }
  | { readonly state: "closed"; readonly cause: "no-router" | "refused" | "double-nat" };

interface EntranceOptions {
  readonly sharing: PortSharing;
  readonly announce?: readonly string[];
}

export class Entrances {
  readonly #host: Libp2pHost;
  readonly #listeners: Listeners;
  readonly #options: EntranceOptions;
  readonly #addresses: () => readonly string[];

  constructor(host: Libp2pHost, listeners: Listeners, options: EntranceOptions, addresses: () => readonly string[]) {
    this.#host = host;
    this.#listeners = listeners;
    this.#options = options;
    this.#addresses = addresses;
  }

  /** Asks the router for the node's own ports, or gives them back. An announced address is forwarded already. */
  async setForwarded(isWanted: boolean): Promise<void> {
    const isAnnounced = (this.#options.announce ?? []).length > 0;
    await (isWanted && !isAnnounced ? this.#listeners.mapPorts() : this.#listeners.unmapPorts());
  }

  /** Asks the router for a web server's port. */
  forward(port: number): Forwarding {
    return new Forwarding(this.#options.sharing.ports, port, undefined, { isTcpOnly: true });
  }

  publicPort(port: number, { isAsking, mapping }: Pick<Forwarding, "isAsking" | "mapping">): PublicPort {
    if (isAsking) return { state: "asking" };
    if (mapping?.state === "open") return { state: "open", through: "router", host: mapping.host, port: mapping.port };
    // The node's public address is then the router's, which has not taken this port.
    const host = this.#listeners.portMapping?.state === "open" ? undefined : this.#publicHost();
    if (host !== undefined) return { state: "open", through: "public-address", host, port };
    return { state: "closed", cause: mapping?.state ?? "no-router" };
  }

  /** Takes a node's connection from the web server. */
  async accept(upgrade: Upgrade): Promise<void> {
    (await import("./websocket.ts")).acceptWebSocket(this.#host, upgrade);
  }

  /** Tells the other nodes the URL at which {@link accept} is reached, or that there is none. */
  announce(url: string | undefined): void {
    this.#listeners.linkAddress = url === undefined ? undefined : websocketAddress(url);
  }

  /** Many homes have no IPv6, and some VPNs give their adapters addresses that only look public. */
  #publicHost(): string | undefined {
    const virtual = ownInterfaces().flatMap(({ address, isVirtual }) => (isVirtual === true ? [address] : []));
    return this.#addresses()
      .filter(isPublic)
      .flatMap((address) => endpointOf(address) ?? [])
      .find(({ host, transport }) => transport === "tcp" && !host.includes(":") && !virtual.includes(host))?.host;
  }
}
