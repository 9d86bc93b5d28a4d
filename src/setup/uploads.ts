/**
 * Files that the browser uploads in pieces. They are collected in a hidden folder, and used only once all have arrived.
 * Their names, number and sizes are checked before anything is written.
 */
import { randomUUID } from "node:crypto";
import { mkdir, open, readdir, rm } from "node:fs/promises";
import path from "node:path";
import { validatePath, PathSet } from "../../problems/packages/index.ts";
import { ifMissing, writeAll } from "../../system/files/index.ts";
import type { UploadPiece } from "../api/operations/types.ts";
import { SetupError } from "./errors.ts";

/** These are also the limits of a package's files and of an unpacked ZIP file. */
export const UPLOAD_FILES_MAX = 20_000;
export const UPLOAD_BYTES_MAX = 1024 * 1024 * 1024;
/** A few thousand packages. Only the owner can upload them. */
export const BANK_UPLOAD_LIMITS = { files: 500_000, bytes: 64 * UPLOAD_BYTES_MAX };
const USUAL_LIMITS = { files: UPLOAD_FILES_MAX, bytes: UPLOAD_BYTES_MAX };
/** In one request, which can have 2 MiB. */
const PIECES_MAX = 2_000;
const FOLDER = ".upload-";

export class Upload {
  readonly id = randomUUID();
  readonly directory: string;
  readonly #files: number;
  readonly #bytes: number;
  readonly #sizes = new Map<string, number>();
  readonly #names = new PathSet();
  #got = 0;

  constructor(contest: string, files: number, bytes: number, limits = USUAL_LIMITS) {
    if (!isCount(files, limits.files) || files === 0)
      throw refused(`the upload has ${files} files; at most ${limits.files} can be added at once`);
    if (!isCount(bytes, limits.bytes))
      throw refused(`this is more than ${limits.bytes / 2 ** 30} GiB; add fewer packages at once`);
    this.directory = path.join(contest, `${FOLDER}${this.id}`);
    this.#files = files;
    this.#bytes = bytes;
  }

  async take(pieces: readonly UploadPiece[]): Promise<void> {
    if (pieces.length > PIECES_MAX) throw refused("too many pieces at once");
    for (const piece of pieces) await this.#takeOne(piece);
  }

  /** @throws SetupError if a file is missing or incomplete. */
  finish(): void {
    if (this.#sizes.size !== this.#files || this.#got !== this.#bytes)
      throw refused("the upload is incomplete; add the files again");
  }

  /** Absolute paths. */
  get files(): readonly string[] {
    return [...this.#sizes.keys()].map((name) => path.join(this.directory, name));
  }

  /** The absolute path of an uploaded file, or undefined if there is none of that name. */
  fileAt(name: string): string | undefined {
    return this.#sizes.has(name) ? path.join(this.directory, name) : undefined;
  }

  /** Like {@link fileAt}. @throws SetupError if there is no such file. */
  existingFile(name: string): string {
    const file = this.fileAt(name);
    if (file === undefined) throw refused(`"${name.slice(0, 200)}" is missing; add it again`);
    return file;
  }

  async remove(): Promise<void> {
    await rm(this.directory, { recursive: true, force: true });
  }

  async #takeOne({ path: written, at, bytes }: UploadPiece): Promise<void> {
    // Browsers on macOS send accented letters decomposed.
    const name = written.normalize("NFC");
    const known = this.#sizes.get(name);
    if (known === undefined) {
      const fault = validatePath(name) ?? this.#names.add(name);
      if (fault !== undefined) throw refused(`"${name.slice(0, 200)}" ${fault}`);
      if (this.#sizes.size >= this.#files) throw refused("there are more files than were announced");
    }
    if (at !== (known ?? 0)) throw refused(`a piece of "${name}" is missing; add the files again`);
    const content = Buffer.from(bytes, "base64");
    if (this.#got + content.length > this.#bytes) throw refused("the files are larger than announced");
    const file = path.join(this.directory, ...name.split("/"));
    if (known === undefined) await mkdir(path.dirname(file), { recursive: true });
    const handle = await open(file, known === undefined ? "wx" : "r+");
    try {
      await writeAll(handle, content, at);
    } finally {
      await handle.close();
    }
    this.#got += content.length;
    this.#sizes.set(name, at + content.length);
  }
}

/** Holds one upload at a time. */
export class Uploads {
  readonly #parent: () => string;
  readonly #limits: typeof USUAL_LIMITS;
  #current: Upload | undefined;

  /** `parent` gives the folder in which an upload's own folder is created. */
  constructor(parent: () => string, limits = USUAL_LIMITS) {
    this.#limits = limits;
    this.#parent = parent;
  }

  /** Returns the new upload's id. */
  async begin(files: number, bytes: number): Promise<string> {
    await this.clear();
    await removeLeftUploads(this.#parent());
    this.#current = new Upload(this.#parent(), files, bytes, this.#limits);
    return this.#current.id;
  }

  /** @throws SetupError */
  named(id: string): Upload {
    if (this.#current?.id !== id) throw refused("this upload was cancelled; add the files again");
    return this.#current;
  }

  /** @throws SetupError */
  finished(id: string): Upload {
    const upload = this.named(id);
    upload.finish();
    return upload;
  }

  /** Deletes the upload after `work`, even if that fails. */
  async consume<T>(id: string, work: (upload: Upload) => Promise<T>): Promise<T> {
    const upload = this.finished(id);
    try {
      return await work(upload);
    } finally {
      await this.discard(upload);
    }
  }

  async discard(upload: Upload): Promise<void> {
    if (this.#current === upload) this.#current = undefined;
    await upload.remove();
  }

  async clear(): Promise<void> {
    if (this.#current !== undefined) await this.discard(this.#current);
  }
}

/** Deletes the uploads of a process that was interrupted. */
export async function removeLeftUploads(contest: string): Promise<void> {
  const names = await readdir(contest).catch(ifMissing([]));
  for (const name of names)
    if (name.startsWith(FOLDER)) await rm(path.join(contest, name), { recursive: true, force: true });
}

function isCount(value: number, max: number): boolean {
  return Number.isSafeInteger(value) && value >= 0 && value <= max;
}

function refused(reason: string): SetupError {
  return new SetupError("DIKAST_UPLOAD", reason);
}
