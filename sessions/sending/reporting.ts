/** Collects what the state machine should know about the line. A node whose peers are all local reports nothing. */
import { type NodeId, type SignedMessage, submissionIdOf } from "../../protocol/model/index.ts";
import type { LineReport, PeerTiming } from "../../protocol/model/machine.ts";
import { sourcesIn } from "../../protocol/model/messages/table.ts";
import { isLarge, LARGE_BYTES } from "./classifying.ts";
import type { Link } from "./link.ts";
import type { Pacer } from "./pace.ts";
import { allowedDelayMs, expectedDelayMs } from "./delays.ts";

/** Arrivals are reported well within the shortest timeout. The figures change slowly. */
const ARRIVALS_EVERY_MS = 100;
const FIGURES_EVERY_MS = 500;
/** A user notices such a wait. */
const SLOW_MS = 2000;
/** The warning must not flicker between two uploads. */
const STAYS_SLOW_MS = 8000;

export class Reporter {
  dueMs = Number.POSITIVE_INFINITY;
  #last: LineReport | undefined;
  #reportedMs = Number.NEGATIVE_INFINITY;
  #slowAtMs = Number.NEGATIVE_INFINITY;
  #hasMeasured = false;
  readonly #arriving = new Set<NodeId>();
  #delivered: LineReport["delivered"][number][] = [];

  isSlow(peer: NodeId): boolean {
    const last = this.#last;
    return last !== undefined && expectedDelayMs(last.peers.get(peer), 0) > allowedDelayMs(last);
  }

  noteMeasurement(): void {
    this.#hasMeasured = true;
    this.#reportAfter(FIGURES_EVERY_MS);
  }

  noteArriving(peer: NodeId): void {
    if (!this.#hasMeasured) return;
    this.#arriving.add(peer);
    this.#reportAfter(ARRIVALS_EVERY_MS);
  }

  noteDelivered(peer: NodeId, message: SignedMessage): void {
    if (!this.#hasMeasured || !isLarge(message)) return;
    for (const source of sourcesIn(message).filter(isLarge)) {
      this.#delivered.push({ peer, submission: submissionIdOf(source) });
      this.#reportAfter(0);
    }
  }

  #reportAfter(intervalMs: number): void {
    this.dueMs = Math.min(this.dueMs, this.#reportedMs + intervalMs);
  }

  take(links: Iterable<Link>, pacer: Pacer, nowMs: number): LineReport {
    const peers = new Map<NodeId, PeerTiming>();
    const roundTrips: number[] = [];
    let backlogMs = 0;
    let delayMs = 0;
    for (const link of links) {
      const { peer, connection, waiting, hasRoom } = link;
      if (connection === undefined || connection.path.isLocal) continue;
      const timing = link.timing(nowMs);
      if (timing !== undefined) {
        peers.set(peer, timing);
        roundTrips.push(Math.round(connection.window.roundTripMs));
      }
      // What waits for a full window is held up by its peer, and not by this line.
      if (!hasRoom) continue;
      for (const { lane, bytes, sinceMs } of waiting) {
        if (lane === "bulk") continue;
        backlogMs = Math.max(backlogMs, nowMs - sinceMs);
        if (bytes < LARGE_BYTES) delayMs = Math.max(delayMs, nowMs - sinceMs);
      }
    }
    if (pacer.isSaturated(nowMs) && backlogMs >= SLOW_MS) this.#slowAtMs = nowMs;
    const usualMs = medianOf(roundTrips);
    const report = {
      bytesPerSecond: pacer.bytesPerSecond,
      capacity: pacer.capacityBytesPerSecond(nowMs),
      peers,
      roundTripMs: usualMs,
      nearestMs: Math.min(usualMs, ...roundTrips),
      backlogMs: Math.round(backlogMs),
      delayMs: Math.round(delayMs),
      isFull: pacer.isSaturated(nowMs),
      isSlow: nowMs - this.#slowAtMs < STAYS_SLOW_MS,
      arriving: [...this.#arriving],
      delivered: this.#delivered,
    };
    this.#last = report;
    this.#arriving.clear();
    this.#delivered = [];
    this.#reportedMs = nowMs;
    // The machine must also hear that the trouble is over.
    this.dueMs = report.isFull || report.isSlow || backlogMs > 0 ? nowMs + FIGURES_EVERY_MS : Number.POSITIVE_INFINITY;
    return report;
  }
}

export function medianOf(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[(values.length - 1) >> 1] ?? 0;
}
