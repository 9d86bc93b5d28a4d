/** Training on a contest's archive, offline: upsolving, published solutions and virtual participation. */
export { openArchivedContest } from "./archived-contest.ts";
export type { TrainingOperations as ArchiveOperations } from "./training/index.ts";
export { ArchiveService } from "./service.ts";
export { Training } from "./training.ts";
