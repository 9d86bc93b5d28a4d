/** What `dikast contest times` says of the council's times. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { timeLines } from "../../compat/commands/review.ts";

function textOf(byMs) {
  const submissions = { total: 1, items: [{ submission: "1", at: 0, displayName: "Ada", problem: "sum" }] };
  const review = { outages: [], disagreements: [{ id: "2", machine: "sage", byMs, submissions }], corrections: [] };
  return timeLines({ review, nameOf: String, titleOf: String }).join("\n");
}

test("contest times: the council's times are later: both a lie and a split are named", () => {
  assert.match(textOf(60_000), / Ada .*\n.*may have lied, or .* because the network was split\.$/m);
});

test("contest times: the council's times are earlier: a split cannot explain that", () => {
  assert.match(textOf(-60_000), / Ada .*\n.*may have lied\.$/m);
});
