/**
 * The embedded sandbox in a browser. `worker/` runs the engines of `sandbox/wasm` on the host in `host.ts`, `serving/`
 * makes the files that a browser downloads, and `web/sandbox/` is the page's side. This file has what the page needs.
 */
export { SandboxError } from "../sandbox.ts";
export type * from "../sandbox.ts";
export { programLanguagesOf, runLanguagesOf } from "../with-packs.ts";
export { TOOLCHAIN_FILE_NAME, type ToolchainFile, type ToolchainManifest } from "./manifest.ts";
export type { CompileReply, CompileRequest, FromWorker, Job, JobResult, ToWorker } from "./messages.ts";
