/**
 * The pacer limits how fast this node sends to all peers together. It is a token bucket with one token per byte, and a
 * bandwidth estimator sets its rate.
 *
 * The peers share one uplink, which is a single queue: when a probe leaves it, so has everything that was written
 * earlier, to whichever peer. Two probes therefore measure its rate. If 25 kB were written between two probes, and the
 * second one left the queue 100 ms after the first, the uplink has delivered 250 bytes per millisecond.
 *
 * A sender calls `refill`, and then sends at most `pieceBytes` at a time while `hasTokens` holds. It reports every
 * write to `spend`, so the last piece may overdraw the bucket. It then waits for `waitMs`.
 */
import { invariant, type NodeId } from "../../protocol/model/index.ts";
import { PIECE_BYTES_MAX } from "./frames.ts";
import type { Sample } from "./window.ts";
import { Capacity } from "./capacity.ts";

/** From 256 kbit/s to 10 Gbit/s. An unknown line is assumed to carry 2 Mbit/s. */
const BYTES_PER_MS = { min: 32, first: 250, max: 1_250_000 };
/** The longest that one piece, and one burst after a pause, keep a heartbeat waiting. */
const PIECE_MS = 15;
const BURST_MS = 50;
/** A piece fills at least one IP packet. */
export const PIECE_BYTES_MIN = 1280;
/** Urgent messages never wait, and are paid for afterwards. They leave some of the rate to everything else. */
const URGENT_SHARE_MAX = 3 / 4;
const URGENT_DEBT_MS_MAX = 200;
/** The rate changes once in a round, by the sample that waited least. The others may have met a busy peer. */
const ROUND_MS = 80;
/** On a slow link, a shorter round would measure single packets. */
const ROUND_BYTES = 16 * 1024;
const HEARTBEATS_BYTES = 3000;
/** The rate relative to what the line has just delivered: while a queue drains, near the limit, and far from it. */
const GAIN = { draining: 0.85, near: 1.2, far: 2 };
/** For this long after a queue has formed, the uplink counts as saturated. */
const SATURATED_MS = 10_000;

export class Pacer {
  readonly capacity = new Capacity();
  bytesPerMs = BYTES_PER_MS.first;
  /** Everything that was written so far. */
  lineBytes = 0;
  /** The rate swings around what the line carries. This is its running mean. */
  #meanBytesPerMs = BYTES_PER_MS.first;
  #tokens = 0;
  #urgentDebtBytes = 0;
  #refilledMs = Number.NEGATIVE_INFINITY;
  #round: { readonly sinceMs: number; readonly peer: NodeId; hasSecondSample: boolean; best: Sample } | undefined;
  #previous: Sample | undefined;
  /** When a queue last formed, and at which rate. */
  #limit = { atMs: Number.NEGATIVE_INFINITY, bytesPerMs: 0 };

  get bytesPerSecond(): number {
    return Math.round(1000 * this.#meanBytesPerMs);
  }

  /** The rate without the gain that is only a guess. */
  get claimedBytesPerSecond(): number {
    const mean = this.#meanBytesPerMs;
    return Math.round(1000 * Math.min(mean, Math.max(BYTES_PER_MS.first, mean / GAIN.far)));
  }

  /** How long a probe may wait behind one round of heartbeats, without the line being full. */
  get burstMs(): number {
    return HEARTBEATS_BYTES / this.bytesPerMs;
  }

  get hasTokens(): boolean {
    return this.#tokens > 0;
  }

  get pieceBytes(): number {
    return Math.min(PIECE_BYTES_MAX, Math.max(PIECE_BYTES_MIN, Math.round(PIECE_MS * this.bytesPerMs)));
  }

  /** How long it takes at least until the bucket has tokens again. */
  get waitMs(): number {
    return Math.ceil((1 - this.#tokens) / this.bytesPerMs);
  }

  /** One late peer may have a slow line of its own, so a second one has to be asked. */
  get needsSecondSample(): boolean {
    return this.#round?.best.isLate === true && !this.#round.hasSecondSample;
  }

  isSaturated(nowMs: number): boolean {
    return nowMs - this.#limit.atMs < SATURATED_MS;
  }

  /** What the line would carry under load. */
  capacityBytesPerSecond(nowMs: number): number {
    if (this.isSaturated(nowMs)) return this.bytesPerSecond;
    const ofBursts = this.capacity.bytesPerSecond;
    if (ofBursts === undefined) return this.claimedBytesPerSecond;
    const hasGrown = this.#meanBytesPerMs > GAIN.far * BYTES_PER_MS.first;
    return Math.max(ofBursts, hasGrown ? this.claimedBytesPerSecond : 0);
  }

  /** Adds the tokens that have accrued since the last call, up to one burst. */
  refill(nowMs: number): void {
    const earned = (nowMs - this.#refilledMs) * this.bytesPerMs;
    const repaid = Math.min(this.#urgentDebtBytes, URGENT_SHARE_MAX * earned);
    this.#urgentDebtBytes -= repaid;
    this.#tokens = Math.min(BURST_MS * this.bytesPerMs, this.#tokens + earned - repaid);
    this.#refilledMs = nowMs;
  }

  spend(bytes: number, isUrgent: boolean): void {
    invariant(bytes >= 0, "a write cannot return tokens");
    this.lineBytes += bytes;
    if (isUrgent) this.#urgentDebtBytes = Math.min(URGENT_DEBT_MS_MAX * this.bytesPerMs, this.#urgentDebtBytes + bytes);
    else this.#tokens -= bytes;
  }

  /** `wasBusy` says that this node had more to send than it could. Otherwise a delay is not its own doing. */
  measure(peer: NodeId, sample: Sample, wasBusy: boolean, nowMs: number): void {
    if (sample.sentMs <= (this.#previous?.sentMs ?? Number.NEGATIVE_INFINITY)) return;
    if (sample.isLate && !wasBusy) return;
    const round = (this.#round ??= { sinceMs: nowMs, peer, hasSecondSample: false, best: sample });
    round.hasSecondSample ||= peer !== round.peer;
    if (!sample.isLate || sample.queueMs <= round.best.queueMs) round.best = sample;
    if (nowMs - round.sinceMs < this.#roundMs || this.needsSecondSample) return;
    if (this.#previous !== undefined) this.#adjust(this.#previous, round.best, nowMs);
    invariant(this.bytesPerMs >= BYTES_PER_MS.min, "the pacer never stops");
    this.#meanBytesPerMs = Math.min(2 * this.bytesPerMs, (3 * this.#meanBytesPerMs + this.bytesPerMs) / 4);
    this.#previous = round.best;
    this.#round = undefined;
  }

  get #roundMs(): number {
    return Math.max(ROUND_MS, ROUND_BYTES / this.bytesPerMs);
  }

  #adjust(previous: Sample, sample: Sample, nowMs: number): void {
    const tookMs = sample.sentMs + sample.queueMs - (previous.sentMs + previous.queueMs);
    const delivered = (sample.lineBytes - previous.lineBytes) / Math.max(this.#roundMs, tookMs);
    if (!sample.isLate) {
      const isNear = this.isSaturated(nowMs) && delivered < GAIN.far * this.#limit.bytesPerMs;
      const wanted = delivered * (isNear ? GAIN.near : GAIN.far);
      this.bytesPerMs = Math.min(BYTES_PER_MS.max, Math.max(this.bytesPerMs, wanted));
    } else if (sample.queueMs > previous.queueMs) {
      // The line may have been idle for part of that time, so one measurement at most halves the rate.
      const wanted = Math.max(BYTES_PER_MS.min, this.bytesPerMs / 2, GAIN.draining * delivered);
      this.bytesPerMs = Math.min(this.bytesPerMs, wanted);
      this.#limit = { atMs: nowMs, bytesPerMs: this.#meanBytesPerMs };
    }
  }
}
