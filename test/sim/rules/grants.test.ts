/** Solvers judge with shares and grants alone, while the sage is off (administration.md, "Secret tests"). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { PANEL } from "../../../protocol/model/index.ts";
import { begin } from "../forks/script.ts";
import { verdictOf, wait } from "./liars.ts";

const [SAGE, SOLVERS, RIVAL] = [0, [1, 2, 3], 4];

/** Three nodes have solved the problem, and none has been given work. */
function solved(options = {}) {
  const s = begin({ participants: 5, councilSize: 3, evaluators: "solvers", ...options });
  for (const node of SOLVERS) s.submit(node, "AC");
  wait(s, 5);
  return s;
}

const keysAt = (s) => [...SOLVERS, RIVAL].map((node) => s.state(node).secrets.keys.size);

test("grants: a problem's first task for solvers is judged while the sage is off, and only then do they have the tests", () => {
  const s = solved();
  assert.deepEqual(keysAt(s), [0, 0, 0, 0]);
  s.world.crash(SAGE);
  s.world.crash(SOLVERS[0]);
  s.world.start(SOLVERS[0]);
  wait(s, 30);
  const id = s.submit(RIVAL, "WA");
  wait(s, 3);
  assert.deepEqual([verdictOf(s, id), s.ledger(1).submissions.get(id).verdict.statement.cluster], ["WA", PANEL]);
  assert.deepEqual(keysAt(s), [1, 1, 1, 0]);
});

test("grants: the sage gives the grant if the submitter's node has stopped after its receipt", () => {
  const s = solved();
  const leaver = [RIVAL, RIVAL + 1].find((node) => node !== s.leader());
  const id = s.submit(leaver, "WA");
  // It never hears of the assignment.
  s.world.hosts[leaver].receive = () => {};
  wait(s, 4);
  assert.deepEqual([verdictOf(s, id), s.ledger(1).submissions.get(id).verdict.statement.cluster], ["WA", PANEL]);
});
