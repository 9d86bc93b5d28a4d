/**
 * What guests may ask of their host, counted before anything that they sent is parsed. A classroom of sixty stands behind one address, and
 * opens the page, registers, reads the statement and submits at the same moment: the limits of an address are those of a hundred guests.
 */

/** So much at once, then so many a second. */
export interface Pace {
  readonly burst: number;
  readonly perSecond: number;
}

export interface GuestLimits {
  /** Open ones; a browser has up to six. */
  readonly connections: number;
  readonly connectionsOfAddress: number;
  readonly streams: number;
  readonly streamsOfAddress: number;
  /** Tabs and devices of one guest; older ones are ended. */
  readonly streamsOfGuest: number;
  /** Requests of any kind: a page is some thirty of them. */
  readonly ofAddress: Pace;
  readonly ofGuest: Pace;
  /** Submissions, questions, disputes; the log has its own limits beside these. */
  readonly messagesOfAddress: Pace;
  readonly messagesOfGuest: Pace;
  /** Keys that come in, or ask for a name. */
  readonly entriesOfAddress: Pace;
  readonly registrationsOfAddress: Pace;
  /** Bodies on their way, together: what they may take of the host's memory. */
  readonly bodyBytes: number;
  readonly headersMs: number;
  readonly requestMs: number;
}

export const GUEST_LIMITS: GuestLimits = {
  connections: 1_500,
  connectionsOfAddress: 700,
  streams: 500,
  streamsOfAddress: 300,
  streamsOfGuest: 4,
  ofAddress: { burst: 6_000, perSecond: 600 },
  ofGuest: { burst: 200, perSecond: 20 },
  messagesOfAddress: { burst: 200, perSecond: 20 },
  messagesOfGuest: { burst: 20, perSecond: 0.5 },
  entriesOfAddress: { burst: 400, perSecond: 10 },
  registrationsOfAddress: { burst: 200, perSecond: 2 },
  bodyBytes: 64 * 1024 * 1024,
  headersMs: 10_000,
  requestMs: 60_000,
};

/** What is remembered of each asker; one that is forgotten has a whole burst again. */
const ASKERS_MAX = 5_000;

export class Paces {
  readonly #pace: Pace;
  readonly #askers = new Map<string, { readonly left: number; readonly atMs: number }>();

  constructor(pace: Pace) {
    this.#pace = pace;
  }

  /** Counts one. @returns the seconds until there is one again; 0: it was there */
  take(asker: string, nowMs: number): number {
    const { burst, perSecond } = this.#pace;
    const known = this.#askers.get(asker) ?? { left: burst, atMs: nowMs };
    const left = Math.min(burst, known.left + (Math.max(0, nowMs - known.atMs) / 1_000) * perSecond);
    this.#askers.delete(asker);
    this.#askers.set(asker, { left: left < 1 ? left : left - 1, atMs: nowMs });
    const [oldest] = this.#askers.keys();
    if (this.#askers.size > ASKERS_MAX && oldest !== undefined) this.#askers.delete(oldest);
    return left < 1 ? (1 - left) / perSecond : 0;
  }
}

/** Whom the limits of an address are for. A machine can take any address of its IPv6 network (/64): that counts as one. */
export function askerAt(remoteAddress = ""): string {
  const address = remoteAddress.replace(/^::ffff:/, "");
  if (!address.includes(":")) return address;
  const [first = "", last = ""] = address.split("%")[0]?.split("::") ?? [];
  const [before, after] = [first, last].map((part) => (part === "" ? [] : part.split(":"))) as [string[], string[]];
  const zeros = Array.from({ length: Math.max(0, 8 - before.length - after.length) }, () => "0");
  return [...before, ...zeros, ...after].slice(0, 4).join(":");
}

/** How many of something each has now. */
export class Counts {
  readonly #of = new Map<string, number>();
  #all = 0;

  get all(): number {
    return this.#all;
  }

  of(who: string): number {
    return this.#of.get(who) ?? 0;
  }

  change(who: string, by: 1 | -1): void {
    const now = this.of(who) + by;
    this.#all += by;
    if (now === 0) this.#of.delete(who);
    else this.#of.set(who, now);
  }
}
