/** The roster's operations in a contest that belongs to a class. They change the class, and so all of its contests. */
import {
  type FieldName,
  PARTICIPATION_FIELDS,
  participationFieldsOf,
  withoutParticipation,
} from "../../rules/roster/index.ts";
import type { NodeId } from "../../../../protocol/model/index.ts";
import type { ImportPlan } from "../../../node/roster/editing/index.ts";
import { RETIRED, type Roster } from "../../../node/roster/index.ts";
import { editRegistry, readRegistry } from "../file.ts";
import type { ClassLink } from "../link.ts";
import { type ClassRecord, type Person, personNamed, refuse, type Registry } from "../records.ts";
import { importUndoably, prepareImport, previewList } from "./classes.ts";
import { addPerson, changePerson, movePerson, resetPerson } from "./people.ts";

export type RosterEditor = Pick<Roster, "plan" | "import" | "add" | "change" | "reset" | "resetAll" | "remove">;

export function classRoster(roster: Roster, link: ClassLink, record: ClassRecord): RosterEditor {
  const edit = async <T>(work: (registry: Registry) => T): Promise<T> => await editRegistry(link.root, work);
  const personOf = (id: NodeId): string | undefined => roster.recordOf(id)?.person;
  const teamOf = async ({ id, name }: Person): Promise<NodeId> => {
    await link.follow();
    const team = roster.teamsOf(id).find(({ login }) => login !== null && login.issue !== RETIRED);
    if (team !== undefined) return team.id;
    const done = `${name} is in ${record.name} now`;
    throw link.isOver
      ? refuse("DIKAST_OVER", `${done}, but not in this contest, which is over`)
      : refuse("DIKAST_STARTING", `${done}, and gets a login for this contest once this machine has caught up`);
  };
  const noted = (plan: ImportPlan): ImportPlan => ({
    ...plan,
    notes: [`This changes ${record.name} in all of its contests.`, ...plan.notes],
  });
  return {
    plan: async (rows, answers) => noted(await previewList(readRegistry(link.root), record, rows, "add", answers)),
    import: async (rows, answers) => {
      await prepareImport(readRegistry(link.root), record, rows, "add", answers);
      return noted(await edit((registry) => importUndoably(registry, record, rows, "add", answers)));
    },
    add: async (row) => {
      const id = await teamOf(await edit((registry) => addPerson(registry, record.id, withoutParticipation(row))));
      if (Object.keys(participationFieldsOf(row)).length > 0) await roster.change([id], participationFieldsOf(row));
      return id;
    },
    change: async (ids, change) => {
      if (ids.length > 1 && (change.name ?? change.username) !== undefined)
        throw refuse("DIKAST_NAME_TAKEN", "several teams cannot have the same name or username");
      const unlisted = ids.filter((id) => personOf(id) === undefined);
      if (unlisted.length > 0) await roster.change(unlisted, change);
      // Seats, divisions and the like belong to this contest alone.
      const official = Object.entries(change).filter(
        ([field, value]) => PARTICIPATION_FIELDS.includes(field as FieldName) && value !== undefined,
      );
      if (official.length > 0) await roster.change(ids, Object.fromEntries(official));
      await edit((registry) => {
        for (const team of ids.map((id) => roster.recordOf(id))) {
          if (team?.person === undefined) continue;
          // The "(2)" of a namesake belongs to this contest alone.
          const name = change.name === team.name ? undefined : change.name;
          changePerson(registry, personNamed(registry, team.person), { ...withoutParticipation(change), name });
        }
      });
    },
    reset: async (id, password) => {
      const person = personOf(id);
      if (person === undefined) return await roster.reset(id, password);
      return await teamOf(await edit((registry) => resetPerson(registry, personNamed(registry, person), password)));
    },
    resetAll: async (ids) => {
      const people = new Map(ids.map((id) => [id, personOf(id)]));
      await edit((registry) => {
        for (const person of ids.flatMap((id) => people.get(id) ?? []))
          resetPerson(registry, personNamed(registry, person), "");
      });
      await link.follow();
      const unlisted = ids.filter((id) => people.get(id) === undefined);
      if (unlisted.length > 0) await roster.resetAll(unlisted);
    },
    remove: async (id) => {
      const person = personOf(id);
      if (person === undefined || link.hasStarted) return await roster.remove(id);
      await edit((registry) => movePerson(registry, personNamed(registry, person), record));
    },
  };
}
