/** The backup inside the data directory, which no one has to set up. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { existsSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { saveEdit } from "../../../../src/classroom/store/index.ts";
import { chooseBackupFolder, refreshLocalBackup } from "../../../../src/host/backup/folder.ts";
import { BackupKeeper } from "../../../../src/host/backup/keeper.ts";
import { generationsIn } from "../../../../src/host/backup/read.ts";
import { HOUR_MS } from "../../../../src/host/backup/retention.ts";
import { openCheckedStore } from "../../../../src/host/damage/index.ts";
import { valueOf } from "../../../../src/host/damage/store.ts";
import { deleteContest } from "../../../../src/host/removal.ts";
import {
  backupStateIn,
  contestsIn,
  localBackupFolder,
  localBackupIn,
  saveMembership,
} from "../../../../src/node/config/index.ts";
import { dikast } from "../../../support/in-process.ts";
import { addContest, laptop, setMark, smallDisk, unlock } from "./laptop.ts";

async function scene(t, pack) {
  const { root, at } = await laptop(t);
  const file = path.join(localBackupFolder(root), "latest.dikast-backup");
  return {
    root,
    at,
    file,
    known: await addContest(root, "one", pack),
    stop: () => new BackupKeeper(root, { runs: [] }, assert.fail).close(),
    numbers: async () => (await generationsIn(file, unlock)).generations.map(({ number }) => number),
  };
}

const run = (root, ...args) => dikast([...args, "--data-dir", root]);

async function deleteSaved(root, name) {
  const known = await addContest(root, name);
  await refreshLocalBackup(root);
  await deleteContest(known, async () => {});
}

async function markIn(root, directory) {
  const store = await openCheckedStore(root, directory, { isReadOnly: false });
  const mark = await valueOf(store, "mark");
  await store.close();
  return mark && String(Buffer.from(mark));
}

test("local backup: a store is lost after a stop: the next start repairs it", async (t) => {
  const { root, known, stop } = await scene(t);
  await setMark(known, "80");
  await stop();
  rmSync(path.join(root, "store"), { recursive: true });
  assert.equal(await markIn(root, root), "80");
});

test("local backup: a stop saves what has changed, and leaves the daily verification to the next run", async (t) => {
  const { root, known, stop, numbers } = await scene(t);
  const verifiedAt = () => backupStateIn(localBackupFolder(root)).verifiedAt;
  const yesterday = Date.now() - 25 * HOUR_MS;
  await refreshLocalBackup(root, undefined, { nowMs: yesterday });
  await setMark(known, "80");
  await stop();
  assert.deepEqual([await numbers(), verifiedAt()], [[2, 1], yesterday]);
  await refreshLocalBackup(root);
  assert.ok(verifiedAt() > yesterday);
});

test("local backup: a contest is deleted with nothing set up: it comes back without a question", async (t) => {
  const { root, known } = await scene(t);
  await setMark(known, "80");
  for (const args of [
    ["contest", "delete", "one", "--yes"],
    ["restore", "--contest", "one"],
  ])
    assert.equal((await dikast([...args, "--data-dir", root])).exitCode, 0);
  assert.equal(await markIn(root, contestsIn(root)[0].directory), "80");
});

test("local backup: a contestant's node has none, and a stop does not wait for large problems", async (t) => {
  const contestant = await scene(t);
  await saveMembership(contestant.root, { ...contestant.known, role: "participant" });
  const large = await scene(t, Buffer.alloc(9 * 2 ** 20));
  for (const { root, stop } of [contestant, large]) {
    await stop();
    assert.equal(existsSync(localBackupFolder(root)), false);
  }
  await refreshLocalBackup(large.root);
  await setMark(large.known, "80");
  await large.stop();
  assert.deepEqual(await large.numbers(), [2, 1]);
});

test("local backup: an erasure drops every earlier generation, unless one has the last good copy", async (t) => {
  const { root, known, numbers } = await scene(t);
  const erase = (id) => saveEdit(root, ({ people }) => people.set(id, { id, revision: 1, mergedInto: null }));
  const saved = async (mark) => {
    await setMark(known, mark);
    await refreshLocalBackup(root);
    return await numbers();
  };
  assert.deepEqual([await saved("a"), await saved("b")], [[1], [2, 1]]);
  await erase("p");
  await saveEdit(root, ({ erasing }) => erasing.add(known.contest));
  assert.deepEqual([await saved("c"), await saved("d")], [[1], [2, 1]]);
  await saveEdit(root, ({ erasing }) => erasing.clear());
  assert.deepEqual(await saved("e"), [1], "the erasure was not finished before");

  rmSync(path.join(root, "store"), { recursive: true });
  await erase("q");
  assert.match((await refreshLocalBackup(root)).message, /one has lost data/);
  assert.equal(await markIn(root, root), "e");
  assert.deepEqual(readdirSync(localBackupFolder(root)).sort(), ["backup-state.json", "latest.dikast-backup"]);
});

test("local backup: a deleted contest stays for 30 days from its deletion", async (t) => {
  const { root, known, numbers } = await scene(t);
  const onDay = async (day) => {
    await refreshLocalBackup(root, undefined, { nowMs: day * 24 * HOUR_MS });
    return await numbers();
  };
  await onDay(1);
  await deleteContest(known, async () => {});
  assert.deepEqual([await onDay(100), await onDay(129), await onDay(131)], [[2, 1], [2, 1], [2]]);
});

test("local backup: it stays within a twentieth of the disk: old generations go, and then it fails", async (t) => {
  const { root, at, file, numbers } = await scene(t);
  await deleteSaved(root, "exam");
  smallDisk(t);
  for (let save = 0; save < 8; save += 1) {
    writeFileSync(at("data", "notes"), randomBytes(20_000));
    assert.equal(await refreshLocalBackup(root), null);
    assert.ok(statSync(file).size <= 100_000);
  }
  const before = await numbers();
  assert.deepEqual([before.slice(0, 2), before.includes(2), before.at(-1)], [[9, 8], false, 1]);
  writeFileSync(at("data", "notes"), randomBytes(200_000));
  await refreshLocalBackup(root);
  assert.deepEqual([localBackupIn(root).fault.type, await numbers()], ["full", before]);
  assert.equal((await run(root, "restore", "--contest", "exam")).exitCode, 0);
});

test("local backup: a drive lacks a deleted contest, or has an older copy: it comes back from here", async (t) => {
  const { root, at, known } = await scene(t);
  await deleteSaved(root, "exam");
  await chooseBackupFolder(root, at("stick"), null);
  await setMark(known, "80");
  await refreshLocalBackup(root);
  await deleteContest(known, async () => {});
  for (const name of ["one", "exam"]) assert.equal((await run(root, "restore", "--contest", name)).exitCode, 0);
  assert.equal(await markIn(root, contestsIn(root).find(({ name }) => name === "one").directory), "80");
});
