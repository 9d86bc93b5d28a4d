/** The question before a final step must be one that a teacher can answer. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { doubtText, refusalText } from "../../../protocol/model/doubts.ts";

const at = Date.parse("2026-11-21T08:25:41.123Z");

for (const type of ["copied", "restored"]) {
  test(`doubts: a machine with ${type} data: the refusal has a readable time, and says what to do first`, () => {
    const text = refusalText("finalize", [{ type, at }]);
    assert.match(text, / at 2026-11-21 08:25 UTC,/);
    assert.match(text, /first connect the other machines, and open the contest once in every browser/);
  });
}

test("doubts: the only member is out of reach: it is named in the singular, without advice about browsers", () => {
  const doubt = { type: "members", reachable: 0, members: 1 };
  assert.equal(doubtText(doubt), "this machine cannot reach the contest's only other machine");
  assert.match(refusalText("finalize", [doubt]), /cannot be undone$/);
});
