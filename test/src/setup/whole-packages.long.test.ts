/** Real packages in the page: they arrive whole, and their tolerance and limits can be edited in any format. */
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { publicData } from "../../support/public-data.ts";
import { isClutter } from "../../../protocol/model/clutter.ts";
import { testsOf } from "../../../protocol/model/problem.ts";
import { readContest, readPackage } from "../../../problems/packages/index.ts";
import { packageFiles } from "../../support/folders.ts";
import { assembleContest, realPackages } from "../../support/real-packages.ts";
import { setupRig } from "./rig.ts";

const DEMO = path.resolve(import.meta.dirname, "../../../examples/demo");

/** The files that the page uploads when the folder is chosen. */
async function chosen(directory: string) {
  const files = {};
  for (const entry of await readdir(directory, { recursive: true, withFileTypes: true })) {
    const file = path.join(entry.parentPath, entry.name);
    const name = path.relative(path.dirname(directory), file).replaceAll(path.sep, "/");
    if (entry.isFile() && !isClutter(name)) files[name] = await readFile(file);
  }
  return files;
}

async function assertSameAsOnDisk(t, directory: string) {
  const rig = await setupRig(t);
  await rig.drop(await chosen(directory));
  const uploaded = await readPackage(path.join((await rig.making()).folder, path.basename(directory)));
  assert.deepEqual({ ...uploaded, directory }, { ...(await readPackage(directory)), directory }, directory);
}

test("upload: the demo's packages are the same through the page as on disk", async (t) => {
  for (const { package: read } of (await readContest(DEMO)).problems) await assertSameAsOnDisk(t, read.directory);
});

test("upload: every real package is the same through the page as on disk", {
  skip: publicData("packages").skip,
}, async (t) => {
  const names = (await readdir(realPackages)).filter((name) => name !== "README.md");
  await using contest = await assembleContest(names);
  for (const name of names) await assertSameAsOnDisk(t, path.join(contest.directory, name));
});

test("upload: .timelimit is kept, and what Git and the system leave is not", () => {
  const files = ["a/.timelimit", "a/.git/HEAD", "a/.DS_Store", "__MACOSX/a/1.in", "a/data/Thumbs.db", "a/1.in"];
  assert.deepEqual(
    files.filter((file) => !isClutter(file)),
    ["a/.timelimit", "a/1.in"],
  );
});

const folderOf = (...answers: string[]) => ({
  "Mean/statement.md": "# Mean\n\nPrint the mean.\n",
  ...Object.fromEntries(
    answers.flatMap((answer, at) => [
      [`Mean/${at}.in`, `${at}\n`],
      [`Mean/${at}.out`, answer],
    ]),
  ),
});
const rulesOf = async (rig) =>
  (await rig.making()).problems[0].findings.filter(({ isStyle }) => !isStyle).map(({ rule }) => rule);

for (const [answers, isWarned] of [
  [["1.3333333333333333\n", "4.0\n"], true],
  [["4.0\n", "7.0\n"], true],
  [["0.5\n", "0.25\n"], true],
  [["12.50\n", "3.00\n"], false],
  [["192.168.0.1\n", "Done.\n"], false],
] as const)
  test(`decimals: ${JSON.stringify(answers)} ${isWarned ? "get a warning, which one click fixes" : "get no warning"}`, async (t) => {
    const rig = await setupRig(t);
    const { added } = await rig.drop(folderOf(...answers));
    assert.equal((await rulesOf(rig)).includes("tolerance-missing"), isWarned);
    assert.ok(
      !(await rulesOf(rig)).includes("name-missing"),
      "the heading is the name, even if it is the folder's too",
    );
    if (!isWarned) return;
    // tidy-allow: a released name.
    await rig.ask("mend", { problem: added[0], rule: "tolerance-missing" });
    assert.ok(!(await rulesOf(rig)).includes("tolerance-missing"));
    const { tolerance } = (await rig.ask("problem-form", { problem: added[0] })).form;
    assert.ok(Math.abs(1.33333 - 4 / 3) < tolerance, "C++ prints six digits by default");
  });

test("basics: a legacy package gets a tolerance and limits, and loses the tolerance again", async (t) => {
  const rig = await setupRig(t);
  const files = Object.entries(packageFiles("name: P\nvalidator_flags: case_sensitive\n"));
  await rig.drop(Object.fromEntries(files.map(([name, text]) => [`p/${name}`, text])));
  const read = async () => (await readContest((await rig.making()).folder)).problems[0].package.problem;
  const basics = { ...(await rig.ask("problem-basics", { problem: "p" })), problem: "p" };
  assert.equal(basics.isEditable, false);
  await rig.ask("save-basics", { ...basics, tolerance: 0.01, timeMs: 2500, memoryMiB: 64 });
  const { limits, root } = await read();
  assert.deepEqual([limits.timeMs, limits.memoryMiB], [2500, 64]);
  for (const { validatorArgs } of testsOf(root))
    assert.deepEqual(validatorArgs, ["case_sensitive", "float_tolerance", "0.01"]);
  await rig.ask("save-basics", { ...basics, tolerance: null });
  assert.deepEqual(testsOf((await read()).root)[0].validatorArgs, ["case_sensitive"]);
});
