/** A teacher writes exercises for a new class and follows the page's advice. The real sandbox marks the attempts. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { after, test } from "node:test";
import { verifyPackage } from "../../../src/verification/index.ts";
import { hasLayout } from "../../../protocol/model/weak-tests.ts";
import { readContest, readPackage, withContestPrompts } from "../../../problems/packages/index.ts";
import { sharedSandbox } from "../../support/sandbox.ts";
import { EXERCISES } from "./beginner-exercises.ts";
import { setupRig } from "./rig.ts";

const sandbox = await sharedSandbox();
after(async () => await sandbox.close());
const borrowed = {
  profile: sandbox.profile,
  jobs: 1,
  run: async (...args) => await sandbox.run(...args),
  judge: async (...args) => await sandbox.judge(...args),
  close: async () => {},
};

async function written(t, { name, solution, inputs, comparesLines }, isClass = true) {
  const rig = await setupRig(t, { openSandbox: async () => borrowed });
  await rig.ask("make", { name: "9A", isClass });
  const { problem } = await rig.ask("save-problem", {
    problem: null,
    name,
    statement: "Read the input, and print the answer to this exercise.",
    timeMs: 1000,
    tolerance: null,
    comparesLines,
    solution: { language: "python3", source: solution },
    upload: await rig.upload(Object.fromEntries(inputs.entries())),
    tests: inputs.map((_, at) => ({ isSample: at === 0, input: { from: "upload", path: `${at}` }, answer: null })),
  });
  const { folder } = await rig.making();
  const judge = async (source, { language = "python3", file = "main.py", tests = "all", ...more } = {}) => {
    const read = (await readContest(folder)).problems[0].package;
    const task = {
      language,
      sources: [{ name: file, bytes: Buffer.from(source) }],
      problem: read.problem,
      tests,
      ...more,
    };
    const reports = [];
    const onTest = (report) => reports.push(report);
    return { ...(await sandbox.judge({ ...task, packageDirectory: read.directory }, { onTest })), reports };
  };
  const warnings = async () =>
    (await rig.making()).problems[0].findings.filter(({ isStyle }) => !isStyle).map(({ rule }) => rule);
  return { ...rig, folder, problem, judge, warnings };
}

for (const exercise of EXERCISES) {
  test(`beginners: ${exercise.name}: every attempt gets the mark that it deserves`, async (t) => {
    const { ask, problem, judge, warnings } = await written(t, exercise);
    const { warning, attempts } = exercise;
    assert.deepEqual(await warnings(), warning === undefined ? [] : [warning]);
    // tidy-allow: the released name of the operation
    if (warning !== undefined) await ask("mend", { problem, rule: warning });
    assert.deepEqual(await warnings(), []);
    const { form } = await ask("problem-form", { problem });
    assert.equal(
      form.comparesLines,
      form.tests.some(({ answer }) => hasLayout(answer.text)),
    );
    for (const [points, source] of attempts) assert.equal((await judge(source)).scoreMicros / 1e6, points, source);
  });
}

test("beginners: errors and profiles name only the pupil's own lines", async (t) => {
  const { judge, folder, problem } = await written(t, EXERCISES[0]);
  const source = 'def ask():\n  return input("n: ")\nask()\nask()\n';
  const [{ stderr, explanation }] = (await judge(source, { tests: "samples", build: "profile" })).reports;
  assert.equal(explanation.cause.name, "EOFError");
  assert.deepEqual(
    explanation.stack.map(({ line }) => line),
    [2, 4],
  );
  assert.doesNotMatch(Buffer.from(stderr).toString() + JSON.stringify(explanation), /dikast/);
  const alone = await withContestPrompts(await readPackage(path.join(folder, problem)));
  assert.equal(alone.problem.ignoresPrompts, true);
});

test("beginners: reading too much is an error, unless the program has finished", async (t) => {
  const { judge } = await written(t, EXERCISES[0]);
  for (const source of [
    "a = input()\nb = input()\nshow(a, b)",
    "a = input()\nprint(a + input())",
    'a = input()\ninput("Press Enter for the result")\nprint(a)',
    "print(8)\nraise EOFError",
  ]) {
    const [{ explanation }] = (await judge(source, { tests: "samples" })).reports;
    assert.deepEqual([explanation?.cause.name, explanation?.stack[0].line], ["EOFError", 2], source);
  }
});

test("beginners: outside a class, a prompt is wrong and is named as the cause", async (t) => {
  const { judge } = await written(t, EXERCISES[0], false);
  const source = 'print(2 * int(input("Enter a number: ")))';
  const submitted = await judge(source);
  assert.equal(submitted.verdict, "WA");
  assert.match(submitted.compileLog, /^hint: on a sample, .* the prompt "Enter a number:" counts as output/);
  assert.equal((await judge(source, { tests: "samples" })).reports[0].mismatch.code, "prompt");
  assert.equal((await judge(source.replace("2", "3"), { tests: "samples" })).reports[0].mismatch.code, "token-differs");
});

test("beginners: a checker that accepts an empty output is reported, and a sound one still blames a prompt", async (t) => {
  const { drop, making } = await setupRig(t);
  const checked = async (id, condition) => {
    await drop({
      [`${id}/problem.yaml`]: `problem_format_version: 2025-09\nname: ${id}\nlimits: {time_limit: 1}\n`,
      [`${id}/output_validator/check.py`]: `import sys\nwords = sys.stdin.read().split()\nexit(42 if ${condition} else 43)\n`,
      ...Object.fromEntries(
        ["sample/1.in", "sample/1.ans", "secret/1.in", "secret/1.ans"].map((file) => [`${id}/data/${file}`, "4\n"]),
      ),
    });
    const read = await readPackage(path.join((await making()).folder, id));
    const rules = [];
    const onFinding = ({ rule }) => rules.push(rule);
    await verifyPackage(read, { prefix: "", sandbox: borrowed, signal: t.signal, onFinding, onProgress: () => {} });
    return { problem: read.problem, packageDirectory: read.directory, rules };
  };
  assert.deepEqual((await checked("lax", 'all(word == "8" for word in words)')).rules, ["empty-passes"]);
  assert.deepEqual((await checked("any", "words")).rules, ["echo-passes"]);
  const { rules, ...task } = await checked("sound", 'words == ["8"]');
  assert.deepEqual(rules, []);
  const sources = [{ name: "main.py", bytes: Buffer.from('print(2 * int(input("n? ")))') }];
  assert.match(
    (await sandbox.judge({ ...task, language: "python3", sources, tests: "all" })).compileLog,
    /prompt "n\?"/,
  );
});

test("beginners: a prompt in dropped answers is reported and removed, but a label that looks like it stays", async (t) => {
  const { ask, drop, making } = await setupRig(t);
  await ask("make", { name: "9A", isClass: true });
  for (const [id, solution] of [
    ["prompt", 'print(int(input("Größe: ")) ** 2)'],
    ["label", 'print("Größe:", int(input("Größe: ")) ** 2)'],
  ])
    await drop({
      [`${id}/problem.yaml`]: `name: ${id}\n`,
      [`${id}/submissions/accepted/a.py`]: solution,
      [`${id}/data/secret/1.in`]: "4\n",
      [`${id}/data/secret/1.ans`]: "Größe: 16\n",
    });
  const rule = "prompt-in-answer";
  const warned = async () =>
    (await making()).problems.filter(({ findings }) => findings.some((each) => each.rule === rule)).map(({ id }) => id);
  assert.deepEqual(await warned(), ["prompt"]);
  // tidy-allow: the released name of the operation
  await ask("mend", { problem: "prompt", rule });
  assert.deepEqual(await warned(), []);
  assert.equal(await readFile(path.join((await making()).folder, "prompt/data/secret/1.ans"), "utf8"), "16\n");
});
