/** A submission that has reached no other machine. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";
import { temporaryDirectory } from "../support/directories.ts";
import { eventually } from "../support/eventually.ts";
import { MAIN } from "../support/main.ts";
import { writeTree } from "../support/trees.ts";
import { Round } from "./tui/round.ts";

test("undelivered: submit, the hook, stop and the node's own terminal say so, and succeed", {
  timeout: 300_000,
}, async (t) => {
  let round;
  t.after(() => round?.stop());
  const work = await writeTree(await temporaryDirectory(t), { "sum.py": "# @FAKE@ sum\n" });
  round = new Round(work, MAIN);
  await round.host("duration: 2h\nevaluators: organizers\n", "--sandbox", "fake");
  for (const name of ["Ada", "Bo", "Cy"]) await round.join(name, ["--sandbox", "fake"]);
  await round.begin("Ada");
  await round.stop();
  const node = round.spawn("Ada", ["join", "--sandbox", "fake"]);
  const run = async (...args) => await round.spawn("Ada", args).ended;
  const submit = async (...flags) => await run("submit", path.join(work, "sum.py"), "--problem", "A", ...flags);
  let first;
  await eventually("the node is back", async () => (first = await submit()).code === 0, 120_000);
  assert.match(first.stderr, /keep dikast running/);
  await eventually("it waits", async () => (await run("submissions")).stdout.includes("not delivered"), 120_000);
  assert.match((await submit()).stderr, /^warning: it is not delivered yet/);
  assert.equal((await submit("--json")).lines[0].delivered, false);
  const repository = await writeTree(path.join(work, "solutions"), { "A.py": "# @FAKE@ sum\n# again\n" });
  for (const command of ["init -q", "add .", "-c user.name=Ada -c user.email=ada@example.org commit -qm A"])
    execFileSync("git", command.split(" "), { cwd: repository });
  const hook = await run("hook", "run", "--repository", repository);
  assert.match(hook.stdout, /submitted .*; it is not delivered yet, so keep dikast running/);
  for (const { code, stderr } of [await run("stop"), await node.ended]) {
    assert.match(stderr, /4 submissions have not been delivered yet/);
    assert.equal(code, 0);
  }
});
