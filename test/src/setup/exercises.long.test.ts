/** The problems that the picker offers to every teacher. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { readContest } from "../../../problems/packages/index.ts";
import { SHARED_EVALUATOR, start } from "../../support/command.ts";
import { setupRig } from "./rig.ts";

async function lessonWith(t, isWanted) {
  const rig = await setupRig(t);
  await rig.ask("make", { name: "Lesson", preset: "lesson" });
  for (const { directory } of (await rig.ask("library", {})).shipped.filter(isWanted))
    await rig.ask("take-from-library", { directory });
  return await rig.making();
}

test("exercises: each accepts its right solution, rejects its wrong one, and opens in the editor", async (t) => {
  const { folder, problems } = await lessonWith(t, ({ isExercise }) => isExercise);
  assert.equal(problems.filter((each) => each.package.isEditable).length, 12);
  assert.deepEqual(
    problems.flatMap(({ findings }) => findings.filter(({ isStyle }) => !isStyle)),
    [],
  );
  for (const { package: read } of (await readContest(folder)).problems)
    assert.deepEqual(
      read.submissions.map(({ path }) => path.split("/")[0]),
      ["accepted", "wrong_answer"],
    );
  const { code, stdout, stderr } = await start(
    ["contest", "check", folder, "--verify"],
    { ...SHARED_EVALUATOR, DIKAST_SANDBOX: "wasm" },
    280_000,
  ).ended;
  assert.equal(code, 0, stdout + stderr);
  assert.doesNotMatch(stdout + stderr, /\[verify-/);
});

test("examples: a lesson can have each of them", async (t) => {
  const lesson = await lessonWith(t, ({ isExercise }) => !isExercise);
  assert.ok(lesson.problems.length >= 11);
  const findings = [lesson, ...lesson.problems].flatMap((each) => each.findings);
  assert.deepEqual(
    findings.filter(({ severity }) => severity === "error"),
    [],
  );
});
