/**
 * Files that the browser hands over in pieces. They gather in a folder of their own beside the contest's packages,
 * which sees them only when all are there. Names, number and sizes are bounded before a byte is written.
 */
import { randomUUID } from "node:crypto";
import { mkdir, open, readdir, rm } from "node:fs/promises";
import path from "node:path";
import { validatePath, PathSet } from "../packages/index.ts";
import { writeAll } from "../files/index.ts";
import type { UploadPiece } from "../api/operations/index.ts";
import { SetupError } from "./errors.ts";

/** A package has at most so many files, and a contest's zip may be so large unpacked. */
export const UPLOAD_FILES_MAX = 20_000;
export const UPLOAD_BYTES_MAX = 1024 * 1024 * 1024;
/** The page's server takes 2 MiB at once, base64 needs a third more. */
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

  constructor(contest: string, files: number, bytes: number) {
    if (!isCount(files, UPLOAD_FILES_MAX) || files === 0)
      throw refused(`these are ${files} files; at most ${UPLOAD_FILES_MAX} can be added at once`);
    if (!isCount(bytes, UPLOAD_BYTES_MAX))
      throw refused(`this is more than ${UPLOAD_BYTES_MAX / 2 ** 30} GiB; add fewer packages at once`);
    this.directory = path.join(contest, `${FOLDER}${this.id}`);
    this.#files = files;
    this.#bytes = bytes;
  }

  async take(pieces: readonly UploadPiece[]): Promise<void> {
    if (pieces.length > PIECES_MAX) throw refused("too many pieces at once");
    for (const piece of pieces) await this.#takeOne(piece);
  }

  /** @throws SetupError unless all that was promised is there. */
  finish(): void {
    if (this.#sizes.size !== this.#files || this.#got !== this.#bytes)
      throw refused("the upload is incomplete; add the files again");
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
    if (this.#got + content.length > this.#bytes) throw refused("there is more than was announced");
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

/** What a process that ended in the middle has left. */
export async function removeLeftUploads(contest: string): Promise<void> {
  const names = await readdir(contest).catch(() => []);
  for (const name of names)
    if (name.startsWith(FOLDER)) await rm(path.join(contest, name), { recursive: true, force: true });
}

function isCount(value: number, max: number): boolean {
  return Number.isSafeInteger(value) && value >= 0 && value <= max;
}

function refused(reason: string): SetupError {
  return new SetupError("DIKAST_UPLOAD", reason);
}
