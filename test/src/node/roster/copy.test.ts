/** The roster.csv that a sage keeps in its data directory. */
import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { Roster } from "../../../../src/node/roster/index.ts";
import { allowWrites } from "../../../../system/files/index.ts";
import { emptyRoster } from "./empty-roster.ts";

test("the user's roster.csv in the data directory is kept, and dikast's is not", async (t) => {
  const { cwd, options, roster, save } = await emptyRoster(t);
  await writeFile(path.join(cwd, "roster.csv"), "mine");
  await save("Name|Al Lee");
  await save("Name|Bo Ray");
  await new Roster(options).remove((await roster.teams())[0].id);
  const copies = globSync("replaced-files/*/*", { cwd }).map((file) => readFile(path.join(cwd, file), "utf8"));
  assert.deepEqual(await Promise.all(copies), ["mine"]);
});

test("the contest has stopped: a change fails, and writes no passwords into the folder", async (t) => {
  const { cwd, roster, save } = await emptyRoster(t);
  await allowWrites(cwd)();
  await assert.rejects(save("Name|Al Lee"), /the contest has stopped/);
  await assert.rejects(roster.remove((await roster.teams())[0].id), /the contest has stopped/);
  assert.deepEqual(globSync("*", { cwd }), []);
});
