/** Released names of src/api/operations/index.ts. */
export type { ProgressOf as NewsOf } from "../api/operations/types.ts";
export type {
  Setup as Making,
  SetupFinding as MakingFinding,
  SetupProblem as MakingProblem,
} from "../api/operations/setup.ts";
export type { TestRun as TriedRun } from "../api/views/index.ts";
export type { TestRunProgress as TryProgress, TestRunResult as TryResult } from "../api/views/index.ts";
export type { FirstPageOperations } from "../servers/page/first-page.ts";
export type { SetupOperations as MakingOperations } from "../setup/operations.ts";
