import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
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
