/** Takes back some changes to a list. What was changed since, such as a password or a removed address, stays. */
import { isDeepStrictEqual } from "node:util";
import { distinctName, nameKey } from "../../../../protocol/model/index.ts";
import { TeamError } from "../records.ts";
import { withoutFormerAddresses } from "./cells.ts";
import { type Change, Draft, type Entry, isMember, type PeopleList, type Place } from "./list.ts";

/**
 * `remaining` gives the place that a newcomer keeps in a list that cannot forget her. The notes name those who lose a
 * name or a username to its earlier owner. @throws TeamError
 */
export function undone<E extends Entry>(
  list: PeopleList<E>,
  changes: readonly Change<E>[],
  remaining: (list: string, place: Place) => Place | undefined,
): { readonly changes: readonly Change<E>[]; readonly notes: readonly string[] } {
  const draft = new Draft(
    list,
    changes.flatMap(({ before }) => before?.username ?? []),
  );
  const restored: E[] = [];
  for (const { before, after } of changes) {
    if (after === null) {
      if (before !== null && list.get(before.id) === undefined) restored.push(draft.put(before));
      continue;
    }
    const now = list.get(after.id);
    if (now === undefined) continue;
    const places: Record<string, Place> = reverted(before?.places ?? {}, after.places, now.places);
    for (const [id, place] of Object.entries(now.places)) {
      const kept = places[id] ?? remaining(id, place);
      if (kept !== undefined) places[id] = kept;
    }
    const person = withoutFormerAddresses({ ...reverted(before ?? now, after, now), places }, before ?? {});
    if (before !== null) restored.push(draft.put(person));
    else if (Object.keys(places).length === 0) draft.remove(person.id);
    else draft.put(person);
  }

  const notes: string[] = [];
  const newcomers = new Set(changes.flatMap(({ before, after }) => (before === null ? (after?.id ?? []) : [])));
  const names = new Set(restored.map(({ name }) => nameKey(name)));
  const taken = { has: (key: string) => names.has(key) || list.withName(key).length > 0, add: names.add.bind(names) };
  for (const owner of restored) {
    for (const id of Object.keys(owner.places).filter((each) => isMember(owner, each)))
      for (const { name, username } of draft.claimUsername(owner, id))
        notes.push(`${name} gets the username ${username}, because ${owner.name} gets ${owner.username} back.`);
    for (const { id } of list.kind === "roster" ? list.withName(owner.name) : []) {
      const other = draft.get(id);
      if (other === undefined || id === owner.id || nameKey(other.name) !== nameKey(owner.name)) continue;
      if (!newcomers.has(id))
        throw new TeamError(
          "DIKAST_FAILURE",
          `the import cannot be undone, because another team is now called ${other.name}`,
        );
      notes.push(
        `The added team ${other.name} is now ${draft.put({ ...other, name: distinctName(taken, other.name) }).name}.`,
      );
    }
  }
  return { changes: draft.changes(), notes };
}

/** Each field gets its earlier value, unless it has been changed again. */
function reverted<T extends object>(before: T, after: T, now: T): T {
  const fields = Object.keys({ ...now, ...before }) as (keyof T)[];
  const values = fields.map((field) => [
    field,
    isDeepStrictEqual(after[field], now[field]) ? before[field] : now[field],
  ]);
  return Object.fromEntries(values.filter(([, value]) => value !== undefined)) as T;
}
