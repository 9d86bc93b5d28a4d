/**
 * What people drop: packages in every wrapping become problems; everything else gets a sentence that names the cause.
 */
import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { test } from "node:test";
import { packageFiles } from "../../support/folders.ts";
import { BATCH } from "../../support/polygon.ts";
import { zipOf } from "../../support/zips.ts";
import { setupRig } from "./rig.ts";

type Files = Readonly<Record<string, string | Uint8Array>>;

const SUM = packageFiles("name: Sum\n");

function below(folder: string, files: Files): Files {
  return Object.fromEntries(Object.entries(files).map(([path, content]) => [`${folder}/${path}`, content]));
}

function zipped(files: Files): Uint8Array {
  return zipOf(Object.entries(files).map(([name, content]) => ({ name, content })));
}

const REFUSED: readonly (readonly [what: string, files: Files, says: RegExp])[] = [
  ["a RAR archive", { "sum.rar": "Rar!\u001A\u0007" }, /^"sum\.rar" is a RAR archive: unpack it/],
  ["a page to log in", { "sum.zip": "<!DOCTYPE html><title>Log in</title>" }, /"sum\.zip".*web page.*log in/],
  ["half a zip", { "sum.zip": zipped(SUM).subarray(0, 200) }, /^sum\.zip is not a zip archive, or is incomplete/],
  ["no file name's end is seen", below("sum", { "problem.yaml.txt": "name: Sum" }), /must be named problem\.yaml/],
  ["a password", { "x.zip": zipOf([{ name: "problem.yaml", flags: 0x801 }]) }, /encrypted; pack it without a password/],
  ["solutions only", { "sum.cpp": "int main() {}" }, /no problem was found: expected tests such as 1\.in/],
];
for (const [what, files, says] of REFUSED) {
  test(`setup: dropped: ${what}: it is refused with the cause, and nothing is left`, async (t) => {
    const { drop, making } = await setupRig(t);
    await assert.rejects(drop(files), { name: /Error$/, message: says });
    const { folder, problems } = await making();
    assert.deepEqual([problems, await readdir(folder)], [[], [".dikast-id", "contest.yaml"]]);
  });
}

const TAKEN: readonly (readonly [what: string, files: Files, ids: readonly string[]])[] = [
  ["a folder", below("sum", SUM), ["sum"]],
  ["a zip without a folder, fetched twice", { "sum (1).zip": zipped(SUM) }, ["sum"]],
  ["a zip from a Mac", { "a.zip": zipped({ ...below("sum", SUM), "__MACOSX/sum/._problem.yaml": "x" }) }, ["sum"]],
  ["a folder of zips and folders", { "all/a.zip": zipped(SUM), ...below("all/b", SUM) }, ["a", "b"]],
  ["two of one name", { "sum.zip": zipped(SUM), ...below("Sum", SUM) }, ["Sum"]],
  ["a plain folder", below("Añadir 2", { "1.in": "1 2", "1.out": "3", "solucio\u0301n.py": "" }), ["Anadir-2"]],
  ["loose tests", { "input1.txt": "1 2", "output1.txt": "3" }, ["problem"]],
  ["a zip of tests", { "sum.zip": zipped({ "tests/01": "1 2", "tests/01.a": "3" }) }, ["sum"]],
  ["a package of Polygon", { "divisor-4$linux.zip": zipped(BATCH) }, ["divisor"]],
];
for (const [what, files, ids] of TAKEN) {
  test(`setup: dropped: ${what}: a problem of the contest`, async (t) => {
    const { drop, making } = await setupRig(t);
    assert.deepEqual((await drop(files)).added.toSorted(), ids);
    const { problems } = await making();
    assert.deepEqual(
      problems.map(({ id, label }) => [label, id]),
      ids.map((id, at) => ["AB"[at], id]),
    );
    assert.equal(new Set(problems.map(({ rgb }) => rgb)).size, ids.length, "every balloon has its own colour");
  });
}

test("setup: dropped again: it is replaced after a confirmation, and keeps its place and colour", async (t) => {
  const { ask, drop, making } = await setupRig(t);
  await drop({ ...below("sum", SUM), ...below("more", SUM) });
  await ask("change-problem", { problem: "sum", change: { type: "color", rgb: "#123456" } });
  const newer = below("sum", packageFiles("name: Better\n"));
  assert.deepEqual((await drop(newer)).present, ["sum"]);
  assert.equal((await making()).problems.find(({ id }) => id === "sum")?.name, "Sum");
  await drop(newer, true);
  const { problems } = await making();
  const found = problems.find(({ id }) => id === "sum");
  assert.deepEqual([problems.length, found?.name, found?.rgb], [2, "Better", "#123456"]);
});

test("setup: dropped: a broken package is there, and says why it cannot be read", async (t) => {
  const { ask, drop, making, registrations } = await setupRig(t);
  await drop({ "sum/problem.yaml": "name: [Sum\n", "sum/data/secret/1.in": "", "sum/data/secret/1.ans": "" });
  const [problem] = (await making()).problems;
  assert.equal(problem?.package, null);
  assert.match(problem?.findings[0]?.message ?? "", /not valid YAML/);
  await assert.rejects(ask("open-registration", { port: 0, announce: "", isNew: false }), /cannot be read/);
  assert.deepEqual(registrations, []);
});

test("setup: dropped: a whole contest: its settings are imported, and the given name stays", async (t) => {
  const { drop, making } = await setupRig(t);
  const yaml = "name: Theirs\nduration: 2:00:00\nproblems:\n  - id: more\n  - id: sum\n    label: X\n";
  await drop({ "old/contest.yaml": yaml, ...below("old/sum", SUM), ...below("old/more", SUM) });
  const { name, durations, problems } = await making();
  assert.deepEqual([name, durations["duration"]], ["Spring Contest", 7_200_000]);
  assert.deepEqual(
    problems.map(({ label, id }) => [label, id]),
    [
      ["A", "more"],
      ["X", "sum"],
    ],
  );
});

test("setup: a statement and a solution beside problem.yaml are moved by one click", async (t) => {
  const { ask, drop, making } = await setupRig(t);
  const files = {
    "problem.yaml": "",
    "data/secret/1.in": "",
    "data/secret/1.out": "",
    "statement.md": "Add.",
    "sum.py": "",
  };
  await drop(below("sum", files));
  const rules = async () => (await making()).problems[0]?.findings.map(({ rule }) => rule).join() ?? "";
  assert.match(await rules(), /statement-misplaced.*solution-misplaced/);
  // tidy-allow: a released name.
  await ask("mend", { problem: null, rule: null });
  assert.doesNotMatch(await rules(), /misplaced|statement-missing|accepted-missing/);
});
