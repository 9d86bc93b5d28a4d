/**
 * The map that the organizer's machines share beside the log. They converge after a partition: the last writer wins
 * (LWW), unless a key's section is declared to merge more carefully.
 */
import { randomBytes } from "node:crypto";
import { currentTime } from "../../../system/clock/index.ts";
import { codec, type Hash } from "../../../protocol/model/index.ts";
import { KEY_END, type Store } from "../store/index.ts";
import { Buckets } from "./buckets.ts";
import { contestedMarks } from "./earlier-marks.ts";
import {
  AUTHOR_CHARACTERS_MAX,
  type Change,
  ENTRY_BYTES_MAX,
  entryAfter,
  entryShape,
  LWW_ENTRIES_MAX,
  type LwwEntry,
  mergedEntry,
  VALUE_CHARACTERS_MAX,
} from "./entry.ts";
import { type Change as Noted, Journal } from "./journal.ts";
import { Section, type SectionIndex, type Setting } from "./section.ts";
import {
  type AnyName,
  type Declaration,
  DECLARED,
  type SectionName,
  SECTIONS,
  sectionOfKey,
  type SettingName,
  type ValueOf,
} from "./sections/index.ts";

/** 48 bits tell the few writers of one record apart. */
const WRITER_CHARACTERS = 12;

/**
 * The desk is the organizers' private store beside the log, with logins, marks and devices. It is one such map, and
 * `presence.ts` keeps another.
 */
export class LwwMap {
  /** Differs after each restart, when the revisions begin again. It also names this copy in the records' histories. */
  readonly run = randomBytes(8).toString("hex");
  readonly #store: Pick<Store, "read" | "write">;
  readonly #onChanged: () => void;
  readonly #now: () => number;
  readonly #entries = new Map<string, LwwEntry>();
  /** The keys whose entries are not on the disk yet. Saving one again must not be skipped as no change. */
  readonly #unstored = new Set<string>();
  readonly #journal = new Journal();
  readonly #indexes = new Map<string, SectionIndex>();
  readonly #sections = new Map<AnyName, Section<unknown>>();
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
    for (const mark of contestedMarks(this.section("tracked-edit").all(), (key) => this.get(key))) this.#set(mark);
  }

  section<N extends SectionName>(name: N): Section<ValueOf<N>> {
    return this.#sectionOf(name) as Section<ValueOf<N>>;
  }

  setting<N extends SettingName>(name: N): Setting<ValueOf<N>> {
    const section = this.#sectionOf(name) as Section<ValueOf<N>>;
    return {
      get: () => section.get(""),
      changedAt: () => section.changedAt(""),
      set: async (value, by) => await section.set("", value, by),
      change: (value) => section.change("", value),
    };
  }

  /** Every section with its declaration. A single value has an empty id. */
  sections(): readonly (Declaration & { readonly name: AnyName; readonly section: Section<unknown> })[] {
    return DECLARED.map((declared) => ({ ...declared, section: this.#sectionOf(declared.name) }));
  }

  /** Removes these teams from every section that is erased with a person, or only from some of those. */
  async erase(teams: readonly string[], only?: readonly SectionName[]): Promise<void> {
    const erased = new Set<string | undefined>(teams);
    const changes = this.sections().flatMap(({ name, isErasedWithPerson, teamOf, section }) => {
      if (!isErasedWithPerson || only?.some((each) => each === name) === false) return [];
      const ids = teamOf
        ? section.all().flatMap(([id, value]) => (erased.has(teamOf(value)) ? [id] : []))
        : section.ids().filter((id) => id.split("/").some((part) => erased.has(part)));
      return ids.map((id) => section.erasure(id));
    });
    await this.commit(changes);
  }

  /** The entries that pass to a contest that replaces this one, apart from the people's. */
  inheritance(keepsProblem: (id: string) => boolean): readonly LwwEntry[] {
    return this.entries().filter(({ key }) => {
      const survives = sectionOfKey(key)?.survivesReplacement;
      const problem = key.slice(key.lastIndexOf("/") + 1);
      return survives === true || (survives === "with-problem" && (problem === "" || keepsProblem(problem)));
    });
  }

  #sectionOf(name: AnyName): Section<unknown> {
    const declaration: Declaration = SECTIONS[name];
    const section = this.#sections.get(name) ?? new Section(declaration, this, this.#indexOf(declaration.key));
    this.#sections.set(name, section);
    return section;
  }

  #indexOf(section: string): SectionIndex {
    const index = this.#indexes.get(section) ?? { keys: new Set(), contested: new Set(), revision: 0 };
    this.#indexes.set(section, index);
    return index;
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

  /** Oldest first, and each key once. */
  changesSince(revision: number): Iterable<Noted> {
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
    await this.commit(
      Array.from(values, ([key, value]) => ({ key, value })),
      by,
    );
  }

  /** Makes all of the changes or none. They are durable when this resolves. @throws RangeError as {@link write} */
  async commit(changes: readonly Change[], by = ""): Promise<void> {
    const name = by.slice(0, AUTHOR_CHARACTERS_MAX).toWellFormed();
    const author = { writer: this.run.slice(0, WRITER_CHARACTERS), at: this.#now() };
    const entries = new Map<string, LwwEntry>();
    for (const change of changes) {
      const before = entries.get(change.key) ?? this.get(change.key);
      const entry = entryAfter(before, change, name, author);
      // A record that merging has made longer can still be edited.
      const isTooLong =
        entry.value.length > Math.max(VALUE_CHARACTERS_MAX, change.settles ? Infinity : (before?.value.length ?? 0));
      if (isTooLong || !entryShape.accepts(entry))
        throw new RangeError("the entry is too long for the organizers' shared map");
      if (entry !== before || this.#unstored.has(change.key)) entries.set(change.key, entry);
    }
    const added = [...entries.keys()].filter((key) => !this.#entries.has(key)).length;
    if (this.#entries.size + added > LWW_ENTRIES_MAX) throw new RangeError("the organizers' shared map is full");
    await this.#take([...entries.values()]);
  }

  /** Merges the entries of another organizer's machine. `source` names it, so that it is not sent them again. */
  async merge(entries: readonly LwwEntry[], source?: string): Promise<void> {
    const changed = new Map<string, LwwEntry>();
    for (const entry of entries) {
      const before = changed.get(entry.key) ?? this.get(entry.key);
      const after = before === undefined ? entry : mergedEntry(before, entry);
      if (after !== before) changed.set(entry.key, after);
    }
    // The other machine lacks an entry that was made from both versions.
    const received = new Set(entries);
    await this.#take([...changed.values()], (entry) => (received.has(entry) ? source : undefined));
  }

  async #take(entries: readonly LwwEntry[], sourceOf?: (entry: LwwEntry) => string | undefined): Promise<void> {
    const taken = entries.filter(({ key }) => this.#entries.has(key) || this.#entries.size < LWW_ENTRIES_MAX);
    if (taken.length === 0) return;
    for (const entry of taken) {
      this.#set(entry, sourceOf?.(entry));
      this.#unstored.add(entry.key);
    }
    this.#onChanged();
    await this.#store.write(taken.map((entry) => ({ key: entry.key, value: codec.encode(entryShape, entry) })));
    for (const entry of taken) if (this.get(entry.key) === entry) this.#unstored.delete(entry.key);
  }

  #set(entry: LwwEntry, source?: string): void {
    const { key } = entry;
    this.#entries.set(key, entry);
    this.#journal.note(key, source);
    const section = sectionOfKey(key);
    if (section === undefined) return;
    const index = this.#indexOf(section.key);
    index.keys.add(key);
    index.revision = this.revision;
    if (entry.history?.includes('"rivals"') === true) index.contested.add(key);
    else index.contested.delete(key);
  }
}
