/** An entry of the desk as it is stored and sent, and how two versions of it become one. */
import * as v from "valibot";
import { codec } from "../../../protocol/model/index.ts";
import { type Author, edited, erased, historySchema, merged, type Versioned } from "./fields.ts";
import { type Merge, sectionOfKey } from "./sections/index.ts";

/** A login, visits, pages and a device for each of the most people that a contest can have. */
export const LWW_ENTRIES_MAX = 400_000;
const KEY_CHARACTERS_MAX = 140;
/** What one machine may write. A team of the roster is the longest value. */
export const VALUE_CHARACTERS_MAX = 3_000;
/** A merged record can have long fields from several machines, and the values that they disagree about. */
const MERGED_CHARACTERS_MAX = 16 * VALUE_CHARACTERS_MAX;
export const AUTHOR_CHARACTERS_MAX = 60;
const AT_MAX = 8_640_000_000_000_000;

export const entryShape = codec.struct({
  key: codec.text(KEY_CHARACTERS_MAX, /\S/),
  value: codec.text(MERGED_CHARACTERS_MAX),
  /** Milliseconds since 1970 by the writer's clock, and always later than the entries that it was made from. */
  at: codec.integer(0, AT_MAX),
  /** The writer's name. */
  by: codec.text(AUTHOR_CHARACTERS_MAX),
  /** The `History` of `fields.ts` as JSON, unless the section's latest entry simply wins. */
  history: codec.optional(codec.text(MERGED_CHARACTERS_MAX)),
});
export type LwwEntry = codec.ShapeOf<typeof entryShape>;
export const lwwEntriesShape = codec.list(entryShape, LWW_ENTRIES_MAX);
export const LWW_BYTES_MAX = 48 * 1024 * 1024;
/** A character takes up to three bytes. */
export const ENTRY_BYTES_MAX = 6 * MERGED_CHARACTERS_MAX + 1_024;

export interface Change {
  readonly key: string;
  /** Empty to remove the value. */
  readonly value: string;
  /** These fields count as edited even if they stay as they are. */
  readonly settles?: readonly string[];
  /** Nothing of the earlier values is kept, not even of those that another machine has written meanwhile. */
  readonly erases?: boolean;
}

/** A section that is merged as a whole has this one field. */
export const WHOLE = "value";

const recordSchema = v.fallback(v.pipe(v.string(), v.parseJson(), v.record(v.string(), v.unknown())), {});
const storedHistory = v.pipe(v.string(), v.parseJson(), historySchema);

function mergeOf(key: string): Merge {
  return sectionOfKey(key)?.merge ?? "latest";
}

function fieldsIn({ key, value }: Change): Versioned["value"] {
  return mergeOf(key) === "fields" ? v.parse(recordSchema, value) : { [WHOLE]: value };
}

export function versionedOf(entry: LwwEntry): Versioned {
  const history = v.safeParse(storedHistory, entry.history);
  return { value: fieldsIn(entry), history: history.success ? history.output : { since: entry.at, edits: [] } };
}

export function entryOf({ key, at, by }: Omit<LwwEntry, "value">, { value, history }: Versioned): LwwEntry {
  const record = Object.keys(value).length === 0 ? "" : JSON.stringify(value);
  const whole = value[WHOLE];
  const text = mergeOf(key) === "fields" || typeof whole !== "string" ? record : whole;
  return { key, value: text, at, by, history: JSON.stringify(history) };
}

/** Returns `before` if the change leaves it as it is. */
export function entryAfter(before: LwwEntry | undefined, change: Change, by: string, author: Author): LwwEntry {
  const { key, value, settles } = change;
  const [merge, at] = [mergeOf(key), Math.max(author.at, (before?.at ?? 0) + 1)];
  if (merge === "latest")
    return before?.value === value && before.by === by && !settles ? before : { key, value, at, by };

  const [old, fields] = [before && versionedOf(before), fieldsIn(change)];
  const isRemoval = Object.keys(fields).length === 0;
  if (isRemoval && before?.value === "") return before;
  const base = isRemoval || change.erases === true ? erased(old) : old;
  // Saving the same mark again confirms it, against a rival and against tests that have changed.
  const next = edited(base, fields, { ...author, at }, merge === "ask" ? [WHOLE] : settles);
  return before !== undefined && next === old ? before : entryOf({ key, at, by }, next);
}

/** Returns one of the two, unless each has something that the other lacks. */
export function mergedEntry(own: LwwEntry, other: LwwEntry): LwwEntry {
  const latest = wins(other, own) ? other : own;
  if (own.history === other.history && (own.history === undefined || own.value === other.value)) return latest;

  // The escrow and the log keep the version with the highest time, so a merged one must be later than its parts.
  const both = entryOf({ ...latest, at: latest.at + 1 }, merged(versionedOf(own), versionedOf(other)));
  const isNew = both.history !== latest.history || both.value !== latest.value;
  return isNew && entryShape.accepts(both) ? both : latest;
}

/** Every machine picks the same winner, even for equal times. */
function wins(entry: LwwEntry, before: LwwEntry): boolean {
  const textOf = ({ value, by, history = "" }: LwwEntry): string => `${value}\0${by}\0${history}`;
  return entry.at === before.at ? textOf(entry) > textOf(before) : entry.at > before.at;
}
