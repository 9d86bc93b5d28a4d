/** A club's bank, as its page and `dikast bank` use it. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { readdir, rm } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { zipFiles } from "../../../problems/packages/archive/index.ts";
import { readContest } from "../../../problems/packages/index.ts";
import { callClassOperation } from "../../../src/classroom/operations/operations.ts";
import { restoreBackup } from "../../../src/host/backup/restore.ts";
import { knownSecretOr } from "../../../src/host/backup/secrets.ts";
import { writeBackup } from "../../../src/host/backup/write.ts";
import { addToBank, Library, searchBank } from "../../../src/setup/index.ts";
import { HYDRO } from "../../problems/packages/import/sources.ts";
import { BATCH } from "../../support/polygon.ts";
import { dikast } from "../../support/in-process.ts";
import { writeTree } from "../../support/trees.ts";
import { clubRig, packageFiles } from "../classroom/bank/rig.ts";
import { setupRig } from "./rig.ts";

const ARCHIVE = {
  ...packageFiles("all/2019/a", "Roads", { keywords: ["Graphs", "easy"] }),
  ...packageFiles("all/2020/a", "Rivers", { keywords: ["graph theory", "hard"] }),
  ...packageFiles("all/2020/b", "Coins", { keywords: ["dp", "easy"] }),
};

async function bankRig(t) {
  const club = await clubRig(t);
  const { ask, making } = await setupRig(t, { home: club.root });
  const drop = async (files) => {
    const pieces = Object.entries(files).map(([name, text]) => ({ path: name, at: 0, bytes: Buffer.from(text) }));
    const bytes = pieces.reduce((sum, piece) => sum + piece.bytes.length, 0);
    const { upload } = await ask("bank-upload-begin", { files: pieces.length, bytes });
    const encoded = pieces.map((piece) => ({ ...piece, bytes: piece.bytes.toString("base64") }));
    await ask("bank-upload-pieces", { upload, pieces: encoded });
    return await ask("bank-upload-end", { upload });
  };
  const search = async (filters = {}) => await ask("bank", { class: club.club, ...filters });
  const names = async (filters) => (await search(filters)).rows.map(({ name }) => name);
  const idsOf = async (...wanted) => {
    const { rows } = await search();
    return wanted.map((name) => rows.find((row) => row.name === name).id);
  };
  return { ...club, ask, making, drop, search, names, idsOf };
}

test("bank: an archive with a zip, plain tests and a broken package: only that one is left out, by name", async (t) => {
  const { drop, names, root } = await bankRig(t);
  const zipped = Object.entries(packageFiles("z", "Zipped")).map(([name, text]) => ({
    path: name,
    bytes: Buffer.from(text),
  }));
  const { added, leftOut } = await drop({
    ...ARCHIVE,
    ...packageFiles("all/broken", "Broken"),
    "all/broken/problem.yaml": "name: [",
    "all/z.zip": Buffer.concat(await Array.fromAsync(zipFiles(zipped))),
    ...Object.fromEntries(["1.in", "1.out", "2.in", "2.out"].map((name) => [`all/plain/${name}`, `${name}\n`])),
  });
  assert.equal(added.length, 5);
  assert.deepEqual(
    leftOut.map((reason) => reason.split(":")[0]),
    ["all/broken"],
  );
  assert.deepEqual(await names(), ["Coins", "plain", "Rivers", "Roads", "Zipped"]);
  assert.deepEqual(await readdir(path.join(root, ".cache/bank")), [], "no upload is left behind");
});

test("bank: Polygon's and Hydro's tags are topics", async (t) => {
  const { root, outside, search } = await bankRig(t);
  await writeTree(path.join(outside, "all/polygon"), BATCH);
  await writeTree(path.join(outside, "all/hydro"), HYDRO);
  assert.deepEqual((await addToBank(root, path.join(outside, "all"))).leftOut, []);
  assert.deepEqual((await search()).topics, [{ topic: "math", count: 2 }]);
});

test("bank: it is dropped again, with one corrected problem: that keeps its id and its edited topics", async (t) => {
  const { drop, ask, search, idsOf } = await bankRig(t);
  await drop(ARCHIVE);
  const problems = await idsOf("Roads");
  await ask("edit-bank-problems", { problems, topics: ["Trees"] });
  await ask("edit-bank-problems", { problems, addedTopics: ["bfs"], difficulty: "hard" });
  const result = await drop({ ...ARCHIVE, "all/2019/a/data/secret/0.ans": "corrected\n" });
  assert.partialDeepStrictEqual(result, { updated: ["Roads"], unchanged: ["Rivers", "Coins"] });
  const { total, rows } = await search({ topic: "trees" });
  assert.equal(total, 3);
  assert.partialDeepStrictEqual(rows, [{ id: problems[0], topics: ["trees", "bfs"], difficulty: "hard" }]);
});

test("bank: filters by topic, difficulty and what the club's members have seen", async (t) => {
  const { drop, names, search, hold, newClub, root, club } = await bankRig(t);
  await drop(ARCHIVE);
  const other = await newClub("Friday");
  await hold("One", packageFiles("a", "Roads"));
  await hold("Two", packageFiles("x", "Roads"));
  await hold("Elsewhere", packageFiles("a", "Rivers"), { group: other });
  await hold("Next", packageFiles("a", "Coins"), { schedule: { startsAt: null, endsAt: null, isFinal: false } });
  assert.deepEqual(await names({ search: "GRAPHS" }), ["Rivers", "Roads"]);
  assert.deepEqual(await names({ topic: "graphs" }), ["Roads"]);
  assert.deepEqual(await names({ difficulty: "easy" }), ["Coins", "Roads"]);
  assert.deepEqual(await names({ order: "difficulty" }), ["Coins", "Roads", "Rivers"]);
  assert.deepEqual(await names({ isUnseen: true }), ["Coins", "Rivers"]);
  const uses = (await search()).rows.map((row) => row.uses.map(({ type, name }) => `${type} ${name}`));
  assert.deepEqual(uses, [["planned Next"], ["held Elsewhere"], ["held Two", "held One"]]);

  const host = { options: { root } };
  const { person } = await callClassOperation(host, "add-person", { class: other, name: "Ada" });
  await callClassOperation(host, "move-person", { person: person.id, to: club });
  assert.deepEqual(await names({ isUnseen: true }), ["Coins"], "a member was in the other club");
});

test("bank: ticked problems open in the draft once, and a published one is not secret there", async (t) => {
  const { drop, ask, making, hold, idsOf, search } = await bankRig(t);
  await drop(ARCHIVE);
  await hold("One", packageFiles("a", "Roads"), { schedule: { testsGivenOut: { a: "published" } } });
  await ask("take-from-bank", { problems: await idsOf("Roads", "Coins") });
  await ask("take-from-bank", { problems: await idsOf("Coins", "Rivers") });
  assert.deepEqual(
    (await making()).problems.map(({ name, knownTests }) => [name, knownTests]),
    [
      ["Roads", { count: 3, total: 3, how: "published", where: "One" }],
      ["Coins", undefined],
      ["Rivers", undefined],
    ],
  );
  const { total, rows } = await search({ search: "coins" });
  assert.deepEqual([total, rows[0].uses, rows[0].isSeen], [3, [{ type: "planned", name: "Spring Contest" }], false]);
});

test("bank: a problem of another contest is put on a practice list: it outlives that contest's folder", async (t) => {
  const { ask, hold, idsOf, names, club, root, search } = await bankRig(t);
  const open = await hold("Open", { ...packageFiles("a", "Roads"), ...packageFiles("b", "Coins") }, { group: null });
  const problems = await idsOf("Roads", "Coins");
  await assert.rejects(ask("remove-from-bank", { problems }), /as long as a contest or a draft has it/);
  await ask("edit-practice-list", { class: "Tuesday", list: "Week 1", add: problems });
  for (const folder of [open.source, open.directory]) await rm(folder, { recursive: true });
  assert.deepEqual(await names({ list: "week 1" }), ["Roads", "Coins"]);
  await ask("edit-practice-list", { class: club, list: "Week 1", name: "Easy", remove: [problems[0]] });
  assert.partialDeepStrictEqual((await search()).lists, [{ name: "Easy", count: 1 }]);
  await assert.rejects(ask("remove-from-bank", { problems }), /"Easy" has it/);
  await ask("remove-from-bank", { problems: [problems[0]] });
  await assert.rejects(callClassOperation({ options: { root } }, "delete-class", { class: club }), /practice lists/);
  assert.deepEqual(await names(), ["Coins"]);
});

test("bank: packages are edited, added and deleted on disk, and the index is lost: the list follows", async (t) => {
  const { drop, names, root } = await bankRig(t);
  await drop(ARCHIVE);
  const folder = path.join(root, "bank/problems");
  await writeTree(folder, {
    ...packageFiles("mine", "Mine"),
    ...packageFiles("coins", "Coins", { keywords: ["greedy"] }),
  });
  await rm(path.join(folder, "rivers"), { recursive: true });
  assert.deepEqual([await names(), await names({ topic: "greedy" })], [["Coins", "Mine", "Roads"], ["Coins"]]);
  for (const name of ["bank.json", "bank.json.spare"]) await rm(path.join(root, "bank", name));
  assert.deepEqual(await names(), ["Coins", "Mine", "Roads"]);
});

test("bank: a restored backup has its packages, topics and lists, but no work files", async (t) => {
  const { drop, ask, idsOf, root, outside } = await bankRig(t);
  await drop(ARCHIVE);
  await ask("edit-bank-problems", { problems: await idsOf("Roads"), topics: ["trees"] });
  await ask("edit-practice-list", { class: "Tuesday", list: "Week 1", add: await idsOf("Roads") });
  await writeTree(root, { ".cache/bank/work-1/left": "over" });
  const [file, restored] = [path.join(outside, "club.dikast-backup"), path.join(outside, "restored")];
  await writeBackup(root, { file });
  await restoreBackup(file, restored, knownSecretOr([root], assert.fail));
  const { total, rows } = await searchBank(new Library(restored), { class: "Tuesday", list: "Week 1", count: 9 });
  assert.partialDeepStrictEqual([total, rows], [3, [{ name: "Roads", topics: ["trees"], hasKnownTests: true }]]);
  assert.ok(!existsSync(path.join(restored, ".cache/bank/work-1")));
});

test("dikast bank: adds, edits, lists, assigns and copies", async (t) => {
  const { root, outside, hold } = await clubRig(t);
  await hold("One", packageFiles("a", "Roads"));
  await writeTree(outside, { ...ARCHIVE, "next/contest.yaml": "name: Next\n" });
  const bank = async (...words) => (await dikast(["bank", ...words, "--data-dir", root])).stdout;
  assert.match(await bank("add", path.join(outside, "all")), /3 problems added/);
  assert.ok(existsSync(path.join(outside, "all/2019/a/problem.yaml")), "the source stays");
  await bank("edit", "coins", "--topics", "graphs, greedy");
  assert.match(await bank("list", "--topic", "graphs", "--unseen"), /Coins +easy +graphs, greedy\n1 of 3 problems/);
  assert.match(await bank("assign", "Week 1", "Rivers"), /Week 1 has 1 problem/);
  const next = path.join(outside, "next");
  for (const name of ["Rivers", "Coins"]) await bank("copy", "Rivers", name, "--to", next);
  assert.deepEqual((await readContest(next)).problems.map(({ name }) => name).sort(), ["Coins", "Rivers"]);
  const { stdout } = await dikast(["contest", "check", next, "--sandbox", "docker", "--data-dir", root]);
  assert.equal(stdout.match(/not secret: they are on the practice list "Week 1"/g).length, 1);
});
