/**
 * Estimates what an uplink could carry while it is mostly idle, which the pacer cannot know. It times a packet pair: if
 * the probes before and after a burst of 5 kB arrive 40 ms apart, the line carries 1 Mbit/s.
 */

/** A shorter burst is lost in the jitter. */
const BURST_BYTES_MIN = 2000;
/** This is added to each gap, so jitter cannot make a thin line look fast. A fast one is underestimated. */
const JITTER_MS = 4;
const SAMPLE_EVERY_MS = 1000;
const SAMPLES_MAX = 5;
/** The first leader is elected before anyone has sent a burst, so this many packets are padded to make one. */
export const PADDED_PAIRS = 5;
const PAD_EVERY_MS = 150;

export class Capacity {
  #pair = { peer: "", serial: -1, bytes: 0, atMs: Number.NEGATIVE_INFINITY };
  #firstArrivedMs: number | undefined;
  #bytesPerSecond = 0;
  #pairs = 0;
  #isPairOpen = false;
  #samples: readonly number[] = [];

  /**
   * The second best recent sample, or 0 if there is none. A receiver's thin line widens the gap, but now and then both
   * probes wait in one queue and arrive together.
   */
  get bytesPerSecond(): number {
    return this.#bytesPerSecond;
  }

  wantsPair(burstBytes: number, nowMs: number): boolean {
    return burstBytes >= BURST_BYTES_MIN && nowMs - this.#pair.atMs >= SAMPLE_EVERY_MS;
  }

  /** The pairs go to different peers if possible, because one of them may have a thin downlink. */
  wantsPadding(peer: string, nowMs: number): boolean {
    if (this.#pairs >= PADDED_PAIRS) return false;
    if (nowMs - this.#pair.atMs >= SAMPLE_EVERY_MS) return true;
    if (this.#isPairOpen || nowMs - this.#pair.atMs < PAD_EVERY_MS) return false;
    return peer !== this.#pair.peer;
  }

  /** The second probe has the next serial number. */
  notePair(peer: string, serial: number, bytes: number, atMs: number): void {
    this.#pair = { peer, serial, bytes, atMs };
    this.#pairs += 1;
    this.#isPairOpen = true;
    this.#firstArrivedMs = undefined;
  }

  /** `arrivedMs` is on the peer's clock. */
  confirm(peer: string, serial: number, arrivedMs: number): void {
    if (peer !== this.#pair.peer) return;
    if (serial === this.#pair.serial) this.#firstArrivedMs = arrivedMs;
    if (serial !== this.#pair.serial + 1 || this.#firstArrivedMs === undefined) return;
    const sample = (1000 * this.#pair.bytes) / (JITTER_MS + Math.max(0, arrivedMs - this.#firstArrivedMs));
    this.#firstArrivedMs = undefined;
    this.#isPairOpen = false;
    this.#samples = [...this.#samples, sample].slice(-SAMPLES_MAX);
    this.#bytesPerSecond = Math.round(this.#samples.toSorted((a, b) => b - a)[1] ?? sample);
  }
}
