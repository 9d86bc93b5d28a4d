/** Passes a node's notices to its log and its listeners, except for what the freeze hides. */
import { monotonicTime } from "../../../system/clock/index.ts";
import { RateLimiter } from "../../../system/platform/index.ts";
import type { Logger } from "./logging.ts";
import type { NodeNotice, NoticeListener } from "./options.ts";

/** Too frequent for the log at its usual level. */
const QUIET: ReadonlySet<string> = new Set([
  "progress",
  "block-committed",
  "board-changed",
  "refused",
  "suspected",
  "verdicts-confirmed",
]);

/** Every submission has these. In a rush they would push everything else out of the log. */
const PER_SUBMISSION: ReadonlySet<string> = new Set([
  "submission-accepted",
  "submission-retimed",
  "assigned",
  "evaluation-started",
  "evaluation-finished",
  "verdict-settled",
]);
/** Further ones are quiet. A class never reaches this. */
const PER_SUBMISSION_LINES = { burst: 1000, perSecond: 20 };

/**
 * People pass their log on when they ask for help, also during a contest, so it must not open the problems.
 * Erasing a person does not rewrite it, so it has her id and not her name.
 */
function forLog(notice: NodeNotice): object {
  if ("displayName" in notice) return { ...notice, displayName: undefined };
  if ("code" in notice && notice.code === "name-taken") return { ...notice, reason: undefined };
  if (notice.type !== "keys-released" && notice.type !== "problem-replaced") return notice;
  return { ...notice, key: undefined, keys: undefined, publicTests: undefined };
}

export class NoticeHub {
  readonly #listeners = new Set<NoticeListener>();
  readonly #unfiltered = new Set<NoticeListener>();
  readonly #logger: Logger;
  readonly #lines = new RateLimiter(PER_SUBMISSION_LINES);

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  subscribe(listener: NoticeListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Also delivers what the freeze hides from this node's users, because guests may see their own verdicts. */
  subscribeUnfiltered(listener: NoticeListener): () => void {
    this.#unfiltered.add(listener);
    return () => this.#unfiltered.delete(listener);
  }

  /** Sends a notice that comes from the node rather than from its state machines. */
  emit(notice: NodeNotice): void {
    for (const listener of [...this.#unfiltered, ...this.#listeners]) listener(notice);
  }

  /** `readable` is the notice as this machine's user may see it, or undefined for a frozen result. */
  fromMachine(notice: NodeNotice, readable: NodeNotice | undefined): void {
    for (const listener of this.#unfiltered) listener(notice);
    if (readable === undefined) return;
    this.#logger[this.#isQuiet(notice) ? "debug" : "info"](forLog(notice), notice.type);
    for (const listener of this.#listeners) listener(readable);
  }

  #isQuiet({ type }: NodeNotice): boolean {
    return PER_SUBMISSION.has(type) ? this.#lines.take("", monotonicTime()) > 0 : QUIET.has(type);
  }
}
