/** Classes and people for tests of the registry, without a file to read them from. */
import { createClass, importUndoably } from "../../../../src/classroom/store/editing/index.ts";
import { peopleOf, personNamed } from "../../../../src/classroom/store/index.ts";

export const emptyRegistry = () => ({
  classes: new Map(),
  people: new Map(),
  contests: new Map(),
  teams: new Map(),
  erasing: new Set(),
  lastChange: undefined,
});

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
