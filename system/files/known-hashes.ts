/**
 * Remembers the hashes of files between starts, so that a file that has not changed need not be read again.
 *
 * A file is recognized by its inode, size, modification time and change time. Programs can restore the modification
 * time after an edit, as `cp -p` and `rsync` do, but the system then sets the change time.
 */
import { mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { currentTime } from "../clock/index.ts";
import { logFailure } from "../errors/index.ts";
import { attempt, ifUnreadable } from "./missing.ts";
import { decodeState, encodeState } from "./state-file.ts";

/** A failing disk changes a file without changing its times, so every file is read again after this long. */
const TRUSTED_MS = 7 * 24 * 3_600_000;
/** File times advance with the system clock's ticks, so a second edit within a tick may leave them as they are. */
const TICK_MS = 20;
/** FAT and exFAT have no change time, and report another one in its place. Their times are multiples of this. */
const COARSE_NS = 10_000_000n;

type Entry = readonly [stamp: string, known: { readonly hash: string; readonly at: number }];

export class KnownHashes {
  readonly #file: string;
  readonly #saved: ReadonlyMap<Entry[0], Entry[1]>;
  /** Only these are saved, so files that are gone are forgotten. */
  readonly #used = new Map<Entry[0], Entry[1]>();
  #hasNews = false;

  /** `file` is only a cache. If it is missing or damaged, nothing is known. */
  constructor(file: string) {
    this.#file = file;
    const saved = attempt(() => decodeState(readFileSync(file, "utf8"), file), ifUnreadable(undefined));
    this.#saved = new Map(Array.isArray(saved) ? (saved as Entry[]) : []);
  }

  /** Calls `read` unless the file is known and unchanged. A result of undefined is not remembered. */
  async of<Found extends string | undefined>(file: string, read: () => Promise<Found>): Promise<Found | string> {
    // The stamp is taken first, so that it misses no edit that happens while the file is read.
    const stamp = stampOf(file);
    const known = stamp === undefined ? undefined : (this.#used.get(stamp) ?? this.#saved.get(stamp));
    if (stamp !== undefined && known !== undefined && Math.abs(currentTime() - known.at) < TRUSTED_MS) {
      this.#used.set(stamp, known);
      return known.hash;
    }
    const hash = await read();
    if (hash !== undefined) this.#add(stamp, hash);
    return hash;
  }

  /** For a file that the caller has just written. */
  note(file: string, hash: string): void {
    this.#add(stampOf(file), hash);
  }

  /** A failure only costs time at the next start. */
  save(): void {
    if (!this.#hasNews) return;
    attempt(() => {
      mkdirSync(path.dirname(this.#file), { recursive: true });
      writeFileSync(this.#file, encodeState([...this.#used]), { mode: 0o600 });
    }, logFailure("remember the hashes of files"));
  }

  #add(stamp: string | undefined, hash: string): void {
    if (stamp === undefined) return;
    this.#used.set(stamp, { hash, at: currentTime() });
    this.#hasNews = true;
  }
}

/** Undefined if the file could change without getting another stamp. */
function stampOf(file: string): string | undefined {
  const stats = attempt(() => statSync(file, { bigint: true }), ifUnreadable(undefined));
  if (stats === undefined || stats.ctimeNs % COARSE_NS === 0n) return undefined;
  if (Math.abs(currentTime() - Number(stats.ctimeMs)) < TICK_MS) return undefined;
  return [stats.ino, stats.size, stats.mtimeNs, stats.ctimeNs].join();
}
