/** What `dikast stop` learns about the work that only this machine can judge. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

test("last judge: late work waits in a finalized contest: it is counted, but is no reason to ask", async (t) => {
  const laptop = await memoryNode(t, "name: Lesson\nduration: 1m\nevaluators: organizers\n");
  const { node, call } = laptop;
  async function answer() {
    const { isLast, lateUnjudged } = await call("is-last-judge");
    return [isLast, lateUnjudged];
  }
  const ann = guestNamed("ann");
  await laptop.start({ Ann: ann });
  assert.deepEqual(await answer(), [true, undefined]);
  await laptop.passTo(60_000);
  await call("order", { wish: { type: "finalize", withholdKeys: true } });
  assert.deepEqual(await answer(), [false, 0]);
  await laptop.settle(node.setSlots(0));
  await (await laptop.browserOf(ann)).submit("int main() {}");
  await laptop.pass(2000);
  assert.deepEqual(await answer(), [false, 1]);
});
