import assert from "node:assert/strict";
import { test } from "node:test";
import { ContestWorld, idealKeys, plainScenario, withShortCuts } from "../../../sim/index.ts";
import { decodeBody, STORED } from "../../../protocol/model/index.ts";

test("sources: 200 submissions a second: the sage holds them all five seconds after the last, from few messages", () => {
  withShortCuts({}, () => {
    const workload = Array.from({ length: 1000 }, (_, index) => ({
      atMs: 6000 + index * 5,
      node: 1 + (index % 30),
      problem: 0,
      verdict: "AC" as const,
      costMs: 10,
    }));
    const contest = new ContestWorld(plainScenario({ participants: 30, workload }), idealKeys(1));
    const senders = [];
    contest.world.carried = (from, to, { kind }) => void (to === 0 && kind === "submissions" && senders.push(from));
    contest.begin();
    contest.world.runUntil(16_000_000);
    assert.ok(senders.length < workload.length / 5, `${senders.length} messages`);
    const fromLeader = senders.filter((node) => contest.stateOf(contest.world.hosts[node]).live.leading !== null);
    assert.ok(fromLeader.length < senders.length / 4, `${fromLeader.length} of ${senders.length} from the leader`);
    const [sage] = contest.world.hosts;
    const held = contest.taken.filter(({ submission }) => sage?.disk.has(STORED.body + submission));
    assert.equal(held.length, workload.length);
  });
});

test("sources: one submission: its source travels to the sage once", () => {
  const workload = [{ atMs: 6000, node: 1, problem: 0, verdict: "AC" as const, costMs: 10 }];
  const contest = new ContestWorld(plainScenario({ workload }), idealKeys(1));
  let copies = 0;
  contest.world.carried = (_from, to, { kind, body }) => {
    if (to === 0 && kind === "submissions") copies += decodeBody(kind, body)?.messages.length ?? 0;
  };
  contest.begin();
  contest.world.runUntil(16_000_000);
  assert.equal(copies, 1);
});

test("sources: three of the council do not answer: the sage has it after its second turn", () => {
  const workload = [{ atMs: 6000, node: 1, problem: 0, verdict: "AC" as const, costMs: 10 }];
  const contest = new ContestWorld(plainScenario({ workload }), idealKeys(1));
  const { world } = contest;
  let asked = 0;
  world.carried = (from, to, { kind }) => {
    if (from !== 0 || kind !== "submission-request") return;
    asked += 1;
    if (asked <= 3) world.pause(to);
  };
  contest.begin();
  world.runUntil(9_500_000);
  assert.ok(world.hosts[0]?.disk.has(`${STORED.body}${contest.taken[0]?.submission}`));
});
