/** Says on standard error what the demo is waiting for: in one live line on a terminal, and now and then elsewhere. */
import { columns, fitted, isTerminal, printNote, Progress, styled } from "../support/output.ts";

const REDRAW_MS = 200;
/** Without a terminal, the silence before an activity is first named, and before it is named again. */
const SILENCE_MS = { first: 2_000, again: 5_000 };

export class StatusLine {
  readonly #time: () => string;
  readonly #progress = new Progress();
  #timer: NodeJS.Timeout | undefined;
  #activity: string | undefined;
  #detail = "";
  #named: string | undefined;
  #printedMs = Date.now();

  constructor(time: () => string) {
    this.#time = time;
  }

  /** `undefined` removes the line. */
  set(activity: string | undefined, detail = ""): void {
    this.#activity = activity;
    this.#detail = detail;
    if (activity === undefined) {
      clearInterval(this.#timer);
      this.#timer = undefined;
      this.#progress.clear();
    } else this.#timer ??= setInterval(() => this.#draw(), REDRAW_MS).unref();
  }

  /** Call this before printing anything else. */
  makeRoom(): void {
    this.#progress.clear();
    this.#printedMs = Date.now();
  }

  #draw(): void {
    // In `demo | tee`, another process writes to the terminal, and would do so in the middle of a live line.
    const isLive = isTerminal("stdout") && isTerminal("stderr");
    const silenceMs = this.#named === this.#activity ? SILENCE_MS.again : SILENCE_MS.first;
    if (!isLive && Date.now() - this.#printedMs < silenceMs) return;
    const text = `${this.#time()} ${this.#activity} ${this.#detail}`.trimEnd();
    const line = styled("dim", fitted(`${text} …`, (columns() || 80) - 1));
    if (isLive) this.#progress.show(line);
    else printNote(`${line}\n`);
    this.#named = this.#activity;
    this.#printedMs = Date.now();
  }
}
