/**
 * Dials a peer's addresses in a staggered race, as in Happy Eyeballs (RFC 8305). libp2p tries them one after the
 * other, and most addresses of a machine behind a router never answer.
 */
import type { Connection, Upgrader } from "@libp2p/interface";
import { multiaddr } from "@multiformats/multiaddr";
import { delay, setTimeout } from "../../../system/clock/index.ts";
import { handledElsewhere, ifError, logRoutine, NETWORK_ERRORS, PeerError } from "../../../system/errors/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { endpointOf, isOnOwnSubnet, scopeOf, withoutPeer } from "./addresses.ts";
import type { Libp2pHost } from "./host.ts";

const NEXT_ADDRESS_MS = 100;
/** WebSocket is the fallback, so TCP is tried first. */
const WEBSOCKET_AFTER_MS = 700;
/** A captive portal accepts every connection and then says nothing. */
const HANDSHAKE_WAIT_MS = 4_000;

export interface DialOptions {
  readonly signal: AbortSignal;
  readonly upgrader: Pick<Upgrader, "upgradeOutbound">;
}

export interface DialStep {
  /** How long the previous step runs alone, unless it fails sooner. */
  readonly afterMs: number;
  readonly dial: (options: DialOptions) => Promise<Connection>;
}

/** `refused`: the machine answered, but no node listens; `silent`: nothing answered; `other-node`: another key did. */
export interface DialFailure {
  readonly address: string;
  readonly reason: "refused" | "silent" | "no-route" | "unknown-name" | "other-node" | "other";
  readonly message: string;
}

/** One step for each direct address, the most promising first. `onFailure` hears why an address did not work. */
export function directSteps(
  host: Libp2pHost,
  /** Undefined accepts whichever node answers there. */
  peer: NodeId | undefined,
  addresses: readonly string[],
  onFailure: (failure: DialFailure) => void = () => undefined,
): DialStep[] {
  const direct = addresses.map(withoutPeer).filter((each) => endpointOf(each) !== undefined || isDnsaddr(each));
  const ranked = direct.length === 1 ? direct : direct.toSorted((a, b) => rankOf(a) - rankOf(b));
  return ranked.map((address, at) => ({
    afterMs: isWebSocket(address) && !isWebSocket(ranked[at - 1] ?? "") ? WEBSOCKET_AFTER_MS : NEXT_ADDRESS_MS,
    dial: async (options) => {
      try {
        return await dialAddress(host, peer === undefined ? address : `${address}/p2p/${peer}`, options);
      } catch (error) {
        onFailure({ address, reason: reasonOf(error, options.signal), message: (error as Error).message });
        throw error;
      }
    },
  }));
}

/** Opens a new connection with the first step that succeeds. Handshakes run one at a time, because they are costly. */
export async function race(
  host: Libp2pHost,
  steps: readonly DialStep[],
  timeoutMs: number,
): Promise<Connection | undefined> {
  const attempts = steps.map((step) => ({ step, controller: new AbortController() }));
  // The winner's signal must never fire: it would destroy the socket.
  const abortAllBut = (winner?: AbortController): void => {
    for (const { controller } of attempts) if (controller !== winner) controller.abort();
  };
  const timer = setTimeout(() => abortAllBut(), timeoutMs);
  let handshakes: Promise<unknown> = Promise.resolve();
  const upgraderOf = (controller: AbortController): DialOptions["upgrader"] => ({
    upgradeOutbound: async (raw, options) => {
      const upgrade = handshakes.then(async () => {
        controller.signal.throwIfAborted();
        const connection = await host.services.components().upgrader.upgradeOutbound(raw, options);
        clearTimeout(timer);
        abortAllBut(controller);
        return connection;
      });
      handshakes = handshakes.then(async () => await settledOrAfter(upgrade, HANDSHAKE_WAIT_MS));
      return await upgrade;
    },
  });
  const running: Promise<Connection>[] = [];
  for (const { step, controller } of attempts) {
    if (running.length > 0) await settledOrAfter(Promise.any(running), step.afterMs);
    await handshakes;
    if (controller.signal.aborted || host.status !== "started") break;
    const attempt = step.dial({ signal: controller.signal, upgrader: upgraderOf(controller) });
    attempt.catch(logRoutine(NETWORK_ERRORS, "dial an address"));
    running.push(attempt);
  }
  const onStop = (): void => abortAllBut();
  host.addEventListener("stop", onStop);
  try {
    return await Promise.any(running).catch(ifError(["AggregateError"]));
  } finally {
    clearTimeout(timer);
    host.removeEventListener("stop", onStop);
  }
}

async function settledOrAfter(work: Promise<unknown>, ms: number): Promise<void> {
  await Promise.race([work.catch(handledElsewhere), delay(ms, undefined, { ref: false })]);
}

async function dialAddress(host: Libp2pHost, address: string, options: DialOptions): Promise<Connection> {
  if (isWebSocket(address)) return await (await import("./websocket.ts")).dialWebSocket(host, address, options);
  const target = multiaddr(address);
  if (isDnsaddr(address)) return await host.dial(target, { signal: options.signal });
  const transport = host.services.components().transportManager.dialTransportForMultiaddr(target);
  if (transport === undefined) throw new PeerError(`no transport can dial ${address}`);
  return await transport.dial(target, { signal: options.signal, upgrader: options.upgrader as Upgrader });
}

function isWebSocket(address: string): boolean {
  return endpointOf(address)?.transport === "websocket";
}

function isDnsaddr(address: string): boolean {
  return address.startsWith("/dnsaddr/");
}

function rankOf(address: string): number {
  const { host = "", transport = "tcp" } = endpointOf(address) ?? {};
  if (transport !== "tcp") return 5;
  const scope = scopeOf(host);
  if (scope === "local") return 4;
  // IPv4 comes first, because a peer can confirm only the address that it sees, and IPv4 is what NAT hides.
  if (host.includes(":")) return 2;
  return isOnOwnSubnet(host) ? 0 : scope === "public" ? 1 : 3;
}

const REASONS: Readonly<Record<string, DialFailure["reason"]>> = {
  ECONNREFUSED: "refused",
  EHOSTUNREACH: "silent",
  EHOSTDOWN: "silent",
  ETIMEDOUT: "silent",
  ENETUNREACH: "no-route",
  EADDRNOTAVAIL: "no-route",
  ENOTFOUND: "unknown-name",
  EAI_AGAIN: "unknown-name",
};

function reasonOf(error: unknown, signal: AbortSignal): DialFailure["reason"] {
  const { code = "", name, message } = error as NodeJS.ErrnoException;
  if (name === "InvalidPeerIdError" || /does not match expected/i.test(message)) return "other-node";
  return REASONS[code] ?? (signal.aborted ? "silent" : "other");
}
