/** The open pages of a guests' server, however their events travel. */
import type { IncomingMessage } from "node:http";
import { Counts } from "../http/rate-limiter.ts";
import type { Admission, Caller, Visitor } from "./admission.ts";
import type { ContestService } from "./contests.ts";
import type { GuestLimits } from "./limits.ts";
import type { Lines } from "./lines.ts";

/** Carries one page's events. */
export interface Outlet {
  /** Returns the number of characters that it takes. */
  send(event: object): number;
  /** Ends it from this side. */
  end(): void;
  /** Whether an event leaves at once, so that a probe measures the line. */
  readonly isImmediate: boolean;
}

export interface Subscriber extends Visitor {
  readonly service: ContestService;
  readonly request: IncomingMessage;
}

interface Stream extends Pick<Subscriber, "address" | "service" | "session"> {
  /** Ends it, and frees its place at once. */
  readonly drop: () => void;
}

const RETRY_SECONDS = 5;

export class Streams {
  readonly #limits: GuestLimits;
  readonly #admission: Admission;
  readonly #lines: Lines;
  /** Oldest first. */
  readonly #open = new Set<Stream>();
  readonly #ofAddress = new Counts();

  constructor(limits: GuestLimits, admission: Admission, lines: Lines) {
    this.#limits = limits;
    this.#admission = admission;
    this.#lines = lines;
  }

  countAt(address: string): number {
    return this.#ofAddress.of(address);
  }

  /** Sends events until the returned function is called. @throws ApiError before the first one */
  open(subscriber: Subscriber, outlet: Outlet): () => void {
    const { address, service, from, request, session, team } = subscriber;
    this.#makeRoom(subscriber);
    const line = this.#lines.of(request, service);
    const emit = (event: object): void => {
      const length = outlet.send(event);
      line?.count(length);
    };
    const query = new URLSearchParams(request.url?.split("?")[1]);
    const withPatches = query.has("patches") ? service.listenWithPatches?.(session, emit, from) : undefined;
    const unsubscribe = withPatches ?? service.listen(session, emit, query.has("paged"), from);
    const isProbed = withPatches !== undefined && outlet.isImmediate;
    // The confirmation has no session, so the id must lead it back here.
    const probe = (id: string): void => emit({ type: "probe", id: (service.partners?.tag ?? "") + id });
    const stopProbing = isProbed ? line?.probes.add(probe, address) : undefined;
    const release = this.#ofAddress.add(address);
    const close = (): void => {
      if (!this.#open.delete(stream)) return;
      unsubscribe();
      stopProbing?.();
      release();
    };
    const drop = (): void => {
      close();
      outlet.end();
    };
    const stream = { address, service, session, drop };
    this.#open.add(stream);
    this.#keepNewest(this.#limits.streamsOfGuest, (each) => each.session === session);
    if (team !== undefined) this.#keepNewest(this.#limits.streamsOfTeam, (each) => teamOf(each) === team);
    return close;
  }

  /** Ends the streams of one contest, or all of them. */
  end(service?: ContestService): void {
    for (const stream of this.#open) if (service === undefined || stream.service === service) stream.drop();
  }

  #keepNewest(count: number, belongs: (stream: Stream) => boolean): void {
    const own = [...this.#open].filter(belongs);
    for (const old of own.slice(0, Math.max(0, own.length - count))) old.drop();
  }

  /** @throws ApiError */
  #makeRoom({ address, team }: Caller): void {
    const { streams, streamsOfAddress } = this.#limits;
    if (team === undefined && this.#isFullOfStrangers(address)) {
      const message = "too many people on your network have this page open without signing in";
      throw this.#admission.turnAway(address, message, `${streamsOfAddress} pages`, RETRY_SECONDS);
    }
    if (this.#open.size < streams) return;
    const spare = team === undefined ? undefined : this.#spareFor(team);
    if (spare !== undefined) return spare.drop();
    const limit = `${streams} open pages on each host, so add a standby`;
    throw this.#admission.turnAway(address, "this host cannot serve any more guests", limit, RETRY_SECONDS);
  }

  /** A page may sign in while its stream is open, so strangers are counted when it matters. */
  #isFullOfStrangers(address: string): boolean {
    const { streamsOfAddress } = this.#limits;
    if (this.countAt(address) < streamsOfAddress) return false;
    const strangers = [...this.#open].filter((each) => each.address === address && teamOf(each) === undefined);
    return strangers.length >= streamsOfAddress;
  }

  /** On a full host, a team's first page replaces a stranger's, or a further page of the team that has the most. */
  #spareFor(team: string): Stream | undefined {
    const byTeam = Map.groupBy(this.#open, teamOf);
    if (byTeam.has(team)) return undefined;
    const [largest = []] = [...byTeam.values()].sort((a, b) => b.length - a.length);
    return byTeam.get(undefined)?.[0] ?? (largest.length > 1 ? largest[0] : undefined);
  }
}

function teamOf({ service, session }: Stream): string | undefined {
  return service.teamOf?.(session);
}
