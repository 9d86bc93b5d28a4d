/** A sage whose system clock is wrong. The simulator covers the rules; this covers the driver and the commands. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { lineOf, start } from "../support/command.ts";
import { eventually } from "../support/eventually.ts";
import { run } from "../support/in-process.ts";
import { publicYaml } from "../support/public-settings.ts";
import { writeTree } from "../support/trees.ts";
import { openWorld } from "../support/world/index.ts";

const LOCAL = ["--json", "--web", "off"];
const HOUR = 3_600_000;

test("wrong clock: the sage restarts two hours ahead, and is then set back: the contest keeps its time", async (t) => {
  const world = await openWorld(t);
  await writeTree(world.directory, {
    "contest/contest.yaml": publicYaml("name: Clock\nduration: 1h\nproblems: [hello]\nregistration: open\n"),
    "contest/hello/problem.yaml": "name: Hello\nlimits:\n  time_limit: 1\n",
    "contest/hello/data/secret/1.in": "\n",
    "contest/hello/data/secret/1.ans": "hello\n",
    "hello.py": "# @FAKE@ print hello\n",
  });
  const file = (name) => world.at(name);
  const nodes = [];
  const launch = (name, args) => {
    nodes.push(start([...args, "--data-dir", file(name), ...LOCAL]));
    return lineOf(nodes.at(-1), "ready");
  };
  const setClock = (ms) => world.setClock(file("sage"), ms);
  const clock = async () => (await run("status", "--data-dir", file("sage"))).stdout.replaceAll(/\s+/g, " ");
  const assertRunning = async (warning) => {
    await eventually(`the sage says ${warning.source}`, async () => warning.test(await clock()), 60_000);
    const submitted = await run("submit", file("hello.py"), "--problem", "A", "--watch", "--data-dir", file("ada"));
    assert.match(submitted.stdout, /^AC /m, submitted.stderr);
    const { status } = (await run("status", "--json", "--data-dir", file("sage"))).lines[0];
    assert.deepEqual([status.phase, status.session], ["running", 0]);
  };
  // With two members the sage is the council, so every block depends on its clock.
  const { invite } = await launch("sage", ["sage", "--contest", file("contest"), "--open-at", "2"]);
  await Promise.all(["ada", "bob"].map((name) => launch(name, ["join", invite, "--name", name])));
  await lineOf(nodes[0], "leader-elected");
  nodes[0].process.kill();
  await nodes[0].ended;
  setClock(2 * HOUR);
  await launch("sage", ["sage"]);
  await assertRunning(/clock is 2 h ahead of the contest's time, so it is not being used/);
  setClock(-HOUR);
  await assertRunning(/clock is 60 min behind/);
  const refused = await run("decide", "--decline", "clocks", "--data-dir", file("sage"));
  assert.match(refused.stderr, /already recorded a later time/);
  await run("decide", "--accept", "clocks", "--data-dir", file("sage"));
  assert.match(await clock(), /dikast uses the contest's time/);
  setClock(0);
  await assertRunning(/^(?!.*clock is)/);
});
