/**
 * Prepared runtimes on disk, by key. An entry is written to a temporary file and renamed, so readers see all of it or
 * nothing. It carries its own hash, and a damaged entry counts as absent.
 */
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { replaceFileSync } from "../../../src/files/index.ts";

const HASH_BYTES = 32;
/** Keys have the form `kind-hash`. This many of the newest entries of each kind are kept. */
const ENTRIES_OF_A_KIND_MAX = 4;
/** Long enough for the job that needed the entry to finish first. */
const WRITE_DELAY_MS = 3_000;

export class DiskCache {
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Undefined when absent or damaged. */
  read(key: string): Uint8Array | undefined {
    let stored: Buffer;
    try {
      stored = readFileSync(this.#path(key));
    } catch {
      return undefined;
    }
    const content = stored.subarray(HASH_BYTES);
    const intact = stored.length >= HASH_BYTES && sha256(key, content).equals(stored.subarray(0, HASH_BYTES));
    return intact ? content : undefined;
  }

  /** Failing to store (a full disk) costs time only, so it is not an error. */
  write(key: string, content: Uint8Array): void {
    const path = this.#path(key);
    const aside = `${path}.${process.pid}.${Math.random().toString(36).slice(2)}`;
    try {
      mkdirSync(this.#directory, { recursive: true });
      writeFileSync(aside, Buffer.concat([sha256(key, content), content]), { flag: "wx" });
      replaceFileSync(aside, path);
      this.#prune(key);
    } catch {
      discard(aside);
    }
  }

  readOrMake(key: string, make: () => Uint8Array): Uint8Array {
    const found = this.read(key);
    if (found !== undefined) return found;
    const made = make();
    this.write(key, made);
    return made;
  }

  /** For large entries that are quick to make: no one waits for the write, and a short-lived process skips it. */
  readOrMakeQuickly(key: string, make: () => Uint8Array): Uint8Array {
    const found = this.read(key);
    if (found !== undefined) return found;
    const made = make();
    setTimeout(() => this.write(key, made), WRITE_DELAY_MS).unref();
    return made;
  }

  /** Removes old versions' entries, but keeps a few, because two installations may share the directory. */
  #prune(key: string): void {
    const kind = key.slice(0, key.lastIndexOf("-") + 1);
    if (kind === "") return;
    const all = readdirSync(this.#directory)
      .filter((name) => name.startsWith(kind))
      .map((name) => join(this.#directory, name));
    const paths = all.filter((path) => path.endsWith(".bin"));
    // A process that was killed while writing leaves its temporary file behind.
    for (const path of all) if (path.startsWith(`${this.#path(key)}.`)) discard(path);
    const byAge = paths.map((path) => ({ path, at: statSync(path).mtimeMs })).sort((a, b) => b.at - a.at);
    for (const { path } of byAge.slice(ENTRIES_OF_A_KIND_MAX)) discard(path);
  }

  #path(key: string): string {
    return join(this.#directory, `${key}.bin`);
  }
}

function discard(path: string): void {
  try {
    rmSync(path, { force: true });
  } catch {
    // The next caller tries again.
  }
}

function sha256(key: string, content: Uint8Array): Buffer {
  return createHash("sha256").update(key).update("\0").update(content).digest();
}
