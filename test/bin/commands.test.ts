import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { run } from "../support/in-process.ts";
import { temporaryDirectory } from "../support/directories.ts";

for (const args of [
  ["submit", "--help"],
  ["help", "board"],
]) {
  test(`dikast ${args.join(" ")}: explains the command with an example`, async () => {
    const { code, stdout } = await run(...args);
    assert.equal(code, 0);
    assert.match(stdout, /Usage: dikast /);
    assert.match(stdout, /Examples?:\n {2}dikast /);
  });
}

const USAGE: readonly (readonly [string, readonly string[], RegExp])[] = [
  ["an unknown command", ["judge"], /unknown command 'judge'/],
  ["an unknown option", ["status", "--wordy"], /unknown option '--wordy'/],
  ["a submission without problem", ["submit", "a.cpp"], /required option '-p, --problem <problem>' not specified/],
  ["a file that is not there", ["submit", "/nowhere/a.cpp", "-p", "A"], /the file "\/nowhere\/a\.cpp" does not exist/],
];
for (const [what, args, message] of USAGE) {
  test(`dikast: ${what}: exit code 2 and a sentence`, async () => {
    const { code, stderr, stdout } = await run(...args);
    assert.equal(code, 2, stderr);
    assert.match(stderr, message);
    assert.doesNotMatch(stderr, /\n\s+at /);
    assert.equal(stdout, "");
  });
}

for (const command of ["status", "board", "peers", "stop"]) {
  test(`dikast ${command}: no node runs: exit code 1, the way out, a JSON line with --json`, async (context) => {
    const directory = await temporaryDirectory(context);
    const { code, stderr, lines } = await run(command, "--json", "--data-dir", directory);
    assert.equal(code, 1);
    assert.match(stderr, /no node is running with the data directory .*; start it with `dikast join <invite>`/);
    assert.equal(lines.at(-1)?.["code"], "DIKAST_NOT_RUNNING");
  });
}

test("dikast init: makes a key once and keeps it", async (context) => {
  const directory = path.join(await temporaryDirectory(context), "new");
  const first = (await run("init", "--json", "--data-dir", directory)).lines[0];
  const key = await readFile(path.join(directory, "key"), "utf8");
  const second = (await run("init", "--json", "--data-dir", directory)).lines[0];
  assert.equal(first?.["created"], true);
  assert.equal(second?.["created"], false);
  assert.equal(first?.["node"], second?.["node"]);
  assert.equal(await readFile(path.join(directory, "key"), "utf8"), key);
});
