/** Downloads the encrypted statements in the lobby, and opens them when the host sends their keys. */
import { setTimeout, timeoutSignal } from "../../system/clock/index.ts";
import { PAGE_PARTS, sealedFileName } from "../../protocol/model/sealed-page.ts";
import { FETCH_ERRORS, logRoutine, PeerError } from "../../system/errors/index.ts";
import type { PageEvent, ProblemPage, ReplyOf } from "../api/operations/index.ts";
import { DownloadQueue } from "./download-queue.ts";
import { retryWaitMs } from "./retrying.ts";
import { readSealedFile } from "./sealed-file.ts";

type Announced = Omit<Extract<PageEvent, { readonly type: "statements" }>, "type">;

type Pictures = readonly (readonly [path: string, content: string])[];

const NOTHING: Announced = { sealed: [], open: [] };
/** After this time, a statement is asked for in the ordinary way. */
const TEXT_MS_MAX = 15_000;
const RETRIES = { firstMs: 5_000, limitMs: 15_000 };

const prefixOf = (folder: string): string => `/files/${encodeURIComponent(folder)}/`;
const isText = (name: string): boolean => name.endsWith(".text");
const turnOf = (name: string): number => PAGE_PARTS.findIndex((part) => name.endsWith(part));

export class Statements {
  readonly #urlOf: (name: string) => string | undefined;
  readonly #files = new Map<string, Uint8Array>();
  /** By key. */
  readonly #titles = new Map<string, string>();
  /** A statement asks for its pictures one by one. */
  #lastPictures: { readonly key: string; readonly opened: Promise<Pictures | undefined> } | undefined;
  #queue = new DownloadQueue();
  #hasCache = false;
  #announced = NOTHING;
  #ahead = new AbortController();

  /** `urlOf` returns undefined while the host that served the page is gone. */
  constructor(urlOf: (name: string) => string | undefined) {
    this.#urlOf = urlOf;
  }

  /** A browser's tabs share a queue, and its cache still has the lobby's files after a reload. */
  useBrowser(queue: DownloadQueue): void {
    this.#queue = queue;
    this.#hasCache = true;
  }

  /** Handling an event twice is harmless. With `spreadMs`, a crowd's downloads do not all break off at once. */
  handle(event: PageEvent, spreadMs = 0): void {
    if (event.type === "hello" && event.sealsStatements !== true) this.forget();
    if (event.type !== "statements") return;
    const isSameList = event.sealed.join() === this.#announced.sealed.join();
    this.#announced = event;
    if (isSameList) return;
    // After the start, only the pictures that someone looks at are worth the line.
    const outdated = this.#ahead;
    if (spreadMs === 0) outdated.abort();
    else setTimeout(() => outdated.abort(), spreadMs);
    this.#ahead = new AbortController();
    for (const name of event.sealed.toSorted((a, b) => turnOf(a) - turnOf(b)))
      void this.#downloadAhead(name, this.#ahead.signal);
  }

  /** Drops the keys, and stops downloading. */
  forget(): void {
    this.#announced = NOTHING;
    this.#ahead.abort();
  }

  /** A problem is open once its key is here, even if the host is still unpacking it. */
  withOpened(reply: ReplyOf<"problems">): ReplyOf<"problems"> {
    const keys = new Map(this.#announced.open.map(([id, key]) => [id, key]));
    const problems = reply.problems.map((each) => {
      const key = keys.get(each.id);
      return key === undefined ? each : { ...each, name: this.#titles.get(key) ?? each.name, state: "open" as const };
    });
    return { ...reply, problems };
  }

  /** Lets {@link withOpened} name the problems whose files came in the lobby. */
  async openTitles(): Promise<void> {
    for (const [, key] of this.#announced.open) {
      const file = this.#files.get(sealedFileName(key, "text"));
      if (file === undefined || this.#titles.has(key)) continue;
      const page = (await readSealedFile(key, "text", file)) as ProblemPage | undefined;
      if (page !== undefined) this.#titles.set(key, page.name);
    }
  }

  /** Undefined if the host has to be asked. */
  async page(problem: string): Promise<ProblemPage | undefined> {
    const [, key, folder] = this.#announced.open.find(([id]) => id === problem) ?? [];
    if (key === undefined) return undefined;
    const page = await this.#openText(key).catch(logRoutine(FETCH_ERRORS, "open an encrypted statement"));
    if (page === undefined || folder === undefined) return page;
    const [plain, own] = [problem, folder].map(prefixOf);
    const statements = page.statements.map((each) =>
      each.format === "html" ? { ...each, html: each.html.replaceAll(`="${plain}`, `="${own}`) } : each,
    );
    return { ...page, statements, folder };
  }

  /** The picture or PDF at this address below `/files/`, in base64. Undefined unless it came in the lobby. */
  async picture(address: string): Promise<string | undefined> {
    for (const [problem, key, folder = problem] of this.#announced.open) {
      const prefix = prefixOf(folder);
      if (!address.startsWith(prefix)) continue;
      if (this.#lastPictures?.key !== key) this.#lastPictures = { key, opened: this.#openPictures(key) };
      const pictures = await this.#lastPictures.opened;
      if (pictures === undefined) this.#lastPictures = undefined;
      return pictures?.find(([path]) => prefix + path === address)?.[1];
    }
    return undefined;
  }

  async #openText(key: string): Promise<ProblemPage | undefined> {
    const name = sealedFileName(key, "text");
    const download = async (stop: AbortSignal): Promise<Uint8Array> => await this.#fetch(name, { signal: stop });
    const file = this.#files.get(name) ?? (await this.#queue.run("shown", download, timeoutSignal(TEXT_MS_MAX)));
    return (await readSealedFile(key, "text", file)) as ProblemPage | undefined;
  }

  async #openPictures(key: string): Promise<Pictures | undefined> {
    const parts = ["documents", "pictures"] as const;
    const known = parts.filter((part) => this.#files.has(sealedFileName(key, part)));
    for (const part of known.length > 0 ? known : parts) {
      const name = sealedFileName(key, part);
      if (this.#hasCache)
        await this.#fetch(name, { cache: "only-if-cached", mode: "same-origin" }).catch(
          logRoutine(FETCH_ERRORS, "read the cache"),
        );
      const file = this.#files.get(name);
      if (file !== undefined) return (await readSealedFile(key, part, file)) as Pictures | undefined;
    }
    return undefined;
  }

  async #downloadAhead(name: string, left: AbortSignal): Promise<void> {
    const download = async (stop: AbortSignal): Promise<Uint8Array> => await this.#fetch(name, { signal: stop });
    for (let retries = 0; !left.aborted && !this.#files.has(name); retries += 1) {
      if (retries > 0) await new Promise((resolve) => setTimeout(resolve, retryWaitMs(retries - 1, RETRIES)));
      const priority = isText(name) ? "soon" : "later";
      await this.#queue
        .run(priority, download, left)
        .catch(logRoutine(FETCH_ERRORS, "download an encrypted statement"));
    }
  }

  async #fetch(name: string, options: RequestInit): Promise<Uint8Array> {
    const known = this.#files.get(name);
    if (known !== undefined) return known;
    const url = this.#urlOf(name);
    if (url === undefined) throw new PeerError("the page's own host is gone");
    const response = await fetch(url, options);
    const file = new Uint8Array(await response.arrayBuffer());
    if (!response.ok) throw new PeerError(`the host answered ${response.status}`);
    this.#files.set(name, file);
    return file;
  }
}
