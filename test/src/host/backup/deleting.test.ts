/** Where deleting a contest, erasing a person and the copies of both meet. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { existsSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { keepCopy } from "../../../../system/files/replaced/index.ts";
import { chooseBackupFolder } from "../../../../src/host/backup/folder.ts";
import { erasePerson, finishErasing } from "../../../../src/classroom/operations/erasing.ts";
import { HOME_ROUTES } from "../../../../src/host/home.ts";
import { route } from "../../../../src/api/operations/router.ts";
import { readRegistry, saveEdit } from "../../../../src/classroom/store/index.ts";
import { contestsIn } from "../../../../src/node/config/index.ts";
import { salvageStore } from "../../../../src/node/store/index.ts";
import { DRAFTS_FILE } from "../../../../src/setup/drafts/index.ts";
import { dikast } from "../../../support/in-process.ts";
import { addContest, laptop, setMark, smallDisk } from "./laptop.ts";

async function scene(t) {
  const { root, stick, at } = await laptop(t);
  const known = await addContest(root, "one");
  await chooseBackupFolder(root, stick, null);
  const opener = { contests: () => contestsIn(root), stop() {}, withNode: t.mock.fn() };
  const host = { options: { root }, runs: [], runIn() {}, keep() {}, opener };
  const call = (name, request) => route(HOME_ROUTES, name, request, { roles: ["owner"], target: { host } });
  const erase = (revision) => saveEdit(root, ({ people }) => people.set("p", { id: "p", revision, mergedInto: null }));
  return { root, at, known, contest: known.contest, host, call, erase };
}

for (const way of ["the page", "the command"]) {
  test(`deleting with ${way}: a mark is newer than the last save: the backup has it`, async (t) => {
    const { root, known, contest, call } = await scene(t);
    await setMark(known, "80");
    if (way === "the page") await call("delete-contest", { contest });
    else await dikast(["contest", "delete", "one", "--yes", "--data-dir", root]);
    assert.equal((await dikast(["restore", "--contest", "one", "--data-dir", root])).exitCode, 0);
    const { records } = await salvageStore(path.join(contestsIn(root)[0].directory, "store"));
    assert.equal(String(Buffer.from(records.get("mark"))), "80");
  });
}

test("deleting: no backup can save the contest: no undo is promised, and it stays unless that is accepted", async (t) => {
  const { root, at, contest, call } = await scene(t);
  await chooseBackupFolder(root, null, null);
  const remove = (...args) => dikast(["contest", "delete", "one", ...args, "--data-dir", root]);
  const promises = async () => [
    (await call("contest-losses", { contest, isDeletion: true })).isUndoable,
    /can be undone/.test((await remove("--json")).stderr),
  ];
  smallDisk(t);
  assert.deepEqual(await promises(), [true, true]);
  writeFileSync(at("data", "notes"), randomBytes(200_000));
  assert.deepEqual(await promises(), [false, false]);
  await assert.rejects(call("delete-contest", { contest }), /nothing was deleted/);
  assert.match((await remove("--yes")).stderr, /nothing was deleted.*--force/);
  assert.equal(contestsIn(root).length, 1);
  await remove("--yes", "--force");
  await call("delete-contest", { contest: (await addContest(root, "two")).contest, force: true });
  assert.deepEqual(contestsIn(root), []);
});

test("restoring a contest: someone was erased meanwhile: they are erased from it at once", async (t) => {
  const { root, contest, host, call, erase } = await scene(t);
  await call("delete-contest", { contest });
  await erase(1);
  await call("restore-generation", { contest, generation: 1 });
  assert.deepEqual([host.opener.withNode.mock.callCount(), readRegistry(root).erasing.size], [1, 0]);
});

test("an erasure is finished later: the files that were replaced since keep their copies", async (t) => {
  const { root, at, contest, host, erase } = await scene(t);
  writeFileSync(at("term.csv"), "mine");
  t.mock.timers.enable({ apis: ["Date"], now: Date.now() });
  const copies = [await keepCopy(root, at("term.csv"))];
  t.mock.timers.tick(1000);
  await erase(Date.now());
  t.mock.timers.tick(1000);
  copies.push(await keepCopy(root, at("term.csv")));
  await saveEdit(root, ({ erasing }) => erasing.add(contest));
  await finishErasing(host);
  assert.deepEqual(copies.map(existsSync), [false, true]);
});

test("erasing a person: the last import named them: its undo record forgets them", async (t) => {
  const { root } = await laptop(t);
  await saveEdit(root, (registry) => {
    registry.lastChange = { type: "import", at: 1, people: [{ before: null, after: { id: "p", name: "Al Lee" } }] };
    registry.people.set("p", { id: "p", revision: 2, mergedInto: null });
  });
  assert.deepEqual(readRegistry(root).lastChange.people, []);
});

test("erasing a person: their class was deleted: its undo record forgets them", async (t) => {
  const { root } = await laptop(t);
  await saveEdit(root, (registry) => {
    const deleted = { record: { id: "9a" }, people: [{ id: "p" }, { id: "q" }] };
    registry.lastChange = { type: "deletion", at: 1, people: [], deleted };
    registry.people.set("p", { id: "p", revision: 2, mergedInto: null });
  });
  assert.deepEqual(readRegistry(root).lastChange.deleted.people, [{ id: "q" }]);
});

test("erasing: a class list cannot be read: it is named among the files that stay", async (t) => {
  const { root, at } = await laptop(t);
  writeFileSync(at("roster.csv"), "PK\x03\x04Mina Cedarholm");
  writeFileSync(at("packed"), "");
  await DRAFTS_FILE.write(root, [at(), at("packed"), at("gone")]);
  const { files } = await erasePerson({ options: { root } }, { id: "p", name: "Mina Cedarholm" }, true);
  assert.deepEqual(files, [at("roster.csv")]);
});
