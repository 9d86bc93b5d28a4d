/** The part of upsolving that also runs in browsers. */
export { inspectTest, type OpenProblem, type TestDetail } from "../test-inspection.ts";
export {
  type LocalJudge,
  type LocalSubmission,
  PracticeError,
  SubmissionQueue,
  type TextStore,
} from "./submission-queue.ts";
