import assert from "node:assert/strict";
import { test } from "node:test";
import { resultOf } from "../../../src/archive/files.ts";
import { submissionPlaces, submissionsCsv } from "../../../protocol/contest/export/index.ts";

const PROBLEM = { id: "sum", pointsMicros: 100e6, fullScoreMicros: 10e6 };
const ROW = {
  id: "1",
  submitter: "a",
  displayName: "Ada",
  label: "A",
  problem: "sum",
  language: "c",
  filename: "a.c",
  minutes: 1,
};

test("exported submissions: only full marks are called AC, and contests with points list them", () => {
  for (const [type, statement, override, label, ending] of [
    ["ioi", { verdict: "AC", scoreMicros: 10e6 }, undefined, "AC", "AC,100"],
    ["ioi", { verdict: "AC", scoreMicros: 5e6 }, undefined, "partial", "partial,50"],
    ["ioi", { verdict: "TLE", scoreMicros: 3e6 }, undefined, "TLE", "TLE,30"],
    ["ioi", { verdict: "WA", scoreMicros: 0 }, { verdict: "AC", pointsMicros: 75e6 }, "partial", "partial,75"],
    ["ioi", null, undefined, "pending", "pending"],
    ["icpc", { verdict: "AC", scoreMicros: 1e6 }, undefined, "AC", "AC"],
  ] as const) {
    const result = resultOf({ rules: { type }, problems: [PROBLEM] }, { problem: "sum", statement, override });
    const [head, row] = submissionsCsv(submissionPlaces([{ ...ROW, ...result }])).split("\r\n");
    assert.match(row, new RegExp(`m-${label}-.*,1,${ending}$`));
    assert.equal(head.endsWith(",points"), ending.includes(","));
  }
});
