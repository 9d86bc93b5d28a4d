/** Keeps pdf.js in a thread, because it changes global objects, prints warnings and can be slow on a damaged file. */
import { once } from "node:events";
import { extname } from "node:path";
import { Worker } from "node:worker_threads";
import { type Refusal, refused, type Replies, type Request } from "./model.ts";

/** A booklet takes a few seconds and a tenth of this memory. */
const REQUEST_MS_MAX = 60_000;
const MEMORY_MIB_MAX = 1_024;
const MEMORY_CHECK_MS = 50;

/** It takes one request at a time. */
export class PdfReader {
  readonly #worker: Worker;
  #failure: Refusal | undefined;
  #pages: Replies["read"] | undefined;

  constructor(file: string) {
    this.#worker = new Worker(new URL(`./worker${extname(import.meta.url)}`, import.meta.url), {
      workerData: file,
      execArgv: [],
      stdout: true,
      stderr: true,
      resourceLimits: { maxOldGenerationSizeMb: MEMORY_MIB_MAX },
    });
    this.#worker.stdout.resume();
    this.#worker.stderr.resume();
    this.#worker.on("error", (error) => this.#fail(error));
  }

  async read(): Promise<Replies["read"]> {
    this.#pages ??= await this.#ask({ type: "read" });
    return this.#pages;
  }

  async cut(pages: readonly number[]): Promise<Replies["cut"]> {
    return await this.#ask({ type: "cut", pages });
  }

  async close(): Promise<void> {
    await this.#worker.terminate();
  }

  async #ask<Asked extends Request>(request: Asked): Promise<Replies[Asked["type"]] | Refusal> {
    if (this.#failure !== undefined) return this.#failure;
    this.#worker.postMessage(request, []);
    // Unpacked streams are outside the heap, so the thread's own limit does not count them.
    const memory = new AbortController();
    const bytesMax = process.memoryUsage.rss() + MEMORY_MIB_MAX * 2 ** 20;
    const watch = setInterval(() => {
      if (process.memoryUsage.rss() > bytesMax) memory.abort(new Error("it needs too much memory"));
    }, MEMORY_CHECK_MS);
    const deadline = AbortSignal.timeout(REQUEST_MS_MAX);
    const signal = AbortSignal.any([deadline, memory.signal]);
    try {
      return (await once(this.#worker, "message", { signal }))[0] as Replies[Asked["type"]];
    } catch (error) {
      await this.close();
      if (deadline.aborted) return this.#fail(new Error("it takes too long"));
      return this.#fail(signal.aborted ? signal.reason : error);
    } finally {
      clearInterval(watch);
    }
  }

  #fail(error: unknown): Refusal {
    this.#failure ??= refused(`it cannot be read (${(error as Error).message})`);
    return this.#failure;
  }
}
