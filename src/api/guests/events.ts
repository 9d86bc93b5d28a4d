/**
 * What guests' pages are told by themselves. What all may know is made once, whatever their number: one object for all of them. The freeze hides
 * from a guest what it hides from everybody, but for its own verdicts.
 */
import { type Notice, seenBy, standingsChange, type Status, submissionOf } from "../../../sessions/index.ts";
import type { Hash, NodeId } from "../../model/index.ts";
import { READ_AGAIN, STANDINGS } from "../service/events.ts";
import type { ServiceOptions } from "../handlers/node-info.ts";
import { GUESTS_READ } from "../operations/guests.ts";
import type { OperationName, PageEvent } from "../operations/index.ts";
import { statusFor } from "./readings.ts";

type Listener = (event: PageEvent) => void;

const LOOK_MS = 500;
/** Every page reads anew what changed: news that come together are told together. */
const GATHER_MS = 150;
/** Who comes, goes and leads changes all the time while a class comes in; each page would read every change. */
const SELDOM_MS = 5_000;
const SELDOM: ReadonlySet<string> = new Set([
  "latecomer",
  "died",
  "returned",
  "leader-elected",
  "session-started",
] satisfies Notice["type"][]);
/** What an evaluator tells of a verdict comes a moment later, or never. */
const DETAIL_LOOK_MS = 100;
const DETAIL_MS_MAX = 5_000;
/** For nobody's eyes: what the freeze hides from everybody. */
const NOBODY = "" as NodeId;
const READABLE: ReadonlySet<string> = new Set(GUESTS_READ);

/** Notices that are said to everybody. */
const FOR_ALL: ReadonlySet<string> = new Set(["notice-posted", "contest-changed"] satisfies Notice["type"][]);

export class GuestEvents {
  readonly #options: ServiceOptions;
  readonly #listeners = new Map<NodeId, Set<Listener>>();
  readonly #changed = new Set<Hash>();
  readonly #details = new Map<Hash, number>();
  /** To be read again, by how soon that is told. */
  readonly #stale = { soon: new Set<OperationName>(), seldom: new Set<OperationName>() };
  #isFlushing = false;
  #leave: (() => void) | undefined;
  #lastStatus = "";
  #last: Pick<Status, "frozen" | "phase"> | undefined;

  constructor(options: ServiceOptions) {
    this.#options = options;
  }

  listen(guest: NodeId, listener: Listener): () => void {
    const { version } = this.#options;
    listener({ type: "hello", state: "contest", node: guest, version, at: this.#options.node.state.now });
    listener({ type: "status", status: statusFor(this.#options, guest) });
    const own = this.#listeners.get(guest) ?? new Set();
    own.add(listener);
    this.#listeners.set(guest, own);
    this.#leave ??= this.#begin();
    return () => {
      own.delete(listener);
      if (own.size === 0) this.#listeners.delete(guest);
      if (this.#listeners.size > 0) return;
      this.#leave?.();
      this.#leave = undefined;
    };
  }

  #begin(): () => void {
    const { node } = this.#options;
    const hear = (notice: { readonly type: string }): void => this.#onNotice(notice as Notice);
    const leave = node.hearAll?.(hear) ?? node.subscribe(hear);
    const look = setInterval(() => this.#status(), LOOK_MS);
    look.unref();
    return () => {
      clearInterval(look);
      leave();
    };
  }

  #onNotice(notice: Notice): void {
    if ("submission" in notice) this.#submission(notice.submission);
    if (STANDINGS.has(notice.type) && "submission" in notice) this.#changed.add(notice.submission);
    if (FOR_ALL.has(notice.type)) this.#tell({ type: "notice", at: Date.now(), notice });
    if (notice.type === "question-answered") this.#answered(notice);
    if (notice.type === "guest-removed")
      this.#tellOne(notice.guest, { type: "ended", code: "DIKAST_REJECTED_BANNED", message: notice.reason });
    // Open questions are sealed again for a seat's new holder.
    const what = notice.type === "authority-passed" ? ["clarifications" as const] : (READ_AGAIN[notice.type] ?? []);
    this.#changes(SELDOM.has(notice.type) ? "seldom" : "soon", what);
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    setImmediate(() => this.#flush());
  }

  #changes(when: "soon" | "seldom", what: readonly OperationName[]): void {
    const stale = this.#stale[when];
    const isFirst = stale.size === 0;
    for (const name of what) if (READABLE.has(name)) stale.add(name);
    if (!isFirst || stale.size === 0) return;
    const tell = (): void => {
      this.#tell({ type: "changed", what: [...stale] });
      stale.clear();
    };
    setTimeout(tell, when === "soon" ? GATHER_MS : SELDOM_MS).unref();
  }

  #answered(notice: Extract<Notice, { readonly type: "question-answered" }>): void {
    const event: PageEvent = { type: "notice", at: Date.now(), notice };
    if (notice.toAll) return this.#tell(event);
    const asker = this.#options.node.state.live?.ledger.administration.questions.get(notice.question)?.asker;
    if (asker !== undefined) this.#tellOne(asker, event);
  }

  #flush(): void {
    this.#isFlushing = false;
    if (this.#changed.size === 0) return;
    const { state } = this.#options.node;
    const change = standingsChange(seenBy(state, NOBODY), this.#changed);
    this.#tell({ type: "standings", ...change });
    if (change.hiddenFrom !== null) this.#tellOwn(change.hiddenFrom);
    this.#changed.clear();
  }

  /** Its own verdicts are no secret to a guest. */
  #tellOwn(hiddenFrom: number): void {
    const { state } = this.#options.node;
    for (const id of this.#changed) {
      const known = state.live?.ledger.submissions.get(id);
      if (known === undefined || known.at < hiddenFrom || !this.#listeners.has(known.submitter)) continue;
      this.#tellOne(known.submitter, { type: "standings", ...standingsChange(seenBy(state, known.submitter), [id]) });
    }
  }

  #submission(id: Hash): void {
    const { state } = this.#options.node;
    const submitter = state.live?.ledger.submissions.get(id)?.submitter ?? state.outbox.get(id)?.message.signer;
    if (submitter === undefined || !this.#listeners.has(submitter)) return;
    const submission = submissionOf(seenBy(state, submitter), id);
    if (submission === undefined) return;
    this.#tellOne(submitter, { type: "submission", submission });
    const isBare = submission.phase === "settled" && submission.compileLog === null;
    if (!isBare || this.#details.has(id)) return;
    this.#details.set(id, performance.now() + DETAIL_MS_MAX);
    if (this.#details.size === 1) this.#lookForDetails();
  }

  #lookForDetails(): void {
    const timer = setInterval(() => {
      for (const [id, untilMs] of this.#details) {
        const isThere = typeof this.#options.node.state.details.get(id)?.compileLog === "string";
        if (!isThere && performance.now() < untilMs) continue;
        this.#details.delete(id);
        if (isThere) this.#submission(id);
      }
      if (this.#details.size === 0) clearInterval(timer);
    }, DETAIL_LOOK_MS);
    timer.unref();
  }

  /** The same for all; the browser knows what is its own. */
  #status(): void {
    const status = statusFor(this.#options, NOBODY);
    const shown = { ...status, node: this.#options.node.id };
    const text = JSON.stringify({ ...shown, clock: 0, blocks: 0, head: 0, pending: 0, judged: 0 });
    if (text === this.#lastStatus) return;
    this.#lastStatus = text;
    this.#tell({ type: "status", status: shown });
    const last = this.#last;
    this.#last = status;
    if (last === undefined) return;
    // Verdicts appear that were hidden, or the board is hidden from now on.
    const isOther = last.frozen !== status.frozen;
    if (isOther) this.#tell({ type: "changed", what: ["standings", "board", "submissions"] });
    if (last.phase !== status.phase) this.#tell({ type: "changed", what: ["problems", "life", "standings"] });
  }

  #tellOne(guest: NodeId, event: PageEvent): void {
    for (const listener of this.#listeners.get(guest) ?? []) listener(event);
  }

  #tell(event: PageEvent): void {
    for (const own of this.#listeners.values()) for (const listener of own) listener(event);
  }
}
