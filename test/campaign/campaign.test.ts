/** A few fixed months. `run.ts` plays any number of others, and shrinks those that fail. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { drawPlan } from "./plan.ts";
import { play, reportOf } from "./play.ts";
import { judge, Told } from "./told.ts";

/** Each with the steps for which it was chosen. */
const MONTHS = [
  [4, ["mailing", "reset", "recover"]],
  [10, ["edit", "ranges", "replace", "crash"]],
];

for (const [seed, kinds] of MONTHS)
  test(`campaign: seed ${seed}, with ${kinds.join(", ")}: nothing that was saved is lost`, async () => {
    const plan = drawPlan(seed);
    const result = await play(plan);
    assert.equal(result.failure, undefined, reportOf(plan, result));
    const missing = kinds.filter((kind) => !result.outcomes.includes(kind));
    assert.deepEqual(missing, [], "if the plans have changed, choose another seed with `run.ts --with`");
  });

/** A write is `[machine, shown, value]`, and `contact` lets the machines hear from each other. */
function outcomesAfter(...events) {
  const told = new Told();
  for (const event of events) {
    if (event === "contact") told.noteContact();
    else told.write("ada", "seat", event[2], { machine: event[0], shown: event[1] });
  }
  return ["", "1", "2"].map((shown) => judge(told.facts()[0], shown)).join();
}

test("campaign: the model accepts an earlier value only from a write that was not seen, and with an open item", () => {
  const first = ["laptop", "", "1"];
  assert.equal(outcomesAfter(first), "lost,kept,lost");
  assert.equal(outcomesAfter(first, ["laptop", "1", "2"]), "lost,lost,kept");
  assert.equal(outcomesAfter(first, "contact", ["spare", "1", "2"]), "lost,lost,kept");
  assert.equal(outcomesAfter(first, "contact", ["spare", "", "2"]), "lost,conflict,kept");
  assert.equal(outcomesAfter(first, ["spare", "", "2"]), "lost,conflict,conflict");
});
