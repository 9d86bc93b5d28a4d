import assert from "node:assert/strict";
import { test } from "node:test";
import { describeCall } from "../../../protocol/model/functions/call-report.ts";
import { describeRun } from "../../../protocol/model/run-description.ts";

test("a run of a function: a remark that repeats the call is left out, unless the checker did not run", () => {
  const call = { call: "add(1, 2)", ending: "returned", returned: "4", expected: "3" };
  const run = { verdict: "WA", output: "", expected: null, errors: "", turns: null, cut: false, call };
  const hasRemark = (rest) => describeRun({ ...run, ...rest }).some(({ type }) => type === "remark");
  assert.equal(hasRemark({ remark: describeCall(call) }), false);
  assert.equal(hasRemark({ remark: "The sum is too large." }), true);
  assert.equal(hasRemark({ remark: describeCall(call), isWithoutChecker: true }), true);
});
