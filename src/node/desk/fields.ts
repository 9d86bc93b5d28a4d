/**
 * Merges the edits that several machines have made to one record, field by field. It is pure, so any store can use it.
 *
 * For each field, a record remembers every writer's last edit, and whether a later edit was made in the knowledge of
 * it. The edits that no one has replaced *stand*. If they disagree, that is a conflict: the record shows one value, and
 * keeps the others until someone settles the field. Clocks choose only which one it shows meanwhile.
 *
 * `merged` is commutative, associative and idempotent, so all copies converge, however their changes travel.
 */
import { isDeepStrictEqual } from "node:util";
import * as v from "valibot";
import { compareText } from "../../../protocol/contest/index.ts";

/** For each field. A conflict is missed only if this many other writers have edited the field since. */
export const WRITERS_MAX = 8;

const editSchema = v.object({
  writer: v.string(),
  at: v.number(),
  /** The fields in which this edit stands. */
  fields: v.optional(v.array(v.string())),
  /** The fields in which it has been replaced. Their old values are gone. */
  replaced: v.optional(v.array(v.string())),
  /** Its values where the record shows another one. */
  rivals: v.optional(v.record(v.string(), v.object({ value: v.optional(v.unknown()) }))),
});

export const historySchema = v.object({
  /** How often the record has been removed. Edits that were made before hearing of a removal are dropped. */
  removals: v.optional(v.number()),
  /** When a record that had no history was last written. It decides between fields that no one has edited since. */
  since: v.optional(v.number()),
  edits: v.array(editSchema),
});
export type History = v.InferOutput<typeof historySchema>;

type Fields = Readonly<Record<string, unknown>>;

/** Both parts are plain JSON. A removed record has no fields. */
export interface Versioned {
  readonly value: Fields;
  readonly history: History;
}

export interface Author {
  /** Names one copy of the records while it is open. A copy that is opened again or restored takes a new name. */
  readonly writer: string;
  /** The writer's time, which may be wrong. */
  readonly at: number;
}

export interface FieldConflict {
  readonly field: string;
  readonly kept: unknown;
  readonly others: readonly unknown[];
}

interface Version extends Author {
  readonly stands: boolean;
  readonly value: unknown;
}

/** By field, newest first. The first one always stands. */
type Versions = Map<string, readonly Version[]>;

const NOTHING: Versioned = { value: {}, history: { edits: [] } };

/** The fields that differ count as edited, and so do those in `settled`. Returns `before` if nothing changes. */
export function edited(
  before: Versioned | undefined,
  given: Fields,
  { writer, at: now }: Author,
  settled: readonly string[] = [],
): Versioned {
  const old = before ?? NOTHING;
  const value: Fields = JSON.parse(JSON.stringify(given));
  if (settled.length === 0 && isDeepStrictEqual(value, old.value)) return old;

  const versions = versionsOf(old);
  const at = Math.max(now, ...old.history.edits.map((edit) => edit.at + 1));
  for (const field of new Set([...Object.keys(old.value), ...Object.keys(value), ...settled])) {
    // Leaving a new record's field blank says nothing against a value that it has been given elsewhere.
    const isLeftBlank = old.value[field] === undefined && !versions.has(field) && isBlank(value[field]);
    if (!settled.includes(field) && (isLeftBlank || isDeepStrictEqual(old.value[field], value[field]))) continue;
    const replaced = (versions.get(field) ?? []).map((each) => ({ ...each, stands: false }));
    versions.set(field, newestOf([{ writer, at, stands: true, value: value[field] }, ...replaced]));
  }
  return recordOf(value, versions, old.history);
}

/** Removes the record. That beats every edit that was made meanwhile, so no value of it is left anywhere. */
export function erased(before: Versioned | undefined): Versioned {
  return { value: {}, history: { removals: (before?.history.removals ?? 0) + 1, edits: [] } };
}

export function merged(a: Versioned, b: Versioned): Versioned {
  const byRemovals = (a.history.removals ?? 0) - (b.history.removals ?? 0);
  if (byRemovals !== 0) return byRemovals > 0 ? a : b;

  const versions = versionsOf(a);
  for (const [field, others] of versionsOf(b))
    versions.set(field, newestOf([...(versions.get(field) ?? []), ...others]));

  const bySince = (a.history.since ?? 0) - (b.history.since ?? 0);
  const unedited = Object.keys({ ...a.value, ...b.value }).map((field) => {
    const order = bySince || compareText(textOf(a.value[field]), textOf(b.value[field]));
    return [field, (order > 0 ? a : b).value[field]];
  });
  return recordOf(Object.fromEntries(unedited), versions, (bySince > 0 ? a : b).history);
}

export function conflictsOf({ value, history }: Versioned): readonly FieldConflict[] {
  const rivals = history.edits.flatMap((edit) => Object.entries(edit.rivals ?? {}));
  return Array.from(
    Map.groupBy(rivals, ([field]) => field),
    ([field, group]) => {
      const distinct = new Map(group.map(([, rival]) => [textOf(rival.value), rival.value]));
      return { field, kept: value[field], others: [...distinct.values()] };
    },
  );
}

function isBlank(value: unknown): boolean {
  return [null, "", false, []].some((blank) => isDeepStrictEqual(value, blank));
}

function textOf(value: unknown): string {
  return JSON.stringify(value) ?? "";
}

function byNewest(a: Author, b: Author): number {
  return b.at - a.at || compareText(b.writer, a.writer);
}

/** Each writer's last version. It is replaced if any machine knows it to be. */
function newestOf(versions: readonly Version[]): readonly Version[] {
  return versions
    .toSorted((a, b) => byNewest(a, b) || Number(a.stands) - Number(b.stands))
    .filter(({ writer }, index, all) => all.findIndex((each) => each.writer === writer) === index)
    .slice(0, WRITERS_MAX);
}

function versionsOf({ value, history }: Versioned): Versions {
  const versions: Versions = new Map();
  for (const { writer, at, fields = [], replaced = [], rivals = {} } of history.edits)
    for (const field of [...fields, ...replaced]) {
      const own = rivals[field] ?? { value: value[field] };
      const version = { writer, at, stands: fields.includes(field), value: own.value };
      versions.set(field, [...(versions.get(field) ?? []), version]);
    }
  return versions;
}

/** Everything is sorted, so that equal records are equal as text. */
function recordOf(unedited: Fields, versions: Versions, { removals, since }: History): Versioned {
  const names = [...new Set([...Object.keys(unedited), ...versions.keys()])].sort();
  const shown = new Map(names.map((field) => [field, (versions.get(field)?.[0] ?? { value: unedited[field] }).value]));
  const all = names.flatMap((field) => (versions.get(field) ?? []).map((version) => ({ ...version, field })));

  const edits = [...Map.groupBy(all, ({ writer, at }) => `${at} ${writer}`).values()].map((group) => {
    const [{ writer, at }] = group as [(typeof all)[number]];
    const standing = group.filter(({ stands }) => stands);
    const replaced = group.filter(({ stands }) => !stands);
    const rivals = standing.filter(({ field, value }) => !isDeepStrictEqual(value, shown.get(field)));
    return {
      writer,
      at,
      ...(standing.length > 0 && { fields: standing.map(({ field }) => field) }),
      ...(replaced.length > 0 && { replaced: replaced.map(({ field }) => field) }),
      ...(rivals.length > 0 && { rivals: Object.fromEntries(rivals.map(({ field, value }) => [field, { value }])) }),
    };
  });
  return {
    value: Object.fromEntries([...shown].filter(([, value]) => value !== undefined)),
    history: { ...(removals && { removals }), ...(since && { since }), edits: edits.sort(byNewest) },
  };
}
