/**
 * Notices connections that have broken without a word, as they do when a router gets a new address. A connection that
 * leaves a ping unanswered is only marked as silent, because its peer may just be busy. The peer manager then dials
 * again, and the silent connection is closed when another one works.
 */
import type { Connection } from "@libp2p/interface";
import { currentTime } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS, PeerError } from "../../../system/errors/index.ts";
import { PEER_CHECK_MS, PING_DEADLINES, PING_EVERY_MS } from "../../../sessions/peering/index.ts";
import type { Libp2pHost } from "./host.ts";
import { lastHeardMs, pingOver } from "./muxer.ts";
import { isSilent, routeOf, setSilent } from "./paths.ts";

const { local: LOCAL, internet: INTERNET } = PING_DEADLINES;

/** In a running contest a node hears heartbeats all the time. If they all stop at once, its own line has broken. */
const HUSH = { afterTrafficMs: 3_000, quietMs: 1_000 };

interface Watched {
  nextPingMs: number;
  /** When the unanswered ping was sent. */
  askedMs: number | undefined;
  /** Counted in ticks and not by the clock, so that a pause of this process is not taken for silence. */
  waitedMs: number;
  /** There is a reason to doubt the connection, so it gets the short deadline. */
  isDoubted: boolean;
  roundTripMs: number | undefined;
}

export class Liveness {
  readonly #host: Libp2pHost;
  readonly #onSilence: (connection: Connection) => void;
  readonly #watched = new Map<Connection, Watched>();
  #trafficMs = 0;

  /** `onSilence` is called when a connection falls silent, and when it answers again. */
  constructor(host: Libp2pHost, onSilence: (connection: Connection) => void) {
    this.#host = host;
    this.#onSilence = onSilence;
  }

  /** A peer that connects again may have lost its earlier connection, so that one is checked. */
  watch(connection: Connection): void {
    for (const earlier of this.#host.getConnections(connection.remotePeer)) this.#doubt(earlier);
    const nextPingMs = currentTime() + 1_000 + Math.random() * PING_DEADLINES.local.quietMs;
    this.#watched.set(connection, {
      nextPingMs,
      askedMs: undefined,
      waitedMs: 0,
      isDoubted: false,
      roundTripMs: undefined,
    });
  }

  /** Checks every connection now, after this node's address has changed. */
  checkAll(): void {
    for (const connection of this.#watched.keys()) this.#doubt(connection);
  }

  roundTripMs(connection: Connection): number | undefined {
    return this.#watched.get(connection)?.roundTripMs;
  }

  onTick(nowMs: number): void {
    this.#noticeHush(nowMs);
    for (const [connection, watched] of this.#watched) {
      if (connection.status !== "open") this.#watched.delete(connection);
      else if (watched.askedMs !== undefined) this.#awaitAnswer(connection, watched, watched.askedMs);
      else if (nowMs >= watched.nextPingMs || nowMs - lastHeardMs(connection) >= quietMsOf(connection))
        this.#ping(connection, watched, nowMs);
    }
  }

  #noticeHush(nowMs: number): void {
    const outside = [...this.#watched.keys()].filter((connection) => deadlinesOf(connection) === INTERNET);
    const hasTraffic = outside.some((connection) => nowMs - lastHeardMs(connection) < HUSH.quietMs);
    if (!hasTraffic && this.#trafficMs >= HUSH.afterTrafficMs)
      for (const connection of outside) this.#doubt(connection);
    this.#trafficMs = hasTraffic ? this.#trafficMs + PEER_CHECK_MS : 0;
  }

  #doubt(connection: Connection): void {
    const watched = this.#watched.get(connection);
    if (watched !== undefined) Object.assign(watched, { isDoubted: true, nextPingMs: 0 });
  }

  #ping(connection: Connection, watched: Watched, nowMs: number): void {
    Object.assign(watched, { askedMs: nowMs, waitedMs: 0, nextPingMs: nowMs + PING_EVERY_MS });
    pingOver(connection, LOCAL.deadMs, this.#host.services.ping).then(
      (roundTripMs) => (watched.roundTripMs = roundTripMs),
      logRoutine(NETWORK_ERRORS, "ping a peer"),
    );
  }

  /** Any byte counts as an answer: the answer to the ping itself may wait behind a download. */
  #awaitAnswer(connection: Connection, watched: Watched, askedMs: number): void {
    if (lastHeardMs(connection) >= askedMs) {
      Object.assign(watched, { askedMs: undefined, isDoubted: false });
      return this.#mark(connection, false);
    }
    watched.waitedMs += PEER_CHECK_MS;
    const { silentMs, deadMs } = deadlinesOf(connection);
    if (watched.waitedMs < (watched.isDoubted ? INTERNET.silentMs : silentMs)) return;
    this.#mark(connection, true);
    const isReplaced = this.#host
      .getConnections(connection.remotePeer)
      .some((other) => other.status === "open" && !isSilent(other) && lastHeardMs(other) > askedMs);
    if (isReplaced || watched.waitedMs >= deadMs) connection.abort(new PeerError("the peer does not answer"));
  }

  #mark(connection: Connection, isNowSilent: boolean): void {
    if (isSilent(connection) === isNowSilent) return;
    setSilent(connection, isNowSilent);
    this.#onSilence(connection);
  }
}

function deadlinesOf(connection: Connection): typeof LOCAL {
  const route = routeOf(connection);
  return route.type === "direct" && route.scope !== "public" ? LOCAL : INTERNET;
}

/** One side's pings keep both sides informed, so the side that was dialled waits a little longer. */
function quietMsOf(connection: Connection): number {
  return deadlinesOf(connection).quietMs + (connection.direction === "inbound" ? 1_000 : 0);
}
