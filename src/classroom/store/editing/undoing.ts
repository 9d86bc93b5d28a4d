/** Takes back the last import, merge or deletion of a class. What was changed since, such as a password, stays. */
import { isDeepStrictEqual } from "node:util";
import { currentTime } from "../../../../system/clock/index.ts";
import {
  type ClassRecord,
  everyoneIn,
  isPerson,
  type LastChange,
  type Person,
  type Place,
  put,
  refuse,
  type Registry,
} from "../records.ts";
import { deleteClass, freeUsernames, saveClass } from "./people.ts";

/** Remembers what `work` changes. An import that changes nothing leaves the previous step to be undone. */
export function undoably<T>(
  registry: Registry,
  step: Pick<LastChange, "type" | "name" | "teams" | "deleted">,
  work: () => T,
): T {
  const before = new Map(registry.people);
  const result = work();
  const people = [...registry.people.values()].flatMap((after) =>
    before.get(after.id) === after ? [] : { before: (before.get(after.id) as Person | undefined) ?? null, after },
  );
  if (people.length > 0 || step.deleted !== undefined) registry.lastChange = { ...step, at: currentTime(), people };
  return result;
}

export function deleteClassUndoably(registry: Registry, record: ClassRecord): void {
  const people = everyoneIn(registry).filter(({ places }) => Object.keys(places).join() === record.id);
  undoably(registry, { type: "deletion", name: record.name, deleted: { record, people } }, () =>
    deleteClass(registry, record.id),
  );
}

/** @throws TeamError */
export function undoLastChange(registry: Registry): LastChange {
  const change = registry.lastChange;
  if (change === undefined) throw refuse("DIKAST_NOT_FOUND", "there is no import or merge to undo");
  if (change.deleted !== undefined) saveClass(registry, change.deleted.record);
  for (const person of change.deleted?.people ?? []) if (!registry.people.has(person.id)) put(registry.people, person);
  const inUse = new Set(registry.contests.values());
  const restored: Person[] = [];
  for (const { before, after } of change.people) {
    const now = registry.people.get(after.id);
    let person: Person | null = null;
    if (!isPerson(after)) person = isDeepStrictEqual(now, after) ? before : null;
    else if (isPerson(now))
      person = { ...reverted(before ?? now, after, now), places: placesBefore(before, after, now, inUse) };
    if (person === null) continue;
    if (before === null && Object.keys(person.places).length === 0) registry.people.delete(person.id);
    else put(registry.people, person);
    if (before !== null) restored.push(person);
  }
  for (const [team, person] of change.teams ?? []) registry.teams.set(team, person);
  for (const classId of registry.classes.keys())
    freeUsernames(
      registry,
      classId,
      restored.filter(({ places }) => places[classId]?.hasLeft === false),
    );
  registry.lastChange = undefined;
  return change;
}

/** What undoing would do, found by undoing it in a copy. */
export function undoEffects(registry: Registry): Readonly<Record<"leave" | "return" | "revert", readonly string[]>> {
  const copy = structuredClone(registry);
  const effects = { leave: [] as string[], return: [] as string[], revert: [] as string[] };
  for (const { after } of undoLastChange(copy).people) {
    const [now, then] = [registry, copy]
      .map(({ people }) => people.get(after.id))
      .map((each) => (isPerson(each) ? each : undefined));
    const name = now?.name ?? then?.name ?? "";
    if (classesOf(then) < classesOf(now)) effects.leave.push(name);
    else if (classesOf(then) > classesOf(now)) effects.return.push(name);
    else if (then !== undefined && then.name !== name) effects.revert.push(`${name} → ${then.name}`);
    else if (!isDeepStrictEqual([now?.listed, now?.username], [then?.listed, then?.username]))
      effects.revert.push(name);
  }
  return effects;
}

function classesOf(person: Person | undefined): number {
  return Object.values(person?.places ?? {}).filter(({ hasLeft }) => !hasLeft).length;
}

/** Each field gets its earlier value, unless it has been changed again. */
function reverted<T extends object>(before: T, after: T, now: T): T {
  const fields = Object.keys({ ...before, ...now }) as (keyof T)[];
  const values = fields.map((field) => [
    field,
    isDeepStrictEqual(after[field], now[field]) ? before[field] : now[field],
  ]);
  return Object.fromEntries(values.filter(([, value]) => value !== undefined)) as T;
}

/** A class's contests remember a newcomer, who may even have submitted, so there the place is only hidden. */
function placesBefore(before: Person | null, after: Person, now: Person, inUse: ReadonlySet<string>): Person["places"] {
  const places: Record<string, Place> = reverted(before?.places ?? {}, after.places, now.places);
  for (const [classId, { position }] of Object.entries(now.places))
    if (inUse.has(classId)) places[classId] ??= { position, hasLeft: true, isUndone: true };
  return places;
}
