/** How often one asker may ask: a burst, then so many requests a second. */
import { tooMuch } from "./answers.ts";

export interface PaceOptions {
  readonly burst: number;
  readonly perSecond: number;
}

/** A tool that reads all endpoints, one object at a time, stays below it; a loop without a pause does not. */
const USUAL: PaceOptions = { burst: 300, perSecond: 50 };
/** Clients that are remembered; a forgotten one has a whole burst again. */
const ASKERS_MAX = 1_000;

export class Pace {
  readonly #options: PaceOptions;
  readonly #askers = new Map<string, { left: number; at: number }>();

  constructor(options: PaceOptions = USUAL) {
    this.#options = options;
  }

  /** Counts one request. @throws ToolsError with status 429 when the asker has none left */
  take(asker: string, nowMs: number): void {
    const { burst, perSecond } = this.#options;
    const known = this.#askers.get(asker) ?? { left: burst, at: nowMs };
    const left = Math.min(burst, known.left + (Math.max(0, nowMs - known.at) / 1000) * perSecond);
    this.#askers.delete(asker);
    this.#askers.set(asker, { left: left < 1 ? left : left - 1, at: nowMs });
    const [oldest] = this.#askers.keys();
    if (this.#askers.size > ASKERS_MAX && oldest !== undefined) this.#askers.delete(oldest);
    if (left < 1) throw tooMuch(`you ask more than ${perSecond} times a second`, (1 - left) / perSecond);
  }
}
