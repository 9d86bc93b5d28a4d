/**
 * Writes to the end of a file. Some drives take only whole files, such as a cloud mount without a cache. On those, the
 * file is continued in a copy, which the caller then puts in its place.
 */
import { createReadStream } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { writeAll } from "../../../system/files/index.ts";
import { codeOf } from "./unreadable.ts";

/** How drives refuse to open an existing file for writing, or to write at an offset. */
const REFUSALS: ReadonlySet<string> = new Set(["EPERM", "EACCES", "ENOTSUP", "ENOSYS", "EINVAL", "ESPIPE", "EBADF"]);
const COPY_BYTES = 1024 * 1024;

export class Appender {
  readonly #file: string;
  readonly #copy: string | undefined;
  /** Opened by the first write, so that a save without a change never copies the file. */
  #handle: FileHandle | undefined;
  #isInCopy = false;
  /** The file's length before the first write. */
  #start: number | undefined;

  /** `copy` is where the file is continued if need be. */
  constructor(file: string, copy?: string) {
    this.#file = file;
    this.#copy = copy;
  }

  /** The file is written from beginning to end through one handle, which every drive allows. */
  static async create(file: string): Promise<Appender> {
    const created = new Appender(file);
    created.#handle = await open(file, "wx", 0o600);
    return created;
  }

  get isInCopy(): boolean {
    return this.#isInCopy;
  }

  /** `end` is the file's length. */
  async append(bytes: Buffer, end: number): Promise<void> {
    const isFirst = this.#handle === undefined;
    this.#start ??= end;
    try {
      this.#handle ??= await open(this.#file, "r+");
      await writeAll(this.#handle, bytes, end);
    } catch (error) {
      if (isFirst && this.#copy !== undefined && REFUSALS.has(codeOf(error)))
        return await this.#continueIn(this.#copy, bytes, end);
      await Promise.allSettled([this.#handle?.truncate(end)]);
      throw error;
    }
  }

  /** Takes back everything that was appended, if the drive allows that. */
  async undo(): Promise<void> {
    if (this.#start !== undefined) await Promise.allSettled([this.#handle?.truncate(this.#start)]);
  }

  async sync(): Promise<void> {
    await this.#handle?.sync();
  }

  /** A network drive may report a failed write only now. */
  async close(): Promise<void> {
    await this.#handle?.close();
  }

  async #continueIn(copy: string, bytes: Buffer, end: number): Promise<void> {
    await Promise.allSettled([this.close()]);
    const handle = await open(copy, "wx", 0o600);
    this.#handle = handle;
    this.#isInCopy = true;
    let at = 0;
    for await (const piece of createReadStream(this.#file, { end: end - 1, highWaterMark: COPY_BYTES })) {
      await writeAll(handle, piece as Buffer, at);
      at += (piece as Buffer).length;
    }
    if (at !== end) throw new Error(`${this.#file} changed while it was copied`);
    await writeAll(handle, bytes, end);
  }
}
