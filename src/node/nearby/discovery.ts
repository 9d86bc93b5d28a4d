/** Searches this machine's local networks for contests, once per request. */
import { randomInt } from "node:crypto";
import { createSocket, type Socket } from "node:dgram";
import { networkInterfaces } from "node:os";
import { delay } from "../../../system/clock/index.ts";
import { type MdnsEndpoint, placesOf } from "./endpoints.ts";
import { contestsIn, MDNS_PORT, type NearbyContest, questionFor } from "./records.ts";
import { MDNS_GROUP, MDNS_HOPS } from "./responder.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";

/** Sages answer within milliseconds; wireless networks lose some multicast packets. */
const QUESTIONS = 3;
const BETWEEN_QUESTIONS_MS = 500;
const MESSAGES_MAX = 500;
const CONTESTS_MAX = 20;
/** Stops one host from filling the list. */
const CONTESTS_FROM_ONE_MAX = 3;

let ongoing: Promise<readonly NearbyContest[]> | undefined;

/** Concurrent callers share one search. */
export async function discoverNearby(): Promise<readonly NearbyContest[]> {
  ongoing ??= look().finally(() => (ongoing = undefined));
  return await ongoing;
}

async function look(): Promise<readonly NearbyContest[]> {
  const id = randomInt(1, 2 ** 16);
  const found = new Found(id);
  const sockets = await Promise.all(placesOf(networkInterfaces()).map(async (place) => await openSocket(place, found)));
  try {
    for (let asked = 0; asked < QUESTIONS; asked += 1) {
      for (const socket of sockets) socket?.send(questionFor(id), MDNS_PORT, MDNS_GROUP, () => undefined);
      await delay(BETWEEN_QUESTIONS_MS);
    }
  } finally {
    for (const socket of sockets) socket?.close();
  }
  return found.contests;
}

class Found {
  readonly #id: number;
  readonly #contests = new Map<string, NearbyContest>();
  /** The contests that each address has advertised. */
  readonly #from = new Map<string, Set<string>>();
  #messages = 0;

  constructor(id: number) {
    this.#id = id;
  }

  get contests(): readonly NearbyContest[] {
    return [...this.#contests.values()];
  }

  record(message: Uint8Array, from: string): void {
    this.#messages += 1;
    if (this.#messages > MESSAGES_MAX) return;
    for (const contest of contestsIn(message, this.#id)) {
      const told = this.#from.get(from) ?? new Set();
      this.#from.set(from, told.add(contest.contest));
      const known = this.#contests.get(contest.contest);
      const isNew = known === undefined && this.#contests.size < CONTESTS_MAX && told.size <= CONTESTS_FROM_ONE_MAX;
      // Several sages may answer. One that can be joined is preferred.
      if (isNew || (known?.invite === null && contest.invite !== null)) this.#contests.set(contest.contest, contest);
    }
  }
}

/** Returns undefined if this network cannot be queried. */
async function openSocket({ address, isNear }: MdnsEndpoint, found: Found): Promise<Socket | undefined> {
  const socket = createSocket("udp4");
  const { promise, resolve } = Promise.withResolvers<Socket | undefined>();
  let isBound = false;
  socket.on("error", () => {
    // A socket holds system resources until it is closed, even if it never worked.
    if (!isBound) socket.close();
    resolve(undefined);
  });
  socket.on("message", (message, from) => {
    if (from.port === MDNS_PORT && isNear(from.address)) found.record(message, from.address);
  });
  // A private port receives only the answers to this query, and conflicts with no other program.
  socket.bind({ port: 0, address }, () => {
    isBound = true;
    try {
      socket.setMulticastInterface(address);
      socket.setMulticastTTL(MDNS_HOPS);
      resolve(socket);
    } catch (error) {
      logRoutine(NETWORK_ERRORS, "use an interface for multicast")(error);
      socket.close();
      resolve(undefined);
    }
  });
  return await promise;
}
