/** Downloads a large file from a busy host, and resumes after a break. */
import { setTimeout } from "../../system/clock/index.ts";
import { FETCH_ERRORS, logRoutine, PeerError } from "../../system/errors/index.ts";

/** For a server that does not say when to ask again. */
const BUSY_RETRY_SECONDS = 4;
const STALLED_MS = 60_000;

/** Waits while the server is busy. `options` gives those of each attempt. @throws if the server refuses */
export async function fetchInTurn(url: string, options: () => RequestInit): Promise<Response> {
  for (;;) {
    const given = options();
    const response = await fetch(url, given);
    if (response.ok) return response;
    await response.body?.cancel();
    if (response.status !== 429) throw new PeerError(`the server answered ${response.status}`);
    const seconds = Number(response.headers.get("retry-after")) || BUSY_RETRY_SECONDS;
    await pause(1000 * seconds * (0.5 + Math.random()), given.signal);
  }
}

/** Ends early with `signal`, so that a waiting download gives up its place in the browser's queue. */
async function pause(ms: number, signal: AbortSignal | null | undefined): Promise<void> {
  await new Promise<void>((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, signal?.aborted === true ? 0 : ms);
    signal?.addEventListener("abort", end);
  });
}

export interface Resumable {
  readonly url: string;
  readonly sizeBytes: number;
  /** What has arrived so far. It grows, and stays valid if the download fails. */
  readonly parts: Uint8Array<ArrayBuffer>[];
  /** Other files of the same download have arrived. A host serves that before a new download. */
  readonly continues: boolean;
  readonly onProgress: (doneBytes: number) => void;
  readonly signal?: AbortSignal | undefined;
}

/** Asks again for as long as each attempt gets further. The caller checks the hash. @throws if it stays incomplete */
export async function downloadRest({ url, sizeBytes, parts, continues, onProgress, signal }: Resumable): Promise<void> {
  let doneBytes = parts.reduce((sum, { length }) => sum + length, 0);
  while (doneBytes < sizeBytes) {
    const fromBytes = doneBytes;
    const headers = {
      ...(fromBytes > 0 && { range: `bytes=${fromBytes}-` }),
      ...(continues && { "x-dikast-continues": "1" }),
    };
    const options = { headers, signal: signal ?? null, cache: "no-store", priority: "low" } as const;
    const response = await fetchInTurn(url, () => options);
    // A server without ranges sends the whole file again.
    if (response.status !== 206) parts.length = doneBytes = 0;
    const reader = (response.body as ReadableStream<Uint8Array<ArrayBuffer>>).getReader();
    const cancel = (): void => void reader.cancel().catch(logRoutine(FETCH_ERRORS, "cancel a download"));
    while (doneBytes <= sizeBytes) {
      const stalled = setTimeout(cancel, STALLED_MS);
      const read = await reader.read().catch(logRoutine(FETCH_ERRORS, "read a download"));
      clearTimeout(stalled);
      if (read?.value === undefined) break;
      parts.push(read.value);
      onProgress((doneBytes += read.value.length));
    }
    cancel();
    signal?.throwIfAborted();
    if (doneBytes <= fromBytes) throw new PeerError("a file is incomplete or damaged");
  }
}
