/** Ends a read that hangs while the event stream stays up, so that it can be repeated. */
import { NodeError, UNREACHABLE } from "../src/guest-client/transport.ts";

/** Some replies wait for the host to run a program. */
const FIRST_MS = 60_000;
const GROWTH = 4;
const LONGEST_MS = 24 * 3_600_000;

/** Each timeout lengthens the next, so that a reply that is only slow arrives in the end. */
export class ReadTimeout {
  #limitMs = FIRST_MS;

  /** @throws NodeError with the code `UNREACHABLE` when the time is up, or what `read` throws */
  async run<T>(read: (signal: AbortSignal) => Promise<T>, closed: AbortSignal): Promise<T> {
    const request = new AbortController();
    const abort = (): void => request.abort();
    if (closed.aborted) abort();
    closed.addEventListener("abort", abort);
    let timer: ReturnType<typeof setTimeout> | undefined;
    const expired = new Promise<never>((_resolve, reject) => {
      timer = setTimeout(() => {
        this.#limitMs = Math.min(this.#limitMs * GROWTH, LONGEST_MS);
        reject(new NodeError(UNREACHABLE, "the reply took too long"));
        abort();
      }, this.#limitMs);
    });
    try {
      return await Promise.race([expired, read(request.signal)]);
    } finally {
      clearTimeout(timer);
      closed.removeEventListener("abort", abort);
    }
  }
}
