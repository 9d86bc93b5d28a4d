/** Writes that leave either the old file or the new one. `whole-files.long.test.ts` has real kills and full disks. */
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { open } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import {
  exists,
  ifMissing,
  isFile,
  isFolder,
  move,
  replaceFileNow,
  replaceFileSync,
  writeAll,
  writeAtomic,
} from "../../../system/files/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { virtualTime } from "../../support/virtual-time.ts";

const errorWith = (code) => Object.assign(new Error(code), { code });

const kinds = (each) => Promise.all([exists, isFile, isFolder].map((ask) => ask(each)));

test("atomic write: a new file replaces only an empty one, and a failure leaves no temporary file", async (t) => {
  const folder = await temporaryDirectory(t);
  const [file, empty, inTheWay] = ["file", "empty", "folder"].map((name) => path.join(folder, name));
  writeFileSync(empty, "");
  mkdirSync(inTheWay);
  for (const each of [file, empty]) await writeAtomic(each, "first", { isNew: true, mode: 0o600 });
  await assert.rejects(writeAtomic(file, "second", { isNew: true }), { code: "EEXIST" });
  await assert.rejects(writeAtomic(path.join(folder, "none", "file"), ""), { code: "ENOENT" });
  if (process.platform !== "win32") {
    await assert.rejects(writeAtomic(inTheWay, ""), { code: "EISDIR" });
    assert.equal(statSync(file).mode & 0o777, 0o600);
  }
  await writeAtomic(empty, "third");
  assert.deepEqual(
    [readFileSync(file, "utf8"), readFileSync(empty, "utf8"), readdirSync(folder).sort()],
    ["first", "third", ["empty", "file", "folder"]],
  );
  assert.deepEqual(await Promise.all([file, inTheWay, path.join(file, "below")].map(kinds)), [
    [true, true, false],
    [true, false, true],
    [false, false, false],
  ]);
});

test("writing: a disk that takes two bytes at a time gets all of them, at the right positions", async () => {
  for (const [position, expected] of [
    [10, "0+5@10 2+3@12 4+1@14"],
    [undefined, "0+5@null 2+3@null 4+1@null"],
  ]) {
    const writes = [];
    const write = async (_bytes, from, count, at) =>
      writes.push(`${from}+${count}@${at}`) && { bytesWritten: Math.min(2, count) };
    await writeAll({ write }, new Uint8Array(5), position);
    assert.equal(writes.join(" "), expected);
  }
});

test("missing files: only a path that does not or cannot exist is absent", () => {
  for (const code of ["ENOENT", "ENOTDIR", "ENAMETOOLONG", "ERR_INVALID_ARG_VALUE"])
    assert.equal(ifMissing("absent")(errorWith(code)), "absent");
  assert.throws(() => ifMissing("absent")(errorWith("EACCES")), { code: "EACCES" });
});

const outcomeOf = (moving) =>
  moving.then(
    () => "moved",
    ({ code }) => code,
  );

/** The platform, the errors of the attempts, and then the outcome, the number of attempts and the time waited. */
for (const [platform, codes, expected] of [
  ["win32", ["EPERM", "EACCES", "EBUSY"], ["moved", 4, 20 + 40 + 80]],
  ["win32", Array(20).fill("EBUSY"), ["EBUSY", 10, 10_220]],
  ["win32", ["ENOENT"], ["ENOENT", 1, 0]],
  ["linux", ["EBUSY"], ["EBUSY", 1, 0]],
] as const) {
  test(`renaming on ${platform} after ${codes.length} errors, the first ${codes[0]}: ${expected[0]}`, async (t) => {
    let [attempts, blockedMs] = [0, 0];
    function attempt() {
      const code = codes[attempts++];
      if (code !== undefined) throw errorWith(code);
    }
    const time = virtualTime(t);
    assert.deepEqual(
      [await outcomeOf(time.until(move("a", "b", platform, attempt))), attempts, time.elapsedMs()],
      expected,
    );
    attempts = 0;
    t.mock.method(Atomics, "wait", (_words, _index, _value, ms) => (blockedMs += ms));
    assert.deepEqual(
      [await outcomeOf(Promise.try(replaceFileSync, "a", "b", platform, attempt)), attempts, blockedMs],
      expected,
    );
  });
}

test("renaming: a single attempt replaces the file at once", async (t) => {
  const folder = await temporaryDirectory(t);
  for (const name of ["from", "to"]) writeFileSync(path.join(folder, name), name);
  replaceFileNow(path.join(folder, "from"), path.join(folder, "to"));
  assert.deepEqual([readdirSync(folder), readFileSync(path.join(folder, "to"), "utf8")], [["to"], "from"]);
});

test("atomic write: the file and then its folder are synced, and only a folder that cannot be synced is excused", {
  skip: process.platform === "win32" && "Windows does not sync folders",
}, async (t) => {
  const folder = await temporaryDirectory(t);
  await using handle = await open(folder);
  const synced = [];
  let failure;
  t.mock.method(Object.getPrototypeOf(handle), "sync", async function () {
    const isFolderSync = (await this.stat()).isDirectory();
    synced.push(`${isFolderSync ? "folder" : "file"} ${existsSync(path.join(folder, failure.code))}`);
    if (isFolderSync) throw failure;
  });
  const write = (code) => writeAtomic(path.join(folder, (failure = errorWith(code)).code), "");
  await write("EINVAL");
  await assert.rejects(write("EIO"), { code: "EIO" });
  assert.deepEqual(synced, ["file false", "folder true", "file false", "folder true"]);
});
