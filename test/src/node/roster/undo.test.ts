/** Taking back an import into a roster without a class. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { TeamList, undone } from "../../../../src/node/roster/editing/index.ts";
import { LAST_IMPORT_FILE } from "../../../../src/node/roster/files.ts";
import { Roster } from "../../../../src/node/roster/index.ts";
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

test("undo keeps a later change, and finds a team that a reset has given a new id", async (t) => {
  const { roster, save } = await emptyRoster(t);
  await save("Name,Room|Al Lee,1");
  await save("Name,Room|Al Lee,2|Bo Ray,2");
  const [al, bo] = await roster.teams();
  await roster.change([al.id], { category: "9a" });
  await roster.resetAll([al.id, bo.id]);
  const [reset] = await roster.teams();
  await roster.undoImport();
  const left = (await roster.teams()).map(({ id, room, category, login }) => [id, room, category, login]);
  assert.deepEqual(left, [[reset.id, "1", "9a", reset.login]]);
});

test("undo never takes a name from a team that has got it since", async (t) => {
  const { roster, save } = await emptyRoster(t);
  await save("Team,Username|Owls,t1|Cats,t2");
  await save("Team,Username|Bats,t1|Cats,t2");
  await roster.change([(await roster.teams())[1].id], { name: "owls" });
  await assert.rejects(roster.undoImport(), /another team is now called owls$/);
});

test("after the start, an added team stays, and gives back its name", async (t) => {
  const { cwd, roster, save } = await emptyRoster(t);
  await save("Team,Username|Owls,t1");
  await save("Team,Username|Bats,t1|Owls,t2", { 1: "t1" });
  const list = new TeamList(await roster.teams());
  const { changes, notes } = undone(list, list.changesOf(LAST_IMPORT_FILE.read(cwd)), (_, place) => place);
  assert.deepEqual(changes.map(({ after }) => `${after.name}: ${after.username}`).sort(), ["Owls (2): t2", "Owls: t1"]);
  assert.deepEqual(notes, ["The added team Owls is now Owls (2)."]);
});
