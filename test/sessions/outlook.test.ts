import assert from "node:assert/strict";
import { test } from "node:test";
import { expectsWork, judgingDelayMs, mayJudgeAlone, mayJudgeSoon } from "../../sessions/index.ts";
import { begin } from "../sim/forks/script.ts";

test("outlook: at the level solvers: a contestant expects to judge once a problem that it solved lacks only one solver", () => {
  const s = begin({ evaluators: "solvers", participants: 7, clusterSize: 3 });
  const outlook = () => [0, 1, 7].map((node) => mayJudgeSoon(s.state(node)));
  s.submit(1);
  s.until(25);
  assert.deepEqual(outlook(), [true, false, false]);
  assert.deepEqual([expectsWork(s.state(1), "p0"), expectsWork(s.state(7), "p0")], [true, false]);
  s.submit(6);
  s.until(30);
  assert.deepEqual(outlook(), [true, true, false]);
});

test("outlook: a submission waits for the only judge: only that judge is behind, until the verdict", () => {
  const s = begin({ evaluators: "organizers", participants: 3 });
  s.submit(1, "AC", 20_000);
  s.until(30);
  assert.ok(judgingDelayMs(s.state(0)) > 7000);
  assert.equal(judgingDelayMs(s.state(1)), 0);
  s.until(70);
  assert.equal(judgingDelayMs(s.state(0)), 0);
});

test("outlook: a machine is trusted during the contest: from then on it may judge alone", () => {
  const s = begin({ evaluators: "organizers", participants: 3, jurors: 1 });
  const outlook = () => [0, 1, 4].map((node) => mayJudgeAlone(s.state(node)));
  s.order({ type: "judge", node: s.id(4), trusted: true, name: "Judge" });
  assert.deepEqual(outlook(), [true, false, true]);
});
