import assert from "node:assert/strict";
import { test } from "node:test";
import { memoryNode } from "../../../support/memory-node.ts";
import { workReports } from "../../../support/probe.cjs";

test("unfinished work: another organizer has changed the desk: the node is busy until it has published the roster", async (t) => {
  const { node, until } = await memoryNode(t, "name: Cup\nevaluators: organizers\n");
  const isAtRest = () => workReports(false).every(({ owner, busy }) => owner?.id !== node.id || busy.length === 0);
  await until("the node is at rest", isAtRest);

  node.organizing.roster.onNotice({ type: "desk-changed" });
  assert.equal(isAtRest(), false);
  await until("the node is at rest again", isAtRest);
});
