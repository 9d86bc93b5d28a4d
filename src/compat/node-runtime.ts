/** Released names of src/node/runtime/index.ts. */
export type { TestRunHooks as TrialHooks } from "../node/runtime/test-runs.ts";
