/**
 * Shared memory through which the watchdog sees the running thread. A message per run would wake two threads for every
 * test.
 */
import { COST_PER_VIRTUAL_MS } from "../meter/index.ts";

const BEGUN = 0;
const LAYOUT_BYTES = 16;
/**
 * The most that one check adds. If the watcher is much later than this, the whole machine was suspended, and that time
 * does not count.
 */
export const POLL_INTERVAL_MS_MAX = 1_000;

/**
 * A program is killed after this multiple of its virtual time limit, plus a margin. Only a stalled machine reaches
 * that, and it then abstains.
 */
const WALL_FACTOR = 20;
const WALL_EXTRA_MS = 30_000;
/** Abstaining helps only if another judge can take over. Without one, the guard only has to end a hang. */
const ONLY_JUDGE_FACTOR = 20;

export function wallLimitMs(costMax: number, isOnlyJudge: boolean): number {
  const usualMs = (costMax / COST_PER_VIRTUAL_MS) * WALL_FACTOR + WALL_EXTRA_MS;
  return isOnlyJudge ? usualMs * ONLY_JUDGE_FACTOR : usualMs;
}

export class RunWatch {
  readonly shared: SharedArrayBuffer;
  readonly #begun: Int32Array;
  /** Cost that the current run may spend at most; 0 while none is under way. */
  readonly #costMax: Float64Array;
  #seen = 0;
  #lastMs = 0;
  #forMs = 0;

  constructor(shared: SharedArrayBuffer = new SharedArrayBuffer(LAYOUT_BYTES)) {
    this.shared = shared;
    this.#begun = new Int32Array(shared, 0, 1);
    this.#costMax = new Float64Array(shared, 8, 1);
  }

  begin(costMax: number): void {
    this.#costMax[0] = costMax;
    Atomics.add(this.#begun, BEGUN, 1);
  }

  /** Marks the thread as idle. A process that it waits for has its own guard. */
  idle(): void {
    this.begin(0);
  }

  /** The watchdog polls this for the current run's duration and cost limit. It is undefined if nothing runs. */
  look(nowMs: number): { readonly forMs: number; readonly costMax: number } | undefined {
    const begun = Atomics.load(this.#begun, BEGUN);
    const costMax = this.#costMax[0] ?? 0;
    this.#forMs = begun === this.#seen ? this.#forMs + Math.min(nowMs - this.#lastMs, POLL_INTERVAL_MS_MAX) : 0;
    this.#seen = begun;
    this.#lastMs = nowMs;
    return costMax === 0 ? undefined : { forMs: this.#forMs, costMax };
  }
}
