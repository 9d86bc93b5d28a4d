/** Says what the demo is waiting for: in one live line on a terminal, and elsewhere when it changes. */
import { currentTime, setInterval } from "../../system/clock/index.ts";
import { columns, fitted, isTerminal, printable, printNote, Progress, styled } from "../support/output.ts";

const REDRAW_MS = 200;
/** Without a terminal, an activity is named only after this much silence. */
const SILENCE_MS = 2_000;

/** A function is asked again at each redraw. */
export type Activity = string | (() => string);

export class StatusLine {
  readonly #time: () => string;
  readonly #progress = new Progress();
  #timer: NodeJS.Timeout | undefined;
  #activity: Activity | undefined;
  #named: string | undefined;
  #printedMs = currentTime();

  constructor(time: () => string) {
    this.#time = time;
  }

  /** `undefined` removes the line. */
  set(activity: Activity | undefined): void {
    this.#activity = activity;
    if (activity === undefined) {
      clearInterval(this.#timer);
      this.#timer = undefined;
      this.#progress.clear();
    } else this.#timer ??= setInterval(() => this.#draw(), REDRAW_MS).unref();
  }

  /** Call this before printing anything else. */
  makeRoom(): void {
    this.#progress.clear();
    this.#printedMs = currentTime();
  }

  #draw(): void {
    // In `demo | tee`, another process writes to the terminal, and would do so in the middle of a live line.
    const isLive = isTerminal("stdout") && isTerminal("stderr");
    const activity = typeof this.#activity === "function" ? this.#activity() : (this.#activity ?? "");
    if (!isLive && (activity === this.#named || currentTime() - this.#printedMs < SILENCE_MS)) return;
    const line = styled("dim", fitted(`${this.#time()} ${printable(activity)} …`, (columns() || 80) - 1));
    if (isLive) this.#progress.show(line);
    else printNote(`${line}\n`);
    this.#named = activity;
    this.#printedMs = currentTime();
  }
}
