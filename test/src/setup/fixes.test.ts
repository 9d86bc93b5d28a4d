/** What the page's fix buttons do to a package or to contest.yaml. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { readPackage } from "../../../problems/packages/index.ts";
import { PACKAGE_FIXES } from "../../../src/setup/fixes.ts";
import { CONTEST_FIXES } from "../../../src/setup/settings.ts";
import { packageFiles, writeFolder } from "../../support/folders.ts";

const YAML = "problem.yaml";
const INPUT = "data/secret/1.in";
const upload = (name) => ({ file: { name, bytes: Buffer.from("new") } });

async function afterFix(rule, files, input, file) {
  await using folder = await writeFolder(packageFiles("# mine\nname: Sum\n", files));
  await PACKAGE_FIXES[rule](await readPackage(folder.directory), input);
  return await readFile(path.join(folder.directory, file), "utf8");
}

for (const [rule, files, input, file, expected] of [
  ["last-line", { [INPUT]: "1" }, {}, INPUT, /^1\n$/],
  ["byte-order-mark", { [INPUT]: "\uFEFFé\n" }, {}, INPUT, /^é\n$/],
  ["uuid-missing", {}, {}, YAML, /^# mine\nname: Sum\n+uuid: [-0-9a-f]{36}\n$/],
  ["rights-owner-missing", {}, { value: " A: B " }, YAML, /^rights_owner: "A: B"$/m],
  [
    "license-missing",
    { [YAML]: "rights_owner: A\n" },
    { value: "public domain" },
    YAML,
    /^\s*license: public domain\n$/,
  ],
  ["output-limit-small", { "data/secret/1.ans": "1".repeat(2 ** 20 + 1) }, {}, YAML, /limits:\n +output: 3\n/],
  ["code-limit-small", { "submissions/accepted/a.py": "#".repeat(2049) }, {}, YAML, /limits:\n +code: 3\n/],
  ["memory-limit-large", { [YAML]: "limits:\n  memory: 8000\n  code: 5\n" }, {}, YAML, /memory: 4096\n +code: 5/],
  ["accepted-missing", {}, upload("a.py"), "submissions/accepted/a.py", /^new$/],
  ["wrong-answer-missing", {}, upload("a.py"), "submissions/wrong_answer/a.py", /^new$/],
  ["too-slow-missing", {}, upload("a.py"), "submissions/time_limit_exceeded/a.py", /^new$/],
  ["statement-missing", {}, upload("Task.MD"), "problem_statement/problem.en.md", /^new$/],
] as const)
  test(`fixes: ${rule}`, async () => assert.match(await afterFix(rule, files, input, file), expected));

test("fixes: bad input is refused, and no file is replaced", async () => {
  for (const [rule, input, message] of [
    ["license-missing", { value: "mine" }, /not one of the allowed/],
    ["rights-owner-missing", { value: " " }, /characters are needed/],
    ["accepted-missing", upload("../a.py"), /without a folder/],
    ["statement-missing", upload("a.docx"), /must be a \.md/],
    ["statement-missing", upload("a.tex"), /already exists/],
  ])
    await assert.rejects(afterFix(rule, {}, input, YAML), message);
});

test("fixes: a doubtful contest setting returns to its default", () => {
  for (const [rule, line] of Object.entries({
    "cluster-even": "cluster_size: 4",
    "cluster-small": "cluster_size: 1",
    "session-long": "session_length: 9h",
    "redundancy-large": "redundancy: 9",
    "start-past": "start_time: 2020-01-01T10:00:00Z",
  }))
    assert.equal(CONTEST_FIXES[rule](`name: A\n${line}\nduration: 1h\n`, []), "name: A\nduration: 1h\n");
});
