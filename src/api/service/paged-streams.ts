/**
 * A paged stream leaves out other teams' submissions, and tells its page to read the visible rows again instead. Pages
 * are told in turn, so the host's work has a bound however many guests and verdicts there are.
 */
import type { JudgedSubmission } from "../../../protocol/contest/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { PageEvent } from "../operations/types.ts";

type Listener = (event: PageEvent) => void;

/** A class sees a verdict within a quarter of a second, and a thousand guests within five seconds. */
const TURN_MS = 250;
const PAGES_IN_TURN_MAX = 50;

const STALE: PageEvent = { type: "changed", what: ["board-part"] };

export class PagedStreams {
  /** Those that have waited longest come first. */
  readonly #due = new Set<Listener>();
  /** One event goes to all guests, so it is split only once. */
  readonly #byTeam = new WeakMap<PageEvent, ReadonlyMap<NodeId, readonly JudgedSubmission[]>>();
  #timer: NodeJS.Timeout | undefined;

  /** Passes on to `listener` what a paged stream has of this event. */
  deliver(guest: NodeId, listener: Listener, event: PageEvent): void {
    if (event.type === "hello") return listener({ ...event, isPaged: true });
    if (event.type !== "standings") return listener(event);
    if (event.submissions.length === 0) return;
    const byTeam = this.#byTeam.get(event) ?? Map.groupBy(event.submissions, ({ submitter }) => submitter);
    this.#byTeam.set(event, byTeam);
    const submissions = byTeam.get(guest);
    if (submissions !== undefined) listener({ ...event, submissions });
    this.#due.add(listener);
    this.#timer ??= setInterval(() => this.#nextTurn(), TURN_MS).unref();
  }

  remove(listener: Listener): void {
    this.#due.delete(listener);
  }

  #nextTurn(): void {
    for (const listener of [...this.#due].slice(0, PAGES_IN_TURN_MAX)) {
      this.#due.delete(listener);
      listener(STALE);
    }
    if (this.#due.size > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
  }
}
