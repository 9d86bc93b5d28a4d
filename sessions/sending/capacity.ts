/**
 * Estimates what an uplink could carry while it is mostly idle, which the pacer cannot know. It times a packet pair: if
 * the probes before and after a burst of 5 kB arrive 40 ms apart, the line carries 1 Mbit/s. Both ends do so.
 */
import { bytesOfFrame, type Frame, PACKET_OVERHEAD_BYTES } from "./frames.ts";

/** A shorter burst is lost in the jitter. */
const BURST_BYTES_MIN = 2000;
/** So is the gap above 8 Mbit/s, and such lines all count as equal. */
export const TIMED_BYTES_PER_SECOND_MAX = 1_000_000;
const SAMPLE_EVERY_MS = 1000;
const SAMPLES_MAX = 5;
/** A node that does not lead sends hardly any bursts, so it pads some packets. That takes under 1 kB a second. */
export const PADDED_PAIRS = { perConnection: 2, atOnce: 16, refillMs: 5000 };
const PAD_EVERY_MS = 150;
/** A peer's recent bytes are roughly those of this much time. */
export const RECENT_MS = 2000;

class Samples {
  #rates: readonly number[] = [];
  /** The second best recent sample. Other traffic widens a gap, but now and then both probes wait in one queue. */
  bytesPerSecond: number | undefined;

  add(bytes: number, gapMs: number): void {
    const rate = Math.min(TIMED_BYTES_PER_SECOND_MAX, Math.ceil((1000 * bytes) / Math.max(0, gapMs)));
    this.#rates = [...this.#rates, rate].slice(-SAMPLES_MAX);
    this.bytesPerSecond = this.#rates.toSorted((a, b) => b - a)[1] ?? rate;
  }
}

/** This node's own uplink. */
export class Capacity {
  #pair = { peer: "", serial: -1, bytes: 0, atMs: Number.NEGATIVE_INFINITY };
  #firstArrivedMs: number | undefined;
  #isPairOpen = false;
  /** When the allowance for padding will be whole again. */
  #refilledMs = Number.NEGATIVE_INFINITY;
  readonly #samples = new Samples();

  get bytesPerSecond(): number | undefined {
    return this.#samples.bytesPerSecond;
  }

  wantsPair(burstBytes: number, nowMs: number): boolean {
    return burstBytes >= BURST_BYTES_MIN && nowMs - this.#pair.atMs >= SAMPLE_EVERY_MS;
  }

  /** Successive pairs go to different peers if possible, because one of them may have a thin downlink. */
  wantsPadding(peer: string, nowMs: number): boolean {
    if (this.#refilledMs - nowMs > (PADDED_PAIRS.atOnce - 1) * PADDED_PAIRS.refillMs) return false;
    if (nowMs - this.#pair.atMs >= SAMPLE_EVERY_MS) return true;
    if (this.#isPairOpen || nowMs - this.#pair.atMs < PAD_EVERY_MS) return false;
    return peer !== this.#pair.peer;
  }

  notePadding(nowMs: number): void {
    this.#refilledMs = Math.max(nowMs, this.#refilledMs) + PADDED_PAIRS.refillMs;
  }

  /** The second probe has the next serial number. */
  notePair(peer: string, serial: number, bytes: number, atMs: number): void {
    this.#pair = { peer, serial, bytes, atMs };
    this.#isPairOpen = true;
    this.#firstArrivedMs = undefined;
  }

  /** `arrivedMs` is on the peer's clock. */
  confirm(peer: string, serial: number, arrivedMs: number): void {
    if (peer !== this.#pair.peer) return;
    if (serial === this.#pair.serial) this.#firstArrivedMs = arrivedMs;
    if (serial !== this.#pair.serial + 1 || this.#firstArrivedMs === undefined) return;
    this.#samples.add(this.#pair.bytes, arrivedMs - this.#firstArrivedMs);
    this.#firstArrivedMs = undefined;
    this.#isPairOpen = false;
  }
}

/** A peer's uplink, as this node's own downlink shows it. */
export class Arrivals {
  /** The serial number of the last packet, if that was a lone probe. */
  #opening: number | undefined;
  #arrivedMs = Number.NEGATIVE_INFINITY;
  #recentBytes = 0;
  readonly #samples = new Samples();

  get bytesPerSecond(): number | undefined {
    return this.#samples.bytesPerSecond;
  }

  recentBytes(nowMs: number): number {
    return this.#recentBytes * Math.max(0, 1 - (nowMs - this.#arrivedMs) / RECENT_MS);
  }

  note(packet: readonly Frame[], nowMs: number): void {
    const bytes = packet.reduce((sum, frame) => sum + bytesOfFrame(frame), PACKET_OVERHEAD_BYTES);
    const last = packet.at(-1);
    const serial = last?.type === "probe" ? last.serial : undefined;
    const endsPair = this.#opening !== undefined && serial === this.#opening + 1;
    if (endsPair && bytes >= BURST_BYTES_MIN) this.#samples.add(bytes, nowMs - this.#arrivedMs);
    this.#opening = packet.length === 1 ? serial : undefined;
    this.#recentBytes = this.recentBytes(nowMs) + bytes;
    this.#arrivedMs = nowMs;
  }
}
