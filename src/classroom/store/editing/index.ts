/** Changes to classes and people. They bring the editor of lists, so a node loads them on first use. */
export { classRoster, type RosterEditor } from "./class-roster.ts";
export {
  classLike,
  createClass,
  deleteClass,
  importList,
  importUndoably,
  newClassFor,
  prepareImport,
  previewList,
  saveClass,
} from "./classes.ts";
export { addPerson, changePerson, mergePeople, movePerson, personForTeam, resetPerson } from "./people.ts";
export { undoEffects, undoLastChange } from "./undoing.ts";
