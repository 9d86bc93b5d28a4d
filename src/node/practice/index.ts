/** Upsolving: submissions that this machine judges alone, and the details of a single test. */
export {
  folderStore,
  LocalSubmissions,
  type Practice,
  SavedSubmissions,
  UPSOLVING_FOLDER,
} from "./local-submissions.ts";
export { type LocalJudge, type LocalSubmission, PracticeError } from "./queue/index.ts";
export { inspectTest, type OpenProblem, type TestDetail } from "./test-inspection.ts";
