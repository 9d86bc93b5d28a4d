/** An evaluator whose own sandbox fails abstains, and the verdict is still right (protocol.md §6.5). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBody } from "../../../protocol/model/index.ts";
import { claimOf } from "../../../sim/index.ts";
import { begin } from "../forks/script.ts";
import { lie, range, verdictOf, wait } from "./liars.ts";

const TIMING = { heartbeatMs: 1000, suspectMs: 3000, deadMs: 7500 };

/** One cluster, in which only a majority is asked at first. */
const contest = (options = {}) =>
  begin({ participants: 5, clusterSize: 5, councilSize: 3, reruns: "none", ...options });

const reasonsOf = (s) =>
  new Set(s.notices.flatMap(({ type, reason }) => (type === "evaluation-finished" && reason !== null ? [reason] : [])));

/** Makes the first node that is asked to judge do `act`. */
function onFirstRequest(s, act) {
  let first;
  s.world.observers.push({
    stepped(host, _event, effects) {
      if (first !== undefined || !effects.some(({ type }) => type === "evaluate")) return;
      first = host;
      act(host);
    },
  });
}

for (const [fault, change, reason] of [
  ["reports a judge error", { verdict: "JE" }, "the judge could not decide"],
  ["gives no digest", { digest: "" }, "the sandbox gave no digest"],
] as const)
  test(`sandbox trouble: one ${fault}: its node abstains, and another is asked`, () => {
    const s = contest();
    onFirstRequest(s, ({ index }) => lie(s, [index], (request) => ({ ...claimOf(request, "AC", ""), ...change })));
    const id = s.submit(5);
    wait(s, 1);
    assert.deepEqual([verdictOf(s, id), reasonsOf(s)], ["AC", new Set([reason])]);
  });

test("sandbox trouble: one stays silent for too long: its node cancels the run and abstains", () => {
  const s = contest({ timing: { ...TIMING, evaluationMaxMs: 3000 } });
  onFirstRequest(s, (host) => (host.evaluator = { ...host.evaluator, costMicros: () => 1e15 }));
  const id = s.submit(5, "AC", 4000);
  wait(s, 2.9);
  assert.deepEqual(reasonsOf(s), new Set());
  wait(s, 0.2);
  assert.deepEqual(reasonsOf(s), new Set(["it took far too long"]));
  wait(s, 6);
  assert.equal(verdictOf(s, id), "AC", "the runs that reported progress were not cancelled");
});

test("sandbox trouble: a trusted judge's run hangs once: it starts over", () => {
  const s = contest({ participants: 3, evaluators: "organizers" });
  const [host] = s.world.hosts;
  const costs = [1e15, 1000];
  host.evaluator = { ...host.evaluator, costMicros: () => costs.shift() ?? 1000 };
  const id = s.submit(3);
  s.world.runWhile(() => verdictOf(s, id, 0) === undefined, 400e6, 1e6);
  assert.deepEqual(reasonsOf(s), new Set(["the sandbox did not respond, so the evaluation starts over"]));
  assert.equal(verdictOf(s, id, 0), "AC");
});

for (const [action, command, reason] of [
  ["turns judging off", { type: "set-slots", slots: 0 }, "this machine's owner has turned judging off"],
  ["stops the node", { type: "hand-over" }, "this machine is stopping"],
] as const)
  test(`sandbox trouble: the owner ${action}: the waiting tasks are returned, and all are judged`, () => {
    const s = contest({ participants: 6, clusterSize: 6 });
    const ids = range(1, 6).map((node) => s.submit(node, "AC", 2000));
    wait(s, 0.2);
    const node = range(1, 6).find((each) => each !== s.leader() && s.state(each).live.evaluator.queue.size > 1);
    const reasons = new Set();
    const hear = (_host, { kind, body }) => kind === "abstention" && reasons.add(decodeBody(kind, body).reason);
    s.world.observers.push({ sent: hear });
    const replies = s.command(node, command);
    wait(s, 15);
    assert.equal(replies.length, 1);
    assert.deepEqual([new Set(ids.map((id) => verdictOf(s, id))), reasons], [new Set(["AC"]), new Set([reason])]);
  });
