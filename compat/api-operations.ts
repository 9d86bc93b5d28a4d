/** Released names of src/api/operations/index.ts. */
export type { ProgressOf as NewsOf } from "../src/api/operations/types.ts";
export type {
  Setup as Making,
  SetupFinding as MakingFinding,
  SetupProblem as MakingProblem,
} from "../src/api/operations/setup.ts";
export type { TestRun as TriedRun } from "../src/api/views/index.ts";
export type { TestRunProgress as TryProgress, TestRunResult as TryResult } from "../src/api/views/index.ts";
export type { FirstPageOperations } from "../src/servers/page/first-page.ts";
export type { SetupOperations as MakingOperations } from "../src/setup/operations.ts";
