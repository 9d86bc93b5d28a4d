/** Takes back the last import, merge or deletion of a class. */
import { isDeepStrictEqual } from "node:util";
import { type Change, undone } from "../../../node/roster/editing/index.ts";
import { isPerson, type LastChange, type Person, refuse, type Registry } from "../records.ts";
import { saveClass } from "./classes.ts";
import { classList, saveChanges } from "./list.ts";

function planUndo(registry: Registry): ReturnType<typeof undone<Person>> & { readonly last: LastChange } {
  const { lastChange: last, people } = registry;
  if (last === undefined) throw refuse("DIKAST_NOT_FOUND", "there is no import or merge to undo");
  // Someone who was erased or merged again since does not come back.
  const changes = last.people.flatMap(({ before, after }): Change<Person>[] => {
    if (isPerson(after)) return [{ before, after }];
    const now = people.get(after.id);
    return !isPerson(now) && now?.mergedInto === after.mergedInto ? [{ before, after: null }] : [];
  });
  for (const before of last.deleted?.people ?? []) if (!people.has(before.id)) changes.push({ before, after: null });
  // A class's contests remember a newcomer, who may even have submitted, so there the place is only hidden.
  const inUse = new Set(registry.contests.values());
  const plan = undone(classList(registry), changes, (classId, { position }) =>
    inUse.has(classId) ? { position, hasLeft: true, isUndone: true } : undefined,
  );
  return { ...plan, last };
}

/** @throws TeamError */
export function undoLastChange(registry: Registry): LastChange & { readonly notes: readonly string[] } {
  const { changes, notes, last } = planUndo(registry);
  if (last.deleted !== undefined) saveClass(registry, last.deleted.record);
  saveChanges(registry, changes);
  for (const [team, person] of last.teams ?? []) registry.teams.set(team, person);
  registry.lastChange = undefined;
  return { ...last, notes };
}

/** What undoing would do. */
export function undoEffects(registry: Registry): Readonly<Record<"leave" | "return" | "revert", readonly string[]>> {
  const effects = { leave: [] as string[], return: [] as string[], revert: [] as string[] };
  for (const { before: now, after: then } of planUndo(registry).changes) {
    const name = now?.name ?? then?.name ?? "";
    if (classesOf(then) < classesOf(now)) effects.leave.push(name);
    else if (classesOf(then) > classesOf(now)) effects.return.push(name);
    else if (then !== null && then.name !== name) effects.revert.push(`${name} → ${then.name}`);
    else if (!isDeepStrictEqual([now?.listed, now?.username], [then?.listed, then?.username]))
      effects.revert.push(name);
  }
  return effects;
}

function classesOf(person: Person | null): number {
  return Object.values(person?.places ?? {}).filter(({ hasLeft }) => !hasLeft).length;
}
