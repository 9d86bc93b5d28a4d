/** What the store does when its database fails, and what it reports for each missing or damaged file. */
import assert from "node:assert/strict";
import { cpSync, readdirSync, readFileSync, renameSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import path from "node:path";
import { after, test } from "node:test";
import { STORED } from "../../../../protocol/model/index.ts";
import {
  FENCE_KEY,
  inspectStore,
  LOG_KEYS,
  MACHINE,
  openStore,
  PROGRESS_FILE,
  salvageStore,
} from "../../../../src/node/store/index.ts";
import { LevelStore } from "../../../../src/node/store/level-store.ts";
import { writesInBlock } from "../../../../src/node/store/leveldb/table-file.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { writeFolder } from "../../../support/folders.ts";

const MIB = 2 ** 20;
const put = (key, length = 1) => ({ key, value: { length } });
const failing = () => Promise.reject(new Error("no space"));

test("store: writes that wait share a synced batch of up to 16 MiB, and a larger one goes alone", async () => {
  const batches = [];
  const batch = async (writes, { sync }) => batches.push([sync, ...writes.map(({ type, key }) => `${type} ${key}`)]);
  const store = new LevelStore({ batch });
  const writes = [
    put("a"),
    put("b", 16 * MIB - 2),
    { key: "c", value: undefined },
    put("d"),
    put("e", 17 * MIB),
    put("f"),
  ];
  await Promise.all(writes.map((each) => store.write([each])));
  assert.deepEqual(
    batches,
    [["put a"], ["put b", "del c"], ["put d"], ["put e"], ["put f"]].map((each) => [true, ...each]),
  );
});

test("store: after a failed write no later one is tried or acknowledged", async (t) => {
  const batch = t.mock.fn(failing);
  const store = new LevelStore({ batch });
  const error = {
    name: "StoreError",
    code: "DIKAST_STORE_WRITE",
    message: /is the disk full/,
    cause: new Error("no space"),
  };
  await Promise.all(["a", "b"].map((key) => assert.rejects(store.write([put(key)]), error)));
  await assert.rejects(store.write([put("c")]), error);
  assert.equal(batch.mock.callCount(), 1);
});

const error = (kind, message) => ({
  code: `DIKAST_STORE_${kind}`,
  message: `the store cannot be ${message}`,
  cause: new Error("no space"),
});

test("store: a failure to read, to compact or to open again has its own code and keeps its cause", async () => {
  const store = new LevelStore({ batch() {}, get: failing, compactRange: failing, close() {}, open: failing });
  await assert.rejects(store.read({ from: "a", to: "a~", countMax: 1 }), error("READ", "read"));
  await assert.rejects(store.purge(), error("WRITE", "compacted"));
  await assert.rejects(store.release(), error("OPEN", "opened again"));
  await assert.rejects(store.write([put("a")]), error("OPEN", "opened again"));
});

test("store: its note counts the writes and the blocks of the log, also after it is opened again", async (t) => {
  const directory = await temporaryDirectory(t);
  const value = Uint8Array.of(1);
  const notes = [];
  for (const writes of [
    [{ key: "other", value }, { key: `${LOG_KEYS}9` }],
    [{ key: MACHINE + STORED.roster, value }],
    [
      { key: `${LOG_KEYS}3`, value },
      { key: `${LOG_KEYS}4`, value },
    ],
    [{ key: MACHINE + STORED.sageRoster, value }],
  ]) {
    const store = await openStore(directory, "darwin");
    const { blocks: before } = PROGRESS_FILE.read(directory);
    await store.write(writes);
    await store.close();
    await store.close();
    notes.push({ before, ...PROGRESS_FILE.read(directory) });
  }
  assert.deepEqual(notes.map(Object.values), [
    [-1, 2, -1],
    [-1, 3, 0],
    [0, 5, 5],
    [5, 6, 5],
  ]);
});

/** A store with three writes in a table and three in its log. */
const original = await writeFolder({});
after(original[Symbol.asyncDispose]);
for (const keys of ["abc", "def"]) {
  const store = await openStore(original.directory);
  for (const key of keys) await store.write([{ key, value: Buffer.from(key.repeat(20)) }]);
  await store.close();
}
const [TABLE, LOG, MANIFEST] = [".ldb", ".log", "MANIFEST"].map((part) =>
  readdirSync(original.directory).find((name) => name.includes(part)),
);

const remove =
  (...names) =>
  (at) =>
    names.forEach((name) => rmSync(at(name)));
const replace = (name, text) => (at) => writeFileSync(at(name), text);
const rename = (from, to) => (at) => renameSync(at(from), at(to));
const cut = (name, bytes) => (at) => truncateSync(at(name), readFileSync(at(name)).length - bytes);
const scramble = (name, from) => (at) => writeFileSync(at(name), readFileSync(at(name)).fill(0x55, from, from + 4));

/** The damage, the faults (with an exclamation mark if records are lost), and the keys that can still be read. */
const DAMAGE = {
  "nothing is damaged": [() => {}, [], "abcdef"],
  "CURRENT is deleted": [remove("CURRENT"), ["CURRENT is missing"], "abcdef"],
  "CURRENT names no manifest": [replace("CURRENT", `x${MANIFEST}\n`), ["CURRENT is damaged"], "abcdef"],
  "CURRENT has more after the name": [replace("CURRENT", `${MANIFEST}\nx`), ["CURRENT is damaged"], "abcdef"],
  "CURRENT names another manifest": [replace("CURRENT", "MANIFEST-9\n"), ["CURRENT is damaged"], "abcdef"],
  "the manifest is deleted": [remove(MANIFEST), [`${MANIFEST} is missing`], "abcdef"],
  "CURRENT and the manifest are deleted": [remove("CURRENT", MANIFEST), ["CURRENT is missing"], "abcdef"],
  "the manifest is empty": [replace(MANIFEST, ""), [`${MANIFEST} is damaged`], "abcdef"],
  "the manifest's first record is scrambled": [scramble(MANIFEST, 10), [`${MANIFEST} is damaged`], "abcdef"],
  "the manifest does not know the newest log": [rename(LOG, "000020.log"), ["MANIFEST has lost its end"], "abcdef"],
  "the manifest does not know the newest table": [rename(TABLE, "000020.ldb"), ["MANIFEST has lost its end"], "abcdef"],
  "the log is deleted, and an older one is left": [rename(LOG, "000001.log"), [`${LOG} is missing!`], "abc"],
  "the log and the note are deleted": [remove(LOG, "PROGRESS"), [`${LOG} is missing!`], "abc"],
  "a record in the log is scrambled": [scramble(LOG, 25), [`${LOG} has unreadable records!`], "abcef"],
  "the log's first record is cut out": [
    (at) => writeFileSync(at(LOG), readFileSync(at(LOG)).subarray(43)),
    [`${LOG} has unreadable records!`],
    "abcef",
  ],
  "the log has lost its end": [cut(LOG, 1), [`${LOG} has lost its end!`], "abcde"],
  "the table is deleted": [remove(TABLE), [`${TABLE} is missing!`], "def"],
  "the table's data is scrambled": [scramble(TABLE, 10), [`${TABLE} has unreadable records!`], "def"],
  "the table has lost its footer": [cut(TABLE, 48), [`${TABLE} is damaged`], "abcdef"],
  "only CURRENT is left": [remove(LOG, TABLE, MANIFEST, "PROGRESS"), [`${MANIFEST} is missing`], ""],
  "only the note is left": [
    remove(LOG, TABLE, MANIFEST, "CURRENT"),
    ["CURRENT is missing", "000000.log has lost its end!"],
    "",
  ],
  "only the table is left": [remove(LOG, MANIFEST, "CURRENT", "PROGRESS"), ["CURRENT is missing"], "abc"],
  "nothing is left": [remove(LOG, TABLE, MANIFEST, "CURRENT", "PROGRESS"), [], ""],
};

for (const [name, [damage, expected, keys]] of Object.entries(DAMAGE)) {
  test(`store files: ${name}`, async (t) => {
    const directory = await temporaryDirectory(t);
    cpSync(original.directory, directory, { recursive: true });
    damage((file) => path.join(directory, file));
    const { records, ...inspection } = await salvageStore(directory);
    const faults = inspection.faults.map(({ file, problem, isLossy }) => `${file} ${problem}${isLossy ? "!" : ""}`);
    assert.deepEqual([faults, [...records.keys()].sort().join("")], [expected, keys]);
    assert.deepEqual(await inspectStore(directory), inspection);
  });
}

test("store files: a log that is deleted while it is still empty is no loss", async (t) => {
  const directory = await temporaryDirectory(t);
  cpSync(original.directory, directory, { recursive: true });
  await (await openStore(directory)).close();
  const log = readdirSync(directory).find((name) => name.endsWith(".log"));
  rmSync(path.join(directory, log));
  assert.deepEqual(await inspectStore(directory), {
    faults: [{ file: log, problem: "is missing", isLossy: false }],
    sequence: 6,
  });
});

const literal = (bytes) => [(bytes.length - 1) << 2, ...bytes];

const entry = (type, valueBytes) => [0, 9, valueBytes, 0x6b, type, 7, 0, 0, 0, 0, 0, 0];

test("store files: each kind of Snappy's literals and copies is expanded, and an entry of another type is no write", () => {
  const copies = [
    [(1 << 2) | 1, 2],
    [(2 << 2) | 2, 3, 0],
    [(1 << 2) | 3, 1, 0, 0, 0],
  ].flat();
  const block = [
    32,
    ...literal(entry(1, 12)),
    60 << 2,
    1,
    0x61,
    0x62,
    ...copies,
    ...literal([0, 0, 0, 0, 1, 0, 0, 0]),
    1,
  ];
  assert.deepEqual(writesInBlock(Buffer.from(block)), [{ key: "k", value: Buffer.from("abababaabaaa"), sequence: 7 }]);
  assert.throws(() => writesInBlock(Buffer.from([...entry(2, 0), 0, 0, 0, 0, 0])), /this entry is not a write/);
});

test("store: a node has run on it: its note has a version that 0.11.0 refuses, from then on", async (t) => {
  const directory = await temporaryDirectory(t);
  const versions = [];
  for (const key of ["other", FENCE_KEY, "other"]) {
    const store = await openStore(directory);
    await store.write([{ key, value: new Uint8Array() }]);
    await store.close();
    versions.push(JSON.parse(readFileSync(path.join(directory, PROGRESS_FILE.name), "utf8")).fileVersion);
  }
  assert.deepEqual(versions, [1, 2, 2]);
});
