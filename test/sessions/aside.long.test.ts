import assert from "node:assert/strict";
import { test } from "node:test";
import { STARTS_AT } from "./support/contest.ts";
import { TestNetwork } from "./support/network.ts";

test("sessions: a member that evaluates nothing: knows that there is a leader, and does not keep it busy", () => {
  const network = new TestNetwork(6, 4);
  const settled = STARTS_AT + 3_000;
  network.run(settled + 9_000);
  const aside = network.nodes[5];
  assert.ok(aside?.live?.leader);
  assert.ok(aside.now - aside.live.heardLeaderAt < 5_000, "it has heard of the leader");
  const asked = network.receivers("hello", 5, settled);
  assert.ok(asked.length >= 1 && asked.length <= 4, `${asked.length} questions in nine seconds`);
});
