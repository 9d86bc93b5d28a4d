import assert from "node:assert/strict";
import { test } from "node:test";
import { isDueDeparture } from "../../../protocol/ledger/clusters/departures.ts";
import { fleet, range, stoppable } from "./script.ts";

test("departures: most of the council stops: verdicts continue, and a departure is void after a return", () => {
  const s = stoppable({ participants: 1, jurors: 3, evaluators: "organizers" });
  const departure = s.sign(2, "departure", { index: s.state(2).live.chain.committed.head.index });
  assert.ok(isDueDeparture(s.ledger(), departure));
  s.stop([2, 3, 4]);
  s.wait(1);
  const waited = s.timed(1);
  s.wait(5);
  assert.ok(waited() < 5);
  s.world.start(2);
  s.wait(15);
  assert.ok(!s.ledger().attendance.absent.has(s.id(2)));
  assert.ok(!isDueDeparture(s.ledger(), departure));
});

test("departures: the judges stop during a long run: they finish it, so that it does not start over", () => {
  const machines = Object.fromEntries(range(0, 4).map((node) => [node, { slots: 1, speed: 1 }]));
  const s = stoppable({ ...fleet(2), machines });
  const took = range(0, 2).map(() => s.timed(1, 10_000));
  s.wait(7);
  assert.ok([2, 3].some((judge) => s.state(judge).live.evaluator.running.size > 0));
  s.stop([2, 3]);
  s.wait(8);
  for (const seconds of took) assert.ok(seconds() < 10 + 5, `${seconds()} s`);
});

test("departures: the sage has left: new judges soon learn from the standby that they are approved", () => {
  const judges = range(3, 3);
  const joins = Object.fromEntries(judges.map((judge) => [judge, 10_000 + 5000 * judge]));
  const s = stoppable({ ...fleet(3), sages: 2, appointed: { 1: "standby" }, lateJoiners: { 1: 5000, ...joins } });
  s.stop([0]);
  for (const judge of judges) {
    s.until(joins[judge] / 1000 + 3);
    assert.ok(s.ledger(judge).secrecy.judges.has(s.id(judge)), `judge ${judge}`);
  }
});

test("departures: a node has lost all its neighbours, but still hears its leader: it hands over", () => {
  const s = stoppable({ participants: 5 });
  const [node] = s.far.filter((each) => each !== s.leader());
  for (const peer of s.state(node).peers.values()) peer.connected = false;
  const exits = s.stop([node]);
  s.wait(3);
  assert.equal(exits[0].outcome, "done");
  assert.ok(!s.ledger().council.includes(s.id(node)));
});
