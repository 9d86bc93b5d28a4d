/**
 * Estimates what an uplink could carry while it is mostly idle, which the pacer cannot know. It times a packet pair: if
 * the probes before and after a burst of 5 kB arrive 40 ms apart, the line carries 1 Mbit/s.
 */

/** A shorter burst is lost in the jitter. */
const BURST_BYTES_MIN = 2000;
/** This is added to each gap, so jitter cannot make a thin line look fast. A fast one is underestimated. */
const JITTER_MS = 4;
const SAMPLE_EVERY_MS = 1000;
const SAMPLES_MAX = 4;

export class Capacity {
  #pair = { peer: "", serial: -1, bytes: 0, atMs: Number.NEGATIVE_INFINITY };
  #firstArrivedMs: number | undefined;
  #samples: readonly number[] = [];

  /** The best recent sample, since other traffic and the receiver's line only add delay. 0 if there is none. */
  get bytesPerSecond(): number {
    return Math.round(Math.max(0, ...this.#samples));
  }

  wantsPair(burstBytes: number, nowMs: number): boolean {
    return burstBytes >= BURST_BYTES_MIN && nowMs - this.#pair.atMs >= SAMPLE_EVERY_MS;
  }

  /** The second probe has the next serial number. */
  notePair(peer: string, serial: number, bytes: number, atMs: number): void {
    this.#pair = { peer, serial, bytes, atMs };
    this.#firstArrivedMs = undefined;
  }

  /** `arrivedMs` is on the peer's clock. */
  confirm(peer: string, serial: number, arrivedMs: number): void {
    if (peer !== this.#pair.peer) return;
    if (serial === this.#pair.serial) this.#firstArrivedMs = arrivedMs;
    if (serial !== this.#pair.serial + 1 || this.#firstArrivedMs === undefined) return;
    const sample = (1000 * this.#pair.bytes) / (JITTER_MS + Math.max(0, arrivedMs - this.#firstArrivedMs));
    this.#firstArrivedMs = undefined;
    this.#samples = [...this.#samples, sample].slice(-SAMPLES_MAX);
  }
}
