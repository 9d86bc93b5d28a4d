/** Taking back an import into a roster without a class. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { Roster } from "../../../../src/node/roster/index.ts";
import { LAST_IMPORT_FILE, planUndo } from "../../../../src/node/roster/undo.ts";
import { emptyRoster } from "./empty-roster.ts";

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
