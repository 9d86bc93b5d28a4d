/** The second thread of a conversation: runs interactors, one at a time, for the thread that runs submissions. */
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import type { Program, RunInput, RunLimits, ValidatorOutcome } from "../../engine.ts";
import type { PackReference } from "../../sandbox.ts";
import { threadStackMib } from "../../../src/platform/index.ts";
import { ENGINE_STACK_MIB } from "../wasi/index.ts";
import type { EngineOptions } from "./engines.ts";

export interface PeerJob {
  readonly conversation: SharedArrayBuffer;
  readonly program: Program;
  readonly packs: readonly PackReference[];
  readonly input: RunInput;
  readonly limits: RunLimits;
}

export type PeerReply =
  | { readonly type: "done"; readonly outcome: ValidatorOutcome }
  | { readonly type: "failed"; readonly reason: string };

const ENTRY = new URL(`./peer-thread${import.meta.url.endsWith(".ts") ? ".ts" : ".js"}`, import.meta.url);

export class Peer {
  readonly #worker: Worker;
  readonly #ready: Promise<unknown>;

  constructor(options: EngineOptions) {
    this.#worker = new Worker(ENTRY, {
      workerData: options,
      resourceLimits: { stackSizeMb: threadStackMib(ENGINE_STACK_MIB) },
    });
    // The caller blocks its thread while the conversation lasts: the peer must be up before that.
    this.#ready = once(this.#worker, "message");
    // The first conversation reports the error.
    this.#ready.catch(() => undefined);
    this.#worker.unref();
  }

  /** Starts the interactor and then calls `meanwhile`, which blocks until the conversation is over. */
  async converse<T>(
    job: PeerJob,
    meanwhile: () => T,
  ): Promise<{ readonly outcome: ValidatorOutcome; readonly result: T }> {
    this.#worker.ref();
    try {
      return await this.#exchange(job, meanwhile);
    } finally {
      this.#worker.unref();
    }
  }

  async #exchange<T>(
    job: PeerJob,
    meanwhile: () => T,
  ): Promise<{ readonly outcome: ValidatorOutcome; readonly result: T }> {
    await this.#ready;
    const reply = once(this.#worker, "message") as Promise<[PeerReply]>;
    reply.catch(() => undefined);
    this.#worker.postMessage(job);
    let result: T;
    try {
      result = meanwhile();
    } catch (error) {
      // Waits for the interactor's reply, so that the next conversation does not mistake it for its own.
      await reply.catch(() => undefined);
      throw error;
    }
    const [message] = await reply;
    if (message.type === "failed") throw new Error(message.reason);
    return { outcome: message.outcome, result };
  }

  async close(): Promise<void> {
    await this.#worker.terminate();
  }
}
