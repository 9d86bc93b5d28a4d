/** Taking back an import into a roster without a class. */
import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { Roster, TeamStore } from "../../../../src/node/roster/index.ts";
import { LAST_IMPORT_FILE, planUndo } from "../../../../src/node/roster/undo.ts";
import { readRoster } from "../../../../src/classroom/lists/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { MemoryStore } from "../../../support/memory-store.ts";

async function emptyRoster(t) {
  const cwd = await temporaryDirectory(t);
  const options = {
    dataDirectory: cwd,
    store: new TeamStore(new LwwMap(new MemoryStore(), () => undefined, Date.now)),
    machine: { manifest: () => ({ protocol: 6 }), sage: () => null, participant: { live: null } },
    appearance: async () => null,
    onError: assert.ifError,
  };
  const roster = new Roster(options);
  const save = async (text, answers) => {
    const { rows } = await readRoster([{ name: "list.csv", bytes: Buffer.from(text.replaceAll("|", "\n")) }]);
    await roster.import(rows, answers);
  };
  return { cwd, options, roster, save };
}

test("undo restores details and passwords, also after a repeated import and a restart", async (t) => {
  const { options, roster, save } = await emptyRoster(t);
  await save("Name|Al Lee");
  const [before, [{ id }]] = [await roster.file(), await roster.teams()];
  const wrong = "Name,Password,Class|Al Lee,pear-lamp-7,9b|Bo Ray,,9b";
  await save(wrong);
  await save(wrong);
  await new Roster(options).undoImport();
  assert.equal(await roster.file(), before);
  assert.ok(roster.hasDropped(id));
  await assert.rejects(roster.undoImport(), /no import to undo/);
});

test("undo never takes back a later change", async (t) => {
  const { roster, save } = await emptyRoster(t);
  await save("Name|Al Lee");
  await roster.change([(await roster.teams())[0].id], { category: "9a" });
  await assert.rejects(roster.undoImport(), /Al Lee has changed since/);
});

test("after the start, an added team stays and gives its username back", async (t) => {
  const { cwd, roster, save } = await emptyRoster(t);
  await save("Name,Username|Bo Ray,pc1");
  await save("Name,Username|Al Lee,pc1|Bo Ray,pc2", { 1: "new" });
  const { restored, staying, removed } = planUndo(LAST_IMPORT_FILE.read(cwd), await roster.teams(), true, assert.fail);
  assert.deepEqual([restored[0].login.username, staying[0].login.username, removed], ["pc1", "al.lee", []]);
});

test("the user's roster.csv in the data directory is kept, and dikast's is not", async (t) => {
  const { cwd, options, roster, save } = await emptyRoster(t);
  await writeFile(path.join(cwd, "roster.csv"), "mine");
  await save("Name|Al Lee");
  await save("Name|Bo Ray");
  await new Roster(options).remove((await roster.teams())[0].id);
  const copies = globSync("replaced-files/*/*", { cwd }).map((file) => readFile(path.join(cwd, file), "utf8"));
  assert.deepEqual(await Promise.all(copies), ["mine"]);
});
