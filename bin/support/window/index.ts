/** The window of a running node: lines for the person before it, and on a terminal the time left below them. */
import type { NodeNotice } from "../../../src/node/runtime/index.ts";
import { noticeLine } from "../notices.ts";
import { print, Progress } from "../output.ts";
import { duration, type Look, milestones } from "./milestones.ts";
import { NodeNames, type WindowNode } from "./names.ts";
import { personalLine } from "./people.ts";

export type { WindowNode } from "./names.ts";

/** How often the clock is looked at. */
const LOOK_MS = 1_000;

export interface WindowOptions {
  readonly node: WindowNode;
  /** Everything that happens in the contest. */
  readonly verbose: boolean;
  /** Lines of the command itself; undefined: the window's own are used. */
  readonly line?: (notice: NodeNotice) => string | undefined;
  /** Never told. */
  readonly isSilent?: (notice: NodeNotice) => boolean;
}

export class Window {
  readonly progress = new Progress();
  readonly #options: WindowOptions;
  readonly #names: NodeNames;
  #last: Look | undefined;
  /** Lines come in the order of their notices, though some have to be asked for. */
  #queue: Promise<void> = Promise.resolve();

  constructor(options: WindowOptions) {
    this.#options = options;
    this.#names = new NodeNames(options.node);
    this.#look();
    setInterval(() => this.#look(), LOOK_MS).unref();
  }

  say(text: string): void {
    this.progress.clear();
    print(text);
  }

  hear(notice: NodeNotice): void {
    const { node, verbose, line, isSilent } = this.#options;
    this.#names.hear(notice);
    if (isSilent?.(notice) === true) return;
    const own = line?.(notice);
    if (own !== undefined) return this.say(own);
    this.#queue = this.#queue.then(async () => {
      const personal = await personalLine(node, this.#names, notice).catch(() => undefined);
      const text =
        personal ?? (verbose ? noticeLine(notice as Parameters<typeof noticeLine>[0], this.#names) : undefined);
      if (text !== undefined) this.say(text);
    });
  }

  #look(): void {
    const status = this.#options.node.status();
    const now = Date.now();
    const look = { status, atMs: now };
    for (const line of milestones(this.#last, look)) this.say(line);
    this.#last = look;
    const { phase, endsAt, startsAt, paused } = status;
    if (phase === "running" && endsAt !== null && !paused) this.progress.show(`${duration(endsAt - now)} left`);
    else if (phase === "waiting" && startsAt !== null && startsAt > now)
      this.progress.show(`begins in ${duration(startsAt - now)}`);
  }
}
