/** Asks the home router to forward a port, by NAT-PMP or UPnP, and renews the mapping while the node runs. */
import { scopeOf } from "../addresses.ts";
import type { Gateway } from "./gateway.ts";
import { findNatPmp } from "./nat-pmp.ts";
import { findUpnp } from "./upnp.ts";

/** If the node is killed, the router closes the port after this time. */
const LEASE_SECONDS = 1_800;
/** Also how soon a restarted router or a new public address is noticed. */
const RENEW_MS = 30_000;
const REMOVE_TIMEOUT_MS = 1_000;
const TIMEOUT_MS = 3_000;

export type PortMapping =
  | { readonly state: "open"; readonly by: Gateway["name"]; readonly host: string; readonly port: number }
  /** The router's own address is private: the provider or another router translates it once more. */
  | { readonly state: "double-nat"; readonly host: string }
  | { readonly state: "refused"; readonly reason: string }
  | { readonly state: "no-router" };

export class PortMapper {
  readonly #port: number;
  #gateway: Gateway | undefined;
  #mapping: PortMapping = { state: "no-router" };
  #timer: NodeJS.Timeout | undefined;
  #renewal: Promise<void> | undefined;

  constructor(port: number) {
    this.#port = port;
  }

  get mapping(): PortMapping {
    return this.#mapping;
  }

  /** Resolves after the first attempt, whether it worked or not. */
  async start(): Promise<void> {
    this.#timer = setInterval(() => void (this.#renewal = this.#renew()), RENEW_MS).unref();
    await (this.#renewal = this.#renew());
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    if (this.#gateway === undefined) return;
    await this.#renewal;
    if (this.#mapping.state !== "open") return;
    const ports = { internal: this.#port, external: this.#mapping.port };
    const signal = AbortSignal.timeout(REMOVE_TIMEOUT_MS);
    for (const protocol of ["TCP", "UDP"] as const)
      await this.#gateway?.unmap(protocol, ports, signal).catch(() => undefined);
  }

  async #renew(): Promise<void> {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const found =
      this.#gateway === undefined ? [findNatPmp(signal), findUpnp(signal)] : [Promise.resolve(this.#gateway)];
    const before = this.#mapping;
    [this.#gateway, this.#mapping] = [undefined, before.state === "open" ? before : { state: "no-router" }];
    // Whichever protocol answers first is tried first; a router may speak both and allow only one.
    const left = new Set(found);
    let mapping: PortMapping = { state: "no-router" };
    while (left.size > 0 && mapping.state !== "open") {
      const first = await Promise.any([...left].map(async (each) => ({ each, gateway: await each }))).catch(() => null);
      if (first === null) break;
      left.delete(first.each);
      mapping = await this.#mapAt(first.gateway, before.state === "open" ? before.port : this.#port);
      if (mapping.state === "open") this.#gateway = first.gateway;
    }
    this.#mapping = mapping;
  }

  async #mapAt(gateway: Gateway, external: number): Promise<PortMapping> {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    try {
      const host = await gateway.externalAddress(signal);
      if (scopeOf(host) !== "public") return { state: "double-nat", host };
      const port = await gateway.map("TCP", { internal: this.#port, external }, LEASE_SECONDS, signal);
      // For STUN, which peers expect under the same number. The contest works without it.
      await gateway.map("UDP", { internal: this.#port, external: port }, LEASE_SECONDS, signal).catch(() => undefined);
      return { state: "open", by: gateway.name, host, port };
    } catch (error) {
      return { state: "refused", reason: (error as Error).message };
    }
  }
}
