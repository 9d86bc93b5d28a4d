/** Runs without submitting. This file loads nothing of the network, so commands can use it with their own sandbox. */
export { needsSecretValidator } from "./secret-validator.ts";
export { type TestRunHooks, type TestRunRequest, testRun } from "./test-runs.ts";
