import assert from "node:assert/strict";
import { test } from "node:test";
import { memoryNode } from "../../support/memory-node.ts";
import { signerNamed } from "../../support/signers.ts";

for (const skipConfirmations of [false, true])
  test(`finalizing: the sage is warming up, and has no slots yet: it ${skipConfirmations ? "can skip the confirmations" : "waits"}`, async (t) => {
    const { node, start, pass, call } = await memoryNode(t, "name: Lesson\nduration: 1m\nevaluators: organizers\n");
    await start({ Ann: signerNamed("ann") });
    await pass(60_000);
    const warmAt = Date.now() + 10_000;
    t.mock.getter(node, "isWarmingUp", () => Date.now() < warmAt);
    await call("order", { wish: { type: "finalize", ...(skipConfirmations && { skipConfirmations }) } });
    assert.equal(node.state.live.ledger.administration.finalized.at < warmAt, skipConfirmations);
  });
