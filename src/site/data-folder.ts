/** Writes the files below `data/`, each under the hash of its content. */
import { createHash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import type { DataName } from "./format.ts";

export class DataFolder {
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  async add(bytes: Uint8Array, extension: string): Promise<DataName> {
    const name = createHash("sha256").update(bytes).digest("hex").slice(0, 32) + extension;
    await writeFile(path.join(this.#directory, name), bytes);
    return name;
  }

  async addCompressed(bytes: Uint8Array): Promise<DataName> {
    return await this.add(await promisify(gzip)(bytes), ".bin");
  }

  async addJson(value: unknown): Promise<DataName> {
    return await this.addCompressed(Buffer.from(JSON.stringify(value)));
  }
}
