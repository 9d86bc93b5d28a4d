/** The order in which the demo's controls act. The browser test presses them on real nodes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as turn } from "node:timers/promises";
import { Controls } from "../../../bin/demo/controls.ts";
import { eventually } from "../../support/eventually.ts";
import { clustersForLie } from "../../../bin/demo/deception.ts";

test("demo controls: one experiment at a time, and each refusal has its reason", async () => {
  let [isSplit, hasCaughtUp] = [false, false];
  const members = ["a", "b", "c"];
  const nodes = members.map((id) => ({
    id,
    request: async () => ({
      status: { council: [], head: isSplit || !hasCaughtUp ? id : "same", blocks: 1 },
      network: { clusters: [{ members }], machines: {} },
    }),
  }));
  const split = (cutOff) => (isSplit = cutOff.length > 0);
  const network = { isControllable: true, sage: nodes[0], participants: nodes, nodes, nameOf: String, split };
  const controls = new Controls(network, { say() {}, event() {} }, { next() {}, wrong: () => ({}), language: "c" });
  const obstacleAfter = async (...pressed) => {
    for (const control of pressed) controls.press(control);
    await turn();
    return controls.state.obstacles["kill-leader"];
  };
  assert.equal(await obstacleAfter("split"), "split");
  assert.equal(await obstacleAfter("heal", "split", "kill-leader"), "busy");
  assert.deepEqual([isSplit, controls.state.presses.map(({ control }) => control)], [false, ["split", "heal"]]);
  hasCaughtUp = true;
  await eventually("the heal is over", () => controls.state.obstacles["kill-leader"] === undefined);
  assert.equal(await obstacleAfter("split"), "split");
  await obstacleAfter("heal");
  assert.equal(isSplit, false);
});

test("demo controls: a whole cluster lies: never the visitor's", () => {
  const clusters = [{ members: ["you", "a", "b"] }, { members: ["c", "d", "e"] }, { members: ["f", "g", "h"] }];
  const suitable = (...excluded) => {
    const ids = clusters.flatMap(({ members }) => members);
    const machines = Object.fromEntries(
      ids.map((id) => [id, { standing: excluded.includes(id) ? "excluded" : "good" }]),
    );
    return clustersForLie({ participants: [{ id: "you" }] }, { clusters, machines }, { by: "cluster" });
  };
  assert.deepEqual(suitable(), clusters.slice(1));
  assert.deepEqual(suitable("c", "d", "f", "g"), []);
});
