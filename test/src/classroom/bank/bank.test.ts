/** The bank's record of rounds, and its rule for which tests are still secret. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { readFile, rm } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { readPackage } from "../../../../problems/packages/index.ts";
import {
  deletePracticeList,
  editPracticeList,
  knownTestsOf,
  noteSent,
  packageFolder,
  readBank,
  removeProblems,
  reservedIn,
  roundsOf,
  sentTo,
  summaryIn,
  updateBank,
} from "../../../../src/classroom/bank/index.ts";
import { deleteContest } from "../../../../src/host/removal.ts";
import { REPLACED_FILE } from "../../../../src/node/organizer/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { writeTree } from "../../../support/trees.ts";
import { clubRig, packageFiles } from "./rig.ts";

const UPCOMING = { startsAt: null, endsAt: null, isFinal: false };
const PUBLISHED = { testsGivenOut: { a: "published" } };

async function summaryOf(t, name, options) {
  return await summaryIn(
    path.join(await writeTree(await temporaryDirectory(t), packageFiles("x", name, options)), "x"),
  );
}

test("bank: a problem in two rounds, with another folder and one more test: it has one id and one package", async (t) => {
  const { root, club, hold } = await clubRig(t);
  await hold("One", packageFiles("roads", "Roads", { tests: [1, 2, 3] }));
  await hold("Two", { ...packageFiles("a", "Roads", { tests: [1, 2, 3, 4] }), ...packageFiles("b", "Coins") });
  await hold("Three", packageFiles("a", "Later"), { schedule: UPCOMING });
  const bank = await updateBank(root);
  const names = roundsOf(bank, club).map(({ problems }) => problems.map(({ id }) => bank.problems.get(id).name));
  assert.deepEqual(names, [["Roads"], ["Roads", "Coins"]]);
  assert.equal(bank.problems.size, 2);
  assert.equal(await updateBank(root), bank, "nothing is written if nothing has changed");
});

test("bank: a round and its folder are deleted: its package and its history stay", async (t) => {
  const { root, club, hold } = await clubRig(t);
  const round = await hold("One", packageFiles("a", "Roads"), { schedule: PUBLISHED });
  await deleteContest(round, async () => {});
  await rm(round.source, { recursive: true });
  const bank = await updateBank(root);
  const [{ id, givenOut }] = roundsOf(bank, club)[0].problems;
  assert.equal(givenOut, "published");
  assert.equal((await readPackage(packageFolder(root, bank.problems.get(id)))).submissions.length, 1);
  await assert.rejects(removeProblems(root, [id]), /"One" has it/);
});

test("bank: the round's folder has since got another problem: the signed one is recorded", async (t) => {
  const { root, hold } = await clubRig(t);
  const round = await hold("One", packageFiles("a", "Roads"), { schedule: PUBLISHED });
  await writeTree(round.source, packageFiles("a", "Coins"));
  const bank = await updateBank(root);
  assert.deepEqual(
    [...bank.problems.values()].map(({ name }) => name),
    ["Roads"],
  );
  assert.equal(knownTestsOf(bank, await summaryOf(t, "Coins")), undefined);
  assert.equal(knownTestsOf(bank, await summaryOf(t, "Roads")).count, 3);
});

test("bank: a test is corrected during a round: the bank gets the correction, and both versions are known", async (t) => {
  const { root, club, hold } = await clubRig(t);
  const round = await hold("One", packageFiles("a", "Roads", { tests: [1, 2, 3] }), { schedule: PUBLISHED });
  const [before] = (await updateBank(root)).problems.values();
  await writeTree(round.source, packageFiles("a", "Roads", { tests: [1, 2, 4] }));
  const directory = path.join(round.source, "a");
  await REPLACED_FILE.write(round.directory, { a: { name: "Roads", fingerprint: "f", directory, at: Date.now() + 1 } });
  const bank = await updateBank(root);
  assert.deepEqual(
    roundsOf(bank, club)[0].problems.map(({ id }) => id),
    [before.id],
  );
  assert.notEqual(bank.problems.get(before.id).version, before.version);
  assert.equal(await readFile(path.join(packageFolder(root, before), "data/secret/2.in"), "utf8"), "4\n");
  assert.equal(knownTestsOf(bank, await summaryOf(t, "Roads", { tests: [1, 2, 3, 4, 5] })).count, 4);
});

test("bank: a correction's folder is gone: the signed package stands in", async (t) => {
  const { root, club, hold } = await clubRig(t);
  const round = await hold("One", packageFiles("a", "Roads"), { schedule: PUBLISHED });
  const directory = path.join(round.source, "gone");
  await REPLACED_FILE.write(round.directory, { a: { name: "Roads", fingerprint: "f", directory, at: 0 } });
  const bank = await updateBank(root);
  assert.equal(roundsOf(bank, club)[0].problems.length, 1);
  assert.equal(knownTestsOf(bank, await summaryOf(t, "Roads")).count, 3);
});

test("bank: a contest outside any club: its tests are known, but its package is not copied", async (t) => {
  const { root, hold } = await clubRig(t);
  await hold("Open", packageFiles("a", "Roads"), { schedule: PUBLISHED, group: null });
  const bank = await updateBank(root);
  assert.equal(knownTestsOf(bank, await summaryOf(t, "Roads")).where, "Open");
  assert.ok(bank.problems.size === 0 && !existsSync(path.join(root, "bank/problems/roads")));
});

for (const [situation, [options, how]] of Object.entries({
  "withheld, and so still secret": [{}, undefined],
  "public from the start": [{ settings: "evaluators: all\n" }, "public"],
  "public, but not started": [{ settings: "evaluators: all\n", schedule: UPCOMING }, undefined],
  published: [{ schedule: PUBLISHED }, "published"],
  "given to solvers": [{ schedule: { testsGivenOut: { a: "solvers" } } }, "solvers"],
  "finalized by 0.11.0": [{ schedule: { testsGivenOut: undefined } }, "published"],
}))
  test(`known tests: ${situation}`, async (t) => {
    const { root, hold } = await clubRig(t);
    await hold("One", packageFiles("a", "Roads"), options);
    const known = knownTestsOf(await updateBank(root), await summaryOf(t, "Roads"));
    assert.deepEqual(known, how && { count: 3, total: 3, how, where: "One" });
  });

test("known tests: they are recognized by their content, but not by a coincidence", async (t) => {
  const { root, hold } = await clubRig(t);
  await hold("One", packageFiles("a", "Roads", { tests: [1, "2\n3", 4, 5] }), { schedule: PUBLISHED });
  const bank = await updateBank(root);
  const countOf = async (name, tests) => knownTestsOf(bank, await summaryOf(t, name, { tests }))?.count;
  assert.equal(await countOf("Renamed", [5, 4, "2\r\n3\r\n", "1 "]), 4);
  assert.equal(await countOf("Renamed", [1, 4, 5, 6, 7, 8, 9, 10, 11]), 3);
  assert.equal(await countOf("Roads", [1, 6, 7, 8]), 1);
  assert.equal(await countOf("Other", [1, 6, 7, 8]), undefined);
  assert.equal(await countOf("Roads", [6, 7, 8]), undefined);
});

test("known tests: a practice list counts while it exists, and for ever once its tests were sent", async (t) => {
  const { root, club, hold } = await clubRig(t);
  await hold("One", packageFiles("a", "Roads"));
  const [problem] = (await updateBank(root)).problems.values();
  const known = () => knownTestsOf(readBank(root), problem);
  await editPracticeList(root, club, "Week 1", { add: [problem.id] });
  assert.deepEqual(known(), { count: 3, total: 3, how: "practice", where: "Week 1" });
  await noteSent(root, club, [problem.id], "statement");
  await deletePracticeList(root, club, "week 1");
  assert.equal(known(), undefined);
  for (const what of ["tests", "statement", "tests"]) await noteSent(root, club, [problem.id], what);
  assert.equal(known().how, "practice");
  assert.deepEqual([readBank(root).sent.length, [...sentTo(readBank(root), club)]], [2, [[problem.id, "tests"]]]);
});

test("reserved: an earlier problem is in a round that has yet to start", async (t) => {
  const { root, hold } = await clubRig(t);
  await hold("One", { ...packageFiles("a", "Roads"), ...packageFiles("b", "Coins") });
  assert.equal((await reservedIn(root)).size, 0);
  await hold("Two", packageFiles("a", "Coins"), { schedule: UPCOMING });
  assert.deepEqual(
    [...(await reservedIn(root))].map((id) => readBank(root).problems.get(id).name),
    ["Coins"],
  );
});

test("summary: topics have one spelling, and a difficulty is taken out of them", async (t) => {
  const { topics, difficulty } = await summaryOf(t, "Roads", { keywords: ["Graphs", "graphs, DP ", "*1500"] });
  assert.deepEqual([topics, difficulty], [["graphs", "dp"], "medium"]);
});
