/**
 * What open pages are told by themselves, computed once whatever the number of listeners. Notices that the freeze hides never come here
 * (`mayRead`); what is left out below tells of verdicts that are not in force yet, and of keys.
 */
import { type Notice, standingsChange, type Status, submissionOf } from "../../../sessions/index.ts";
import type { SageNotice } from "../../../sage/index.ts";
import type { Hash } from "../../model/index.ts";
import type { ServiceOptions } from "../handlers/node-info.ts";
import type { OperationName, PageEvent } from "../operations/index.ts";

type Listener = (event: PageEvent) => void;

/** Phases, pauses and the freeze begin by the clock, without a notice. */
const LOOK_MS = 500;
/** Tests and compiler output come from an evaluator, a moment after the log has the verdict; it may have gone. */
const DETAIL_LOOK_MS = 25;
const DETAIL_MS_MAX = 5_000;

export class NodeEvents {
  readonly #options: ServiceOptions;
  readonly #listeners = new Set<Listener>();
  /** Submissions whose place in the standings has changed since pages were told. */
  readonly #changed = new Set<Hash>();
  /** Own settled submissions without what an evaluator tells, and until when it is waited for. */
  readonly #details = new Map<Hash, number>();
  /** What changes with every submission of many is told with the next look. */
  readonly #later = new Set<OperationName>();
  #isFlushing = false;
  #leave: (() => void) | undefined;
  #lastStatus = "";
  #last: Pick<Status, "frozen" | "phase"> | undefined;

  constructor(options: ServiceOptions) {
    this.#options = options;
  }

  listen(listener: Listener): () => void {
    listener(this.#hello());
    listener({ type: "status", status: this.#options.node.status() });
    this.#listeners.add(listener);
    this.#leave ??= this.#begin();
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size > 0) return;
      this.#leave?.();
      this.#leave = undefined;
    };
  }

  #hello(): PageEvent {
    const { node, version } = this.#options;
    return {
      type: "hello",
      state: "contest",
      node: node.id,
      version,
      at: Date.now(),
      ...(node.organizing.isEntitled ? { organizes: true } : {}),
    };
  }

  #begin(): () => void {
    const leaveDesk = this.#options.node.organizing.watch();
    const leave = this.#options.node.subscribe((notice) => this.#onNotice(notice as Notice));
    const look = setInterval(() => {
      this.#status();
      if (this.#later.size > 0) this.#tell({ type: "changed", what: [...this.#later] });
      this.#later.clear();
    }, LOOK_MS);
    look.unref();
    return () => {
      clearInterval(look);
      leaveDesk();
      leave();
    };
  }

  #onNotice(notice: Notice): void {
    if ("submission" in notice) this.#submission(notice.submission);
    if (STANDINGS.has(notice.type) && "submission" in notice) this.#changed.add(notice.submission);
    if (!UNTOLD.has(notice.type)) this.#tell({ type: "notice", at: Date.now(), notice });
    if (notice.type === "authority-passed") this.#tell(this.#hello());
    const what = READ_AGAIN[notice.type];
    if (what !== undefined) this.#tell({ type: "changed", what });
    if (notice.type === "rejudged") for (const each of REJUDGINGS) this.#later.add(each);
    // What one block tells of a hundred submissions goes in one event.
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    setImmediate(() => this.#flush());
  }

  #flush(): void {
    this.#isFlushing = false;
    if (this.#changed.size > 0) {
      this.#tell({ type: "standings", ...standingsChange(this.#options.node.state, this.#changed) });
      this.#changed.clear();
      if (this.#options.node.organizing.isEntitled) this.#tell({ type: "changed", what: ["balloons"] });
    }
    this.#status();
  }

  /** An own one, with its progress, its tests, its verdict. */
  #submission(id: Hash): void {
    const { node } = this.#options;
    const submission = submissionOf(node.state, id);
    if (submission?.submitter !== node.id) return;
    this.#tell({ type: "submission", submission });
    const isBare = submission.phase === "settled" && submission.compileLog === null;
    if (!isBare || this.#details.has(id)) return;
    this.#details.set(id, performance.now() + DETAIL_MS_MAX);
    if (this.#details.size === 1) this.#lookForDetails();
  }

  #lookForDetails(): void {
    const timer = setInterval(() => {
      for (const [id, untilMs] of this.#details) {
        const isThere = submissionOf(this.#options.node.state, id)?.compileLog !== null;
        if (!isThere && performance.now() < untilMs) continue;
        this.#details.delete(id);
        if (isThere) this.#submission(id);
      }
      if (this.#details.size === 0) clearInterval(timer);
    }, DETAIL_LOOK_MS);
    timer.unref();
  }

  #status(): void {
    const status = this.#options.node.status();
    const text = JSON.stringify({ ...status, clock: null });
    if (text === this.#lastStatus) return;
    this.#lastStatus = text;
    this.#tell({ type: "status", status });
    const { phase, frozen } = status;
    const last = this.#last;
    this.#last = { phase, frozen };
    // Verdicts appear that were hidden, or the board is hidden from now on.
    if (last !== undefined && last.frozen !== frozen) this.#tell({ type: "changed", what: ["standings", "board"] });
    if (last !== undefined && last.phase !== phase)
      this.#tell({ type: "changed", what: ["problems", "life", "standings"] });
  }

  #tell(event: PageEvent): void {
    for (const listener of this.#listeners) listener(event);
  }
}

const REJUDGINGS = ["rejudgings", "rejudging"] as const satisfies readonly OperationName[];

export const STANDINGS: ReadonlySet<string> = new Set([
  "submission-accepted",
  "verdict-settled",
  "dead-letter",
  "dispute-heard",
] satisfies Notice["type"][]);

/** What the node itself tells beside its machines. */
type NodeNews = "problem-changed" | "disk-changed" | "desk-changed";

/** Too many, or not for people: verdicts before they count, keys. */
const UNTOLD: ReadonlySet<string> = new Set([
  "keys-released",
  "problem-replaced",
  "evaluation-finished",
  "result-received",
  "rejudged",
  "progress",
  "block-committed",
  "board-changed",
  "refused",
  "problem-changed",
  "disk-changed",
  "desk-changed",
] satisfies (Notice["type"] | NodeNews)[]);

/** By the type of a notice, the machines' or the node's own. */
export const READ_AGAIN: Readonly<Partial<Record<string, readonly OperationName[]>>> = {
  "contest-known": ["problems", "node"],
  roster: ["standings", "peers", "problems", "machines"],
  latecomer: ["standings", "peers", "machines"],
  "keys-released": ["problems"],
  "problem-changed": ["problems"],
  "problem-replaced": ["problems", "problem-page"],
  "session-started": ["peers"],
  "leader-elected": ["peers"],
  died: ["peers"],
  returned: ["peers"],
  excluded: ["peers"],
  quarantined: ["peers"],
  released: ["peers"],
  "caught-up": ["standings", "submissions", "clarifications", "life"],
  "contest-changed": [
    "life",
    "standings",
    "submissions",
    "clarifications",
    "orders",
    "machines",
    "balloons",
    ...REJUDGINGS,
  ],
  "notice-posted": ["clarifications", "orders"],
  "question-asked": ["clarifications", "prints", "life"],
  "question-answered": ["clarifications", "prints", "life", "orders"],
  "dead-letter": ["life"],
  "disk-changed": ["node", "machines"],
  "desk-changed": ["balloons", "machines", "prints"],
  admitted: ["machines"],
  removed: ["machines"],
  disputed: ["disputes"],
  "jury-drawn": ["disputes"],
  "dispute-heard": ["disputes"],
} satisfies Partial<Record<Notice["type"] | SageNotice["type"] | NodeNews, readonly OperationName[]>>;
