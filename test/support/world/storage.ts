/**
 * A world's databases are in memory, so that no thread decides when a read or a write ends. Backups, repairs and copies
 * read a store's files, so each write is also appended to LevelDB's log. LevelDB itself only opens and compacts them.
 * `test/compliance/store.ts` holds the result to the real store.
 */
import fs from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { setImmediate } from "node:timers/promises";
import { inspectStore } from "../../../src/node/store/index.ts";
import { checksumOf } from "../../../src/node/store/leveldb/checksum.ts";
import { MemoryStore } from "../memory-store.ts";
import { currentProcess, noteEvent } from "./current.ts";

const BLOCK_BYTES = 32 * 1024;
const HEADER_BYTES = 7;
const [FULL, FIRST, MIDDLE, LAST] = [1, 2, 3, 4];
const LAST_KEY = "\uffff";
const FILE_CHANGES = ["writeFile", "appendFile", "rename", "rm", "unlink"];

const load = createRequire(import.meta.url);
const { ClassicLevel } = load("classic-level");
const { AbstractIterator } = load("abstract-level");

const sample = await fs.promises.open(import.meta.filename);
await sample.close();

function prefixed(bytes) {
  const varint = [];
  let rest = bytes.length;
  for (; rest >= 128; rest >>>= 7) varint.push((rest & 127) | 128);
  return [Buffer.from([...varint, rest]), bytes];
}

/** The log that LevelDB has just created (db/log_writer.cc and db/write_batch.cc). */
class Log {
  #owner = currentProcess();
  #file;
  #sequence;
  #size = 0;

  constructor(folder, sequence) {
    const logs = fs.readdirSync(folder).filter((name) => name.endsWith(".log"));
    this.#file = fs.openSync(path.join(folder, logs.sort().at(-1)), "a");
    this.#sequence = sequence;
    this.#owner?.held.set(this, () => this.close());
  }

  append(writes) {
    const head = Buffer.alloc(12);
    head.writeBigUInt64LE(BigInt(this.#sequence + 1));
    head.writeUInt32LE(writes.length, 8);
    this.#sequence += writes.length;
    const parts = writes.flatMap(({ key, value }) => [
      Buffer.of(value === undefined ? 0 : 1),
      ...prefixed(Buffer.from(key)),
      ...(value === undefined ? [] : prefixed(value)),
    ]);
    const record = Buffer.concat([head, ...parts]);
    for (let at = 0, isFirst = true; at < record.length; isFirst = false) {
      if (this.#room < HEADER_BYTES) this.#write(Buffer.alloc(this.#room));
      const data = record.subarray(at, at + this.#room - HEADER_BYTES);
      at += data.length;
      const [ifLast, otherwise] = isFirst ? [FULL, FIRST] : [LAST, MIDDLE];
      const fragment = Buffer.concat([Buffer.alloc(HEADER_BYTES), data]);
      fragment.writeUInt16LE(data.length, 4);
      fragment[6] = at === record.length ? ifLast : otherwise;
      fragment.writeUInt32LE(checksumOf(fragment.subarray(6)));
      this.#write(fragment);
    }
  }

  close() {
    this.#owner?.held.delete(this);
    if (this.#file !== undefined) fs.closeSync(this.#file);
    // A killed process may still write, and by then the number can belong to another store's file.
    this.#file = undefined;
  }

  get #room() {
    return BLOCK_BYTES - (this.#size % BLOCK_BYTES);
  }

  #write(bytes) {
    this.#size += this.#file === undefined ? bytes.length : fs.writeSync(this.#file, bytes);
  }
}

class MemoryIterator extends AbstractIterator {
  #entries;

  constructor(database, options, memory) {
    super(database, options);
    this.#entries = memory.read({ from: options.gte ?? "", to: options.lt ?? LAST_KEY }).then(async (records) => {
      await setImmediate();
      return (options.reverse ? records.toReversed() : records).values();
    });
    this.hasValues = options.values;
  }

  async _next() {
    const record = (await this.#entries).next().value;
    return record && [record.key, this.hasValues ? new Uint8Array(record.value) : undefined];
  }
}

const logOf = async ({ location }) => new Log(location, (await inspectStore(location)).sequence);

function noting(change, ...args) {
  noteEvent();
  return change(...args);
}

export function installStorage(patches) {
  const level = ClassicLevel.prototype;
  const { _open: open, _close: close, _iterator: iterator, compactRange } = level;
  const opened = new WeakMap();
  /** A database that was opened before the world stays real. */
  const replace = (name, method) =>
    patches.wrap(level, name, function (real, ...args) {
      return opened.has(this) ? method.call(this, opened.get(this), ...args) : real(...args);
    });

  patches.set(level, "_open", async function (options) {
    await open.call(this, options);
    const memory = new MemoryStore();
    const all = iterator.call(this, { keys: true, values: true, keyEncoding: "utf8", valueEncoding: "view" });
    for (let entry = await all._next(); entry !== undefined; entry = await all._next()) memory.records.set(...entry);
    await all.close();
    opened.set(this, { memory, options, log: await logOf(this) });
  });
  replace("_close", async function (state) {
    await state.compacting;
    opened.delete(this);
    state.log.close();
    await close.call(this);
  });
  replace("_get", async ({ memory }, key) => {
    const value = memory.records.get(key);
    await setImmediate();
    return value && new Uint8Array(value);
  });
  replace("_has", async ({ memory }, key) => memory.records.has(key));
  replace("_iterator", function ({ memory }, options) {
    return new MemoryIterator(this, options, memory);
  });
  replace("_batch", async (state, operations) => {
    const writes = operations.map(({ key, value }) => ({ key, value: value && new Uint8Array(value) }));
    if (state.compacting !== undefined) await state.compacting;
    state.log.append(writes);
    noteEvent();
    await state.memory.write(writes);
    await setImmediate();
  });
  replace("compactRange", async function (state, ...args) {
    const compact = async () => {
      state.log.close();
      await close.call(this);
      await open.call(this, state.options);
      await compactRange.apply(this, args);
      state.log = await logOf(this);
    };
    await (state.compacting = Promise.resolve(state.compacting).then(compact));
  });

  for (const name of FILE_CHANGES) {
    patches.wrap(fs.promises, name, noting);
    patches.wrap(fs, `${name}Sync`, noting);
  }

  // Killing a process loses nothing that it has written.
  patches.set(Object.getPrototypeOf(sample), "sync", async () => {});
  patches.set(fs, "fsyncSync", () => {});
}
