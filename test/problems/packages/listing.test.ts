import assert from "node:assert/strict";
import { appendFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { addToProblemList, readContest } from "../../../problems/packages/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { writeTree } from "../../support/trees.ts";

const PACKAGES = Object.fromEntries(
  ["a", "b", "c"].flatMap((id) => [
    [`${id}/problem.yaml`, `name: ${id}\n`],
    [`${id}/data/secret/1.in`, "1\n"],
    [`${id}/data/secret/1.ans`, "1\n"],
  ]),
);

// The list's file and text, what a script appends after "b" has been imported, and the problems then.
for (const [file, text, appended, expected] of [
  ["contest.yaml", "problems: [c] # ours\nname: N\n", "", "A c, B b"],
  ["contest.yaml", "problems:\r\n  - c # ours\r\n# the title\r\nname: N", "", "A c, B b"],
  ["contest.yaml", "problems:\n  - id: c\n    label: B\n\nname: N\n", "", "B c, C b"],
  ["contest.yaml", "problems:\n  - id: c\n", "  - id: b\n    label: X\n    color: red\n", "A c, X b"],
  ["contest.yaml", "problems:\n- c\n", "- a\n- b\n", "A c, B a, C b"],
  ["contest.yaml", "problems: [b, a]\n", "", "A b, B a"],
  ["contest.yaml", "name: N\n", "problems: [b]\n", "A b"],
  ["problems.yaml", "- id: c", "", "A c, B b"],
  ["problems.json", '[{"id": "a", "ordinal": 2}, {"id": "c", "ordinal": 1}]', "", "A c, B a, C b"],
]) {
  test(`listing a problem: ${JSON.stringify(text + appended)}: ${expected}`, async (t) => {
    const folder = await temporaryDirectory(t);
    await writeTree(folder, { ...PACKAGES, [file]: text });
    await addToProblemList(folder, [{ id: "b" }]);
    await appendFile(path.join(folder, file), appended);
    assert.equal((await readContest(folder)).problems.map(({ label, id }) => `${label} ${id}`).join(", "), expected);
  });
}
