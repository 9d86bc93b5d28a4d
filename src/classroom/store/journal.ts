/**
 * The format of `people.jsonl`. Its first line has the whole registry, and each further line what one edit has changed.
 * Every line has a checksum. A line without its end is left from a crash, and was never reported as saved.
 */
import * as v from "valibot";
import { decodeState, encodeState, stateFile } from "../../../system/files/index.ts";
import type { Versioned } from "../../node/desk/index.ts";
import { earlierVersionOf, type Person, type Tombstone } from "../../node/roster/index.ts";
import { type ClassRecord, emptyRegistry, type LastChange, refuse, type Registry } from "./records.ts";

const isRevised = (value: unknown): boolean => v.is(v.object({ id: v.string(), revision: v.number() }), value);
const pairs = v.array(v.tuple([v.string(), v.string()]));
const classes = v.array(v.custom<ClassRecord>(isRevised));
const lastChange = v.custom<LastChange>((value) => v.is(v.looseObject({ at: v.number() }), value));
const version = v.custom<Versioned>((value) => typeof value === "object" && value !== null && "history" in value);

const lineSchema = v.object({
  /** Counts the edits, so that the later of two copies can be told. */
  sequence: v.number(),
  /** These are short, and are written whole if any of them has changed. */
  lists: v.optional(v.object({ classes, contests: pairs, erasing: v.array(v.string()) })),
  /** Null removes one. */
  people: v.array(v.tuple([v.string(), v.nullable(version)])),
  teams: v.array(v.tuple([v.string(), v.nullable(v.string())])),
  lastChange: v.nullish(lastChange),
});

export function damagedError(file: string): Error {
  return refuse("DIKAST_DAMAGED", `${file} is damaged; delete it and open each contest of your classes to rebuild it`);
}

/** The registry of 0.11.0 and earlier. */
export const EARLIER_FILE = stateFile(
  "classes.json",
  v.object({
    classes,
    people: v.array(v.custom<Person | Tombstone>(isRevised)),
    contests: pairs,
    teams: pairs,
    erasing: v.array(v.string()),
    lastChange: v.optional(lastChange),
  }),
  { damaged: damagedError },
);

/** How the parts of a registry stood when it was last written. */
interface Marks {
  readonly lists: string;
  readonly people: number;
  readonly removals: number;
  readonly teams: number;
  readonly lastChange: LastChange | undefined;
}

/** A registry, and how much of it a journal has. */
export class Journaled {
  readonly registry: Registry = emptyRegistry();
  sequence = 0;
  /** The length of the intact lines, and of the first one. */
  bytes = 0;
  firstBytes = 0;
  /** True if a complete line could not be read. The lines after it are not read either. */
  isDamaged = false;
  #saved = this.#marks();

  /** Reads what follows `bytes` in the journal `file`. */
  read(content: Buffer, file: string): this {
    for (
      let [from, end] = [0, content.indexOf("\n")];
      end >= 0;
      [from, end] = [end + 1, content.indexOf("\n", end + 1)]
    ) {
      const line = v.safeParse(lineSchema, decodeState(content.toString("utf8", from, end), file));
      if (!line.success || (this.bytes > 0 && line.output.sequence !== this.sequence + 1)) {
        this.isDamaged = true;
        break;
      }
      this.#apply(line.output);
      this.#count(end + 1 - from, line.output.sequence);
    }
    // The first line is written atomically, so no crash can cut it.
    this.isDamaged ||= this.bytes === 0;
    return this;
  }

  /** Merges the earlier file. It stays until the journal has all of it, so a crash in between loses nothing. */
  readEarlier(root: string): boolean {
    const saved = EARLIER_FILE.read(root);
    if (saved === undefined) return false;
    const { registry } = this;
    for (const record of saved.classes)
      if (record.revision >= (registry.classes.get(record.id)?.revision ?? 0)) registry.classes.set(record.id, record);
    for (const entry of saved.people) registry.people.merge(entry.id, earlierVersionOf(entry));
    for (const name of ["contests", "teams"] as const)
      for (const [key, value] of saved[name]) if (!registry[name].has(key)) registry[name].set(key, value);
    for (const contest of saved.erasing) registry.erasing.add(contest);
    if (this.bytes === 0) registry.lastChange = saved.lastChange;
    this.#saved = this.#marks();
    return true;
  }

  get isChanged(): boolean {
    const [now, saved] = [this.#marks(), this.#saved];
    return (Object.keys(now) as (keyof typeof now)[]).some((name) => now[name] !== saved[name]);
  }

  get changedPeople(): readonly string[] {
    return this.registry.people.changedSince(this.#saved.people);
  }

  get hasRemovals(): boolean {
    return this.registry.people.removals !== this.#saved.removals;
  }

  get isLastChangeNew(): boolean {
    return this.registry.lastChange !== this.#saved.lastChange;
  }

  /** The next line, or the first one of a new journal. It counts as written. */
  takeLine(isFirst: boolean): string {
    const { people, teams, lastChange: last = null } = this.registry;
    const [saved, lists] = [this.#saved, this.#lists()];
    const text = encodeState({
      sequence: this.sequence + 1,
      ...((isFirst || JSON.stringify(lists) !== saved.lists) && { lists }),
      people: Array.from(isFirst ? people.keys() : this.changedPeople, (id) => [id, people.versionOf(id) ?? null]),
      teams: Array.from(isFirst ? teams.keys() : teams.changedSince(saved.teams), (id) => [id, teams.get(id) ?? null]),
      ...((isFirst || this.isLastChangeNew) && { lastChange: last }),
    });
    if (isFirst) this.bytes = 0;
    this.#count(Buffer.byteLength(text), this.sequence + 1);
    return text;
  }

  #apply(line: v.InferOutput<typeof lineSchema>): void {
    const { classes: records, contests, erasing, people, teams } = this.registry;
    if (line.lists !== undefined) {
      for (const each of [records, contests, erasing]) each.clear();
      for (const record of line.lists.classes) records.set(record.id, record);
      for (const [contest, id] of line.lists.contests) contests.set(contest, id);
      for (const contest of line.lists.erasing) erasing.add(contest);
    }
    for (const [id, record] of line.people) void (record === null ? people.delete(id) : people.load(id, record));
    for (const [team, person] of line.teams) void (person === null ? teams.delete(team) : teams.set(team, person));
    if (line.lastChange !== undefined) this.registry.lastChange = line.lastChange ?? undefined;
  }

  #count(bytes: number, sequence: number): void {
    if (this.bytes === 0) this.firstBytes = bytes;
    this.bytes += bytes;
    this.sequence = sequence;
    this.#saved = this.#marks();
  }

  #lists(): object {
    const { classes: records, contests, erasing } = this.registry;
    return { classes: [...records.values()], contests: [...contests], erasing: [...erasing] };
  }

  #marks(): Marks {
    const { people, teams, lastChange: last } = this.registry;
    const { revision, removals } = people;
    return {
      lists: JSON.stringify(this.#lists()),
      people: revision,
      removals,
      teams: teams.revision,
      lastChange: last,
    };
  }
}
