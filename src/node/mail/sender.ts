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
import type { Outcome, Refusal } from "./outcome.ts";
import type { Change } from "../desk/index.ts";
import { isSingle, type Mailing, type MailingItem, MailQueue, type Waiting } from "./queue.ts";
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
  /** Nothing is sent while this is undefined. */
  readonly settings: () => CheckedSettings | undefined;
  readonly senderName: () => string;
  /** Whether this machine now sends what that one has queued. */
  readonly sendsFor: (owner: NodeId) => boolean;
  /** Whether the organizer's other machines know enough of the progress for one more message to go out. */
  readonly isShared: () => boolean;
  readonly onAttempt: () => void;
  readonly onFaultChanged: () => void;
  /** The server has refused the password of these settings for good, so `settings` must stop returning them. */
  readonly onPasswordRefused: (settings: CheckedSettings, reason: string) => Promise<void>;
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

interface Refused {
  readonly waiting: Waiting;
  /** The key under which it is listed as a failure. Absent if it awaits a retry. */
  readonly failure?: string;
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
  /** The mailings' messages that were refused since the last one was accepted, without the recipient being blamed. */
  #refusedInRow: Refused[] = [];
  /** When the server last accepted a mailing's message, and when the organizer last acted. */
  #acceptedAt = 0;
  #resumedAt = 0;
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
    this.#refusedInRow = [];
    this.#resumedAt = currentTime();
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
    const clearedAt = Math.max(this.#acceptedAt, this.#resumedAt);
    const isDue = ({ dueAt, owner, attempts, heldAt = Infinity }: Waiting): boolean =>
      (attempts === 0 || dueAt <= now || heldAt < clearedAt) && sendsFor(owner);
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
    let lastResort: Job | undefined;
    for (const [slot, waiting] of queue.retries) {
      if (!isDue(waiting)) continue;
      const mailing = queue.mailing((waiting.content as MailingItem).mailing);
      if (mailing === undefined || source.isHeld(mailing)) continue;
      // Twenty wrong addresses in a row look like a refused sender. Only a new recipient can tell the two apart.
      if (waiting.heldAt === undefined || waiting.heldAt < clearedAt) return { slot, waiting };
      lastResort ??= { slot, waiting };
    }
    if (queue.retries.size >= RETRIES_MAX) return lastResort;

    // The oldest mailing with a recipient left supplies the job. One without any is marked as finished.
    for (const mailing of queue.unfinished()) {
      if (!sendsFor(mailing.owner) || source.isHeld(mailing)) continue;
      const progress = queue.progressOf(mailing.id);
      const content = source.next(mailing, progress.after);
      if (content !== undefined) return { waiting: { content, owner: self, queuedAt: now, dueAt: now, attempts: 0 } };
      queue.write([queue.putProgress(mailing.id, { isAtEnd: true })]).catch(logFailure("finish a mailing"));
    }
    return lastResort;
  }

  async #attempt(job: Job, client: SmtpClient): Promise<void> {
    const { queue, senderName, onAttempt, onPasswordRefused } = this.#options;
    const message = this.#messageOf(job.waiting);
    if (message === undefined) return await queue.write(this.#changesAfter(job, undefined));

    this.#lastSendMs = monotonicTime();
    const outcome = await client.send(message, senderName());
    if (outcome.type === "unavailable") {
      if (outcome.blames === "password") return await onPasswordRefused(client.settings, outcome.reason);
      return this.#pauseFor(outcome.reason, true);
    }

    const isHeld = outcome.type !== "accepted" && this.#blamesSender(job, outcome);
    const stored = queue.write(isHeld ? this.#hold(job, outcome) : this.#changesAfter(job, outcome));
    if (!isHeld) this.#noteOutcome(job, outcome);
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
  #changesAfter({ slot, waiting }: Job, outcome: Outcome | undefined): readonly Change[] {
    const { queue } = this.#options;
    const { content, queuedAt } = waiting;
    const [item, now] = [isSingle(content) ? null : content, currentTime()];
    const changes: Change[] = [];

    // A mailing counts what was accepted. Only a first attempt moves its cursor.
    if (item !== null) {
      const progress = queue.progressOf(item.mailing);
      const cursor = slot === undefined && { after: item.position };
      const sent = progress.sent + Number(outcome?.type === "accepted");
      changes.push(queue.putProgress(item.mailing, { ...cursor, sent }));
    }
    // It was erased while it was under way, and the slot may hold another message by now.
    if (slot !== undefined && (queue.singles.get(slot) ?? queue.retries.get(slot)) !== waiting) return changes;

    // A deferred message gets or keeps a slot, until it is too old.
    if (outcome?.type === "deferred" && now - queuedAt < GIVE_UP_MS) {
      return [...changes, queue.putSlot(slot ?? queue.freeSlot(), putOff({ ...waiting, heldAt: undefined }, now))];
    }

    // Otherwise the message is done with. A refusal is recorded for the organizer if it concerns a team.
    if (slot !== undefined) changes.push(queue.putSlot(slot, undefined));
    if (outcome !== undefined && outcome.type !== "accepted" && content.team !== undefined) {
      const failure = { team: content.team, item, reason: outcome.reason };
      changes.push(queue.putFailure(MailQueue.failureKey(failure), failure));
    }
    return changes;
  }

  /** Only mailings count, because strangers can type any address for a single message. */
  #blamesSender({ waiting: { content, heldAt } }: Job, { blames }: Refusal): boolean {
    if (isSingle(content) || blames === "recipient") return false;
    // It is refused again although the server now accepts others, so the cause is its own.
    if (heldAt !== undefined) return this.#acceptedAt <= heldAt;
    return blames === "sender" || this.#refusedInRow.length + 1 >= REFUSALS_IN_ROW_MAX;
  }

  /** Pauses the mailings. This message stays in the queue, and those that were rejected just before return to it. */
  #hold({ slot, waiting }: Job, { reason }: Refusal): readonly Change[] {
    const { queue } = this.#options;
    const [now, slots, item] = [currentTime(), queue.freeSlots(), waiting.content as MailingItem];
    const held = (each: Waiting): Waiting => ({ ...putOff(each, now), heldAt: now });
    const changes: Change[] = [];
    if (slot === undefined) {
      changes.push(queue.putProgress(item.mailing, { after: item.position }));
      changes.push(queue.putSlot(slots.next().value, held(waiting)));
    } else if (queue.retries.get(slot) === waiting) changes.push(queue.putSlot(slot, held(waiting)));

    for (const { waiting: earlier, failure = "" } of this.#refusedInRow)
      if (queue.failures.has(failure))
        changes.push(queue.putFailure(failure, undefined), queue.putSlot(slots.next().value, held(earlier)));
    this.#refusedInRow = this.#refusedInRow.map(({ waiting: earlier }) => ({ waiting: earlier }));
    this.#pauseFor(`the server refuses the recipients: ${reason}`, false);
    return changes;
  }

  #noteOutcome({ waiting }: Job, outcome: Outcome): void {
    const { content, attempts } = waiting;
    if (isSingle(content)) {
      // The sender's own address may get mail that no one else does, so this ends only a pause of everything.
      if (this.#pause?.holdsSingles === true) this.#setPause(undefined);
      return;
    }
    if (outcome.type === "accepted") [this.#refusedInRow, this.#acceptedAt] = [[], currentTime()];
    else if (outcome.blames !== "recipient" && attempts === 0) {
      const failure = MailQueue.failureKey({ team: content.team, item: content });
      this.#refusedInRow.push(outcome.type === "rejected" ? { waiting, failure } : { waiting });
    }
    this.#setPause(undefined);
  }

  #pauseFor(reason: string, holdsSingles: boolean): void {
    if (this.#stopping.signal.aborted) return;
    const count = this.#pause?.count ?? 0;
    const waitMs = Math.min(PAUSE_MS.max, PAUSE_MS.first * 2 ** count);
    this.#setPause({ reason, count: count + 1, untilMs: monotonicTime() + waitMs, holdsSingles });
  }

  #setPause(pause: Pause | undefined): void {
    const isChanged = pause?.reason !== this.#pause?.reason;
    this.#pause = pause;
    if (isChanged) this.#options.onFaultChanged();
  }
}

function putOff(waiting: Waiting, now: number): Waiting {
  const { attempts } = waiting;
  return { ...waiting, attempts: attempts + 1, dueAt: now + Math.min(RETRY_MS.max, RETRY_MS.first * 2 ** attempts) };
}

function idOf(...parts: readonly (string | number)[]): string {
  return hashOfText(JSON.stringify(parts)).slice(0, 32);
}
