/**
 * Offers dikast's own downloads to guests, so that a room without internet can install from the host. The organizer
 * puts the files of a release into a folder, and nothing else in it is served.
 *
 * - `GET /install/files.json` lists them.
 * - `GET /install/NAME` sends one.
 */
import { readdir } from "node:fs/promises";
import type { ServerResponse } from "node:http";
import path from "node:path";
import { ifMissing, statOf } from "../../../system/files/index.ts";
import { Counts } from "../http/rate-limiter.ts";
import { notFound, sendJson, tooManyRequests } from "../http/responses.ts";
import { sendLargeFile } from "./large-files.ts";

/** In the data directory. */
export const DOWNLOADS_FOLDER = "downloads";

const OFFERED =
  /^(?:dikast-\d[\w.+-]{0,60}-(?:x64|arm64)(?:-setup\.exe|\.zip|\.tar\.gz|\.deb)|install\.sh|SHA256SUMS)$/;
const FILES_MAX = 50;
/** Each holds a file open. A class behind one address can download at once, and one address cannot take all. */
const TRANSFERS_MAX = 200;
const TRANSFERS_OF_ADDRESS_MAX = 100;

export interface OfferedFile {
  readonly name: string;
  readonly sizeBytes: number;
}

export class Downloads {
  readonly #folder: string | undefined;
  readonly #transfersOf = new Counts();
  #transfers = 0;

  constructor(folder: string | undefined) {
    this.#folder = folder;
  }

  async answer(name: string, client: string, response: ServerResponse): Promise<void> {
    const files = await this.#files();
    if (name === "files.json") return sendJson(response, 200, { files });
    const file = files.find((each) => each.name === name);
    if (file === undefined || this.#folder === undefined) throw notFound();
    if (this.#transfers >= TRANSFERS_MAX || this.#transfersOf.of(client) >= TRANSFERS_OF_ADDRESS_MAX)
      throw tooManyRequests("too many people are downloading; try again in a minute", 60, "DIKAST_GUEST_PACE");
    const release = this.#transfersOf.add(client);
    this.#transfers += 1;
    try {
      const headers = { "content-disposition": `attachment; filename="${name}"` };
      await sendLargeFile(response, path.join(this.#folder, name), { headers });
    } finally {
      this.#transfers -= 1;
      release();
    }
  }

  /** Read on every request, so that files can be added during a contest. */
  async #files(): Promise<readonly OfferedFile[]> {
    const folder = this.#folder;
    if (folder === undefined) return [];
    const names = (await readdir(folder).catch(ifMissing([]))).filter((name) => OFFERED.test(name));
    const files: OfferedFile[] = [];
    for (const name of names.sort().slice(-FILES_MAX)) {
      const found = await statOf(path.join(folder, name));
      if (found?.isFile() === true) files.push({ name, sizeBytes: found.size });
    }
    return files;
  }
}
