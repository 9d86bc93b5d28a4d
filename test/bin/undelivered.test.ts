/** A submission that has reached no other machine. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";
import { writeTree } from "../support/trees.ts";
import { openWorld } from "../support/world/index.ts";
import { start } from "../support/command.ts";
import { contestFolder } from "../src/host/machine.ts";

test("undelivered: submit, the hook, stop and the node's own terminal say so, and succeed", async (t) => {
  const world = await openWorld(t);
  const work = await writeTree(world.directory, { "sum.py": "# @FAKE@ sum\n" });
  const [sage, ada, ...others] = ["sage", "Ada", "Bo", "Cy"].map((name) => world.machine(name));
  const folder = await contestFolder(world.at("round"), "Round", "evaluators: organizers\n");
  const { contest, invite } = await sage.start(["sage", folder, "--lead", "1"]);
  for (const team of [ada, ...others]) await team.start(["join", invite, "--name", path.basename(team.root)]);
  await sage.open(contest);
  await world.until(
    "the problem is open",
    async () => (await ada.call(contest, "problems")).problems[0].state === "open",
  );
  for (const machine of [sage, ada, ...others]) await machine.kill();

  const node = start(["join", "--no-open", "--data-dir", ada.root]);
  const run = async (...args) => await ada.command(args);
  const submit = async (...flags) => await run("submit", path.join(work, "sum.py"), "--problem", "A", ...flags);
  let first;
  await world.until("the node is back", async () => (first = await submit()).code === 0);
  assert.match(first.stderr, /keep dikast running/);
  await world.until("it waits", async () => (await run("submissions")).stdout.includes("not delivered"));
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
