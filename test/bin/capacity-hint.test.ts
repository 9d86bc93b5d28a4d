import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { secrecyReport } from "../../bin/commands/contest/secrecy.ts";
import { capacityLine } from "../../bin/commands/sage/capacity.ts";
import { readContest } from "../../problems/packages/index.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { dikast } from "../support/in-process.ts";

test("sage: the hint about cores: appears only where its command gives an estimate", async (t) => {
  const folder = path.join(await temporaryDirectory(t), "spring");
  assert.equal((await dikast(["contest", "new", folder])).exitCode, 0);
  const contest = await readContest(folder);
  assert.match(capacityLine(contest, "my spring"), /`dikast contest check "my spring"`/);
  assert.match((await dikast(["contest", "check", folder])).stdout, /For 100 browsers: .* core/);
  const lone = await readContest(contest.problems[0].package.directory);
  for (const other of [lone, { settings: contest.settings, entries: [] }])
    assert.match(capacityLine(other, "other"), /of upload\.$/);
});

test("contest check: only some problems are timed: the cores are still called a guess", async (t) => {
  const folder = path.join(await temporaryDirectory(t), "spring");
  await dikast(["contest", "new", folder]);
  const contest = await readContest(folder);
  const [timed] = contest.problems;
  const untimed = { ...timed, package: { ...timed.package, directory: folder } };
  const measured = new Map([[timed.package.directory, 10]]);
  const notes = (problems, teams) => secrecyReport({ ...contest, problems }, teams, measured).notes.join("\n");
  assert.match(notes([timed, untimed, untimed], 5000), /a high guess for 2 problems/);
  assert.doesNotMatch(notes([timed], 5000), /guess/);
  assert.doesNotMatch(notes([timed, untimed], 1), /guess/);
});
