/** Classes and people for tests of the registry, without a file to read them from. */
import { createClass, importUndoably } from "../../../../src/classroom/store/editing/index.ts";
import { fitParticipations } from "../../../../src/classroom/store/fitting.ts";
import { emptyRegistry, peopleOf, personNamed } from "../../../../src/classroom/store/index.ts";
import { putOnDesk } from "../../../../src/classroom/store/replication.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { defaultDetails, TeamStore } from "../../../../src/node/roster/index.ts";

export { emptyRegistry };

/** `ID` is a column of the list. Everything else is a field of the row. */
export function rowOf(name, { ID, ...fields } = {}) {
  const empty = { username: "", password: "", members: [], category: "", organization: "", country: "" };
  const listed = ID === undefined ? undefined : { headings: ["Name", "ID"], rows: [[name, ID]] };
  return { name, ...empty, unofficial: null, listed, ...fields };
}

/** A row is a name, or the result of `rowOf`. */
export const rowsOf = (rows) => rows.map((row) => (typeof row === "string" ? rowOf(row) : row));

/** The classes 9A and 9B and the club Chess. 9A has these people. */
export function school(rows = [], registry = emptyRegistry()) {
  const [a, b] = ["9A", "9B"].map((name) => createClass(registry, name, "class"));
  const club = createClass(registry, "Chess", "club");
  const save = (record, list, mode = "replace", answers = {}) =>
    importUndoably(registry, record, rowsOf(list), mode, answers);
  save(a, rows);
  return {
    registry,
    a,
    b,
    club,
    save,
    person: (name) => personNamed(registry, name),
    /** In the order of the list. Those who have left are in brackets. */
    namesIn: ({ id }) => peopleOf(registry, id).map(({ name, places }) => (places[id].hasLeft ? `(${name})` : name)),
  };
}

/** A team as its registration describes it. */
export const registered = (id, name, fields) => ({ id, name, ...defaultDetails(name, null), login: null, ...fields });

/** A roster's `teams`, without a sage or a log. */
export const teamsIn = (store, strangers) => async (only) => {
  const all = [...strangers.filter(({ id }) => !store.all().has(id)), ...store.records()];
  return all.filter(({ id }) => only?.includes(id) ?? true);
};

/** A running contest of a class. `follow` does what its link does, and returns the teams by name. */
export function contestIn(registry, classId, usual) {
  const desk = LwwMap.unstored();
  const [store, strangers, awaited] = [new TeamStore(desk, { keepsPasswords: true }), [], new Set()];
  const roster = {
    teams: teamsIn(store, strangers),
    awaitsRecord: async (id) => awaited.has(id),
  };
  async function follow(situation) {
    const people = [...registry.people.keys()];
    await putOnDesk(registry, desk, people);
    await fitParticipations(
      { registry, desk, store, roster },
      { people, teams: await roster.teams() },
      {
        contest: "quiz",
        classId,
        hidesNames: true,
        hasStarted: true,
        takesNewcomers: true,
        canSignOut: true,
        hasDropped: (id) => store.hasDropped(id),
        isUnofficial: () => false,
        isFinalWithoutLogin: () => false,
        ...usual,
        ...situation,
      },
    );
    return store.records().toSorted((a, b) => a.name.localeCompare(b.name));
  }
  return { store, strangers, awaited, follow };
}

export function copyOf({ people, teams, ...rest }) {
  const copy = { ...emptyRegistry(), ...structuredClone(rest) };
  for (const id of people.keys()) copy.people.load(id, people.versionOf(id));
  for (const [team, person] of teams) copy.teams.set(team, person);
  return copy;
}
