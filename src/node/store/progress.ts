/**
 * A note of how far the store has got, kept beside LevelDB's files. Without it, a log that has lost its end would look
 * like one that a crash interrupted. It is written after each sync and is not synced itself, so it is never ahead.
 */
import { closeSync, constants, openSync, writeSync } from "node:fs";
import { open } from "node:fs/promises";
import path from "node:path";
import * as v from "valibot";
import { encodeState, FENCED_VERSION, stateFile } from "../../../system/files/index.ts";
import { STORED, type StoreWrite } from "../../../protocol/model/index.ts";

/** The part of the store that belongs to the state machines. */
export const MACHINE = "machine/";
export const LOG_KEYS = MACHINE + STORED.log;
/**
 * Present once a node has run on the store with today's rules. Release 0.11.0 would take its new blocks for damage, and
 * could then sign against them. It reads the note before it opens a store, so the note turns it away.
 */
export const FENCE_KEY = "fence";

/** `sequence` counts all writes, as LevelDB does. `blocks` is as in `Forgotten`. */
export const PROGRESS_FILE = stateFile("PROGRESS", v.object({ sequence: v.number(), blocks: v.number() }), {
  hasSpare: false,
});
/** Each note overwrites the whole of the last one. */
const NOTE_BYTES = 192;

/** The number of committed blocks once this key is stored. */
export function blocksWith(blocks: number, key: string): number {
  if (key.startsWith(LOG_KEYS)) return Number(key.slice(LOG_KEYS.length)) + 1;
  return key === MACHINE + STORED.roster || key === MACHINE + STORED.sageRoster ? Math.max(0, blocks) : blocks;
}

export class Progress {
  #file: number | undefined;
  #sequence: number;
  #blocks: number;
  #isFenced: boolean;
  readonly #path: string;
  readonly #platform: string;

  constructor(
    directory: string,
    sequence: number,
    blocks: number,
    isFenced: boolean,
    platform: string = process.platform,
  ) {
    this.#path = path.join(directory, PROGRESS_FILE.name);
    this.#platform = platform;
    this.#file = openSync(this.#path, constants.O_WRONLY | constants.O_CREAT, 0o600);
    this.#sequence = sequence;
    this.#blocks = blocks;
    this.#isFenced = isFenced;
    this.add([]);
  }

  /**
   * On macOS, LevelDB's `fsync` leaves the data in the drive's cache. Node's uses `F_FULLFSYNC`, which empties that
   * cache, whichever file of the drive it is called on.
   */
  async flushDrive(): Promise<void> {
    if (this.#platform !== "darwin") return;
    await using handle = await open(this.#path, "a");
    await handle.sync();
  }

  add(writes: readonly StoreWrite[]): void {
    this.#sequence += writes.length;
    for (const { key, value } of writes) if (value !== undefined) this.#blocks = blocksWith(this.#blocks, key);
    this.#isFenced ||= writes.some(({ key }) => key === FENCE_KEY);
    const version = this.#isFenced ? FENCED_VERSION : undefined;
    const note = encodeState({ sequence: this.#sequence, blocks: this.#blocks }, version);
    if (this.#file !== undefined) writeSync(this.#file, note.padEnd(NOTE_BYTES), 0);
  }

  close(): void {
    if (this.#file !== undefined) closeSync(this.#file);
    this.#file = undefined;
  }
}
