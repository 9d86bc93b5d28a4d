/**
 * A last-writer-wins map that the organizers' machines share beside the log: delivered balloons, their colours,
 * locations, and the roster with its logins. Machines converge after a partition. What affects results counts only once
 * it is in the log.
 */
import { randomBytes } from "node:crypto";
import { currentTime } from "../../../system/clock/index.ts";
import { codec, type Hash } from "../../../protocol/model/index.ts";
import { KEY_END, type Store } from "../store/index.ts";
import { Buckets } from "./buckets.ts";
import { type Change, Journal } from "./journal.ts";

/** A login, visits, pages and a device for each of the most people that a contest can have. */
export const LWW_ENTRIES_MAX = 400_000;
const KEY_CHARACTERS_MAX = 140;
/** A team of the roster is the longest value. */
export const VALUE_CHARACTERS_MAX = 3_000;
export const AUTHOR_CHARACTERS_MAX = 60;
const AT_MAX = 8_640_000_000_000_000;

export const entryShape = codec.struct({
  key: codec.text(KEY_CHARACTERS_MAX, /\S/),
  value: codec.text(VALUE_CHARACTERS_MAX),
  /** Milliseconds since 1970 by the writer's clock, and always later than the entry that it replaces. */
  at: codec.integer(0, AT_MAX),
  /** The writer's name. */
  by: codec.text(AUTHOR_CHARACTERS_MAX),
});
export type LwwEntry = codec.ShapeOf<typeof entryShape>;
export const lwwEntriesShape = codec.list(entryShape, LWW_ENTRIES_MAX);
export const LWW_BYTES_MAX = 48 * 1024 * 1024;
export const ENTRY_BYTES_MAX = 10_240;

export class LwwMap {
  /** Differs after each restart, when the revisions begin again. */
  readonly run = randomBytes(8).toString("hex");
  readonly #store: Pick<Store, "read" | "write">;
  readonly #onChanged: () => void;
  readonly #now: () => number;
  readonly #entries = new Map<string, LwwEntry>();
  readonly #journal = new Journal();
  /** The revision of the last change, by the keys' first part. */
  readonly #sectionRevisions = new Map<string, number>();
  readonly buckets = new Buckets(this.#journal, (key) => this.bytesOf(key));

  constructor(store: Pick<Store, "read" | "write">, onChanged: () => void, now: () => number = currentTime) {
    this.#store = store;
    this.#onChanged = onChanged;
    this.#now = now;
  }

  /** A map that lasts only as long as the process. */
  static unstored(): LwwMap {
    return new LwwMap({ read: async () => [], write: async () => {} }, () => {});
  }

  /** Call this once, before any other method. */
  async load(): Promise<void> {
    for (const { value } of await this.#store.read({ from: "", to: KEY_END })) {
      const entry = codec.decode(entryShape, value, ENTRY_BYTES_MAX);
      if (entry !== undefined) this.#set(entry);
    }
  }

  get(key: string): LwwEntry | undefined {
    return this.#entries.get(key);
  }

  /** The encoding of an entry that exists. */
  bytesOf(key: string): Uint8Array {
    return codec.encode(entryShape, this.get(key) as LwwEntry);
  }

  entries(): readonly LwwEntry[] {
    return [...this.#entries.values()];
  }

  /** Counts this process's changes of the map. It means nothing to another process. */
  get revision(): number {
    return this.#journal.revision;
  }

  /** The revision of the last change in these sections. A section is a key up to its first slash, such as `team/`. */
  revisionOf(sections: readonly string[]): number {
    return Math.max(0, ...sections.map((section) => this.#sectionRevisions.get(section) ?? 0));
  }

  /** Oldest first, and each key once. */
  changesSince(revision: number): Iterable<Change> {
    return this.#journal.since(revision);
  }

  /** Equal on two machines if their entries are equal. */
  digest(): Hash {
    return this.buckets.digest();
  }

  /** The entry is durable when this resolves. @throws RangeError if the map is full or the entry is too large */
  async write(key: string, value: string, by: string): Promise<void> {
    await this.writeAll(new Map([[key, value]]), by);
  }

  /** Writes all of the values or none. @throws RangeError as {@link write} */
  async writeAll(values: ReadonlyMap<string, string>, by: string): Promise<void> {
    const added = [...values.keys()].filter((key) => !this.#entries.has(key)).length;
    if (this.#entries.size + added > LWW_ENTRIES_MAX) throw new RangeError("the organizers' shared map is full");
    const entries = [...values].map(([key, value]) => {
      const at = Math.max(this.#now(), (this.#entries.get(key)?.at ?? 0) + 1);
      return { key, value, at, by: by.slice(0, AUTHOR_CHARACTERS_MAX).toWellFormed() };
    });
    if (!entries.every((entry) => entryShape.accepts(entry)))
      throw new RangeError("the entry is too long for the organizers' shared map");
    await this.#take(entries);
  }

  /** Merges the entries of another organizer's machine. `source` names it, so that it is not sent them again. */
  async merge(entries: readonly LwwEntry[], source?: string): Promise<void> {
    const winners = new Map<string, LwwEntry>();
    for (const entry of entries)
      if (wins(entry, winners.get(entry.key) ?? this.#entries.get(entry.key))) winners.set(entry.key, entry);
    await this.#take([...winners.values()], source);
  }

  async #take(entries: readonly LwwEntry[], source?: string): Promise<void> {
    const taken = entries.filter(({ key }) => this.#entries.has(key) || this.#entries.size < LWW_ENTRIES_MAX);
    if (taken.length === 0) return;
    for (const entry of taken) this.#set(entry, source);
    this.#onChanged();
    await this.#store.write(taken.map((entry) => ({ key: entry.key, value: codec.encode(entryShape, entry) })));
  }

  #set(entry: LwwEntry, source?: string): void {
    const { key } = entry;
    this.#entries.set(key, entry);
    this.#journal.note(key, source);
    this.#sectionRevisions.set(key.slice(0, key.indexOf("/") + 1) || key, this.revision);
  }
}

/** Every machine picks the same winner, even for equal times. */
function wins(entry: LwwEntry, before: LwwEntry | undefined): boolean {
  if (before === undefined || entry.at !== before.at) return entry.at > (before?.at ?? -1);
  return `${entry.value}\0${entry.by}` > `${before.value}\0${before.by}`;
}
