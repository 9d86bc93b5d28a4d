/** What the Docker sandbox cannot judge is refused before a contest. No engine is needed for that. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { checkContest } from "../../../problems/packages/check/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { writeTree } from "../../support/trees.ts";

const CONTEST = "name: Spring\nduration: 1h\nproblems: [sum]\n";
const PROBLEM = "problem_format_version: 2025-09\nname: Sum\n";
const FILES = {
  "contest.yaml": CONTEST,
  "sum/problem.yaml": PROBLEM,
  "sum/data/secret/1.in": "1 2\n",
  "sum/data/secret/1.ans": "3\n",
};

async function refusals(folder, sandbox) {
  const { findings, contest } = await checkContest(folder, { sandbox });
  assert.ok(contest, JSON.stringify(findings));
  const found = findings.filter(({ rule }) => rule === "docker-unsupported");
  return found.map(({ severity, file, line, message }) => `${severity} ${file}:${line ?? ""} ${message}`).join("\n");
}

for (const [what, files, expected] of [
  ["a plain problem", {}, /^$/],
  ["a ranking by time", { "contest.yaml": `${CONTEST}rank_by: time\n` }, /^error contest.yaml:4 .*"rank_by"/],
  ["a tie-break by memory", { "contest.yaml": `${CONTEST}tie_break: memory\n` }, /^error contest.yaml:4 .*"tie_break"/],
  ["written files", { "sum/problem.yaml": `${PROBLEM}allow_file_writing: true\n` }, /^error sum\/.*allow_file_writing/],
  ["a test's files", { "sum/data/secret/1.files/words.txt": "a\n" }, /^error sum\/.*data\/secret\/1.files/],
] as const) {
  test(`contest check: ${what}: the finding is only for Docker`, async (t) => {
    const folder = await writeTree(await temporaryDirectory(t), { ...FILES, ...files });
    assert.match(await refusals(folder, "docker"), expected);
    assert.equal(await refusals(folder, "wasm"), "");
  });
}

test("contest check: a communication task in Docker: an error", async () => {
  const folder = path.resolve(import.meta.dirname, "../../../examples/kinds/communication");
  assert.match(await refusals(folder, "docker"), /^error problem.yaml: .*it is a communication task/);
});

test("contest check: Rust beside a ranking by time: a warning, even if no sandbox is named", async (t) => {
  const settings = `${CONTEST}rank_by: time\nlanguages: [cpp, rust]\n`;
  const folder = await writeTree(await temporaryDirectory(t), { ...FILES, "contest.yaml": settings });
  assert.match(await refusals(folder), /^warning contest.yaml:4 Rust needs Docker, but /);
});
