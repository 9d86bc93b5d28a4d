/**
 * Imports, edits and undoes for every list of people: a contest's roster, a class and a club. Each function only reads
 * a {@link PeopleList}, and returns the changes for its owner to store. A preview is the same call without storing.
 *
 * This brings the readers of class lists, so a node loads it on first use.
 */
export type { Cells } from "./cells.ts";
export { added, edited, type TeamChange } from "./editing.ts";
export { type ImportMode, type ImportPlan, planImport } from "./importing.ts";
export { afterLeaving, assertRoom, type Change, Draft, type PeopleList, withPlace } from "./list.ts";
export { assertAnswered } from "./questions.ts";
export { recognize } from "./recognizing.ts";
export { TeamList } from "./team-list.ts";
export { undone } from "./undoing.ts";
