/** The machine's timers on real time; setting one again moves it. */
import type { Instant, TimerKey } from "../../model/index.ts";

/** The longest that `setTimeout` can wait; longer waits are cut and renewed. */
const TIMEOUT_MS_MAX = 2 ** 31 - 1;
/** A machine has a handful per session, cluster and task. */
export const TIMERS_MAX = 100_000;
/** A timer that fires this late shows that the process stalled: it was suspended or overloaded. */
const LATE_MS = 20;
/** Turns of the event loop until what was waiting in the sockets has reached the machine. */
const READING_TURNS = 3;

export class Timers {
  readonly #handles = new Map<TimerKey, NodeJS.Timeout>();
  /** Due, but for what others said meanwhile. */
  readonly #late = new Map<TimerKey, NodeJS.Immediate>();
  readonly #now: () => Instant;
  readonly #onFired: (timer: TimerKey) => void;

  constructor(now: () => Instant, onFired: (timer: TimerKey) => void) {
    this.#now = now;
    this.#onFired = onFired;
  }

  set(timer: TimerKey, at: Instant): void {
    this.clear(timer);
    if (this.#handles.size >= TIMERS_MAX) throw new RangeError("too many timers");
    const waitMs = Math.max(0, at - this.#now());
    const fire = (): void => {
      this.#handles.delete(timer);
      const lateMs = this.#now() - at;
      if (lateMs < 0) this.set(timer, at);
      else if (lateMs > LATE_MS) this.#fireAfterReading(timer, READING_TURNS);
      else this.#onFired(timer);
    };
    this.#handles.set(timer, setTimeout(fire, Math.min(waitMs, TIMEOUT_MS_MAX)));
  }

  clear(timer: TimerKey): void {
    clearTimeout(this.#handles.get(timer));
    this.#handles.delete(timer);
    if (this.#late.size === 0) return;
    clearImmediate(this.#late.get(timer));
    this.#late.delete(timer);
  }

  clearAll(): void {
    for (const handle of this.#handles.values()) clearTimeout(handle);
    for (const handle of this.#late.values()) clearImmediate(handle);
    this.#handles.clear();
    this.#late.clear();
  }

  /** Node fires timers before it reads: a leader whose heartbeats wait to be read is not silent. */
  #fireAfterReading(timer: TimerKey, turns: number): void {
    const next = (): void => {
      if (turns > 1) return this.#fireAfterReading(timer, turns - 1);
      this.#late.delete(timer);
      this.#onFired(timer);
    };
    this.#late.set(timer, setImmediate(next));
  }
}
