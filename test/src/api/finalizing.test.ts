import assert from "node:assert/strict";
import { test } from "node:test";
import { completeNode } from "../../../compat/partial-node.ts";
import { ORGANIZER_HANDLERS } from "../../../src/api/live/organizer.ts";

/** Returns whether the node was still warming up when its machine got the command. */
async function isSentDuringWarmUp(wish) {
  let wasWarmingUp;
  const node = completeNode({
    isWarmingUp: true,
    status: () => ({}),
    state: { live: null, rulebook: new Map() },
    command(_command, onReply) {
      wasWarmingUp = node.isWarmingUp;
      onReply({ type: "ordered" }, true);
      return () => {};
    },
  });
  setImmediate(() => (node.isWarmingUp = false));
  await ORGANIZER_HANDLERS.order({ node, signal: new AbortController().signal }, { wish });
  return wasWarmingUp;
}

test("finalizing: the sage is warming up, and has no slots yet: it waits, unless the confirmations are skipped", async () => {
  assert.equal(await isSentDuringWarmUp({ type: "finalize" }), false);
  assert.equal(await isSentDuringWarmUp({ type: "finalize", skipConfirmations: true }), true);
});
