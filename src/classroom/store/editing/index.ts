/** Changes to classes and people. They bring the readers of class lists, so a node loads them on first use. */
export { classLike, createClassFor, type Imported, importList, importUndoably } from "./importing.ts";
export {
  addPerson,
  changePerson,
  createClass,
  deleteClass,
  mergePeople,
  movePerson,
  personForTeam,
  resetPerson,
  saveClass,
} from "./people.ts";
export { classRoster, type RosterEditor } from "./class-roster.ts";
export { deleteClassUndoably, undoably, undoEffects, undoLastChange } from "./undoing.ts";
