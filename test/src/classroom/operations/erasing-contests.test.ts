/** Erasing a person reaches the contests that they took part in, and says what it cannot reach. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { gradedContests } from "../../../../src/classroom/operations/contests.ts";
import { hashOfText } from "../../../../protocol/model/index.ts";
import { erasePerson, finishErasing } from "../../../../src/classroom/operations/erasing.ts";
import { GRADES_FILE, isErased, personBehind, readRegistry, saveEdit } from "../../../../src/classroom/store/index.ts";
import { saveMembership } from "../../../../src/node/config/index.ts";
import { DRAFTS_FILE } from "../../../../src/setup/drafts/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { writeTree } from "../../../support/trees.ts";
import { school } from "../store/school.ts";
import { callClassOperation } from "../../../../src/classroom/operations/operations.ts";
import { TeamStore } from "../../../../src/node/roster/store.ts";
import { memoryNode } from "../../../support/memory-node.ts";

/**
 * Al and two pupils called Bo are in 9A. Al took the Quiz under his name and the Exam under a pseudonym, and missed the
 * Test. A visitor took the Quiz too. The Cup is 9B's, and the Open belongs to no class.
 */
async function schoolOf(t) {
  const root = await temporaryDirectory(t);
  const [al, bo] = await saveEdit(root, (registry) => {
    const { a, b, person } = school(["Al", "Bo", "Bo"], registry);
    for (const name of ["Quiz", "Exam", "Test", "Cup"])
      registry.contests.set(hashOfText(name), (name === "Cup" ? b : a).id);
    return [person("al"), person("bo2")];
  });
  const teams = {
    Quiz: [{ team: "his", person: al.id, isNameless: true }, { team: "his other", person: al.id }, { team: "visitor" }],
    Exam: [{ team: "his", person: al.id, isNameless: true }],
    Test: [{ team: "another", person: bo.id }],
    Cup: [],
    Open: [{ team: "his", person: al.id }],
  };
  for (const [index, name] of Object.keys(teams).entries()) {
    const directory = await writeTree(path.join(root, "contests", name), {});
    const contest = hashOfText(name);
    await saveMembership(directory, { role: "sage", contest, sages: [], name, usedAt: 9 - index });
    await GRADES_FILE.write(directory, {
      isCurrent: true,
      grades: { contest, weight: 1, warnings: [], teams: teams[name] },
    });
  }
  const opened = [];
  const opener = { withNode: async ({ name }) => void opened.push(name) };
  const erasing = () => Object.keys(teams).filter((name) => readRegistry(root).erasing.has(hashOfText(name)));
  return { root, al, bo, opened, opener, erasing, host: { options: { root }, opener } };
}

test("saved grades: those of 0.7.0 lack the open items, so their contest is read again", async (t) => {
  const { root, host, opened } = await schoolOf(t);
  for (const [name, logAt] of [["Quiz"], ["Exam", 2]]) {
    const grades = { contest: hashOfText(name), weight: 1, startsAt: 1, logAt, warnings: [] };
    await GRADES_FILE.write(path.join(root, "contests", name), { isCurrent: true, grades });
  }
  await gradedContests(host, () => true);
  assert.deepEqual(opened, ["Quiz"]);
});

test("saved grades: those of 0.11.0 do not say which are pending, so a contest with warnings is read again", async (t) => {
  const { root, host, opened } = await schoolOf(t);
  for (const [name, open] of [["Quiz"], ["Exam", [{ kind: "unheard", text: "Al is unheard" }]]]) {
    const grades = { contest: hashOfText(name), weight: 1, startsAt: 1, logAt: 2, warnings: ["Al is unheard"], open };
    await GRADES_FILE.write(path.join(root, "contests", name), { isCurrent: true, grades });
  }
  await gradedContests(host, () => true);
  assert.deepEqual(opened, ["Quiz"]);
});

test("erasing: the preview names the contests, those whose logs have the name, and the files that stay", async (t) => {
  const { root, host, al, bo, opened } = await schoolOf(t);
  const staying = [
    "contests/Open/roster.csv",
    "contests/Exam/damaged",
    "restored-backups",
    "downloads/dikast.dikast-backup",
  ];
  await writeTree(
    root,
    Object.fromEntries([...staying, "contests/Test/roster.csv"].map((name) => [name, "Name\nAl\n"])),
  );
  const files = staying.map((name) => path.join(root, ...name.split("/")));
  assert.deepEqual(await erasePerson(host, al, true), {
    name: "Al",
    contests: ["Quiz", "Exam"],
    namedIn: ["Quiz"],
    files,
  });
  assert.deepEqual([(await erasePerson(host, bo, true)).files, opened], [files.slice(2), []]);
});

const fault = (name) => `${name} may still have an erased person's work (locked); the grade book tries again`;

test("erasing: every contest of the person's classes is opened, and one that fails is named and tried again later", async (t) => {
  const { host, al, opener, opened, erasing } = await schoolOf(t);
  t.mock.method(opener, "withNode", async ({ name }) => (name === "Quiz" ? opened.push(name) : assert.fail("locked")));
  await assert.rejects(erasePerson(host, al, false), {
    code: "DIKAST_FAILURE",
    message: `comments in Exam keep the name (locked); ${fault("Exam")}; ${fault("Test")}`,
  });
  assert.deepEqual(erasing(), ["Exam", "Test"]);
  t.mock.restoreAll();
  assert.deepEqual([await finishErasing(host), opened, erasing()], [[], ["Quiz", "Quiz", "Exam", "Test"], []]);
});

test("erasing: someone who joined without a login is erased from their own contests alone", async (t) => {
  const { root, host, opened } = await schoolOf(t);
  assert.deepEqual((await erasePerson(host, { id: "visitor", name: "Vi" }, false)).contests, ["Quiz"]);
  const registry = readRegistry(root);
  assert.deepEqual(
    [isErased(personBehind(registry, "visitor")), registry.people.size, opened],
    [true, 4, ["Quiz", "Quiz"]],
  );
});

test("erasing: a draft's list goes if it has no one else, and stays if it has only a guess among namesakes", async (t) => {
  const { root, host, al, bo } = await schoolOf(t);
  const [alone, namesakes] = ["made/one/.replaced/roster.csv-1/roster.csv", "made/one/roster.csv"];
  await writeTree(root, { [alone]: "Name\nAl\n", [namesakes]: "Name\nBo\nBo\n" });
  await DRAFTS_FILE.write(root, [path.join(root, "made", "one")]);
  assert.deepEqual((await erasePerson(host, al, false)).files, []);
  assert.throws(() => readFileSync(path.join(root, alone)), { code: "ENOENT" });
  assert.deepEqual((await erasePerson(host, bo, false)).files, [path.join(root, ...namesakes.split("/"))]);
  assert.equal(readFileSync(path.join(root, namesakes), "utf8"), "Name\nBo\nBo\n");
});

test("erasing: in a contest, only erased and dropped teams lose their notes and programs, and damage keeps it unfinished", async (t) => {
  const { root, host, opener, erasing } = await schoolOf(t);
  await saveEdit(root, (registry) => registry.erasing.add(hashOfText("Quiz")));
  const { node, enroll, call, settle, dataDirectory } = await memoryNode(t, "name: Quiz\n");
  const [his, dropped] = [await enroll("Al"), await enroll("Bo")];
  const notes = [his, dropped, await enroll("Cy")].map(({ id }) => `refused/${id}`);
  for (const key of notes) await settle(node.organizing.desk.write(key, "[]", ""));
  await call("roster-remove", { team: dropped.id });
  await GRADES_FILE.write(dataDirectory, GRADES_FILE.read(path.join(root, "contests", "Quiz")));
  const teams = new TeamStore(node.organizing.desk);
  t.mock.method(node.organizing.classLink, "follow", () =>
    teams.write([{ ...teams.recordOf(his.id), isErased: true }]),
  );
  t.mock.method(node.damage, "view", () => ({ missing: "a part of the log is missing" }));
  const searched = t.mock.method(node.state.outbox, "of").mock;
  opener.withNode = (_known, use) => use(node);
  assert.match((await settle(finishErasing(host))).join(), /^Quiz may still have .*a part of the log is missing/);
  assert.deepEqual(
    [new Set(searched.calls.map((each) => each.arguments[0])), erasing(), GRADES_FILE.read(dataDirectory)],
    [new Set([his.id, dropped.id]), ["Quiz"], undefined],
  );
  assert.deepEqual(
    notes.map((key) => node.organizing.desk.get(key).value),
    ["", "", "[]"],
  );
});

test("grouping: a contest's name must stand for exactly one, which has no class yet", async (t) => {
  const { root, host } = await schoolOf(t);
  const directory = await writeTree(path.join(root, "contests", "Open 2"), {});
  await saveMembership(directory, { role: "sage", contest: hashOfText("Open 2"), sages: [], name: "Open", usedAt: 1 });
  for (const [contest, refusal] of [
    ["Open", /several contests/],
    ["Final", /has not organized/],
    ["Quiz", /already belongs/],
  ])
    await assert.rejects(callClassOperation(host, "group-contests", { only: { contest, class: "9A" } }), refusal);
});
