import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { testsOf } from "../../../protocol/model/problem.ts";
import { readPackage } from "../../../problems/packages/index.ts";
import { HostedContest } from "../../../src/setup/index.ts";
import { zipOf } from "../../support/zips.ts";
import { setupRig } from "./rig.ts";

function pairs(...names: readonly string[]) {
  return Object.fromEntries(
    names.flatMap((name) => [
      [`${name}.in`, "in\n"],
      [`${name}.out`, "old\n"],
    ]),
  );
}

function below(folder: string, files: object) {
  return Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));
}

const NUMBERED = pairs("sample1", "1", "2", "3");
const FROM_ZERO = { ...pairs("sample0", "sample1", "1"), "sample1.in": "second\n" };
const GROUPS = { "problem.yaml": "name: P\n", ...below("data/secret", pairs("small/1", "small/2", "large/1")) };
const ZIP = zipOf(Object.entries(pairs("tests/2")).map(([name, content]) => ({ name, content })));

const CASES = [
  ["one answer", NUMBERED, { "2.out": "x" }, { replaced: ["secret/02"], added: [] }],
  ["a sample", NUMBERED, pairs("Sample1"), { replaced: ["sample/1"], added: [] }],
  [
    "a sample without a number",
    pairs("sample", "1"),
    { "sample.in": "y", "sample.out": "x" },
    { replaced: ["sample/1"], added: [] },
  ],
  ["a sample in German", pairs("beispiel1", "1"), { "beispiel1.out": "x" }, { replaced: ["sample/1"], added: [] }],
  [
    "samples that count from 0",
    FROM_ZERO,
    { "sample1.in": "second\r\n", "sample1.out": "x" },
    { replaced: ["sample/2"], added: [] },
  ],
  [
    "a second sample with the same input",
    NUMBERED,
    pairs("sample1", "sample2"),
    { replaced: ["sample/1"], added: ["sample/sample2"] },
  ],
  [
    "a new sample",
    NUMBERED,
    { "sample2.in": "other", "sample2.out": "x" },
    { replaced: [], added: ["sample/sample2"] },
  ],
  ["a folder with a new test", NUMBERED, pairs("p/1", "p/4"), { replaced: ["secret/01"], added: ["secret/4"] }],
  ["a ZIP file", NUMBERED, { "tests.zip": ZIP }, { replaced: ["secret/02"], added: [] }],
  ["tests that count from 0", pairs("0", "1", "2"), pairs("1"), { replaced: ["secret/02-1"], added: [] }],
  ["a longer name is another test", NUMBERED, pairs("big-1"), { replaced: [], added: ["secret/big-1"] }],
  ["groups", GROUPS, pairs("large/1", "large/2"), { replaced: ["secret/large/1"], added: ["secret/large/2"] }],
  ["a name in two groups", GROUPS, pairs("1"), /"1" could be the test secret\/large\/1 or secret\/small\/1/],
  ["a new test without a group", GROUPS, pairs("9"), /folder named after its group/],
  ["half a new test", NUMBERED, { "9.in": "x" }, /needs both an input and an answer/],
  ["no tests", NUMBERED, { "notes.md": "x" }, /no tests among these files/],
] as const;
for (const [what, before, dropped, expected] of CASES)
  test(`replacing tests: ${what}`, async (t) => {
    const { ask, drop, upload } = await setupRig(t);
    await drop(below("p", before));
    const plan = ask("plan-tests", { problem: "p", upload: await upload(dropped) });
    if (expected instanceof RegExp) return await assert.rejects(plan, { message: expected });
    const { replaced, added } = await plan;
    assert.deepEqual({ replaced, added }, expected);
  });

async function answersIn(directory: string) {
  const tests = testsOf((await readPackage(directory)).problem.root);
  return await Promise.all(
    tests.map(async ({ id, answerFile }) => `${id} ${await readFile(path.join(directory, answerFile), "utf8")}`),
  );
}

test("replacing tests: the package changes, and the old files are kept", async (t) => {
  const { ask, drop, upload, making } = await setupRig(t);
  await drop(below("p", NUMBERED));
  const { folder } = await making();
  await ask("replace-tests", { problem: "p", upload: await upload({ "2.out": "\uFEFFnew\r\n" }), deletesOthers: true });
  assert.deepEqual(await answersIn(path.join(folder, "p")), ["sample/1 old\n", "secret/02 new\n"]);
  const [backup] = await readdir(path.join(folder, ".replaced"));
  const kept = await readdir(path.join(folder, ".replaced", backup, "secret"));
  assert.deepEqual(kept, ["01.ans", "01.in", "02.ans", "03.ans", "03.in"]);
  assert.deepEqual((await making()).findings, []);
});

test("replacing tests: if the running contest refuses them, the folder is restored", async (t) => {
  const { drop, making, home } = await setupRig(t);
  await drop(below("p", NUMBERED));
  const { folder } = await making();
  const before = await answersIn(path.join(folder, "p"));
  const hosted = new HostedContest({
    home,
    directory: home,
    source: () => folder,
    roster: async () => undefined,
    replacePackage: async () => {
      throw new Error((await answersIn(path.join(folder, "p"))).join(""));
    },
  });
  const { upload } = await hosted.call("upload-begin", { files: 1, bytes: 3 });
  await hosted.call("upload-pieces", { upload, pieces: [{ path: "3.ans", at: 0, bytes: btoa("new") }] });
  await assert.rejects(hosted.call("replace-tests", { problem: "p", upload, deletesOthers: true }), {
    message: "sample/1 old\nsecret/03 new\n",
  });
  assert.deepEqual(await answersIn(path.join(folder, "p")), before);
});
