/** `GET /assets/NAME`: the built client's pieces. */
import { readFile } from "node:fs/promises";
import type { ServerResponse } from "node:http";
import path from "node:path";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { notFound } from "../http/responses.ts";
import type { Client, ClientFiles } from "./client-build.ts";
import { pageHeaders } from "../http/guard.ts";
import { typeOf } from "./page-html.ts";

export class Assets {
  readonly #client: Pick<Client, "files">;
  /** Pieces of every build that was served: an open page may still want one. */
  readonly #directories = new Map<string, string>();
  /** For a classroom's Wi-Fi: each is packed once. */
  readonly #packed = new Map<string, Promise<Uint8Array>>();

  constructor(client: Pick<Client, "files">) {
    this.#client = client;
  }

  /** As the sources are now. */
  async files(): Promise<ClientFiles> {
    const files = await this.#client.files();
    for (const file of files.files) this.#directories.set(file, files.directory);
    return files;
  }

  async send(name: string, response: ServerResponse, isPacked = false): Promise<void> {
    // A page that was open before this server wants its pieces, too.
    if (!this.#directories.has(name)) await this.files();
    const directory = this.#directories.get(name);
    if (directory === undefined) throw notFound();
    const bytes = isPacked ? await this.#packedOf(name, directory) : await readFile(path.join(directory, name));
    response.writeHead(200, {
      ...pageHeaders(),
      "content-type": typeOf(name),
      "content-length": bytes.length,
      ...(isPacked ? { "content-encoding": "gzip" } : {}),
      // The name changes with the content.
      "cache-control": "private, max-age=31536000, immutable",
    });
    response.end(bytes);
  }

  async #packedOf(name: string, directory: string): Promise<Uint8Array> {
    let packed = this.#packed.get(name);
    if (packed === undefined) {
      packed = readFile(path.join(directory, name)).then(async (bytes) => await promisify(gzip)(bytes));
      this.#packed.set(name, packed);
      packed.catch(() => this.#packed.delete(name));
    }
    return await packed;
  }
}
