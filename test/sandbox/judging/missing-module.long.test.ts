import assert from "node:assert/strict";
import { after, test } from "node:test";
import { readPackage } from "../../../problems/packages/index.ts";
import { writeFolder } from "../../support/folders.ts";
import { sharedSandbox } from "../../support/sandbox.ts";

const sandbox = await sharedSandbox();
after(() => sandbox.close());

const SECRET = { "problem.yaml": "name: Sum\n", "data/secret/1.in": "hidden\n", "data/secret/1.ans": "1\n" };
const SAMPLE = { "data/sample/1.in": "atcoder\n", "data/sample/1.ans": "1\n" };

test("judging: a missing Python module is explained, and named only after a sample", async () => {
  for (const [files, hint] of [
    [{ ...SECRET, ...SAMPLE }, /^hint: the Python module "atcoder" is not built in.*ask the organizer/],
    [SECRET, /^hint: a Python module that the program imports is not built in/],
  ]) {
    await using folder = await writeFolder(files);
    const { verdict, compileLog } = await sandbox.judge({
      language: "python3",
      sources: [{ name: "a.py", bytes: Buffer.from("__import__(input())") }],
      problem: (await readPackage(folder.directory)).problem,
      packageDirectory: folder.directory,
      tests: "all",
    });
    assert.equal(verdict, "RE");
    assert.match(compileLog, hint);
  }
});
