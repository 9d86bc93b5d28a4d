/**
 * The node's one database: LevelDB in the data directory; every write is synced, writes that come together share one
 * sync.
 */
import path from "node:path";
import type { Level } from "level";
import { STORED, type StoredRecord, type StoreWrite } from "../../../protocol/model/index.ts";
import { NativeCodeError } from "../../../system/platform/index.ts";
import { KEY_END, type RecordRange, type Store, StoreError } from "./store.ts";
import { inspectStore } from "./inspect.ts";
import { blocksWith, FENCE_KEY, LOG_KEYS, MACHINE, Progress } from "./progress.ts";

/** One batch; more waits for the next sync. */
const BATCH_BYTES_MAX = 16 * 1024 * 1024;
/** Fetched from the database at a time. */
const READ_AHEAD_BYTES = 256 * 1024;

const NOTHING = new Uint8Array(0);

interface WaitingWrite {
  readonly writes: readonly StoreWrite[];
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

export class LevelStore implements Store {
  readonly #level: Level<string, Uint8Array>;
  readonly #progress: Progress | undefined;
  #waiting: WaitingWrite[] = [];
  #flushing: Promise<void> | undefined;
  /**
   * The first write that failed. LevelDB would keep writing after the torn record, but drops everything that follows it
   * when it is opened again, so no later write is acknowledged.
   */
  #failure: StoreError | undefined;

  /** Use `openStore`. */
  constructor(level: Level<string, Uint8Array>, progress?: Progress) {
    this.#level = level;
    this.#progress = progress;
  }

  async write(writes: readonly StoreWrite[]): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#waiting.push({ writes, resolve, reject });
    this.#flushing ??= this.#flush();
    await promise;
  }

  async read(range: RecordRange): Promise<readonly StoredRecord[]> {
    // A read must see all earlier writes.
    await this.#flushing;
    const records: StoredRecord[] = [];
    let bytes = 0;
    try {
      // Each judge looks up the source of every submission, and an iterator costs half as much again as this.
      const isLookup = range.countMax === 1 && range.keysOnly !== true && range.to.startsWith(`${range.from}~`);
      const found: Uint8Array | undefined = isLookup ? await this.#level.get(range.from) : undefined;
      if (found !== undefined) return [recordOf(range.from, found)];
      const asked = {
        gte: range.from,
        lt: range.to,
        limit: range.countMax ?? -1,
        values: range.keysOnly !== true,
        highWaterMarkBytes: Math.min(READ_AHEAD_BYTES, range.bytesMax ?? READ_AHEAD_BYTES),
      };
      for await (const [key, value = NOTHING] of this.#level.iterator(asked)) {
        records.push(recordOf(key, value));
        bytes += value.length;
        if (range.bytesMax !== undefined && bytes >= range.bytesMax) break;
      }
    } catch (error) {
      throw new StoreError("DIKAST_STORE_READ", "the store cannot be read", { cause: error });
    }
    return records;
  }

  /** LevelDB maps the files that it reads, and unmaps them when it is closed. */
  async release(): Promise<void> {
    await this.#flushing;
    this.#flushing = this.#reopen();
    await this.#flushing;
  }

  /**
   * LevelDB drops an old value only when it merges two tables, and the first pass may leave a table that was never
   * merged. Deleting both ends of the key range makes a new table that overlaps all the others.
   */
  async purge(): Promise<void> {
    const [first, last] = ["\0", KEY_END];
    // The type of `Level` has only what browsers offer too.
    const level = this.#level as unknown as { compactRange(from: string, to: string): Promise<void> };
    for (let pass = 0; pass < 2; pass += 1) {
      await this.write([first, last].map((key) => ({ key, value: undefined })));
      await level.compactRange(first, last).catch((cause: unknown) => {
        throw new StoreError("DIKAST_STORE_WRITE", "the store cannot be compacted", { cause });
      });
    }
  }

  async #reopen(): Promise<void> {
    try {
      await this.#level.close();
      await this.#level.open();
    } catch (error) {
      this.#failure ??= new StoreError("DIKAST_STORE_OPEN", "the store cannot be opened again", { cause: error });
    }
    await this.#flush();
    if (this.#failure !== undefined) throw this.#failure;
  }

  async close(): Promise<void> {
    await this.#flushing;
    this.#progress?.close();
    await this.#level.close();
  }

  async #flush(): Promise<void> {
    while (this.#waiting.length > 0) {
      const batch = this.#takeBatch();
      try {
        if (this.#failure !== undefined) throw this.#failure;
        await this.#level.batch(
          batch.flatMap(({ writes }) =>
            writes.map(({ key, value }) =>
              value === undefined ? { type: "del" as const, key } : { type: "put" as const, key, value },
            ),
          ),
          { sync: true },
        );
        await this.#progress?.flushDrive();
        this.#progress?.add(batch.flatMap(({ writes }) => writes));
        for (const { resolve } of batch) resolve();
      } catch (error) {
        this.#failure ??= new StoreError(
          "DIKAST_STORE_WRITE",
          "the store cannot be written to (is the disk full?); start the node again when there is space, and it will continue from its last complete write",
          { cause: error },
        );
        for (const { reject } of batch) reject(this.#failure);
      }
    }
    this.#flushing = undefined;
  }

  #takeBatch(): readonly WaitingWrite[] {
    let bytes = 0;
    let count = 0;
    for (const { writes } of this.#waiting) {
      for (const { key, value } of writes) bytes += key.length + (value?.length ?? 0);
      if (count > 0 && bytes > BATCH_BYTES_MAX) break;
      count += 1;
    }
    const batch = this.#waiting.slice(0, count);
    this.#waiting = this.#waiting.slice(count);
    return batch;
  }
}

/** The value is already a copy. It becomes a plain array because a Buffer's methods behave differently. */
function recordOf(key: string, value: Uint8Array): StoredRecord {
  return { key, value: new Uint8Array(value.buffer, value.byteOffset, value.length) };
}

/** @throws NativeCodeError */
export async function loadDatabase(): Promise<typeof Level> {
  try {
    return (await import("level")).Level;
  } catch (error) {
    throw new NativeCodeError("the database library", error);
  }
}

/**
 * @throws NativeCodeError
 * @throws StoreError `DIKAST_STORE_DAMAGED`, which leaves the files as they are, `DIKAST_STORE_LOCKED` when another
 * process has it open, or `DIKAST_STORE_OPEN`
 */
export async function openStore(directory: string, platform: string = process.platform): Promise<Store> {
  const Database = await loadDatabase();
  const { faults, sequence } = await inspectStore(directory).catch((cause: Error) => {
    throw new StoreError("DIKAST_STORE_OPEN", `cannot open the store ${directory}: ${cause.message}`, { cause });
  });
  const [fault] = faults;
  if (fault !== undefined)
    throw new StoreError(
      "DIKAST_STORE_DAMAGED",
      `${path.join(directory, fault.file)} ${fault.problem}; run \`dikast repair\``,
    );
  const level = new Database<string, Uint8Array>(directory, { keyEncoding: "utf8", valueEncoding: "view" });
  try {
    await level.open();
    const [last = ""] = await level.keys({ gte: LOG_KEYS, lt: LOG_KEYS + KEY_END, reverse: true, limit: 1 }).all();
    const blocks = blocksWith((await level.has(MACHINE + STORED.roster)) ? 0 : -1, last);
    return new LevelStore(level, new Progress(directory, sequence, blocks, await level.has(FENCE_KEY), platform));
  } catch (error) {
    await level.close();
    const locked = (error as { cause?: { code?: string } }).cause?.code === "LEVEL_LOCKED";
    if (locked)
      throw new StoreError("DIKAST_STORE_LOCKED", `another process has the store ${directory} open`, { cause: error });
    throw new StoreError("DIKAST_STORE_OPEN", `cannot open the store ${directory}`, { cause: error });
  }
}
