/** Downloads a pinned package into the cache. Nothing is kept unless its size and hash are the expected ones. */
import { createHash, randomUUID } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { setTimeout as delay } from "node:timers/promises";
import { replaceFile } from "../../src/files/index.ts";
import { SandboxError } from "../sandbox.ts";
import type { Download } from "./recipe.ts";

const ATTEMPTS = 3;
const RETRY_PAUSE_MS = 500;
/** A connection that delivers nothing for this long is given up. */
const STALL_MS = 60_000;

export interface DownloadOptions {
  readonly signal?: AbortSignal | undefined;
  readonly onBytes?: (done: number) => void;
}

/** Returns the path of the file. @throws SandboxError if it cannot be fetched, or is not the pinned package. */
export async function download(wanted: Download, directory: string, options: DownloadOptions = {}): Promise<string> {
  const file = path.join(directory, `${wanted.sha256.slice(0, 16)}-${path.posix.basename(wanted.url)}`);
  if ((await hashOfFile(file).catch(() => undefined)) === wanted.sha256) return file;
  await mkdir(directory, { recursive: true });
  const partial = `${file}.${randomUUID()}.partial`;
  for (let attempt = 1; ; attempt += 1) {
    try {
      await fetchInto(partial, wanted, options);
      await replaceFile(partial, file);
      return file;
    } catch (error) {
      await rm(partial, { force: true });
      options.signal?.throwIfAborted();
      if (error instanceof SandboxError) throw error;
      if (attempt === ATTEMPTS) throw failure(wanted, reasonOf(error), error);
      await delay(RETRY_PAUSE_MS * attempt);
    }
  }
}

async function fetchInto(file: string, wanted: Download, options: DownloadOptions): Promise<void> {
  const stalled = new AbortController();
  const timer = setTimeout(() => stalled.abort(new Error("the connection stalled")), STALL_MS);
  const signal = AbortSignal.any([stalled.signal, ...(options.signal === undefined ? [] : [options.signal])]);
  const hash = createHash("sha256");
  const mismatch = (): SandboxError => failure(wanted, "it is not the package that this version of dikast expects");
  async function* checked(body: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    let done = 0;
    for await (const chunk of body) {
      timer.refresh();
      done += chunk.length;
      if (done > wanted.bytes) throw mismatch();
      hash.update(chunk);
      options.onBytes?.(done);
      yield chunk;
    }
  }
  try {
    const response = await fetch(wanted.url, { signal });
    if (!response.ok || response.body === null) {
      await response.body?.cancel();
      const reason = `the server answered with status ${response.status}`;
      throw response.status >= 500 ? new Error(reason) : failure(wanted, reason);
    }
    await pipeline(checked(response.body), createWriteStream(file, { flags: "wx" }));
  } finally {
    clearTimeout(timer);
  }
  if (hash.digest("hex") !== wanted.sha256) throw mismatch();
}

async function hashOfFile(file: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(file)) hash.update(chunk as Buffer);
  return hash.digest("hex");
}

function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause instanceof Error ? error.cause.message : error.message;
}

function failure({ url }: Download, reason: string, cause?: unknown): SandboxError {
  return new SandboxError("DIKAST_SANDBOX_PACK_DOWNLOAD", `cannot download ${url}: ${reason}`, { cause });
}
