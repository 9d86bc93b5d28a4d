/** What a rush adds to the log (protocol.md §5, "Packed blocks"). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ContestWorld, idealKeys, plainScenario } from "../../sim/index.ts";

const COUNT = 400;

test("log: a rush in clusters of five: each submission adds at most 700 bytes", () => {
  const workload = Array.from({ length: COUNT }, (_, index) => ({
    atMs: 5000 + 3 * index,
    node: 1 + (index % 10),
    problem: Math.floor(index / 10) % 10,
    verdict: "AC",
    costMs: 1,
  }));
  const scenario = plainScenario({ participants: 10, clusterSize: 5, problems: 10, sessionMs: 600_000, workload });
  const contest = new ContestWorld(scenario, idealKeys(1));
  const groups = new Set();
  let settled = 0;
  contest.world.observers.push({
    sent: (_, message) => message.kind === "committed" && settled > 0 && groups.add(message),
    noticed: (host, { type }) => host.index === 0 && type === "verdict-settled" && (settled += 1),
  });
  contest.begin();
  contest.world.runWhile(() => settled < COUNT, 20_000_000);

  assert.equal(settled, COUNT);
  const bytes = [...groups].reduce((sum, { body }) => sum + body.length, 0) / COUNT;
  assert.ok(bytes > 200 && bytes <= 700, `${bytes} bytes`);
});
