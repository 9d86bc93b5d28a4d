/**
 * The emails that wait to be sent. They are on the desk, and this class is an index of those entries.
 *
 * A mailing, which goes to many teams, is one entry and a cursor, however many recipients it has. Only single messages,
 * such as a reset link, and retries of a mailing's messages take an entry each, which is called a slot. The desk never
 * forgets a key, so slots are used again.
 */
import type { NodeId } from "../../../protocol/model/index.ts";
import type { Change, Failure, LwwMap, Mailing, MailingItem, Progress, SingleMessage, Waiting } from "../desk/index.ts";

export type { Mailing, MailingItem, SingleMessage, Waiting };

const NOT_STARTED: Progress = { after: "", sent: 0, isAtEnd: false };

export function isSingle(content: Waiting["content"]): content is SingleMessage {
  return "to" in content;
}

export class MailQueue {
  readonly #desk: LwwMap;
  /** The prefix of the ids of this machine's slots. */
  readonly #ownSlots: string;
  readonly #singles = new Map<string, Waiting>();
  readonly #retries = new Map<string, Waiting>();
  readonly #mailings = new Map<string, Mailing>();
  readonly #failures = new Map<string, Failure>();
  readonly #freeSlots = new Set<string>();
  /** How many slots this machine has ever used. */
  #slotCount = 0;
  /** The desk's revision up to which the maps above are current. */
  #revision = 0;

  /** Each machine fills only its own slots, so two never take the same one. */
  constructor(desk: LwwMap, self: NodeId) {
    this.#desk = desk;
    this.#ownSlots = `${self.slice(-12)}/`;
  }

  /** These four are by their ids on the desk. */
  get singles(): ReadonlyMap<string, Waiting> {
    return this.#current().#singles;
  }

  get retries(): ReadonlyMap<string, Waiting> {
    return this.#current().#retries;
  }

  get mailings(): ReadonlyMap<string, Mailing> {
    return this.#current().#mailings;
  }

  get failures(): ReadonlyMap<string, Failure> {
    return this.#current().#failures;
  }

  mailing(id: string): Mailing | undefined {
    return this.mailings.get(id);
  }

  progressOf(mailing: string): Progress {
    return this.#desk.section("mail-progress").get(mailing) ?? NOT_STARTED;
  }

  /** The mailings with recipients who have not been tried, oldest first. */
  unfinished(): readonly Mailing[] {
    return [...this.mailings.values()]
      .filter(({ id, isCancelled }) => isCancelled !== true && !this.progressOf(id).isAtEnd)
      .sort((a, b) => a.createdAt - b.createdAt);
  }

  /** The id of a free slot. It stays free until it is written, so write it before you wait for anything. */
  freeSlot(): string {
    return this.freeSlots().next().value;
  }

  /** The slots that were cleared, and then new ones without end. */
  *freeSlots(): Generator<string, never> {
    yield* this.#current().#freeSlots;
    for (let number = this.#slotCount; ; number += 1) yield this.#ownSlots + number;
  }

  /** These four return a change for `write`. Undefined clears the entry. */
  putSlot(slot: string, waiting: Waiting | undefined): Change {
    return this.#desk.section("mail-slot").change(slot, waiting);
  }

  putMailing(mailing: Mailing): Change {
    return this.#desk.section("mailing").change(mailing.id, mailing);
  }

  putProgress(mailing: string, changed: Partial<Progress>): Change {
    return this.#desk.section("mail-progress").change(mailing, { ...this.progressOf(mailing), ...changed });
  }

  putFailure(key: string, failure: Failure | undefined): Change {
    return this.#desk.section("mail-failure").change(key, failure);
  }

  /** A recipient has one failure for each mailing, and one for her single messages. */
  static failureKey({ team, item }: Omit<Failure, "reason">): string {
    return item === null ? team : `${item.mailing}/${item.position}`;
  }

  async cancel(id: string): Promise<void> {
    const retries = [...this.retries].filter(([, { content }]) => (content as MailingItem).mailing === id);
    const mailing = this.mailing(id);
    if (mailing === undefined || (retries.length === 0 && this.progressOf(id).isAtEnd)) return;
    await this.write([
      this.putMailing({ ...mailing, isCancelled: true }),
      this.putProgress(id, { isAtEnd: false }),
      ...retries.map(([slot]) => this.putSlot(slot, undefined)),
    ]);
  }

  async cancelAll(): Promise<void> {
    for (const id of Array.from(this.mailings.keys())) await this.cancel(id);
  }

  /** Removes what waits for these teams, and what has failed to reach them. */
  async erase(teams: readonly NodeId[]): Promise<void> {
    await this.#desk.erase(teams, ["mail-slot", "mail-failure"]);
  }

  /** The changes are durable when this resolves. */
  async write(changes: readonly Change[]): Promise<void> {
    await this.#desk.commit(changes);
  }

  /** Applies the desk's changes to the maps, and returns this queue. */
  #current(): this {
    const [desk, since] = [this.#desk, this.#revision];
    const [mailings, failures] = [desk.section("mailing"), desk.section("mail-failure")];
    for (const id of mailings.changedSince(since)) setOrDelete(this.#mailings, id, mailings.get(id));
    for (const id of failures.changedSince(since)) setOrDelete(this.#failures, id, failures.get(id));
    for (const slot of desk.section("mail-slot").changedSince(since)) this.#indexSlot(slot);
    this.#revision = desk.revision;
    return this;
  }

  #indexSlot(key: string): void {
    const waiting = this.#desk.section("mail-slot").get(key);
    const holdsSingle = waiting !== undefined && isSingle(waiting.content);
    setOrDelete(this.#singles, key, holdsSingle ? waiting : undefined);
    setOrDelete(this.#retries, key, holdsSingle ? undefined : waiting);
    if (!key.startsWith(this.#ownSlots)) return;

    this.#slotCount = Math.max(this.#slotCount, Number(key.slice(this.#ownSlots.length)) + 1);
    if (waiting === undefined) this.#freeSlots.add(key);
    else this.#freeSlots.delete(key);
  }
}

function setOrDelete<T>(map: Map<string, T>, key: string, value: T | undefined): void {
  if (value === undefined) map.delete(key);
  else map.set(key, value);
}
