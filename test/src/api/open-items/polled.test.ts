/** The open items that the organizer's page asks for every few seconds. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { polledItemsAt } from "../../../../src/api/handlers/open-items/polled.ts";
import { guestNamed, memoryNode } from "../../../support/memory-node.ts";

test("polled items: a large contest keeps its list for a while, unless the organizer acts; a small one never does", async (t) => {
  const { node, start, pass, call } = await memoryNode(t, "name: Round\nevaluators: organizers\n");
  await start({ Ann: guestNamed("ann") });
  const poll = async () => await polledItemsAt(node, {});
  assert.notEqual(await poll(), await poll());

  Object.defineProperty(node.state.live.ledger.standings.teams, "size", { value: 1000 });
  const first = await poll();
  assert.equal(await poll(), first);
  await pass(2000);
  const second = await poll();
  assert.notEqual(second, first);

  await call("order", { wish: { type: "notice", problem: null, text: "Hello" } });
  assert.notEqual(await poll(), second);
});
