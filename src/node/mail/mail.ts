/** A contest's mail on one of the organizer's machines: the server, and the queue that is sent through it. */
import { randomBytes } from "node:crypto";
import { currentTime, setInterval } from "../../../system/clock/index.ts";
import { contestLink } from "../../../protocol/model/contest-path.ts";
import type { ContestId } from "../../../protocol/model/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { readAddress } from "../../classroom/rules/roster/index.ts";
import type { LwwMap } from "../desk/index.ts";
import { TeamError, type TeamStore } from "../roster/index.ts";
import { Duty, type DutyOptions } from "./duty.ts";
import { MailQueue, type SingleMessage } from "./queue.ts";
import { Sender } from "./sender.ts";
import { type CheckedSettings, checkedSettings, type MailSettings } from "./server.ts";

export interface MailOptions extends DutyOptions {
  readonly contest: ContestId;
  readonly machine: NodeMachine;
  readonly desk: LwwMap;
  readonly store: TeamStore;
  /** Follows the other machines' desks closely, until the returned function is called. */
  readonly watch: () => () => void;
  readonly onChanged: () => void;
}

const SERVER_KEY = "mail/server";
/** The escrow leaves this entry out. */
const PASSWORD_KEY = "mail/password";
/** Encrypts the addresses in the links that decline announcements. */
const SECRET_KEY = "mail/secret";
const LOOK_MS = 1_000;
/** Strangers can cause single messages, and each takes an entry of the desk. */
export const SINGLES_MAX = 5_000;

export class Mail {
  readonly queue: MailQueue;
  readonly #options: MailOptions;
  readonly #duty: Duty;
  readonly #sender: Sender;
  #settings: { readonly stored: string; readonly parsed: CheckedSettings | undefined } | undefined;
  #timer: NodeJS.Timeout | undefined;
  #unwatch: (() => void) | undefined;

  constructor(options: MailOptions) {
    const { self, desk, machine } = options;
    this.#options = options;
    this.queue = new MailQueue(desk, self);
    this.#duty = new Duty(options);
    this.#sender = new Sender({
      self,
      queue: this.queue,
      source: { isHeld: () => true, next: () => undefined, messageFor: () => undefined },
      settings: () => this.settings,
      senderName: () => machine.manifest()?.name ?? "",
      sendsFor: (owner) => this.#duty.sendsFor(owner),
      isShared: () => this.#duty.isShared(),
      onAttempt: () => this.#duty.noteAttempt(desk.revision),
      onFaultChanged: options.onChanged,
    });
  }

  start(): void {
    this.#timer = setInterval(() => this.#look(), LOOK_MS).unref();
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#unwatch?.();
    await this.#sender.stop();
  }

  /** The same object until the settings change. It has the password, so never show or log it. */
  get settings(): CheckedSettings | undefined {
    const [server = "", password = ""] = [SERVER_KEY, PASSWORD_KEY].map((key) => this.#options.desk.get(key)?.value);
    const stored = server + password;
    if (this.#settings?.stored !== stored) {
      const parsed = server === "" ? undefined : { ...(JSON.parse(server) as CheckedSettings), password };
      this.#settings = { stored, parsed };
    }
    return this.#settings.parsed;
  }

  get isOn(): boolean {
    return this.settings !== undefined;
  }

  /** How many single messages wait. */
  get waiting(): number {
    return this.queue.singles.size;
  }

  /** The contest's own link, without its token. Undefined while this machine hosts no guests. */
  link(): string | undefined {
    const [page] = this.#options.machine.participant.guests.pages;
    return page && contestLink(page, this.#options.contest, null);
  }

  /** Turns mail on for all of the organizer's machines, and sends nothing itself. @throws TeamError */
  async configure(settings: MailSettings): Promise<void> {
    const { desk } = this.#options;
    const { password, ...server } = checkedSettings(settings);
    const secret = desk.get(SECRET_KEY)?.value ?? randomBytes(32).toString("hex");
    const values = Object.entries({
      [SERVER_KEY]: JSON.stringify(server),
      [PASSWORD_KEY]: password,
      [SECRET_KEY]: secret,
    });
    await desk.writeAll(new Map(values.filter(([key, value]) => desk.get(key)?.value !== value)), "");
    this.#sender.resume();
    this.#look();
  }

  /** Queues a message ahead of the mailings. It is durable when this resolves. @throws TeamError */
  async send(message: SingleMessage): Promise<void> {
    const to = readAddress(message.to);
    if (!this.isOn) throw new TeamError("DIKAST_MAIL_OFF", "mail is off; see `dikast mail setup`");
    if (to === undefined) throw new TeamError("DIKAST_MAIL_ADDRESS", "that is not an email address");
    if (this.waiting >= SINGLES_MAX)
      throw new TeamError("DIKAST_MAIL_QUEUE_FULL", "too many messages are waiting to be sent; try again later");

    const now = currentTime();
    const waiting = { content: { ...message, to }, owner: this.#options.self, queuedAt: now, dueAt: now, attempts: 0 };
    await this.queue.write([[this.queue.freeSlot(), waiting]]);
    this.#look();
  }

  #look(): void {
    if (this.#timer === undefined) return;
    if (!this.isOn) {
      this.#unwatch?.();
      this.#unwatch = undefined;
      return;
    }
    this.#unwatch ??= this.#options.watch();
    this.#duty.look();
    this.#sender.wake();
  }
}
