/** dikast keeps only a verifier of a password that it did not generate. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { codec } from "../../../../protocol/model/index.ts";
import { loginRequest } from "../../../../protocol/model/login.ts";
import { readRoster } from "../../../../src/classroom/lists/index.ts";
import { rosterCsv } from "../../../../src/classroom/rules/roster/index.ts";
import { planImport } from "./plans.ts";
import { createClass, importList } from "../../../../src/classroom/store/editing/index.ts";
import { emptyRegistry, everyoneIn, readRegistry, saveEdit } from "../../../../src/classroom/store/index.ts";
import { contestIn } from "../../classroom/store/school.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { defaultDetails, Logins, TeamStore } from "../../../../src/node/roster/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";

const OWN = "my mail password";
const GENERATED = "k7mp-x2qa-9dne";
const rowsOf = async (text) => (await readRoster([{ name: "a.csv", bytes: Buffer.from(text) }])).rows;

function teamOf(name, password) {
  const login = { username: name.toLowerCase(), password, isGenerated: false, key: "01".repeat(32), loginKey: null };
  return { id: name, name, ...defaultDetails(name, null), login };
}

async function opens(store, password) {
  const logins = new Logins({ contest: "c", self: "s", organizers: () => ["s"], open: (box) => box, store });
  const request = codec.encode(loginRequest, { username: "ada", password, replyKey: new Uint8Array(32) });
  return (await logins.signIn(request)).type === "accepted";
}

test("verifiers: the password signs in, its verifier does not, and neither resets the login in an import", async () => {
  const store = new TeamStore(LwwMap.unstored());
  await store.write([teamOf("Ada", OWN), teamOf("Ben", GENERATED)]);
  const [ada, ben] = store.records();
  assert.deepEqual([JSON.stringify(ada).includes(OWN), ben.login.password], [false, GENERATED]);
  assert.deepEqual([await opens(store, OWN), await opens(store, ada.login.password)], [true, false]);
  const resets = async (text) => /new password/.test(planImport([ada], await rowsOf(text)).notes.join());
  assert.deepEqual(
    [
      await resets(rosterCsv([{ ...ada, ...ada.login }])),
      await resets(`Name,Username,Password\nAda,lovelace,${OWN}\n`),
      await resets("Name,Username,Password\nAda,ada,another\n"),
    ],
    [false, false, true],
  );
});

test("upgrade: a desk has plain passwords: they still sign in, and a later edit elsewhere still wins", async () => {
  const desk = LwwMap.unstored();
  const ada = teamOf("Ada", OWN);
  const person = { id: "p", revision: 1, name: "P", ...ada.login, secret: "01", places: {} };
  const entries = { "team/Ada": ada, "reset/Ada": { login: ada.login, replacedKeys: [] }, "person/p": person };
  await desk.merge(
    Object.entries(entries).map(([key, value]) => ({ key, value: JSON.stringify(value), at: 5, by: "" })),
  );
  const [reader, store, again] = [true, false, false].map((keepsPasswords) => new TeamStore(desk, { keepsPasswords }));
  for (const each of [reader, store, again]) await each.earlier.follow();
  assert.deepEqual(
    [reader, store, again].map(({ earlier }) => earlier.hadPlainPasswords),
    [false, true, false],
  );
  assert.deepEqual([JSON.stringify(desk.entries()).includes(OWN), await opens(store, OWN)], [false, true]);
  await desk.merge([{ key: "team/Ada", value: JSON.stringify(teamOf("Ada", GENERATED)), at: 10, by: "" }]);
  await store.earlier.follow();
  assert.equal(await opens(store, GENERATED), true);
});

test("upgrade: a class gets verifiers: no one's keys change, and the same list changes nothing", async (t) => {
  const root = await temporaryDirectory(t);
  const rows = await rowsOf(`Name,Username,Password\nAda Quill,ada,${OWN}\n`);
  const plain = emptyRegistry();
  const target = createClass(plain, "9A", "class");
  importList(plain, target, rows, "replace");
  const saved = { classes: [...plain.classes.values()], people: [...plain.people.values()] };
  writeFileSync(path.join(root, "classes.json"), JSON.stringify({ ...saved, contests: [], teams: [], erasing: [] }));
  const { follow } = contestIn(readRegistry(root), target.id);
  const [before] = await follow();
  await saveEdit(root, () => {});
  assert.deepEqual(
    [before.login.password, readFileSync(path.join(root, "people.jsonl"), "utf8").includes(OWN)],
    [OWN, false],
  );
  const [{ password }] = everyoneIn(readRegistry(root));
  assert.deepEqual((await follow())[0].login, { ...before.login, password });
  const { changes, notes } = importList(readRegistry(root), target, rows, "replace");
  assert.deepEqual([changes, notes], [[], []]);
});
