/** A running contest tells the bank when its tests stop being secret. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { SummaryKeeper } from "../../../../src/host/summary.ts";
import { scheduleIn } from "../../../../src/node/config/index.ts";
import { guestNamed, memoryNode } from "../../../support/memory-node.ts";

for (const withholdKeys of [false, true])
  test(`given out: finalized ${withholdKeys ? "with withheld keys, and published later" : "as usual"}`, async (t) => {
    const room = await memoryNode(t, "name: Round\nduration: 1m\nevaluators: organizers\n");
    const keeper = new SummaryKeeper(room.node, room.service);
    const givenOut = () => Object.values(scheduleIn(room.dataDirectory).testsGivenOut);
    await room.start({ Ann: guestNamed("Ann") });
    await room.passTo(90_000);
    await room.settle(keeper.save());
    assert.deepEqual(givenOut(), []);

    await room.call("order", { wish: { type: "finalize", ...(withholdKeys && { withholdKeys }) }, force: true });
    await room.pass(3_000);
    if (withholdKeys) {
      await room.settle(keeper.save());
      assert.deepEqual(givenOut(), []);
      await room.call("publish-tests");
    }
    await room.until("the schedule says so", () => givenOut().join() === "published", 500);
    await room.settle(keeper.close());
  });
