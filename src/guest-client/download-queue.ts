/**
 * The one queue for a browser's downloads. A browser has six connections to a server for all of its tabs, so downloads
 * use at most three, and reads make way for a submission. Tabs tell each other what they want, and each works out the
 * same order from that.
 */
import { currentTime, setTimeout } from "../../system/clock/index.ts";

/**
 * - `submission` never waits, and is never interrupted.
 * - `read` is a reply or a script that a view needs now. It waits only while it could keep a submission waiting.
 * - `shown` is on the screen.
 * - `soon` is needed at the start, or by a hidden tab.
 * - `later` is a picture that may never be looked at.
 * - `bulk` can be resumed, so it is interrupted for all other work in the background.
 */
export type Priority = "submission" | "read" | "shown" | "soon" | "later" | "bulk";

interface Wish {
  readonly id: string;
  readonly rank: number;
  readonly sinceMs: number;
  readonly isRunning: boolean;
}

/** All that one tab wants. Each replaces the one before. */
export interface Wishes {
  readonly tab: string;
  readonly atMs: number;
  readonly wishes: readonly Wish[];
  /** The others are asked to answer with theirs. */
  readonly isQuestion: boolean;
}

interface Entry {
  readonly id: string;
  readonly priority: Priority;
  readonly sinceMs: number;
  attempt: AbortController | undefined;
  /** Set while it waits for its turn. */
  start: (() => void) | undefined;
}

const RANKS = { submission: -2, read: -1, shown: 0, soon: 1, later: 2, bulk: 3, hiddenBulk: 4 };
const SHOWN_MAX = 2;
/** The event stream has one of the six connections, and a submission needs another. */
const BESIDE_SUBMISSION_MAX = 4;
const ASK_EVERY_MS = 1_000;
/** A tab that has not answered for this long is frozen or gone. */
const SILENT_MS = 3_500;

export class DownloadQueue {
  readonly #tab = Math.random().toString(36).slice(2);
  readonly #tell: ((wishes: Wishes) => void) | undefined;
  readonly #entries = new Set<Entry>();
  readonly #others = new Map<string, Wishes>();
  #count = 0;
  #state: "visible" | "hidden" | "frozen" = "visible";
  #asking: ReturnType<typeof setTimeout> | undefined;

  /** `tell` reaches {@link hear} in the browser's other tabs. */
  constructor(tell?: (wishes: Wishes) => void) {
    this.#tell = tell;
    this.#announce(true);
  }

  /**
   * Runs `work` in its turn, and again if it was interrupted through its signal. `left` cancels it for good.
   * @throws what `work` throws, or the reason of `left`
   */
  async run<T>(priority: Priority, work: (stop: AbortSignal) => Promise<T>, left?: AbortSignal): Promise<T> {
    left?.throwIfAborted();
    // Ids sort in the order of their wishes.
    const id = `${this.#tab} ${String((this.#count += 1)).padStart(9)}`;
    const entry: Entry = { id, priority, sinceMs: currentTime(), attempt: undefined, start: undefined };
    const cancel = (): void => {
      entry.start?.();
      entry.attempt?.abort(left?.reason);
    };
    left?.addEventListener("abort", cancel);
    this.#entries.add(entry);
    try {
      for (;;) {
        const stop = await this.#turnOf(entry);
        try {
          stop.throwIfAborted();
          return await work(stop);
        } catch (error) {
          left?.throwIfAborted();
          if (!stop.aborted) throw error;
        }
      }
    } finally {
      left?.removeEventListener("abort", cancel);
      this.#entries.delete(entry);
      this.#update(true);
    }
  }

  hear(other: Wishes): void {
    this.#others.set(other.tab, other);
    this.#update(other.isQuestion && this.#entries.size > 0);
  }

  /** A frozen tab would keep its connections without reading from them, so it gives them up. */
  setState(state: "visible" | "hidden" | "frozen"): void {
    this.#state = state;
    this.#update(true);
  }

  async #turnOf(entry: Entry): Promise<AbortSignal> {
    entry.attempt = undefined;
    return await new Promise((resolve) => {
      entry.start = () => {
        entry.start = undefined;
        entry.attempt = new AbortController();
        resolve(entry.attempt.signal);
      };
      this.#update(true);
    });
  }

  #update(mustAnnounce: boolean): void {
    for (const [tab, { atMs }] of this.#others)
      if (Math.abs(currentTime() - atMs) > SILENT_MS) this.#others.delete(tab);
    const all = [...this.#wishes(), ...[...this.#others.values()].flatMap(({ wishes }) => wishes)];
    const allowed = allowedAmong(all);
    let hasStarted = false;
    for (const entry of this.#entries) {
      if (!allowed.has(entry.id) && entry.priority !== "submission") entry.attempt?.abort();
      else if (entry.start !== undefined) {
        entry.start();
        hasStarted = true;
      }
    }
    if (mustAnnounce || hasStarted) this.#announce(false);
    this.#keepAsking();
  }

  /** A hidden tab's timers may fire only once a minute, but it answers a message at once. */
  #keepAsking(): void {
    if (this.#tell === undefined || this.#asking !== undefined || this.#entries.size === 0) return;
    this.#asking = setTimeout(() => {
      this.#asking = undefined;
      this.#announce(true);
      this.#update(false);
    }, ASK_EVERY_MS);
  }

  #announce(isQuestion: boolean): void {
    this.#tell?.({ tab: this.#tab, atMs: currentTime(), wishes: this.#wishes(), isQuestion });
  }

  #wishes(): readonly Wish[] {
    if (this.#state === "frozen") return [];
    const ranks = this.#state === "hidden" ? { ...RANKS, shown: RANKS.soon, bulk: RANKS.hiddenBulk } : RANKS;
    return Array.from(this.#entries, ({ id, priority, sinceMs, attempt }) => ({
      id,
      rank: ranks[priority],
      sinceMs,
      isRunning: attempt !== undefined,
    }));
  }
}

/** The ids of those that may start or continue. A place is taken only after the one who had it has stopped. */
function allowedAmong(all: readonly Wish[]): ReadonlySet<string> {
  const shown = all.filter(({ rank }) => rank === RANKS.shown).sort(byTurn);
  const background = all.filter(({ rank }) => rank > RANKS.shown).sort(byTurn);
  const allowed = shown.slice(0, SHOWN_MAX);
  const [next] = background;
  const isFree = shown.length === 0 && !background.some(({ isRunning }) => isRunning);
  if (next !== undefined && (next.isRunning || isFree)) allowed.push(next);
  const reads = all.filter(({ rank }) => rank === RANKS.read).sort(byTurn);
  const isSubmitting = all.some(({ rank }) => rank === RANKS.submission);
  allowed.push(...(isSubmitting ? reads.slice(0, BESIDE_SUBMISSION_MAX - allowed.length) : reads));
  return new Set(allowed.map(({ id }) => id));
}

function byTurn(a: Wish, b: Wish): number {
  // What cannot be resumed keeps its place.
  const rankOf = ({ rank, isRunning }: Wish): number => (isRunning && rank < RANKS.bulk ? -1 : rank);
  const byId = a.id < b.id ? -1 : 1;
  return rankOf(a) - rankOf(b) || Number(b.isRunning) - Number(a.isRunning) || a.sinceMs - b.sinceMs || byId;
}
