/** What a folder of packages means where contest.yaml is silent. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { readContest } from "../../../problems/packages/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { dikast } from "../../support/in-process.ts";
import { PACKAGE, writeTree } from "../../support/trees.ts";

async function folderWith(t, ...names) {
  const folder = await temporaryDirectory(t);
  for (const name of names) await writeTree(path.join(folder, name), PACKAGE);
  return folder;
}

test("contest folder: numbered packages get their letters in the order of the numbers", async (t) => {
  const { problems } = await readContest(await folderWith(t, "task10", "task2", "task1"));
  assert.deepEqual(
    problems.map(({ id }) => id),
    ["task1", "task2", "task10"],
  );
});

test("contest folder: one package with points decides the ranking: the check says so, until it is chosen", async (t) => {
  const folder = await writeTree(await folderWith(t, "a", "b"), { "b/problem.yaml": "name: B\ntype: scoring\n" });
  const check = async () => (await dikast(["contest", "check", folder])).stdout;
  assert.match(await check(), /\[ranking-implied\].*ranking +points \(IOI\), because of b;/s);
  await writeTree(folder, { "contest.yaml": "scoreboard_type: score\n" });
  assert.doesNotMatch(await check(), /ranking-implied|because of b/);
});

test("contest folder: doubtful ICPC ids and medals for an unknown division are reported", async (t) => {
  const folder = await writeTree(await folderWith(t, "a"), {
    "contest.yaml": "medals: { divisions: { Junoir: { gold: 2 } } }\n",
    "roster.csv": "Name,ICPC ID,Division\nAda,7,Junior\nBob,7,Junior\nCy,900042.0,Junior\n",
  });
  const { stdout } = await dikast(["contest", "check", folder]);
  assert.match(stdout, /"Junoir".*Ada and Bob have the same ICPC id.*900042\.0/s);
});

for (const file of ["validator.py", "testplan"])
  test(`importing an omegaUp folder: its ${file} would be lost, so the problem is left out`, async (t) => {
    const cwd = await writeTree(await folderWith(t), {
      "p/cases/1.in": "1\n",
      "p/cases/1.out": "2\n",
      [`p/${file}`]: "1\n",
    });
    const { exitCode, stdout, stderr } = await dikast(["contest", "import", "p", "out"], { cwd });
    assert.equal(exitCode, 1, stdout + stderr);
    assert.match(stdout + stderr, new RegExp(`${file}.*may (be a checker|have limits or points)`));
  });
