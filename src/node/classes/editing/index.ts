/** Changes to classes and people. They bring the readers of class lists, so a node loads them on first use. */
export { classLike, createClassFor, type Imported, importList } from "./importing.ts";
export {
  addPerson,
  changePerson,
  createClass,
  deleteClass,
  mergePeople,
  movePerson,
  resetPerson,
  saveClass,
} from "./people.ts";
export { classRoster, type RosterEditor } from "./class-roster.ts";
