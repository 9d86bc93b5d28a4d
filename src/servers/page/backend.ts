/** What the page is about: a running node, one that starts, or none yet. */
import type { PageEvent } from "../../api/operations/index.ts";

export interface CallHooks {
  /** The page has gone, or does not want it any more. */
  readonly signal: AbortSignal;
  readonly onNews: (news: unknown) => void;
}

export interface PageFile {
  readonly path: string;
  readonly bytes: Uint8Array;
}

export interface PageBackend {
  /** `request` is what the browser sent. @throws an error with a `DIKAST_*` code */
  call(operation: string, request: unknown, hooks: CallHooks): Promise<unknown>;
  /** The listener hears `hello` before this returns, then everything else, until the returned function is called. */
  listen(listener: (event: PageEvent) => void): () => void;
  /** A file of an open problem. @throws an error with a `DIKAST_*` code */
  file(problem: string, path: string): Promise<PageFile | undefined>;
  /** Where a file lies that the operation `download` has written; absent: it writes none. */
  download?(file: string): Promise<string | undefined>;
}
