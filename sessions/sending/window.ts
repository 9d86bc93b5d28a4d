/**
 * The congestion window limits the bytes in flight to one peer. A successful write says nothing about the link, so the
 * peer acknowledges probes. As in LEDBAT (RFC 6817), a probe that took longer than the fastest recent one has waited
 * in a queue.
 *
 * A sender calls, in this order:
 *
 * 1. `add` for each write. It writes only while `roomBytes` is positive, or an urgent message while `hasUrgentRoom`.
 * 2. `probe`, at the latest when `isProbeDue`. Serial numbers must increase.
 * 3. `confirm` for each acknowledgement. These are cumulative, and since a peer sends them, any value is tolerated.
 *
 * No other member changes the window. At all times, confirmed bytes ≤ probed bytes ≤ written bytes.
 */
import { invariant } from "../../protocol/model/index.ts";

/** The time in queues that still counts as a free line. Long paths jitter more, so part of the round trip is added. */
const TARGET_DELAY_MS = 50;
const JITTER_SHARE = 1 / 4;
const WINDOW_BYTES = { min: 4 * 1024, first: 16 * 1024, max: 4 * 1024 * 1024 };
/** Urgent messages may exceed the window by this much. Beyond that the peer is not reading, and they wait too. */
const URGENT_BYTES = 32 * 1024;
const PROBES_PER_WINDOW = 4;
/** A connection that carries little is probed this often, so that the delay of the empty line stays known. */
const PROBE_EVERY_MS = 2000;
const PROBES_MAX = 64;
/** Routes change and clocks drift, so a minimum is forgotten after one or two of these periods. */
const MINIMUM_MS = 15_000;

interface Probe {
  readonly serial: number;
  readonly sentMs: number;
  /** What had been written to this peer by then, and to all peers. */
  readonly peerBytes: number;
  readonly lineBytes: number;
}

export interface Sample extends Probe {
  readonly queueMs: number;
  readonly isLate: boolean;
}

class RecentMinimum {
  #earlier = Number.POSITIVE_INFINITY;
  #current = Number.POSITIVE_INFINITY;
  #sinceMs = Number.NEGATIVE_INFINITY;

  add(value: number, nowMs: number): number {
    if (nowMs - this.#sinceMs >= MINIMUM_MS) {
      this.#earlier = this.#current;
      this.#current = value;
      this.#sinceMs = nowMs;
    }
    this.#current = Math.min(this.#current, value);
    return Math.min(this.#earlier, this.#current);
  }
}

export class Window {
  /** The latest round trip, with its time in queues. */
  roundTripMs = 0;
  /** The round trip of the empty line, once it is measured. */
  fastestMs: number | undefined;
  readonly #isFixed: boolean;
  #bytesMax: number;
  #writtenBytes = 0;
  #probedBytes = 0;
  #confirmedBytes = 0;
  #probedMs = Number.NEGATIVE_INFINITY;
  /** When half of the window was last in use. */
  #usedMs = Number.NEGATIVE_INFINITY;
  readonly #probes: Probe[] = [];
  readonly #oneWay = new RecentMinimum();
  readonly #roundTrip = new RecentMinimum();

  /** Within one machine a delay means a busy processor, so that window is fixed. */
  constructor(isFixed: boolean) {
    this.#isFixed = isFixed;
    this.#bytesMax = isFixed ? WINDOW_BYTES.max : WINDOW_BYTES.first;
  }

  get roomBytes(): number {
    return this.#bytesMax - (this.#writtenBytes - this.#confirmedBytes);
  }

  get hasUrgentRoom(): boolean {
    return this.roomBytes + this.#bytesMax + URGENT_BYTES > 0;
  }

  get isProbing(): boolean {
    return this.#probes.length > 0;
  }

  /** How long the oldest unanswered probe has been under way, or 0. */
  unansweredMs(nowMs: number): number {
    return nowMs - (this.#probes[0]?.sentMs ?? nowMs);
  }

  isQuiet(nowMs: number): boolean {
    return nowMs - this.#probedMs >= PROBE_EVERY_MS;
  }

  add(bytes: number): void {
    invariant(bytes >= 0, "a write cannot shrink the bytes in flight");
    this.#writtenBytes += bytes;
  }

  /** With `isEager`, anything that was written since the last probe deserves one. */
  isProbeDue(nowMs: number, isEager: boolean): boolean {
    const unprobedBytes = this.#writtenBytes - this.#probedBytes;
    if (unprobedBytes === 0 || this.#probes.length >= PROBES_MAX) return false;
    if (unprobedBytes >= this.#bytesMax / PROBES_PER_WINDOW) return true;
    // Within one machine there is no line to measure.
    if (this.#isFixed) return false;
    return nowMs - this.#probedMs >= (isEager ? TARGET_DELAY_MS : PROBE_EVERY_MS);
  }

  probe(serial: number, lineBytes: number, nowMs: number): void {
    invariant(serial > (this.#probes.at(-1)?.serial ?? -1), "probes are numbered in increasing order");
    this.#probes.push({ serial, sentMs: nowMs, peerBytes: this.#writtenBytes, lineBytes });
    if (this.#probes.length > 2 * PROBES_MAX) this.#probes.splice(PROBES_MAX, 1);
    this.#probedBytes = this.#writtenBytes;
    this.#probedMs = nowMs;
    if (this.roomBytes <= this.#bytesMax / 2) this.#usedMs = nowMs;
  }

  /** `arrivedMs` is on the peer's clock. Returns undefined if no such probe is in flight. */
  confirm(serial: number, arrivedMs: number, burstMs: number, nowMs: number): Sample | undefined {
    const probe = this.#probes.splice(0, this.#probes.findIndex((each) => each.serial === serial) + 1).at(-1);
    if (probe === undefined) return undefined;
    this.roundTripMs = nowMs - probe.sentMs;
    const fastestMs = this.#roundTrip.add(this.roundTripMs, nowMs);
    this.fastestMs = fastestMs;
    const oneWayMs = arrivedMs - probe.sentMs;
    // The round trip includes the peer's own queue, and the one-way time includes jumps of its clock.
    const queueMs = Math.min(this.roundTripMs - fastestMs, oneWayMs - this.#oneWay.add(oneWayMs, nowMs));
    const allowedMs = TARGET_DELAY_MS + burstMs + JITTER_SHARE * fastestMs;
    const bytes = probe.peerBytes - this.#confirmedBytes;
    invariant(bytes >= 0, "acknowledgements are cumulative");
    this.#confirmedBytes = probe.peerBytes;
    // The pacer reacts first. A queue that grows all the same is on the peer's side.
    if (queueMs > 2 * allowedMs) this.#resize(-bytes / 2);
    else if (queueMs <= allowedMs && this.#usedMs >= probe.sentMs) this.#resize(bytes);
    return { ...probe, queueMs, isLate: queueMs > allowedMs };
  }

  #resize(bytes: number): void {
    if (this.#isFixed) return;
    this.#bytesMax = Math.min(WINDOW_BYTES.max, Math.max(WINDOW_BYTES.min, Math.round(this.#bytesMax + bytes)));
  }
}
