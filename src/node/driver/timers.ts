/** The machine's timers in real time. Setting a timer again reschedules it. */
import { setTimeout } from "../../../system/clock/index.ts";
import type { Instant, TimerKey } from "../../../protocol/model/index.ts";

/** The longest delay that `setTimeout` supports. Longer ones are split. */
const TIMEOUT_MS_MAX = 2 ** 31 - 1;
/** A machine has a handful per session, cluster and task. */
export const TIMERS_MAX = 100_000;
/** A timer that fires this late shows that the process stalled: it was suspended or overloaded. */
const LATE_MS = 20;
/** A timer that fires this early shows that the clock was set back. The machine must hear of that, not wait for it. */
const EARLY_MS_MAX = 10_000;
/** The number of event loop turns that data waiting in the sockets needs to reach the machine. */
const READING_TURNS = 3;

export class Timers {
  readonly #handles = new Map<TimerKey, NodeJS.Timeout>();
  /** Timers that are due, but first let waiting messages be read. */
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
      const isClockSetBack = lateMs < -EARLY_MS_MAX && waitMs <= TIMEOUT_MS_MAX;
      if (lateMs < 0 && !isClockSetBack) this.set(timer, at);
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

  /** Node fires timers before it reads sockets, which would make a leader whose heartbeats are waiting look silent. */
  #fireAfterReading(timer: TimerKey, turns: number): void {
    const next = (): void => {
      if (turns > 1) return this.#fireAfterReading(timer, turns - 1);
      this.#late.delete(timer);
      this.#onFired(timer);
    };
    this.#late.set(timer, setImmediate(next));
  }
}
