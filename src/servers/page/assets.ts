/** `GET /assets/NAME`: the files of the built client. */
import { readFile } from "node:fs/promises";
import type { ServerResponse } from "node:http";
import path from "node:path";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { monotonicTime } from "../../../system/clock/index.ts";
import { whenRejected } from "../../../system/errors/index.ts";
import { BUILD_FILE } from "../../../protocol/model/contest-path.ts";
import { acceptsGzip, notFound, send } from "../http/responses.ts";
import type { Client, ClientFiles } from "./client-build.ts";
import { pageHeaders } from "../http/headers.ts";
import { typeOf } from "./page-html.ts";

const RECENT_MS = 5_000;
const HASHED_SCRIPT = /^[\w-]+-[A-Z2-7]{8}\.js$/;
/**
 * Stands in for a script of another build, which an outdated page may need before it has reloaded (`web/outdated.ts`).
 * Each script reloads a tab only once, so there is no loop. The browser asks first if a text is half written.
 */
const RELOAD = `if (sessionStorage.getItem(import.meta.url) === null) {
  sessionStorage.setItem(import.meta.url, "");
  if ([...document.querySelectorAll("textarea:not([readonly])")].some(({ value }) => value !== ""))
    addEventListener("beforeunload", (event) => event.preventDefault(), { once: true });
  location.reload();
}
throw new Error("This page is from another version of dikast.");
`;

export class Assets {
  readonly #client: Pick<Client, "files">;
  /** The files of every build that was served, because an open page may still need one. */
  readonly #directories = new Map<string, string>();
  /** Guests on Wi-Fi get compressed files. Each is compressed once. */
  readonly #compressed = new Map<string, Promise<Uint8Array>>();
  #recent: { readonly files: ClientFiles; readonly atMs: number } | undefined;

  constructor(client: Pick<Client, "files">) {
    this.#client = client;
  }

  /** Builds again if a source has changed. */
  async files(): Promise<ClientFiles> {
    const files = await this.#client.files();
    for (const file of files.files) this.#directories.set(file, files.directory);
    this.#recent = { files, atMs: monotonicTime() };
    return files;
  }

  /** In a checkout, {@link files} looks at a thousand sources, which is too much for each guest of a crowd. */
  async recentFiles(): Promise<ClientFiles> {
    const recent = this.#recent;
    return recent !== undefined && monotonicTime() - recent.atMs < RECENT_MS ? recent.files : await this.files();
  }

  async send(name: string, response: ServerResponse): Promise<void> {
    if (name === BUILD_FILE) return send(response, 200, typeOf(name), (await this.recentFiles()).script, pageHeaders());
    // A compressed file is kept, but `npm run dev` rewrites its list of scripts under one name.
    const isCompressed = acceptsGzip(response) && !/\.(?:txt|woff2|webp|png)$/.test(name);
    // A page that was opened before this server started also asks for its files.
    if (!this.#directories.has(name)) await this.files();
    const directory = this.#directories.get(name);
    if (directory === undefined && HASHED_SCRIPT.test(name))
      return send(response, 200, typeOf(name), RELOAD, pageHeaders());
    if (directory === undefined) throw notFound();
    const bytes = isCompressed ? await this.#compressedOf(name, directory) : await readFile(path.join(directory, name));
    send(response, 200, typeOf(name), bytes, {
      ...pageHeaders(),
      ...(isCompressed ? { "content-encoding": "gzip" } : {}),
      // The name changes with the content.
      "cache-control": "private, max-age=31536000, immutable",
    });
  }

  async #compressedOf(name: string, directory: string): Promise<Uint8Array> {
    let compressed = this.#compressed.get(name);
    if (compressed === undefined) {
      compressed = readFile(path.join(directory, name)).then(async (bytes) => await promisify(gzip)(bytes));
      this.#compressed.set(name, compressed);
      whenRejected(compressed, () => this.#compressed.delete(name));
    }
    return await compressed;
  }
}
