/** Collects what the state machine should know about the line. A node whose peers are all local reports nothing. */
import { type NodeId, type SignedMessage, submissionIdOf } from "../../protocol/model/index.ts";
import type { LineReport } from "../../protocol/model/machine.ts";
import { sourcesIn } from "../../protocol/model/messages/table.ts";
import { isLarge, LARGE_BYTES } from "./classifying.ts";
import type { Link } from "./link.ts";
import type { Pacer } from "./pace.ts";
import { slowAfterMs } from "./delays.ts";

/** Arrivals are reported well within the shortest timeout. The figures change slowly. */
const ARRIVALS_EVERY_MS = 100;
const FIGURES_EVERY_MS = 500;
/** A user notices such a wait. */
const SLOW_MS = 2000;
/** The warning must not flicker between two uploads. */
const STAYS_SLOW_MS = 8000;

export class Reporter {
  dueMs = Number.POSITIVE_INFINITY;
  /** As of the last report. */
  slowPeers: readonly NodeId[] = [];
  #reportedMs = Number.NEGATIVE_INFINITY;
  #slowAtMs = Number.NEGATIVE_INFINITY;
  #hasMeasured = false;
  readonly #arriving = new Set<NodeId>();
  #delivered: LineReport["delivered"][number][] = [];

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
    const roundTrips = new Map<NodeId, number>();
    const peerCapacities = new Map<NodeId, number>();
    let backlogMs = 0;
    let delayMs = 0;
    for (const { peer, connection, waiting, hasRoom } of links) {
      if (connection === undefined || connection.path.isLocal) continue;
      if (connection.window.roundTripMs > 0) roundTrips.set(peer, connection.window.roundTripMs);
      if (connection.peerBytesPerSecond > 0) peerCapacities.set(peer, connection.peerBytesPerSecond);
      // What waits for a full window is held up by its peer, and not by this line.
      if (!hasRoom) continue;
      for (const { lane, bytes, sinceMs } of waiting) {
        if (lane === "bulk") continue;
        backlogMs = Math.max(backlogMs, nowMs - sinceMs);
        if (bytes < LARGE_BYTES) delayMs = Math.max(delayMs, nowMs - sinceMs);
      }
    }
    if (pacer.isSaturated(nowMs) && backlogMs >= SLOW_MS) this.#slowAtMs = nowMs;
    const usualMs = medianOf([...roundTrips.values()]);
    // This node's own line is part of every round trip, and would hide the differences between its peers.
    const sharedMs = Math.min(usualMs, ...roundTrips.values());
    const allowedMs = sharedMs + slowAfterMs(usualMs - sharedMs);
    const report = {
      bytesPerSecond: pacer.bytesPerSecond,
      capacity: pacer.capacityBytesPerSecond(nowMs),
      peerCapacities,
      roundTripMs: Math.round(usualMs),
      slowPeers: [...roundTrips]
        .filter(([, ms]) => ms > allowedMs)
        .sort(([, a], [, b]) => a - b)
        .map(([peer]) => peer),
      backlogMs: Math.round(backlogMs),
      delayMs: Math.round(delayMs),
      isFull: pacer.isSaturated(nowMs),
      isSlow: nowMs - this.#slowAtMs < STAYS_SLOW_MS,
      arriving: [...this.#arriving],
      delivered: this.#delivered,
    };
    this.slowPeers = report.slowPeers;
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
