/** What to pass to `catch`, so that no error disappears. This folder also runs in browsers. */
export {
  expectError,
  expectSystemError,
  handledElsewhere,
  ifAborted,
  ifError,
  isError,
  whenRejected,
} from "./expected.ts";
export { type Failure, logFailure, logRoutine, logToConsole, setFailureLog } from "./logged.ts";
