/** The test runner's exit code, on small trees of tests. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { temporaryDirectory } from "../support/directories.ts";
import { writeTree } from "../support/trees.ts";

const RUNNER = readFileSync(new URL("../../scripts/test.ts", import.meta.url), "utf8");
const IMPORT = 'import { test } from "node:test";';

async function run(t, tests, ...args) {
  const cwd = await writeTree(await temporaryDirectory(t), {
    "scripts/test.ts": RUNNER,
    ".ci/exceptions.ts": 'export const EXCLUDED = { "test/slow.test.ts": "slow" }, EXPECTED_SKIPS = [/^expected/];',
    "package.json": '{ "type": "module" }',
    ...tests,
  });
  // With this variable, the inner runner would report to the outer one.
  const { NODE_TEST_CONTEXT: _, ...env } = process.env;
  return spawnSync(process.execPath, ["scripts/test.ts", ...args], { cwd, env, encoding: "utf8" });
}

test("test runner: an excluded file and an expected skip: the run passes", async (t) => {
  const tests = { "test/a.test.ts": `${IMPORT} test("a", { skip: "expected" });`, "test/slow.test.ts": "throw 1;" };
  const { status, stdout } = await run(t, tests, "--ci", "--strict");
  assert.equal(status, 0, stdout);
});

test("test runner: any other skip: a strict run fails and names it", async (t) => {
  const tests = { "test/a.test.ts": `${IMPORT} test("a", { skip: "no browser" }); test("b", (t) => t.skip());` };
  const { status, stdout } = await run(t, tests, "--strict", "--again");
  assert.equal(status, 1);
  assert.match(stdout, /SKIP test\/a.test.ts: a: no browser\nUNEXPECTED SKIP test\/a.test.ts: b: it gives no reason/);
});

test("test runner: a failure in a shared suite: the file that uses it is retried, and fails again", async (t) => {
  const tests = {
    "test/suite.ts": `${IMPORT} export const suite = () => test("a", () => Promise.reject(new Error()));`,
    "test/a.test.ts": 'import { suite } from "./suite.ts"; suite();',
  };
  const { status, stdout } = await run(t, tests, "--again");
  assert.equal(status, 1);
  assert.match(stdout, /Retrying, one at a time: test\/a.test.ts\n/);
});

test("test runner: a file that crashes fails the run, and one that passes on retry is called flaky", async (t) => {
  assert.equal((await run(t, { "test/a.test.ts": 'process.kill(process.pid, "SIGKILL");' })).status, 1);
  const flaky = 'import fs from "node:fs"; if (!fs.existsSync("seen")) { fs.mkdirSync("seen"); process.exit(3); }';
  const { status, stdout } = await run(t, { "test/a.test.ts": flaky }, "--again");
  assert.equal(status, 0);
  assert.match(stdout, /FLAKY test\/a.test.ts/);
});
