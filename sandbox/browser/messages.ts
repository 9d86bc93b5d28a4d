/** Messages between the page and its workers, which otherwise talk like the evaluator and its processes. */
import type { CompileReply, CompileRequest, FromRunProcess, ToRunProcess } from "../wasm/evaluator/messages.ts";

export type { CompileReply, CompileRequest, Job, JobResult } from "../wasm/evaluator/messages.ts";

export type ToWorker =
  | ToRunProcess
  /** Compressed archives, and what workers asked to keep, by key. Later messages wait for them. */
  | { readonly type: "install"; readonly archives: readonly Blob[]; readonly kept: ReadonlyMap<string, Blob> }
  /** With `switchesStacks`, which must be the same for all requests to one worker. */
  | { readonly type: "compile"; readonly request: CompileRequest; readonly switchesStacks: boolean }
  /** A string says why the file cannot be read. */
  | { readonly type: "file"; readonly id: number; readonly content: Uint8Array | string };

export type FromWorker =
  | FromRunProcess
  | { readonly type: "compiled"; readonly reply: CompileReply }
  /** The compiler needs a deeper stack, which this browser can give a new worker. */
  | { readonly type: "too-deep" }
  /** A program begins that may spend this much. */
  | { readonly type: "running"; readonly costMax: number }
  | { readonly type: "read"; readonly id: number; readonly directory: string; readonly name: string }
  | { readonly type: "keep"; readonly key: string; readonly content: Blob };
