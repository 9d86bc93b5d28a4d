/** What is open, as a pure function of a node's state. The page loads only its types and words, from `../index.ts`. */
export { DESK_STEPS, type Item, idOf, needsLog, type Plan, publicIdOf, type Step } from "./item.ts";
export { decisionsIn, itemsIn, type ListOptions, openItemsOf } from "./list.ts";
export { gradeDoubtsOf } from "./doubts.ts";
export { changesNothing, replacedSubject } from "./judging.ts";
export { missingItems } from "./missing.ts";
export { previewOf } from "./preview.ts";
export type {
  Attendance,
  DraftScore,
  EditConflict,
  FailedSolution,
  Lookup,
  MailTrouble,
  Period,
  Situation,
  Snapshot,
} from "./situation.ts";
