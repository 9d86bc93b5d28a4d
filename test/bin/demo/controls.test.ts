/** The order in which the demo's controls act. The browser test presses them on real nodes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as turn } from "node:timers/promises";
import { Controls } from "../../../bin/demo/controls.ts";
import { eventually } from "../../support/eventually.ts";

test("demo controls: a split right after a heal can be healed again", async () => {
  let [isSplit, hasCaughtUp] = [false, false];
  const members = ["a", "b", "c"];
  const nodes = members.map((id) => ({
    id,
    request: async () => ({
      status: { council: [], head: isSplit || !hasCaughtUp ? id : "same", blocks: 1 },
      network: { clusters: [{ members }] },
    }),
  }));
  const split = (cutOff) => (isSplit = cutOff.length > 0);
  const network = { isControllable: true, sage: nodes[0], participants: nodes, nodes, nameOf: String, split };
  const controls = new Controls(network, { say() {}, event() {} }, { next() {} });
  for (const control of ["split", "heal", "split"]) {
    controls.press(control);
    await turn();
  }
  hasCaughtUp = true;
  await eventually("it is split again", () => isSplit);
  controls.press("heal");
  assert.equal(isSplit, false);
});
