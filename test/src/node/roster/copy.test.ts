/** The roster.csv that a sage keeps in its data directory. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Roster } from "../../../../src/node/roster/index.ts";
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

/** Closes the roster during an import, when the text for the file is ready. `wait` lets the writing begin first. */
async function closeDuringImport(t, wait) {
  const { cwd, roster, save } = await emptyRoster(t);
  await save("Name|Al Lee");
  const hasBo = () => readFileSync(path.join(cwd, "roster.csv"), "utf8").includes("Bo Ray");
  const closed = Promise.withResolvers();
  const file = roster.file.bind(roster);
  roster.file = async () => {
    const text = await file();
    closed.resolve(wait ? wait().then(async () => await roster.close()) : roster.close());
    return text;
  };
  const atClose = closed.promise.then(hasBo);
  const [{ reason }] = await Promise.allSettled([save("Name|Bo Ray")]);
  return [await atClose, hasBo(), reason?.message];
}

test("the contest stops while the file is being written: closing waits for it", async (t) => {
  assert.deepEqual(await closeDuringImport(t, setImmediate), [true, true, undefined]);
});

test("the contest stops before the file is written: it stays as it is, and the import fails", async (t) => {
  assert.deepEqual(await closeDuringImport(t), [false, false, "the contest has stopped"]);
});
