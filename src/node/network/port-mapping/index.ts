/** Asks the home router to forward ports, by NAT-PMP or UPnP, and renews the mappings while the node runs. */
import Mutex from "p-mutex";
import { setInterval, timeoutSignal } from "../../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../../system/errors/index.ts";
import { scopeOf } from "../addresses.ts";
import type { Gateway, Ports, Protocol } from "./gateway.ts";
import { findNatPmp } from "./nat-pmp.ts";
import { findUpnp } from "./upnp.ts";

/** If the node is killed, the router closes the port after this time. */
const LEASE_SECONDS = 1_800;
/** Also how soon a restarted router or a new public address is noticed. */
const RENEW_MS = 30_000;
const REMOVE_TIMEOUT_MS = 1_000;
const TIMEOUT_MS = 3_000;
/** A home has one router, which may speak two protocols and have a few connections. */
const GATEWAYS_MAX = 8;

export type PortMapping =
  | {
      readonly state: "open";
      readonly by: Gateway["name"];
      readonly host: string;
      readonly port: number;
      /** The public port for WebSocket, if the node has one. Null if the router refused it. */
      readonly websocketPort?: number | null;
    }
  /** The provider or another router translates once more. `host` is the router's address, or empty if it hides it. */
  | { readonly state: "double-nat"; readonly host: string }
  | { readonly state: "refused"; readonly reason: string }
  | { readonly state: "no-router" };

interface Forwarded extends Ports {
  readonly gateway: Gateway;
  readonly protocol: Protocol;
}

export class PortMapper {
  readonly #port: number;
  readonly #websocketPort: number | undefined;
  readonly #isTcpOnly: boolean;
  /** The last router that forwarded the port. It is asked first, even after it has failed. */
  #gateway: Gateway | undefined;
  readonly #forwarded = new Map<string, Forwarded>();
  #mapping: PortMapping = { state: "no-router" };
  #timer: NodeJS.Timeout | undefined;
  #renewal: Promise<void> | undefined;
  readonly #stopped = new AbortController();

  constructor(port: number, websocketPort?: number, { isTcpOnly = false } = {}) {
    this.#isTcpOnly = isTcpOnly;
    this.#port = port;
    this.#websocketPort = websocketPort;
  }

  get mapping(): PortMapping {
    return this.#mapping;
  }

  /** Resolves after the first attempt, whether it worked or not. */
  async start(): Promise<void> {
    this.#timer ??= setInterval(() => void this.renew(), RENEW_MS).unref();
    await this.renew();
  }

  async renew(): Promise<void> {
    this.#renewal ??= this.#renew().finally(() => (this.#renewal = undefined));
    await this.#renewal;
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    this.#stopped.abort();
    await this.#renewal;
    const signal = timeoutSignal(REMOVE_TIMEOUT_MS);
    for (const each of this.#forwarded.values()) await close(each, signal);
    this.#forwarded.clear();
  }

  async #renew(): Promise<void> {
    let best: PortMapping = this.#gateway === undefined ? { state: "no-router" } : await this.#mapAt(this.#gateway);
    if (best.state !== "open") {
      const found = new AbortController();
      const signal = AbortSignal.any([found.signal, this.#stopped.signal, timeoutSignal(TIMEOUT_MS)]);
      // Whatever answers first is tried first. A router may speak both protocols and allow only one.
      const lock = new Mutex();
      const attempts: Promise<void>[] = [];
      const tryGateway = async (gateway: Gateway): Promise<void> => {
        if (found.signal.aborted || this.#stopped.signal.aborted) return;
        const mapping = await this.#mapAt(gateway);
        if (rankOf(mapping) > rankOf(best)) best = mapping;
        if (mapping.state === "open") found.abort();
      };
      const onFound = (gateway: Gateway): void => {
        if (attempts.length < GATEWAYS_MAX) attempts.push(lock.withLock(async () => await tryGateway(gateway)));
      };
      await Promise.all([findNatPmp(onFound, signal), findUpnp(onFound, signal)]);
      await Promise.all(attempts);
    }
    this.#mapping = best;
  }

  async #mapAt(gateway: Gateway): Promise<PortMapping> {
    try {
      const host = await gateway.externalAddress(timeoutSignal(TIMEOUT_MS));
      if (host === "" || scopeOf(host) !== "public") return { state: "double-nat", host };
      const port = await this.#forward(gateway, "TCP", this.#port);
      this.#gateway = gateway;
      // For STUN, which peers expect under the same number. The contest works without it.
      if (!this.#isTcpOnly)
        await this.#forward(gateway, "UDP", this.#port, port).catch(logRoutine(NETWORK_ERRORS, "forward the UDP port"));
      const open = { state: "open", by: gateway.name, host, port } as const;
      if (this.#websocketPort === undefined) return open;
      return {
        ...open,
        websocketPort: await this.#forward(gateway, "TCP", this.#websocketPort).catch(
          logRoutine(NETWORK_ERRORS, "forward the WebSocket port", null),
        ),
      };
    } catch (error) {
      return { state: "refused", reason: (error as Error).message };
    }
  }

  async #forward(gateway: Gateway, protocol: Protocol, internal: number, wanted?: number): Promise<number> {
    const key = `${protocol} ${internal}`;
    const before = this.#forwarded.get(key);
    const ports = { internal, external: wanted ?? before?.external ?? internal };
    const external = await gateway.map(protocol, ports, LEASE_SECONDS, timeoutSignal(TIMEOUT_MS));
    this.#forwarded.set(key, { gateway, protocol, internal, external });
    // NAT-PMP knows a mapping by its internal port, so it has already replaced the old one.
    if (before?.gateway.name === "UPnP" && before.external !== external)
      await close(before, timeoutSignal(REMOVE_TIMEOUT_MS));
    return external;
  }
}

async function close({ gateway, protocol, ...ports }: Forwarded, signal: AbortSignal): Promise<void> {
  await gateway.unmap(protocol, ports, signal).catch(logRoutine(NETWORK_ERRORS, "close a forwarded port"));
}

/** A router's unused connection has no address either, so that says less than any other answer. */
function rankOf(mapping: PortMapping): number {
  if (mapping.state === "double-nat") return mapping.host === "" ? 1 : 3;
  return { "no-router": 0, refused: 2, open: 4 }[mapping.state];
}
