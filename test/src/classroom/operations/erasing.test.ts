import assert from "node:assert/strict";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { readRoster } from "../../../../src/classroom/lists/index.ts";
import { erasePerson } from "../../../../src/classroom/operations/erasing.ts";
import { createClass, importList } from "../../../../src/classroom/store/editing/index.ts";
import { everyoneIn, readRegistry, saveEdit } from "../../../../src/classroom/store/index.ts";
import { laptop } from "../../host/backup/laptop.ts";
import { DRAFTS_FILE } from "../../../../src/setup/drafts/index.ts";

test("erasing a person: no file of the data directory keeps their name or password, and a preview erases nothing", async (t) => {
  const { root } = await laptop(t);
  const { rows } = await readRoster([{ name: "9a.csv", bytes: Buffer.from("Name\nAda Quill\nBen Thorn\n") }]);
  await saveEdit(root, (registry) => importList(registry, createClass(registry, "9A", "class"), rows, "replace"));
  const [ada, ben] = everyoneIn(readRegistry(root)).toSorted((a, b) => a.name.localeCompare(b.name));
  function stored() {
    const files = readdirSync(root, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const text = files.map(({ parentPath, name }) => readFileSync(path.join(parentPath, name), "utf8")).join();
    return [ada.name, ada.password, ben.name, ben.password].map((secret) => text.includes(secret));
  }
  const host = { options: { root }, runs: [], opener: { contests: () => [] } };

  await erasePerson(host, ada, true);
  assert.deepEqual(stored(), [true, true, true, true]);
  await erasePerson(host, ada, false);
  assert.deepEqual(stored(), [false, false, true, true]);
});

test("erasing a person: a draft's list loses her row, and the user's own list is only named", async (t) => {
  const { root, at } = await laptop(t);
  const list = "Name,ID\nAda Quill,S1\nBen Thorn,S2\n";
  const { rows } = await readRoster([{ name: "9a.csv", bytes: Buffer.from(list) }]);
  await saveEdit(root, (registry) => importList(registry, createClass(registry, "9A", "class"), rows, "replace"));
  const folders = [path.join(root, "drafts", "quiz"), at("own")];
  const [draft, own] = folders.map((folder) => {
    mkdirSync(folder, { recursive: true });
    writeFileSync(path.join(folder, "roster.csv"), list);
    return path.join(folder, "roster.csv");
  });
  await DRAFTS_FILE.write(root, folders);
  const ada = everyoneIn(readRegistry(root)).find(({ name }) => name === "Ada Quill");
  const { files } = await erasePerson({ options: { root }, runs: [], opener: { contests: () => [] } }, ada, false);
  assert.deepEqual([files, readFileSync(own, "utf8")], [[own], list]);
  assert.deepEqual(new Set(readFileSync(draft, "utf8").match(/Ada|Ben/g)), new Set(["Ben"]));
});
