/**
 * Works through the queue, one message at a time: single messages first, then retries, then the mailings.
 *
 * A mailing goes to many teams in a fixed order, and its progress has a cursor (`after`). A single message, such as a
 * reset link, waits in a slot, which is an entry of the queue. So does a mailing's message that the server has
 * deferred, which is called a retry. A message's owner is the machine of the organizer that has queued it.
 */
import { currentTime, delay, monotonicTime } from "../../../system/clock/index.ts";
import { ifAborted, logFailure } from "../../../system/errors/index.ts";
import { hashOfText, type NodeId } from "../../../protocol/model/index.ts";
import type { Outcome } from "./outcome.ts";
import { type Changes, isSingle, type Mailing, type MailingItem, MailQueue, type Waiting } from "./queue.ts";
import type { CheckedSettings } from "./server.ts";
import type { Message, SmtpClient } from "./smtp.ts";

/** Who gets a mailing, and what it says. */
export interface MailingSource {
  /** Whether its messages must wait, as results must while they are being revised. */
  isHeld(mailing: Mailing): boolean;
  /** Undefined after the last recipient. */
  next(mailing: Mailing, after: string): MailingItem | undefined;
  /** Undefined if she is no longer to get it. */
  messageFor(mailing: Mailing, item: MailingItem): Omit<Message, "id"> | undefined;
}

export interface SenderOptions {
  readonly self: NodeId;
  readonly queue: MailQueue;
  readonly source: MailingSource;
  readonly settings: () => CheckedSettings | undefined;
  readonly senderName: () => string;
  /** Whether this machine now sends what that one has queued. */
  readonly sendsFor: (owner: NodeId) => boolean;
  /** Whether the organizer's other machines know enough of the progress for one more message to go out. */
  readonly isShared: () => boolean;
  readonly onAttempt: () => void;
  readonly onFaultChanged: () => void;
}

const MINUTE_MS = 60_000;
/** Greylisting ends within minutes. The wait doubles up to the 30 minutes of RFC 5321 (4.5.4.1). */
const RETRY_MS = { first: MINUTE_MS, max: 30 * MINUTE_MS };
/** The same section asks for four to five days. */
const GIVE_UP_MS = 4 * 24 * 60 * MINUTE_MS;
/** The pause after a failure that concerns all messages. It doubles each time. */
const PAUSE_MS = { first: 10_000, max: 15 * MINUTE_MS };
/** The mailings wait while this many recipients await a retry, which bounds the memory. */
export const RETRIES_MAX = 4_000;
/** A server that refuses this many recipients in a row objects to the sender, whatever its replies say. */
const REFUSALS_IN_ROW_MAX = 20;
const SHARING_POLL_MS = 50;
const WAIT_STEP_MS = 1_000;
/** How long stopping waits for the message that is under way, so that a restart need not repeat it. */
const LAST_REPLY_MS = 2_000;

interface Job {
  /** The message's key in the queue. Absent in a mailing's first attempt. */
  readonly slot?: string;
  readonly waiting: Waiting;
}

interface Pause {
  readonly reason: string;
  /** How many pauses there have been in a row. */
  readonly count: number;
  readonly untilMs: number;
  /** Whether single messages wait too, and not only mailings. */
  readonly holdsSingles: boolean;
}

export class Sender {
  readonly #options: SenderOptions;
  readonly #stopping = new AbortController();
  #client: SmtpClient | undefined;
  #running: Promise<void> | undefined;
  #pause: Pause | undefined;
  #refusalsInRow = 0;
  #lastSendMs = Number.NEGATIVE_INFINITY;

  constructor(options: SenderOptions) {
    this.#options = options;
  }

  /** Why nothing goes out at present. */
  get fault(): string | undefined {
    return this.#pause?.reason;
  }

  /** Whether it is waiting for the mail server, as opposed to a timer. */
  get isSending(): boolean {
    return this.#client?.isSending === true;
  }

  /** Sends whatever is due. */
  wake(): void {
    if (this.#stopping.signal.aborted) return;
    this.#running ??= this.#run()
      .catch(ifAborted)
      .catch((error: Error) => {
        logFailure("send mail")(error);
        this.#pauseFor(error.message, true);
      })
      .finally(() => {
        this.#client?.quit();
        this.#running = undefined;
      });
  }

  /** Tries again at once, as after new settings. */
  resume(): void {
    this.#refusalsInRow = 0;
    this.#setPause(undefined);
    this.wake();
  }

  /** A message that is cut off stays in the queue. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await Promise.race([this.#running, delay(LAST_REPLY_MS, undefined, { ref: false })]);
    this.#client?.close();
    await this.#running;
  }

  async #run(): Promise<void> {
    const { settings, isShared } = this.#options;
    const waitOptions = { signal: this.#stopping.signal, ref: false };
    if (this.#nextJob() === undefined) return;
    const { SmtpClient } = await import("./smtp.ts");

    while (!waitOptions.signal.aborted) {
      const [currentSettings, job] = [settings(), this.#nextJob()];
      if (currentSettings === undefined || job === undefined) return;
      // A message waits for the rate limit, and for the other machines to hear of the earlier ones.
      const dueMs = this.#lastSendMs + MINUTE_MS / currentSettings.perMinute;
      const waitMs = isShared() ? dueMs - monotonicTime() : SHARING_POLL_MS;
      if (waitMs > 0) {
        // In steps, because the rate may be changed meanwhile.
        await delay(Math.min(waitMs, WAIT_STEP_MS), undefined, waitOptions);
        continue;
      }

      if (this.#client?.settings !== currentSettings) {
        this.#client?.quit();
        this.#client = new SmtpClient(currentSettings);
      }
      await this.#attempt(job, this.#client);
    }
  }

  #nextJob(): Job | undefined {
    const { queue, source, sendsFor, self, settings } = this.#options;
    const [now, isPaused] = [currentTime(), monotonicTime() < (this.#pause?.untilMs ?? 0)];
    const isDue = ({ dueAt, owner, attempts }: Waiting): boolean => (attempts === 0 || dueAt <= now) && sendsFor(owner);
    if (settings() === undefined || (isPaused && this.#pause?.holdsSingles === true)) return undefined;

    // Strangers can fill the queue with addresses that the server keeps putting off, so new messages go first.
    let deferred: Job | undefined;
    for (const [slot, waiting] of queue.singles) {
      if (!isDue(waiting)) continue;
      if (waiting.attempts === 0) return { slot, waiting };
      deferred ??= { slot, waiting };
    }
    if (deferred !== undefined) return deferred;
    if (isPaused) return undefined;

    // Retries come next. While too many of them wait, no mailing advances.
    for (const [slot, waiting] of queue.retries) {
      if (!isDue(waiting)) continue;
      const mailing = queue.mailing((waiting.content as MailingItem).mailing);
      if (mailing !== undefined && !source.isHeld(mailing)) return { slot, waiting };
    }
    if (queue.retries.size >= RETRIES_MAX) return undefined;

    // The oldest mailing with a recipient left supplies the job. One without any is marked as finished.
    for (const mailing of queue.unfinished()) {
      if (!sendsFor(mailing.owner) || source.isHeld(mailing)) continue;
      const progress = queue.progressOf(mailing.id);
      const content = source.next(mailing, progress.after);
      if (content !== undefined) return { waiting: { content, owner: self, queuedAt: now, dueAt: now, attempts: 0 } };
      const end = { ...progress, isAtEnd: true };
      queue.write([[MailQueue.progressKey(mailing.id), end]]).catch(logFailure("finish a mailing"));
    }
    return undefined;
  }

  async #attempt(job: Job, client: SmtpClient): Promise<void> {
    const { queue, senderName, onAttempt } = this.#options;
    const message = this.#messageOf(job.waiting);
    if (message === undefined) return await queue.write(this.#changesAfter(job, undefined));

    this.#lastSendMs = monotonicTime();
    const outcome = await client.send(message, senderName());
    if (outcome.type === "unavailable") return this.#pauseFor(outcome.reason, true);

    this.#countRefusals(job, outcome);
    const stored = queue.write(this.#changesAfter(job, outcome));
    onAttempt();
    await stored;
  }

  /** Undefined if the message has expired, was cancelled, or no longer concerns its recipient. */
  #messageOf({ content, queuedAt }: Waiting): Message | undefined {
    const { queue, source } = this.#options;
    if (isSingle(content)) {
      const hasExpired = content.expiresAt !== undefined && content.expiresAt <= currentTime();
      return hasExpired ? undefined : { ...content, id: idOf(queuedAt, content.to, content.text) };
    }
    const mailing = queue.mailing(content.mailing);
    const message = mailing && mailing.isCancelled !== true ? source.messageFor(mailing, content) : undefined;
    return message && { ...message, id: idOf(content.mailing, content.position) };
  }

  /** What to write to the queue after an attempt. `outcome` is undefined if there was nothing to send. */
  #changesAfter({ slot, waiting }: Job, outcome: Outcome | undefined): Changes {
    const { queue } = this.#options;
    const { content, attempts, queuedAt } = waiting;
    const [item, now] = [isSingle(content) ? null : content, currentTime()];
    const changes: Changes[number][] = [];

    // A mailing counts what was accepted. Only a first attempt moves its cursor.
    if (item !== null) {
      const progress = queue.progressOf(item.mailing);
      const cursor = slot === undefined && { after: item.position };
      const sent = progress.sent + Number(outcome?.type === "accepted");
      changes.push([MailQueue.progressKey(item.mailing), { ...progress, ...cursor, sent }]);
    }
    // It was erased while it was under way, and the slot may hold another message by now.
    if (slot !== undefined && (queue.singles.get(slot) ?? queue.retries.get(slot)) !== waiting) return changes;

    // A deferred message gets or keeps a slot, until it is too old.
    if (outcome?.type === "deferred" && now - queuedAt < GIVE_UP_MS) {
      const dueAt = now + Math.min(RETRY_MS.max, RETRY_MS.first * 2 ** attempts);
      return [...changes, [slot ?? queue.freeSlot(), { ...waiting, attempts: attempts + 1, dueAt }]];
    }

    // Otherwise the message is done with. A refusal is recorded for the organizer if it concerns a team.
    if (slot !== undefined) changes.push([slot, null]);
    if (outcome !== undefined && outcome.type !== "accepted" && content.team !== undefined) {
      const failure = { team: content.team, item, reason: outcome.reason };
      changes.push([MailQueue.failureKey(failure), failure]);
    }
    return changes;
  }

  /**
   * Pauses the mailings after too many refusals in a row. Only their first attempts count: strangers can type any
   * address, and a retry was refused before.
   */
  #countRefusals({ slot }: Job, outcome: Outcome): void {
    if (outcome.type === "accepted") this.#refusalsInRow = 0;
    else if (slot === undefined) this.#refusalsInRow += 1;

    if (this.#refusalsInRow < REFUSALS_IN_ROW_MAX) this.#setPause(undefined);
    else if (slot === undefined && outcome.type !== "accepted")
      this.#pauseFor(`the server refuses one recipient after another: ${outcome.reason}`, false);
  }

  #pauseFor(reason: string, holdsSingles: boolean): void {
    if (this.#stopping.signal.aborted) return;
    const count = this.#pause?.count ?? 0;
    const untilMs = monotonicTime() + Math.min(PAUSE_MS.max, PAUSE_MS.first * 2 ** count);
    this.#setPause({ reason, count: count + 1, untilMs, holdsSingles });
  }

  #setPause(pause: Pause | undefined): void {
    const isChanged = pause?.reason !== this.#pause?.reason;
    this.#pause = pause;
    if (isChanged) this.#options.onFaultChanged();
  }
}

function idOf(...parts: readonly (string | number)[]): string {
  return hashOfText(JSON.stringify(parts)).slice(0, 32);
}
