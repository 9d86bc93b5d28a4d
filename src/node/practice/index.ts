/** Upsolving: submissions that this machine judges alone, and the details of a single test. */
export {
  type LocalJudge,
  type LocalSubmission,
  LocalSubmissions,
  type Practice,
  PracticeError,
} from "./local-submissions.ts";
export { inspectTest, type OpenProblem, type TestDetail } from "./test-inspection.ts";
