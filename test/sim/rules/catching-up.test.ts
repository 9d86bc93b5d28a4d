/** A node that has missed more blocks than its peers keep in memory (protocol.md §5). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { begin } from "../forks/script.ts";
import { range, wait } from "./liars.ts";

test("catching up: a node that has missed 70 blocks gets them from a peer's store", () => {
  const s = begin({ participants: 4, councilSize: 3 });
  const [away] = s.near;
  const headAt = (node) => s.state(node).live.chain.committed.head;
  const from = headAt(away).index + 1;
  s.world.crash(away);
  for (const number of range(1, 70)) {
    s.command(0, { type: "order", wish: { type: "notice", problem: null, text: `${number}` } });
    wait(s, 0.05);
  }
  assert.ok(headAt(0).index >= from + 69);
  s.world.start(away);
  wait(s, 3);
  assert.deepEqual(headAt(away), headAt(0));
  const notices = s.notices.filter(({ type, seenBy }) => type === "caught-up" && seenBy === away);
  assert.deepEqual(notices, [{ type: "caught-up", from, to: headAt(0).index, seenBy: away }]);
});
