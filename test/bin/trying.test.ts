/** An organizer tries a contest alone, with one data directory. */
import assert from "node:assert/strict";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { contestsIn } from "../../src/node/config/index.ts";
import { start } from "../support/command.ts";
import { eventually } from "../support/eventually.ts";
import { run } from "../support/in-process.ts";
import { openWorld } from "../support/world/index.ts";

const LOCAL = { DIKAST_RELAY: "never", DIKAST_WEB: "off" };

async function says(daemon, pattern) {
  await eventually(`it says ${pattern}`, () => pattern.test(daemon.stdout()) || daemon.process.exitCode !== null);
  assert.match(daemon.stdout(), pattern, daemon.stderr());
  return daemon;
}

test("trying a contest: host a folder, replace it after an edit, join it, submit, and delete it", async (t) => {
  const { directory: work } = await openWorld(t);
  const [root, folder, solution] = ["data", "cup", "sum.py"].map((name) => path.join(work, name));
  const ok = async (...args) => {
    const { code, stdout, stderr } = await run(...args, "--data-dir", root);
    assert.equal(code, 0, stderr);
    return stdout;
  };
  const launch = async (pattern, ...args) => await says(start([...args, "--data-dir", root], LOCAL), pattern);

  await run("contest", "new", folder);
  const trial = await launch(/dikast contest start/, "sage", folder, "--guests", "127.0.0.1:0");
  const lines = trial
    .stdout()
    .split("\n")
    .filter((line) => !/[█▀▄]|^ {20}/.test(line));
  assert.ok(lines.length <= 24, trial.stdout());
  await ok("team", "add", "Lambda", "--username", "lambda", "--password", "correct-horse");

  await appendFile(path.join(folder, "contest.yaml"), "evaluators: organizers\n");
  const sage = await launch(/dikast contest start/, "sage", folder, "--replace", "--lead", "1");
  assert.match(sage.stdout(), /^Replacing "My first contest"[^]*only your machines judge[^]*from a browser/);
  assert.doesNotMatch(sage.stdout(), /--contest/);
  await trial.ended;
  await eventually("the trial is deleted", () => contestsIn(root).length === 1);
  await ok("team", "export", "--out", path.join(work, "logins.csv"));
  assert.match(await readFile(path.join(work, "logins.csv"), "utf8"), /lambda,pbkdf2:/);

  const ada = await launch(
    /registered for/,
    "join",
    /dikast:\/\/\S+?(?=['\s])/.exec(sage.stdout())[0],
    "--name",
    "Ada",
  );
  await ok("contest", "start");
  await says(ada, /has started/);
  assert.match((await run("sage", folder, "--replace", "--data-dir", root)).stderr, /because it has started/);
  await writeFile(solution, "# @FAKE@ print 1\n");
  await ok("submit", solution, "--problem", "A");
  await eventually("the jury sees it", async () => /Ada/.test(await ok("jury")));

  await ok("contest", "delete", "My first contest", "--yes");
  assert.equal((await ada.ended).code, 0, ada.stderr());
});
