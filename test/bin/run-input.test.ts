/** This command reads standard input, so it needs a process of their own. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { start } from "../support/command.ts";
import { writeFolder } from "../support/folders.ts";
import { openWorld } from "../support/world/index.ts";

async function dikast(args, input = "") {
  const running = start([...args, "--sandbox", "fake"]);
  running.process.stdin.end(input);
  return await running.ended;
}

test("run: output, verdict and exit codes", async (t) => {
  await openWorld(t);
  await using folder = await writeFolder({
    "sum.py": "# @FAKE@ sum\n",
    "loop.py": "# @FAKE@ loop\n",
    "trap.py": "# @FAKE@ crash\n",
    "words.txt": "",
  });
  const file = (name: string): string => join(folder.directory, name);
  const right = await dikast(["run", file("sum.py"), "--stdin", "-"], "20 22\n");
  assert.deepEqual([right.code, right.stdout], [0, "42\n"]);
  // What is piped is read, without asking for it.
  assert.equal((await dikast(["run", file("sum.py")], "1 2\n")).stdout, "3\n");
  const slow = await dikast(["run", file("loop.py"), "--time-limit", "0.5", "--json"]);
  assert.deepEqual([slow.code, slow.lines[0]?.["verdict"], slow.lines[0]?.["virtualMs"]], [3, "TLE", 500]);
  const trapped = await dikast(["run", file("trap.py")]);
  assert.equal(trapped.code, 3);
  assert.match(trapped.stderr, /^RE: .*\nThe program crashed or aborted\.\n$/);
  assert.equal((await dikast(["run", file("trap.py"), "--json"])).lines[0]?.["trap"], "unreachable");
  const missing = await dikast(["run", file("nothing.py")]);
  assert.deepEqual([missing.code, missing.stderr.includes("does not exist")], [1, true]);
  const unknown = await dikast(["run", file("words.txt")]);
  assert.deepEqual([unknown.code, unknown.stderr.includes("which language is it?")], [1, true]);
});
