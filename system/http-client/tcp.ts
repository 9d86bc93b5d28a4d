/**
 * Connects to a host's addresses in a staggered race (Happy Eyeballs, RFC 8305). Node instead abandons each attempt
 * when it starts the next, so it never reaches a distant server whose other address has no route (nodejs/node#54359).
 */
import { ADDRCONFIG, type LookupAddress } from "node:dns";
import { lookup } from "node:dns/promises";
import { EventEmitter, once } from "node:events";
import { connect, type Socket } from "node:net";
import process from "node:process";

const NEXT_ATTEMPT_MS = 250;
/** Each one may hold a socket, and the name's owner chooses how many there are. */
const ADDRESSES_MAX = 16;
const NO_ROUTE: ReadonlySet<unknown> = new Set(["ENETUNREACH", "EADDRNOTAVAIL", "EAFNOSUPPORT"]);

/** The signal ends only the attempt to connect. An error before the caller adds its own listener is ignored. */
export async function connectTcp(host: string, port: number, signal: AbortSignal): Promise<Socket> {
  signal.throwIfAborted();
  const outcome = new EventEmitter().on("error", () => undefined);
  const attempts = new Set<Socket>();
  const errors: NodeJS.ErrnoException[] = [];
  let timer: NodeJS.Timeout | undefined;
  let isOver = false;
  const tryNext = (waiting: string[]): void => {
    clearTimeout(timer);
    if (isOver) return;
    const address = waiting.shift();
    if (address !== undefined) {
      const socket = connect({ host: address, port, noDelay: true });
      attempts.add(socket);
      socket.once("connect", () => outcome.emit("connect", socket));
      socket.on("error", (error) => {
        if (attempts.delete(socket)) errors.push(error);
        tryNext(waiting);
      });
      timer = setTimeout(tryNext, NEXT_ATTEMPT_MS, waiting);
    } else if (attempts.size === 0) {
      // A missing route for one family says less than what happened with the other.
      outcome.emit("error", errors.find(({ code }) => !NO_ROUTE.has(code)) ?? errors[0]);
    }
  };
  // These are the hints of `net.connect`.
  lookup(host, { all: true, hints: process.platform === "win32" ? 0 : ADDRCONFIG })
    .then((found) => tryNext(alternating(found).slice(0, ADDRESSES_MAX)))
    .catch((error: unknown) => outcome.emit("error", error));
  try {
    const [winner] = (await once(outcome, "connect", { signal })) as [Socket];
    attempts.delete(winner);
    return winner;
  } finally {
    isOver = true;
    clearTimeout(timer);
    for (const socket of attempts) socket.destroy();
  }
}

/** Alternates between IPv4 and IPv6, starting with the system's preference. */
function alternating(found: readonly LookupAddress[]): string[] {
  const families = [...Map.groupBy(found, ({ family }) => family).values()];
  return [...new Set(found.flatMap((_, index) => families.flatMap((list) => list[index]?.address ?? [])))];
}
