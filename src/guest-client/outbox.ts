/**
 * Stores a guest's signed messages until the contest's log has them, and sends them to every host that the guest
 * enters.
 *
 * - To present a message is to hand it to a host, in an encrypted call. The host takes it to the log.
 * - A receipt proves that a submission has arrived, and when. To give one back restores it in a log that has lost it.
 * - An unlogged message has a `view`, which is its row in the guest's list, only if it is a submission.
 * - A spare path is a WebRTC channel to another machine, and to spread is to send by all of them. A carrier is a
 *   contestant's machine at the end of one. It may be a rival, so neither its acceptance nor its refusal is final.
 *
 * A busy host refuses a message for now. A full one (`DIKAST_HOST_BUSY`) has no room for any submission.
 */
import { currentTime } from "../../system/clock/index.ts";
import { FETCH_ERRORS, logRoutine } from "../../system/errors/index.ts";
import type { QuestionView, SubmissionView } from "../../sessions/index.ts";
import type { PageEvent } from "../api/operations/index.ts";
import type { Hash, NodeId } from "../../protocol/model/ids.ts";
import { submissionIdOf } from "../../protocol/model/messages/evaluation.ts";
import { requestIdOf } from "../../protocol/model/messages/orders.ts";
import { encodeMessage, type SignedMessage } from "../../protocol/model/signing.ts";
import { isUnreachable, NodeError, type ReplyOf, type RequestOf } from "./transport.ts";
import { fromBase64, toBase64 } from "../../protocol/model/base64.ts";
import { asOutage, isCarrier } from "./carriers.ts";
import type { HostConnection } from "./host.ts";
import type { Hosts } from "./hosts.ts";
import {
  disputeOf,
  type Program,
  queuedView,
  questionOf,
  type SigningContext,
  startOf,
  submissionOf,
} from "./messages.ts";
import { Repeats, type Signed } from "./repeats.ts";
import { inBackground, retryWaitMs } from "./retrying.ts";
import type { GuestStore, Unlogged } from "./store.ts";

type OnProgress = (progress: unknown) => void;

/** Refusals that every host would repeat. */
const FINAL_REFUSALS: ReadonlySet<string> = new Set([
  "DIKAST_DISQUALIFIED",
  "DIKAST_LOGIN_RESET",
  "DIKAST_UNKNOWN_PROBLEM",
  "DIKAST_LANGUAGE_NOT_ALLOWED",
  "DIKAST_SOURCE_TOO_LARGE",
  "DIKAST_BAD_FILENAME",
  "DIKAST_TOO_MANY",
  "DIKAST_NOT_A_GUEST",
  "DIKAST_FINALIZED",
  "DIKAST_SPENT",
  "DIKAST_HEARD_ALREADY",
  "DIKAST_NO_JURY",
  "DIKAST_NOT_DETERMINISTIC",
  "DIKAST_OTHER_ATTEMPT",
]);
/** Refusals that only mean "not now". A full outbox has room again after the next verdict. */
const BUSY_REFUSALS: ReadonlySet<string> = new Set([
  "DIKAST_HOST_BUSY",
  "DIKAST_GUEST_PACE",
  "DIKAST_API_BUSY",
  "DIKAST_OUTBOX_FULL",
]);
/** The longest wait is well below the contest's last minute, in which a host takes what it refused before. */
const BUSY_RETRIES = { firstMs: 2_400, limitMs: 14_000 };
/** Near the end, the waits shrink to this. */
const BUSY_RETRY_MS_MIN = 400;
/** If there is no receipt after this time, the host may be withholding the message, so it also goes to another host. */
const RESENDS = { firstMs: 20_000, limitMs: 320_000 };

/** Almost every receipt comes sooner. A laptop that has gone to sleep says nothing for much longer. */
const SPREAD_AFTER_MS = 3_000;
/** Enough to open a session over a channel, and to send a submission. */
const SPREAD_MS = 2_000;

export class GuestOutbox {
  readonly #hosts: Hosts;
  readonly #store: GuestStore;
  readonly #repeats: Repeats;
  /** The questions that have been encrypted again, each with its new readers. */
  readonly #sealedAgain = new Set<string>();
  /** By problem, the index of the newest key with which sources are to be encrypted. */
  readonly #sourceKeys = new Map<string, number>();
  /** The messages that each host has stored. */
  readonly #accepted = new WeakMap<HostConnection, Set<string>>();
  /** Each host's unanswered requests, by message. */
  readonly #underWay = new WeakMap<HostConnection, Map<string, Promise<unknown>>>();
  /** Whether a stored message has failed for another reason than a busy host, such as a pause. */
  #hasFailed = false;
  /** The last question or print request, if it is sent in the background. Asking it again must not post it twice. */
  #undelivered: { readonly wording: string; readonly message: SignedMessage } | undefined;
  /** When the guest's time ends, according to the last status. */
  #endsAt: number | null | undefined;
  /** The contest's start by the same status, until the guest's own window opens. */
  #startsAt: number | undefined;
  /** Each `…Due` flag is set while its timer runs. A resend goes to another host, and a retry to the same busy one. */
  #isResendDue = false;
  /** This and `#busyRetries` count the attempts in a row, to lengthen the waits. */
  #resends = 0;
  #isRetryDue = false;
  #isReconnectDue = false;
  /** The refusal of a full host, until the next attempt. New submissions wait for that, and leave the host alone. */
  #fullHost: NodeError | undefined;
  #busyRetries = 0;

  constructor(hosts: Hosts, store: GuestStore) {
    this.#hosts = hosts;
    this.#store = store;
    this.#repeats = new Repeats(store);
  }

  /** The submission is stored first, so it survives a host failure. @throws NodeError if the contest refuses it */
  async submit(program: Program): Promise<ReplyOf<"submit">> {
    const context = this.contextAt(await this.#hosts.known());
    const submission = await this.#repeats.once(program, {
      sign: () => this.#sign(context, program),
      send: async (signed) => await this.#submitSigned(signed),
    });
    return { type: "submitted", submission };
  }

  #sign(context: SigningContext, program: Program): Signed {
    // The signed times give the order, so they increase even if the clock does not.
    const at = Math.max(context.at, ...this.#waiting().map((unlogged) => (unlogged.view?.sentAt ?? 0) + 1));
    const previousFor = (problem: string): Hash | undefined => this.#lastSubmission(problem);
    const { message, body } = submissionOf({ ...context, at, previousFor }, program);
    return { submission: submissionIdOf(message), message, body };
  }

  /** Both lists have only this guest's work, even in a shared browser, and neither has what was refused. */
  #lastSubmission(problem: string): Hash | undefined {
    const waiting = this.#waiting().findLast(({ view }) => view?.problem === problem);
    if (waiting !== undefined) return waiting.view?.submission;
    const { copies } = this.#store;
    const isForProblem = (id: Hash): boolean => (copies.contentOf(id) as Unlogged | null)?.view?.problem === problem;
    return (
      copies.own().findLast(({ submission }) => submission !== null && isForProblem(submission))?.submission ??
      undefined
    );
  }

  async #submitSigned({ submission, message, body }: Signed): Promise<void> {
    const view = queuedView(submission, message.signer, body);
    this.#store.keep({ id: submission, message: toBase64(encodeMessage(message)), view });
    this.#resendLater();

    // The submission is on its way as soon as either the host or a spare path has taken it.
    const spread = this.#spreadUnlessLogged(submission, body.at);
    try {
      if (this.#fullHost !== undefined) throw this.#fullHost;
      const presented = this.#hosts.ask(async (host) => {
        await this.#presentEarlier(host, view);
        await this.#presentOnce(host, submission, async () => await present(host, message));
      });
      await Promise.race([presented, spread]);
    } catch (error) {
      const isTemporary = isUnreachable(error) || isBusy(error);
      // Answers may not fit into the browser's storage. The guest still has the files, and must know to try again.
      const areAnswersUnsaved = body.language === "text" && !this.#store.isSaved(submission);
      if (!isTemporary || areAnswersUnsaved) {
        // This only takes the message out of the outbox.
        this.#store.logged(submission);
        throw error;
      }
      if (isBusy(error)) this.#onBusy(submission, error, await this.#hosts.known());
      else this.#hasFailed = true;
    }
  }

  /** Sends what waits by every spare path, unless the log has this message soon. Resolves only if one has taken it. */
  async #spreadUnlessLogged(id: string, sentAt = Number.POSITIVE_INFINITY): Promise<void> {
    await new Promise<void>((resolve) => {
      inBackground(this.#spreadWaitMs(sentAt), () => {
        if (this.#waiting().some((unlogged) => unlogged.id === id)) this.#spread(id, resolve);
      });
    });
  }

  #spreadWaitMs(sentAt: number): number {
    const { name } = this.#hosts.state.peek();
    if (name === "carried" || name === "offline") return 0;
    // Suppose that the laptop has just gone to sleep, and Ann submits a second before the end. Her submission counts
    // only if another machine has it by then.
    const untilEndMs = (this.#endsAt ?? Number.NEGATIVE_INFINITY) - sentAt;
    return untilEndMs < 0 ? SPREAD_AFTER_MS : Math.max(0, Math.min(SPREAD_AFTER_MS, untilEndMs - SPREAD_MS));
  }

  /** Sends all waiting messages by every spare path. Calls `onTaken` when one has accepted the message `id`. */
  #spread(id = "", onTaken = (): void => {}): void {
    for (const entering of this.#hosts.enterSpares()) {
      const deliver = async (host: HostConnection): Promise<void> => {
        await this.presentAgain(host);
        if (this.#acceptedBy(host).has(id)) onTaken();
      };
      entering.then(deliver).catch(logRoutine(FETCH_ERRORS, "send by a spare path"));
    }
  }

  /** Sends a question or a print request, and resolves when it is logged. */
  async ask(question: RequestOf<"ask">, onProgress: OnProgress, stop?: AbortSignal): Promise<unknown> {
    const host = await this.#hosts.known();
    const context = this.contextAt(host);
    const wording = JSON.stringify([context.key.signer.id, question.problem ?? null, question.text]);
    const message =
      this.#undelivered?.wording === wording
        ? this.#undelivered.message
        : questionOf(context, host.readers(true), { problem: null, ...question });
    this.#undelivered = undefined;
    try {
      return await this.#send(message, onProgress, stop);
    } catch (error) {
      if (isUnreachable(error)) this.#undelivered = { wording, message };
      throw error;
    }
  }

  /** Encrypts a question again after a sage was replaced, because the new sage cannot read the old message. */
  async sealAgain(
    { id, problem, text }: Pick<QuestionView, "id" | "problem" | "text">,
    readers: readonly NodeId[],
  ): Promise<void> {
    const name = `${id}/${readers.join()}`;
    if (text === null || this.#sealedAgain.has(name)) return;
    this.#sealedAgain.add(name);
    const context = this.contextAt(await this.#hosts.connect());
    // Another tab may have sent it already.
    await this.#send(questionOf(context, readers, { problem, text, again: id }), () => {}).catch(
      logRoutine(FETCH_ERRORS, "send a question again"),
    );
  }

  async dispute(
    { submission, reason }: RequestOf<"dispute">,
    onProgress: OnProgress,
    stop?: AbortSignal,
  ): Promise<unknown> {
    const host = await this.#hosts.connect();
    const reply = (await host.read("submission", { submission }, stop)) as ReplyOf<"submission">;
    return await this.#send(disputeOf(this.contextAt(host), reply.submission, reason ?? ""), onProgress, stop);
  }

  /** It is not stored: a start that was sent again hours later would run down the guest's time unnoticed. */
  async start(onProgress: OnProgress, stop?: AbortSignal): Promise<unknown> {
    return await this.#hosts.ask(
      async (host) => await present(host, startOf(this.contextAt(host), this.#startsAt), onProgress, stop),
      stop,
    );
  }

  /** What is needed to sign a message now, on the contest's clock. */
  contextAt({ contest, offsetMs }: HostConnection): SigningContext {
    const at = Math.round(currentTime() + offsetMs);
    return {
      key: this.#store.key(),
      contest: contest.id,
      manifest: contest.manifest,
      sourceKeys: this.#sourceKeys,
      at,
    };
  }

  /** A host that lags behind the log does not bring an old key back. */
  useSourceKeys(indexes: Readonly<Record<string, number>> = {}): void {
    for (const [problem, index] of Object.entries(indexes))
      if (index > (this.#sourceKeys.get(problem) ?? 0)) this.#sourceKeys.set(problem, index);
  }

  /** Resolves when the message is logged. */
  async #send(message: SignedMessage, onProgress: OnProgress, stop?: AbortSignal): Promise<unknown> {
    const id = requestIdOf(message);
    this.#store.keep({ id, message: toBase64(encodeMessage(message)), view: null });
    try {
      void this.#spreadUnlessLogged(id);
      return await this.#hosts.ask(async (host) => {
        const reply = await present(host, message, onProgress, stop);
        if (isCarrier(host)) this.#acceptedBy(host).add(id);
        else this.#store.logged(id);
        return reply;
      }, stop);
    } catch (error) {
      // After an abort or a lost connection, the message stays stored for the next host.
      if (stop?.aborted !== true && !isUnreachable(error)) this.#store.logged(id);
      else this.#hasFailed = true;
      if (isUnreachable(error)) this.#reconnectLater();
      throw error;
    }
  }

  /** After a short outage the event stream is still open, so nothing else would send a waiting question. */
  #reconnectLater(): void {
    if (this.#isReconnectDue) return;
    this.#isReconnectDue = true;
    inBackground(retryWaitMs(0, BUSY_RETRIES), () => {
      this.#isReconnectDue = false;
      this.#hosts.connect().then(
        async (host) =>
          await this.#presentInOrder(
            host,
            this.#waiting().filter(({ id, view }) => view === null && !this.#acceptedBy(host).has(id)),
          ),
        (error: unknown) => {
          logRoutine(FETCH_ERRORS, "connect to a host")(error);
          this.#reconnectLater();
        },
      );
    });
  }

  /** Sends all unlogged messages to this host. A submission never overtakes an earlier one for its problem. */
  async presentAgain(host: HostConnection): Promise<void> {
    await this.#presentInOrder(host, this.#waiting());
  }

  /** Sends only the submissions that this host has not stored. */
  async #presentMissing(host: HostConnection): Promise<void> {
    const missing = this.#waiting().filter(({ id, view }) => view !== null && !this.#acceptedBy(host).has(id));
    await this.#presentInOrder(host, missing);
    if (!this.#isRetryDue) this.#busyRetries = 0;
  }

  async #presentInOrder(host: HostConnection, messages: readonly Unlogged[]): Promise<void> {
    const stalled = new Set<string>();
    let isFull = false;
    for (const unlogged of messages) {
      // A problem's submissions form one queue, which stalls at its first failure. Any other message stands alone.
      const queue = unlogged.view?.problem ?? unlogged.id;
      if (stalled.has(queue)) continue;
      // Every refused request would use up some of the guest's own rate, which it may need at the end.
      if (isFull && unlogged.view !== null) continue;
      try {
        await this.#resend(host, unlogged);
      } catch (error) {
        stalled.add(queue);
        isFull ||= isBusy(error) && unlogged.view !== null;
      }
    }
  }

  /** Makes sure that the host has the submissions before this one. From there on, it keeps their order. */
  async #presentEarlier(host: HostConnection, { problem, sentAt }: SubmissionView): Promise<void> {
    for (const unlogged of this.#waiting()) {
      const isEarlier = unlogged.view?.problem === problem && timeOf(unlogged) < (sentAt ?? 0);
      if (isEarlier && !this.#acceptedBy(host).has(unlogged.id)) await this.#resend(host, unlogged);
    }
  }

  /**
   * Joins the request for this message if one is under way. At a slow host, each new submission would otherwise send
   * all earlier ones again, until the host did nothing but answer copies.
   */
  async #presentOnce(host: HostConnection, id: string, send: () => Promise<unknown>): Promise<void> {
    const requests = this.#underWay.get(host) ?? new Map<string, Promise<unknown>>();
    this.#underWay.set(host, requests);
    const request = requests.get(id) ?? send().finally(() => requests.delete(id));
    requests.set(id, request);
    await request;
    this.#acceptedBy(host).add(id);
  }

  #acceptedBy(host: HostConnection): Set<string> {
    const ids = this.#accepted.get(host) ?? new Set();
    this.#accepted.set(host, ids);
    return ids;
  }

  /** The submissions in the order in which they were made, and then the other messages, which wait for the log. */
  #waiting(): readonly Unlogged[] {
    const waiting = this.#store.unlogged().filter(({ view }) => view?.refusal == null);
    return waiting.sort((a, b) => timeOf(a) - timeOf(b));
  }

  /** @throws NodeError if another attempt may succeed */
  async #resend(host: HostConnection, unlogged: Unlogged): Promise<void> {
    const { id, message, view } = unlogged;
    try {
      await this.#presentOnce(host, id, async () => {
        const deliver = async (): Promise<void> => {
          if (!(await this.giveBack(host, id, message))) await host.ask("present", { message });
        };
        await distrustingCarrier(host, deliver());
      });
      if (isCarrier(host)) return;
      // A host answers a question's request only once it is in the log.
      if (view === null) this.#store.logged(id);
      this.#fullHost = undefined;
      this.#showBusy(id, false);
    } catch (error) {
      // First schedule the next attempt.
      if (isBusy(error) && view !== null) this.#onBusy(id, error, host);
      else this.#hasFailed ||= !isFinal(error);
      // A busy host also drops connections.
      if (isUnreachable(error) && view?.isHostBusy === true) this.#retryLater(host);
      if (isUnreachable(error) && view === null) this.#reconnectLater();
      if (!isFinal(error)) throw error;

      // The guest was told that the submission is saved, so it stays in the list with the reason.
      if (view === null) this.#store.logged(id);
      else if (this.#waiting().some((unlogged) => unlogged.id === id))
        this.#store.keep({ ...unlogged, view: { ...view, isHostBusy: false, refusal: error.message } });
    }
  }

  #onBusy(id: string, error: NodeError, host: HostConnection): void {
    if (error.code === "DIKAST_HOST_BUSY") this.#fullHost = error;
    this.#showBusy(id, true);
    this.#resendLater();
    this.#retryLater(host);
  }

  /** Retries a busy host. The waits shrink towards the contest's end, so that several attempts still fit. */
  #retryLater({ offsetMs }: HostConnection): void {
    if (this.#isRetryDue) return;
    this.#isRetryDue = true;
    const untilEndMs = (this.#endsAt ?? 0) - (currentTime() + offsetMs);
    const beforeEndMs = untilEndMs > 0 ? Math.max(BUSY_RETRY_MS_MIN, 0.4 * untilEndMs) : Infinity;

    const limitMs = Math.min(BUSY_RETRIES.limitMs, beforeEndMs);
    inBackground(retryWaitMs(this.#busyRetries, { ...BUSY_RETRIES, limitMs }), () => {
      this.#isRetryDue = false;
      this.#fullHost = undefined;
      void this.#hosts.known().then(async (host) => await this.#presentMissing(host));
    });
    this.#busyRetries += 1;
  }

  #showBusy(id: string, isHostBusy: boolean): void {
    // It is read again, because its receipt may have come in the meantime.
    const unlogged = this.#waiting().find((unlogged) => unlogged.id === id);
    if (unlogged?.view == null || (unlogged.view.isHostBusy ?? false) === isHostBusy) return;
    this.#store.keep({ ...unlogged, view: { ...unlogged.view, isHostBusy } });
  }

  /**
   * Gives the host this submission's receipt, or with a null `id` that of the registration. Returns false if the
   * browser has none, or the host does not take it. @throws NodeError
   */
  async giveBack(host: HostConnection, id: Hash | null, message: string | null = null): Promise<boolean> {
    const { receipt, startedAt: at } = this.#store.copies.find(id) ?? {};
    if (receipt === undefined) return false;
    // Only the guest's own signature opens its window, also the second time.
    const start = at == null ? null : host.sealed(encodeMessage(startOf({ ...this.contextAt(host), at })));
    const submission = message === null ? null : host.sealed(fromBase64(message));
    return (await host.ask("give-back", { receipt, submission, start })).isTaken;
  }

  /** Sends messages to another host if they are still unlogged after a while, and repeats that until none is left. */
  #resendLater(): void {
    if (this.#isResendDue) return;
    this.#isResendDue = true;
    const waitingBefore = new Set(this.#store.unlogged().map(({ id }) => id));
    inBackground(retryWaitMs(this.#resends, RESENDS), () => {
      this.#isResendDue = false;
      const remaining = this.#store.unlogged();
      if (remaining.some(({ id }) => waitingBefore.has(id))) void this.#presentElsewhere();
      // Backs off, so that a busy or leaderless contest does not get more load.
      this.#resends = remaining.length > 0 ? this.#resends + 1 : 0;
      if (remaining.length > 0) this.#resendLater();
    });
  }

  async #presentElsewhere(): Promise<void> {
    this.#spread();
    this.#hosts.doubtCarrier();
    try {
      const other = await this.#hosts.another();
      if (other === undefined) await this.#presentMissing(await this.#hosts.known());
      else await this.presentAgain(other);
    } catch (error) {
      // That host is gone too. The next attempt picks another one.
      logRoutine(FETCH_ERRORS, "reach another host")(error);
    }
  }

  /** Resends when the contest starts or resumes, because refused messages may be accepted now. */
  handle(event: PageEvent, host: HostConnection): void {
    if (event.type === "status") {
      // An earlier end may come before the next retry.
      if (this.#isRetryDue && event.status.endsAt !== this.#endsAt) void this.#presentMissing(host);
      this.#endsAt = event.status.endsAt;
      this.#startsAt = event.status.startsAt ?? undefined;
    }

    // This event also comes when someone else's submission gets its attested time, which is often in a rush.
    const isLifeStale = event.type === "changed" && event.what.includes("life");
    const hasChanged = isLifeStale || (event.type === "notice" && event.notice.type === "contest-changed");
    if (!hasChanged || !this.#hasFailed) return;
    this.#hasFailed = false;
    void this.presentAgain(host);
  }
}

function isBusy(error: unknown): error is NodeError {
  return error instanceof NodeError && BUSY_REFUSALS.has(error.code);
}

export function isFinal(error: unknown): error is NodeError {
  return error instanceof NodeError && FINAL_REFUSALS.has(error.code);
}

/** When a submission was signed. Other messages sort last. */
export function timeOf({ view }: Unlogged): number {
  return view?.sentAt ?? Number.MAX_SAFE_INTEGER;
}

async function present(host: HostConnection, message: SignedMessage, onProgress?: OnProgress, stop?: AbortSignal) {
  return await distrustingCarrier(
    host,
    host.ask("present", { message: toBase64(encodeMessage(message)) }, onProgress, stop),
  );
}

/** A carrier could otherwise make the browser drop a submission by refusing it. */
async function distrustingCarrier<T>(host: HostConnection, request: Promise<T>): Promise<T> {
  try {
    return await request;
  } catch (error) {
    throw isCarrier(host) ? asOutage(error) : error;
  }
}
