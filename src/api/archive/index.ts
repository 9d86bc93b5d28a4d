/** Training on a contest's archive, offline: upsolving, published solutions and virtual participation. */
export { type ArchivedContest, openArchivedContest, problemIn, type UnpackedProblems } from "./archived-contest.ts";
export { editorialOf, openedIn, pageOf, readProblemText } from "./problem-pages.ts";
export { recordOf, recordOfProblems } from "./record.ts";
export { byScoreAndTime, editorialFiles, filesOf, referenceSolutionsOf, solutionOf } from "./solutions.ts";
export type { ContestRecord, Solution } from "./training/index.ts";
export type { ArchiveOperations } from "../operations/archive.ts";
export { ArchiveService } from "./service.ts";
export { Training } from "./training.ts";
