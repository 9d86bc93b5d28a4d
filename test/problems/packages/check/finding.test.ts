import assert from "node:assert/strict";
import { test } from "node:test";
import { Findings, sortedFindings } from "../../../../problems/packages/check/finding.ts";

test("findings: a rule is broken many times: the count of the rest follows those that are shown", () => {
  const found = new Findings("sum");
  for (const line of [5, 4, 3, 2, 1, 6, 7]) found.report("warning", "odd", { file: "a.tex", line }, String(line));
  found.report("warning", "other", { file: "b.tex" }, "other");
  assert.deepEqual(
    sortedFindings(found.list()).map(({ message }) => message),
    ["1", "2", "3", "4", "5", "… and 2 more of the same", "other"],
  );
});
