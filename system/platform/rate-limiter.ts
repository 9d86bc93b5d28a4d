/** Limits how often clients may ask. */

/** A client may make `burst` requests at once, and then `perSecond`. */
export interface Rate {
  readonly burst: number;
  readonly perSecond: number;
}

/** The least recently seen client is forgotten first, and then has a full burst again. */
const CLIENTS_MAX = 5_000;

/** A token bucket for each client. */
export class RateLimiter {
  readonly #rate: Rate;
  readonly #buckets = new Map<string, { readonly tokens: number; readonly atMs: number }>();

  constructor(rate: Rate) {
    this.#rate = rate;
  }

  /** Counts one request. Returns 0 if it is allowed, and otherwise the seconds until it would be. */
  take(client: string, nowMs: number, cost = 1): number {
    const [tokens, seconds] = [this.#tokensOf(client, nowMs), this.waitOf(client, nowMs)];
    this.#buckets.delete(client);
    this.#buckets.set(client, { tokens: tokens < 1 ? tokens : tokens - cost, atMs: nowMs });
    // Finding the first key steps over all that were deleted before it, and each request deletes one.
    const [oldest] = this.#buckets.size > CLIENTS_MAX ? this.#buckets.keys() : [];
    if (oldest !== undefined) this.#buckets.delete(oldest);
    return seconds;
  }

  /** Takes back a request that should not have counted. */
  giveBack(client: string, nowMs: number): void {
    if (this.#buckets.has(client))
      this.#buckets.set(client, { tokens: this.#tokensOf(client, nowMs) + 1, atMs: nowMs });
  }

  /** Like {@link take}, but counts nothing. */
  waitOf(client: string, nowMs: number): number {
    const tokens = this.#tokensOf(client, nowMs);
    return tokens < 1 ? (1 - tokens) / this.#rate.perSecond : 0;
  }

  #tokensOf(client: string, nowMs: number): number {
    const { burst, perSecond } = this.#rate;
    const bucket = this.#buckets.get(client) ?? { tokens: burst, atMs: nowMs };
    return Math.min(burst, bucket.tokens + (Math.max(0, nowMs - bucket.atMs) / 1_000) * perSecond);
  }
}

/** The key for per-address limits. A machine can use any address of its IPv6 /64 network, so that counts as one. */
export function clientOf(remoteAddress = ""): string {
  const address = remoteAddress.replace(/^::ffff:/, "");
  if (!address.includes(":")) return address;
  const [first = "", last = ""] = address.split("%")[0]?.split("::") ?? [];
  const [before, after] = [first, last].map((part) => (part === "" ? [] : part.split(":"))) as [string[], string[]];
  const zeros = Array.from({ length: Math.max(0, 8 - before.length - after.length) }, () => "0");
  return [...before, ...zeros, ...after].slice(0, 4).join(":");
}
