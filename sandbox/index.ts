/**
 * Running untrusted programs: one interface, several implementations.
 *
 * @example
 * const sandbox = await createWasmSandbox();
 * await sandbox.warm(["cpp"]);
 * const { verdict } = await sandbox.judge(task);
 * await sandbox.close();
 */
export { type ToolchainFiles, type ToolchainManifest, toolchainFiles } from "./browser/serving/index.ts";
export { createDockerSandbox, type DockerSandboxOptions } from "./docker/index.ts";
export { FakeSandbox, type FakeSandboxOptions } from "./fake/index.ts";
export {
  type Checksums,
  type JudgeOptions,
  type JudgeProfile,
  type JudgeProgress,
  type JudgeTask,
  type PackReference,
  type RunResult,
  type RunTask,
  type Sandbox,
  SandboxError,
  type SourceFile,
  type StressProgram,
  type StressResult,
  type StressTask,
  type TestReport,
  type Turn,
  type TurnResult,
} from "./sandbox.ts";
export {
  connectEvaluator,
  createWasmSandbox,
  type EvaluatorHost,
  serveEvaluator,
  type WasmSandboxOptions,
} from "./wasm/index.ts";
export { packLanguagesOf, packProfileOf, withPacks } from "./with-packs.ts";
