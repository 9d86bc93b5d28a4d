/** `people.jsonl`: several processes, crashes, damage, and the migration from `classes.json`. */
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { changePerson } from "../../../../src/classroom/store/editing/index.ts";
import {
  draftRegistry,
  everyoneIn,
  markForErasing,
  personNamed,
  put,
  readRegistry,
  saveEdit,
} from "../../../../src/classroom/store/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { school } from "./school.ts";

const namesIn = (registry) => everyoneIn(registry).map(({ name }) => name);
const rename = async (root, from, name) =>
  await saveEdit(root, (registry) => changePerson(registry, personNamed(registry, from), { name }));
const erase = (registry, id) => put(registry.people, { id, revision: 0, mergedInto: null });

async function classIn(t, names = ["Al", "Bo"]) {
  const root = await temporaryDirectory(t);
  await saveEdit(root, (registry) => void school(names, registry));
  const file = path.join(root, "people.jsonl");
  return { root, file, spare: `${file}.spare` };
}

test("people.jsonl: an edit adds one short line in any crowd, and a refused one adds nothing", async (t) => {
  const { root, file } = await classIn(t, ["Al", ...Array.from({ length: 300 }, (_, index) => `Pupil ${index}`)]);
  const before = readFileSync(file, "utf8");
  await rename(root, "Al", "Ali");
  const refused = saveEdit(root, (registry) => [erase(registry, personNamed(registry, "Ali").id), assert.fail("no")]);
  await assert.rejects(refused, /no/);
  const after = readFileSync(file, "utf8");
  assert.ok(after.startsWith(before) && after.length - before.length < 1_000);
  for (const registry of [readRegistry(root), draftRegistry(root)]) assert.equal(namesIn(registry)[0], "Ali");
});

test("people.jsonl: two processes take turns, and each sees the other's edits, also after a rewrite", async (t) => {
  const { root } = await classIn(t);
  // Another path to the same folder gets its own copy in memory, as another process does.
  const other = path.join(await temporaryDirectory(t), "link");
  symlinkSync(root, other, "junction");
  const shared = readRegistry(root);
  await Promise.all([rename(other, "Al", "Ali"), rename(root, "Bo", "Bob"), rename(other, "Ali", "Alf")]);
  for (const each of [root, other]) assert.deepEqual(namesIn(readRegistry(each)), ["Alf", "Bob"]);
  assert.equal(readRegistry(root), shared, "it has read only what was added");
  await saveEdit(other, (registry) => erase(registry, personNamed(registry, "Alf").id));
  assert.deepEqual(namesIn(readRegistry(root)), ["Bob"]);
});

test("people.jsonl: a crash at any byte of an edit leaves the state before it or after it", async (t) => {
  const { root, file, spare } = await classIn(t);
  const before = readFileSync(file);
  await rename(root, "Al", "Ali");
  const after = readFileSync(file);
  for (let length = before.length; length <= after.length; length += length > after.length - 60 ? 1 : 50) {
    for (const [own, copy] of [
      [after.subarray(0, length), before],
      [after, after.subarray(0, length)],
    ]) {
      writeFileSync(file, own);
      writeFileSync(spare, copy);
      assert.equal(namesIn(draftRegistry(root))[0], own.length === after.length ? "Ali" : "Al");
    }
  }
  writeFileSync(file, after.subarray(0, -9));
  writeFileSync(spare, before);
  await rename(root, "Bo", "Bob");
  assert.deepEqual([namesIn(draftRegistry(root)), readFileSync(spare)], [["Al", "Bob"], readFileSync(file)]);
});

test("people.jsonl: either copy is enough, and damage to both is explained", async (t) => {
  const { root, file, spare } = await classIn(t);
  await rename(root, "Al", "Ali");
  const text = readFileSync(file, "utf8");
  for (const damaged of [text.replace("Bo", "Xo"), text.replace("Ali", "Xli"), text.slice(0, -20), "", undefined])
    for (const copy of [file, spare]) {
      if (damaged === undefined) rmSync(copy);
      else writeFileSync(copy, damaged);
      assert.deepEqual(namesIn(draftRegistry(root)), ["Ali", "Bo"]);
      writeFileSync(copy, text);
    }
  for (const copy of [file, spare]) writeFileSync(copy, text.replace("Ali", "Xli"));
  assert.throws(() => draftRegistry(root), { code: "DIKAST_DAMAGED", message: /people.jsonl is damaged; delete it/ });
});

test("people.jsonl: an erasure or a removed address leaves nothing in earlier lines, and many edits do not make it grow for ever", async (t) => {
  const { root, file, spare } = await classIn(t, ["Alberta", "Bo"]);
  await rename(root, "Alberta", "Albertine");
  for (const email of ["bo@example.org", ""])
    await saveEdit(root, (registry) => changePerson(registry, personNamed(registry, "Bo"), { email }));
  assert.doesNotMatch(readFileSync(file, "utf8"), /example/);
  await saveEdit(root, (registry) => erase(registry, personNamed(registry, "Albertine").id));
  for (const copy of [file, spare]) assert.doesNotMatch(readFileSync(copy, "utf8"), /albert/i);
  for (let at = 0; at < 8; at += 1)
    await saveEdit(root, (registry) => (registry.lastChange = { at, people: [], name: "x".repeat(400_000) }));
  assert.ok(statSync(file).size < 2_500_000);
});

test("people.jsonl: the last change forgets an erased person, and a merge into one can no longer be undone", async (t) => {
  const [al, bo] = ["al", "bo"].map((id) => ({ id, revision: 1, name: id }));
  const changed = [al, bo].map((after) => ({ before: null, after }));
  const savedAs = async (lastChange) => {
    const root = await temporaryDirectory(t);
    await saveEdit(root, (registry) => {
      erase(registry, "al");
      registry.lastChange = { at: 1, ...lastChange };
    });
    return draftRegistry(root).lastChange;
  };
  const merge = (mergedInto) => ({ before: bo, after: { id: "bo", revision: 2, mergedInto } });
  assert.deepEqual(await savedAs({ people: [...changed, merge("cy")] }), { at: 1, people: [changed[1], merge("cy")] });
  assert.deepEqual((await savedAs({ people: [], deleted: { record: "9A", people: [al, bo] } })).deleted, {
    record: "9A",
    people: [bo],
  });
  assert.equal(await savedAs({ people: [changed[1], merge("al")] }), undefined);
});

const contentOf = ({ classes, people, contests, teams, erasing, lastChange }) => ({
  classes: [...classes.values()],
  people: [...people.values()],
  contests: [...contests],
  teams: [...teams],
  erasing: [...erasing],
  lastChange,
});

test("classes.json: it is read as it is, the first edit replaces it, and a crash in between loses nothing", async (t) => {
  const root = await temporaryDirectory(t);
  const file = path.join(root, "classes.json");
  const { registry } = school(["Al", "Bo"]);
  const saved = {
    classes: [...registry.classes.values()],
    people: [...registry.people.values(), { id: "p", revision: 2, mergedInto: null }],
    contests: [["quiz", "c"]],
    teams: [["t", "p"]],
    erasing: ["quiz"],
    lastChange: JSON.parse(JSON.stringify(registry.lastChange)),
  };
  writeFileSync(file, JSON.stringify(saved));
  assert.deepEqual([contentOf(readRegistry(root)), readdirSync(root)], [saved, ["classes.json"]]);
  await markForErasing(root, "exam");
  assert.deepEqual(
    [contentOf(draftRegistry(root)), existsSync(file)],
    [{ ...saved, erasing: ["quiz", "exam"] }, false],
  );

  await rename(root, "Al", "Ali");
  const migrated = contentOf(draftRegistry(root));
  writeFileSync(file, JSON.stringify(saved));
  rmSync(path.join(root, "people.jsonl.spare"));
  assert.deepEqual(contentOf(readRegistry(root)), migrated);
  await saveEdit(root, () => {});
  assert.deepEqual([contentOf(draftRegistry(root)), existsSync(file)], [migrated, false]);

  for (const damage of [{ classes: [{ id: "c" }] }, { people: [{ revision: 1 }] }, { lastChange: {} }]) {
    const other = await temporaryDirectory(t);
    writeFileSync(path.join(other, "classes.json"), JSON.stringify({ ...saved, ...damage }));
    assert.throws(() => readRegistry(other), { code: "DIKAST_DAMAGED", message: /classes.json is damaged; delete it/ });
  }
});
