/**
 * The embedded sandbox: WebAssembly, metered, the same verdict on every machine. Contract: docs/internals/sandbox.md.
 */
export {
  connectEvaluator,
  createWasmSandbox,
  defaultCacheDirectory,
  type EvaluatorHost,
  sandboxConfinement,
  serveEvaluator,
  type WasmSandboxOptions,
} from "./evaluator/index.ts";
export { MeterError, meterModule } from "./meter/index.ts";
