/** A sage answers queries for contests on its local networks. It never sends unasked. */
import { createSocket, type RemoteInfo, type Socket } from "node:dgram";
import { networkInterfaces } from "node:os";
import { monotonicTime, setInterval } from "../../../system/clock/index.ts";
import { type ListeningEndpoint, listeningPlaces } from "./endpoints.ts";
import { answerTo, MDNS_PORT, type AdvertisedContest } from "./records.ts";

export const MDNS_GROUP = "224.0.0.251";
/** RFC 6762, 11: a packet with a lower TTL has passed through a router. */
export const MDNS_HOPS = 255;

export interface MdnsResponderOptions {
  /** Multiaddrs with their ports. */
  readonly listen: readonly string[];
  /** Returns undefined if there is nothing to advertise now. */
  readonly contest: () => Omit<AdvertisedContest, "address" | "port"> | undefined;
  /** Advertising failed, for example because another program holds the port. Each failure is reported once. */
  readonly onFault: (error: Error) => void;
  /** How often to check for new or vanished networks. */
  readonly everyMs?: number;
}

/** A laptop may join a network after its sage has started. */
const NETWORKS_MS = 15_000;
/** Enough replies per network for a whole room that opens its first pages at once. A flood gets no more. */
const MESSAGES_PER_SECOND_MAX = 50;

export class MdnsResponder {
  readonly #options: MdnsResponderOptions;
  readonly #sockets = new Map<string, Socket>();
  /** The last error reported for each address. */
  readonly #faults = new Map<string, string>();
  readonly #timer: NodeJS.Timeout;

  constructor(options: MdnsResponderOptions) {
    this.#options = options;
    this.#follow();
    this.#timer = setInterval(() => this.#follow(), options.everyMs ?? NETWORKS_MS).unref();
  }

  close(): void {
    clearInterval(this.#timer);
    for (const address of this.#sockets.keys()) this.#leave(address);
  }

  #follow(): void {
    const places = listeningPlaces(this.#options.listen, networkInterfaces());
    for (const address of this.#sockets.keys())
      if (!places.some((place) => place.address === address)) this.#leave(address);
    for (const place of places) if (!this.#sockets.has(place.address)) this.#enter(place);
  }

  #enter(place: ListeningEndpoint): void {
    // Other programs of this machine answer on the same port.
    const socket = createSocket({ type: "udp4", reuseAddr: true }).unref();
    this.#sockets.set(place.address, socket);
    const fail = (error: Error): void => {
      this.#leave(place.address);
      if (this.#faults.get(place.address) === error.message) return;
      this.#faults.set(place.address, error.message);
      this.#options.onFault(error);
    };
    socket.on("error", fail);
    socket.bind({ port: MDNS_PORT, address: "0.0.0.0" }, () => {
      try {
        socket.addMembership(MDNS_GROUP, place.address);
        socket.setMulticastInterface(place.address);
        socket.setMulticastTTL(MDNS_HOPS);
        this.#faults.delete(place.address);
      } catch (error) {
        fail(error as Error);
      }
    });
    let second = 0;
    let count = 0;
    socket.on("message", (message, from) => {
      // The operating system delivers packets from every interface to every socket.
      if (!place.isNear(from.address)) return;
      const now = Math.floor(monotonicTime() / 1_000);
      count = now === second ? count + 1 : 1;
      second = now;
      if (count <= MESSAGES_PER_SECOND_MAX) this.#answer(socket, message, from, place);
    });
  }

  #answer(socket: Socket, message: Uint8Array, from: RemoteInfo, { address, port }: ListeningEndpoint): void {
    const contest = this.#options.contest();
    const reply = contest && answerTo(message, from.port, { ...contest, address, port });
    if (reply === undefined) return;
    const [toPort, to] = reply.toAll ? [MDNS_PORT, MDNS_GROUP] : [from.port, from.address];
    // If a reply is lost, the query is repeated.
    socket.send(reply.message, toPort, to, () => undefined);
  }

  #leave(address: string): void {
    const socket = this.#sockets.get(address);
    if (!this.#sockets.delete(address) || socket === undefined) return;
    socket.removeAllListeners("error").on("error", () => undefined);
    socket.close();
  }
}
