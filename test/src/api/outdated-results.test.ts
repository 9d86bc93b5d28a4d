/** Final results that differ from the log, although no submission or decision has arrived late. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { riggedResults } from "../../../bin/demo/rigging.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

test("open items: the log gives other ranks than the final results: the organizer can finalize again", async (t) => {
  const { node, call, start, browserOf, judged, passTo, until } = await memoryNode(
    t,
    "name: Cup\nduration: 1m\nevaluators: organizers\n",
  );
  const ann = guestNamed("Ann");
  await start({ Ann: ann, Bob: guestNamed("Bob") });
  await judged(await (await browserOf(ann)).submit("int main() {}"));
  await passTo(70_000);
  const { ledger, chain } = node.state.live;
  for (const message of riggedResults(ledger, chain.committed.head, node.state.config.signer)) node.receive(message);
  await until("the results are final", () => ledger.facts.final !== null, 100);

  const items = async () => (await call("open-items")).items.filter(({ kind }) => kind === "late-facts");
  const [item] = await items();
  assert.match(item.text, /incomplete until you finalize again/);
  await call("answer-items", { ids: [item.id], answer: "accept" });
  assert.deepEqual([await items(), ledger.standings.teams.size], [[], 2]);
  await assert.rejects(call("order", { wish: { type: "finalize" } }), /already final/);
});
