/** Caches the statements and pictures that are the same for all guests, because a whole class opens them at once. */
import { whenRejected } from "../../../system/errors/index.ts";
import type { ServiceOptions } from "../handlers/node-info.ts";
import { hasSecretFolders, problemFile } from "../handlers/problem-page.ts";
import type { ProblemFile } from "./service.ts";

/** More than any contest has problems. */
const CACHED_PAGES_MAX = 200;

export class ProblemCache {
  readonly #node: ServiceOptions["node"];
  /** The rendered replies, by operation and request. */
  readonly #pages = new Map<string, Promise<unknown>>();
  /** Responses that wait for a slow link share one copy of a picture, which is freed when the last has been sent. */
  readonly #files = new Map<string, WeakRef<ProblemFile["bytes"]>>();
  /** The reads of files that are under way. */
  readonly #reads = new Map<string, Promise<ProblemFile | undefined>>();

  constructor(node: ServiceOptions["node"]) {
    this.#node = node;
  }

  clear(): void {
    for (const cache of [this.#pages, this.#files, this.#reads]) cache.clear();
  }

  /** Renders the reply only once if `isCached`, which says that it is the same for all guests. */
  async reply(name: string, request: unknown, render: () => Promise<unknown>, isCached = false): Promise<unknown> {
    if (!isCached) return await render();
    // A contest may be added to a class while it runs, which changes the addresses of its pictures.
    const key = JSON.stringify([name, request, hasSecretFolders(this.#node)]);
    if (this.#pages.size >= CACHED_PAGES_MAX) this.#pages.clear();
    const page = this.#pages.get(key) ?? render();
    this.#pages.set(key, page);
    whenRejected(page, () => this.#pages.delete(key));
    return await page;
  }

  async file(problem: string, path: string): Promise<ProblemFile["bytes"] | undefined> {
    const key = JSON.stringify([problem, path]);
    const bytes = this.#files.get(key)?.deref() ?? (await this.#readOnce(key, problem, path))?.bytes;
    if (bytes === undefined) return undefined;
    if (this.#files.size >= CACHED_PAGES_MAX) this.#files.clear();
    this.#files.set(key, new WeakRef(bytes));
    return bytes;
  }

  /** At the start, a hundred guests ask for a picture before its first read has finished. */
  async #readOnce(key: string, problem: string, path: string): Promise<ProblemFile | undefined> {
    const reading = this.#reads.get(key) ?? problemFile(this.#node, problem, path);
    this.#reads.set(key, reading);
    return await reading.finally(() => this.#reads.delete(key));
  }
}
