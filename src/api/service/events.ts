/**
 * The event hub: turns a node's notices, which are the events of its state machine, into the events of open pages.
 * Listeners are keyed by viewer, who is the node's owner or a guest. An event for all viewers is computed once and is
 * one object, so that servers can also encode it once.
 *
 * Most data is not pushed. A trigger makes the replies of some operations stale, and pages then read those again.
 *
 * A submission's details are its test results and compiler output, which an evaluator (a judge) sends after the
 * verdict. A summary is a submission's view without them.
 */
import { currentTime, defer, monotonicTime, poll, setInterval } from "../../../system/clock/index.ts";
import {
  isClosed,
  type Notice,
  queuePlaceOf,
  standingsChange,
  type Status,
  submissionOf,
  submissionSummaryOf,
} from "../../../sessions/index.ts";
import type { Hash, NodeId } from "../../../protocol/model/index.ts";
import type { ServiceNode } from "../handlers/node-info.ts";
import { submitterOf } from "../handlers/source.ts";
import type { OperationName, PageEvent } from "../operations/types.ts";
import type { Role, Trigger } from "../operations/operation.ts";
import { allows, STALE_AFTER } from "../operations/table.ts";

type Listener = (event: PageEvent) => void;
type SubmissionEvent = Extract<PageEvent, { readonly type: "submission" }>;

/** Stands for all viewers of a hub. As a guest, it sees only what everyone may see. */
export const ANYONE = "" as NodeId;

/** The viewers of one hub: the node's owner, or its guests. */
export interface Audience {
  readonly roles: () => readonly Role[];
  readonly subscribe: (listener: (notice: { readonly type: string }) => void) => () => void;
  readonly stateOf: (viewer: NodeId) => ServiceNode["state"];
  readonly hello: (viewer: NodeId) => Omit<Extract<PageEvent, { readonly type: "hello" }>, "type" | "state">;
  readonly status: (viewer: NodeId) => Status;
  /** Status fields that do not cause an event when they change. */
  readonly volatile: Partial<Record<keyof Status, unknown>>;
  /** True if status changes are sent only at each poll, and not after each notice. */
  readonly isStatusThrottled: boolean;
  /** Who receives the notice: one viewer, {@link ANYONE}, or no one. */
  readonly recipientOf: (notice: Notice) => NodeId | undefined;
  /** The host's signed word that the log has this submission of the viewer, if the viewer keeps such things. */
  readonly voucherFor?: (viewer: NodeId, submission: Hash) => SubmissionEvent["voucher"];
  /** How long to collect stale operations before pages are told to read them again. */
  readonly staleDelayMs: (trigger: Trigger) => number;
}

/** Phases, pauses and the freeze start by the clock, without a notice. */
const POLL_INTERVAL_MS = 500;
/** Each verdict moves the whole queue up, so a long one is updated less often: fifty places a second. */
const PLACE_MS = 20;
/** The place that came with the receipt is shown for this long. In a rush, most verdicts come sooner. */
const PLACE_KEPT_MS = 1000;
/** Test results and compiler output arrive from an evaluator shortly after the verdict, unless it has gone offline. */
const DETAILS_POLL_INTERVAL_MS = 25;
/** An evaluator that has only just started sends them after this host's next announcement, within 15 seconds. */
const DETAILS_TIMEOUT_MS = 20_000;

const CHANGES_STANDINGS: ReadonlySet<string> = new Set<Trigger>([
  "submission-accepted",
  "submission-retimed",
  "verdict-settled",
  "dead-letter",
  "dead-letter-retried",
  "dispute-heard",
]);

export class EventHub {
  readonly #node: ServiceNode;
  readonly #audience: Audience;
  readonly #listeners = new Map<NodeId, Set<Listener>>();
  /** The listeners that read encrypted details only when they show them, and take vouchers with their receipts. */
  readonly #takingSummaries = new WeakSet<Listener>();
  /** Submissions that have got their receipt, until their submitter is told. */
  readonly #newlyAccepted = new Set<Hash>();
  /** Submissions whose standings entry changed since the last flush. */
  readonly #changedInStandings = new Set<Hash>();
  /** Guests' submissions that had a notice since the last flush. One block brings several for each. */
  readonly #noticed = new Set<Hash>();
  /** Judged submissions that still lack their details, each with its deadline. */
  readonly #detailDeadlines = new Map<Hash, number>();
  /** The place in the queue that each waiting submission was last shown with. */
  readonly #queuePlaces = new Map<Hash, number>();
  /** Stale operations that have not been announced yet, by delay. */
  readonly #stale = new Map<number, Set<OperationName>>();
  #placesSentAt = 0;
  #isFlushScheduled = false;
  #stop: (() => void) | undefined;
  /** The last status that was sent to all viewers, or to each of them. */
  readonly #lastStatus = new Map<NodeId, { readonly key: string; readonly status: Status }>();

  constructor(node: ServiceNode, audience: Audience) {
    this.#node = node;
    this.#audience = audience;
  }

  /** Sends `hello` and the status at once, and then every event until the returned function is called. */
  listen(viewer: NodeId, listener: Listener, takesSummaries = false): () => void {
    if (takesSummaries) this.#takingSummaries.add(listener);
    listener(this.#hello(viewer));
    const status = this.#audience.status(viewer);
    listener({ type: "status", status });
    if (this.#hasOwnTimes() && !this.#lastStatus.has(viewer))
      this.#lastStatus.set(viewer, { key: this.#comparableText(status), status });

    const listeners = this.#listeners.get(viewer) ?? new Set();
    this.#listeners.set(viewer, listeners.add(listener));
    this.#stop ??= this.#start();
    return () => {
      if (listeners.delete(listener) && listeners.size === 0) {
        this.#listeners.delete(viewer);
        this.#lastStatus.delete(viewer);
      }
      if (this.#listeners.size > 0) return;
      this.#stop?.();
      this.#stop = undefined;
    };
  }

  #hello(viewer: NodeId): PageEvent {
    return { type: "hello", state: "contest", ...this.#audience.hello(viewer) };
  }

  #start(): () => void {
    const unsubscribe = this.#audience.subscribe((notice) => this.#onNotice(notice as Notice));
    const stopLocal = this.#node.practice.submissions.subscribe((submission) =>
      this.#emit(submission.submitter, { type: "submission", submission }),
    );
    const stopPolling = poll(() => {
      this.#emitStatus();
      this.#emitPlaces();
    }, POLL_INTERVAL_MS);
    return () => {
      stopPolling();
      this.#queuePlaces.clear();
      unsubscribe();
      stopLocal();
    };
  }

  #onNotice(notice: Notice): void {
    if (notice.type === "submission-accepted") this.#newlyAccepted.add(notice.submission);
    if ("submission" in notice) {
      // A page that gets the notice itself needs the submission first.
      const mayWait = this.#audience.isStatusThrottled && this.#audience.recipientOf(notice) === undefined;
      if (mayWait) this.#noticed.add(notice.submission);
      else this.#emitSubmission(notice.submission);
      if (CHANGES_STANDINGS.has(notice.type)) this.#changedInStandings.add(notice.submission);
    }
    if (notice.type === "verdicts-confirmed") for (const id of notice.submissions) this.#emitSubmission(id);

    // A notice about a problem must not reach a viewer whose own time has not started.
    const recipient = this.#audience.recipientOf(notice);
    // `notice-posted` is an announcement, which may be about the contest as a whole.
    const isAboutProblem =
      notice.type === "notice-posted" ? notice.problem !== null : notice.type === "question-answered";
    const viewers =
      recipient === ANYONE && isAboutProblem ? this.#viewers().filter((viewer) => this.#isOpenTo(viewer)) : [recipient];
    for (const viewer of viewers)
      if (viewer !== undefined) this.#emit(viewer, { type: "notice", at: currentTime(), notice });

    // Only the owner's role can change, and only a guest can be removed.
    const { id } = this.#node;
    if (notice.type === "authority-passed" && this.#listeners.has(id)) this.#emit(id, this.#hello(id));
    if (notice.type === "guest-removed")
      this.#emit(notice.guest, { type: "ended", code: "DIKAST_REJECTED_BANNED", message: notice.reason });

    this.#invalidate(notice.type);
    // One block can change a hundred submissions; they go out as one event.
    if (this.#isFlushScheduled) return;
    this.#isFlushScheduled = true;
    setImmediate(() => this.#flush());
  }

  /** With individual windows or extra time, viewers no longer share one status and one scoreboard. */
  #hasOwnTimes(): boolean {
    const { manifest, live } = this.#node.state;
    return manifest?.windowMs !== undefined || live?.ledger.administration.timeline.extraMs !== undefined;
  }

  /** The viewers for whom a status must be computed. */
  #viewers(): readonly NodeId[] {
    return this.#hasOwnTimes() ? [...this.#listeners.keys()] : [ANYONE];
  }

  #isOpenTo(viewer: NodeId): boolean {
    return !isClosed(this.#audience.stateOf(viewer));
  }

  /** Tells pages to read the operations again that this trigger has made stale. */
  #invalidate(trigger: Trigger, viewer = ANYONE): void {
    const what = STALE_AFTER.get(trigger)?.filter((name) => allows(name, this.#audience.roles())) ?? [];
    if (what.length === 0) return;
    const delayMs = this.#audience.staleDelayMs(trigger);
    if (delayMs === 0 || viewer !== ANYONE) return this.#emit(viewer, { type: "changed", what });

    // The first trigger starts the delay, and later ones join its event.
    const pending = this.#stale.get(delayMs);
    if (pending !== undefined) return what.forEach((name) => pending.add(name));
    const stale = new Set(what);
    this.#stale.set(delayMs, stale);
    const announce = (): void => {
      this.#stale.delete(delayMs);
      this.#emit(ANYONE, { type: "changed", what: [...stale] });
    };
    defer(this.#node, "telling its pages what has changed", announce, delayMs);
  }

  /** Sends what the latest batch of notices has changed. */
  #flush(): void {
    this.#isFlushScheduled = false;
    for (const id of this.#noticed) this.#emitSubmission(id);
    this.#noticed.clear();
    if (this.#changedInStandings.size > 0) {
      if (this.#hasOwnTimes()) this.#emitOwnStandings();
      else this.#emitStandings();
      this.#changedInStandings.clear();
      this.#invalidate("standings-changed");
    }
    if (!this.#audience.isStatusThrottled) this.#emitStatus();
  }

  #emitStandings(): void {
    const sharedState = this.#audience.stateOf(ANYONE);
    const change = standingsChange(sharedState, this.#changedInStandings);
    this.#emit(ANYONE, { type: "standings", ...change });
    // The freeze does not hide a viewer's own verdicts from that viewer.
    for (const id of change.hiddenFrom === null ? [] : this.#changedInStandings) {
      const { at = 0, submitter = ANYONE } = sharedState.live?.ledger.submissions.get(id) ?? {};
      if (at < (change.hiddenFrom ?? 0) || !this.#listeners.has(submitter)) continue;
      const submitterState = this.#audience.stateOf(submitter);
      if (submitterState !== sharedState)
        this.#emit(submitter, { type: "standings", ...standingsChange(submitterState, [id]) });
    }
  }

  /** Computes the change for each viewer, because their times differ. */
  #emitOwnStandings(): void {
    for (const viewer of this.#listeners.keys())
      this.#emit(viewer, {
        type: "standings",
        ...standingsChange(this.#audience.stateOf(viewer), this.#changedInStandings),
      });
  }

  /** Only the submitter follows a submission's progress. */
  #emitSubmission(id: Hash): void {
    this.#queuePlaces.delete(id);
    const isNew = this.#newlyAccepted.delete(id);
    const submitter = submitterOf(this.#node, id);
    const listeners = submitter && this.#listeners.get(submitter);
    if (submitter === undefined || listeners === undefined) return;

    // All of the submitter's pages get the same event, so one that needs the details decides for all.
    const isSummary = [...listeners].every((listener) => this.#takingSummaries.has(listener));
    const submission = (isSummary ? submissionSummaryOf : submissionOf)(this.#audience.stateOf(submitter), id);
    if (submission === undefined) return;
    const voucher = isNew && isSummary ? this.#audience.voucherFor?.(submitter, id) : undefined;
    this.#emit(submitter, { type: "submission", submission, ...(voucher && { voucher }) });

    // Follow its place while it waits, and wait for its details once it is judged.
    if (submission.place !== undefined) this.#queuePlaces.set(id, submission.place);
    if (submission.phase !== "settled" || submission.compileLog !== null || this.#detailDeadlines.has(id)) return;
    this.#detailDeadlines.set(id, monotonicTime() + DETAILS_TIMEOUT_MS);
    if (this.#detailDeadlines.size === 1) this.#pollDetails();
  }

  /** A place changes with other people's verdicts, so no notice names the submission. */
  #emitPlaces(): void {
    const { outbox, live } = this.#node.state;
    const now = monotonicTime();
    if (now - this.#placesSentAt < PLACE_MS * Math.min(outbox.size, live?.ledger.pending.size ?? 0)) return;
    this.#placesSentAt = now;

    // The outbox has the submissions that were made through this node. `pending` has those without a verdict.
    for (const [id, { message }] of outbox) {
      const logged = live?.ledger.pending.get(id);
      if (logged === undefined || !this.#listeners.has(message.signer)) continue;
      if (Math.abs(this.#node.state.now - logged.loggedAt) < PLACE_KEPT_MS) continue;
      if (queuePlaceOf(this.#node.state, id) !== this.#queuePlaces.get(id)) this.#emitSubmission(id);
    }
  }

  #pollDetails(): void {
    const timer = setInterval(() => {
      for (const [id, deadline] of this.#detailDeadlines) {
        const hasArrived = typeof this.#node.state.details.get(id)?.compileLog === "string";
        // The entry is removed afterwards, so that emitting does not start to wait for it again.
        if (hasArrived) this.#emitSubmission(id);
        if (hasArrived || monotonicTime() >= deadline) this.#detailDeadlines.delete(id);
      }
      if (this.#detailDeadlines.size === 0) clearInterval(timer);
    }, DETAILS_POLL_INTERVAL_MS).unref();
  }

  /** Sends each status that differs from the last one sent. */
  #emitStatus(): void {
    for (const viewer of this.#viewers()) {
      const status = this.#audience.status(viewer);
      const key = this.#comparableText(status);
      const last = this.#lastStatus.get(viewer) ?? this.#lastStatus.get(ANYONE);
      if (key === last?.key) continue;
      this.#lastStatus.set(viewer, { key, status });
      this.#emit(viewer, { type: "status", status });

      if (last === undefined) continue;
      if (last.status.frozen !== status.frozen) this.#invalidate("freeze-changed", viewer);
      if (last.status.phase !== status.phase) this.#invalidate("phase-changed", viewer);
      if (last.status.window?.isClosed !== status.window?.isClosed) this.#invalidate("access-changed", viewer);
    }
  }

  #comparableText(status: Status): string {
    return JSON.stringify({ ...status, ...this.#audience.volatile });
  }

  #emit(viewer: NodeId, event: PageEvent): void {
    const groups = viewer === ANYONE ? this.#listeners.values() : [this.#listeners.get(viewer) ?? []];
    for (const listeners of groups) for (const listener of listeners) listener(event);
  }
}
