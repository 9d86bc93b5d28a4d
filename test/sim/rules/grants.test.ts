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

test("grants: two solvers get no share, because two shares give the key", () => {
  const s = begin({ participants: 5, councilSize: 3, evaluators: "solvers" });
  const sharesAt = () => SOLVERS.map((node) => s.state(node).secrets.shares.size);
  for (const node of SOLVERS.slice(0, 2)) s.submit(node, "AC");
  wait(s, 10);
  assert.deepEqual(sharesAt(), [0, 0, 0]);
  s.submit(SOLVERS[2], "AC");
  wait(s, 1);
  assert.deepEqual(sharesAt(), [1, 1, 1]);
});

for (const [when, seconds] of [
  ["has just failed", 0],
  ["is logged as absent", 40],
])
  test(`grants: the sage is off, and one of three solvers ${when}: the other two judge the first task`, () => {
    const s = solved({ participants: 6, councilSize: 5 });
    s.world.crash(SAGE);
    wait(s, 30);
    const leader = s.contest.nodeOf.get(s.state(RIVAL).live.leader.leader);
    const absent = SOLVERS.find((node) => node !== leader);
    s.world.crash(absent);
    wait(s, seconds);
    assert.equal(s.ledger(RIVAL).attendance.absent.has(s.id(absent)), seconds > 0);
    const id = s.submit(RIVAL, "WA");
    wait(s, seconds > 0 ? 1 : 5);
    const { verdict, cluster } = s.ledger(RIVAL).submissions.get(id).verdict?.statement ?? {};
    assert.deepEqual([verdict, cluster], ["WA", PANEL]);
  });

test("grants: the sage is off: a browser reaches a contestant's node, and gives the solvers the grant itself", () => {
  const guests = [{ comesMs: 0, submissions: [{ atMs: 60_000, verdict: "WA", costMs: 50 }] }];
  const s = solved({ guests, contestantsHost: false });
  s.until(40);
  s.world.crash(SAGE);
  s.until(68);
  const [{ submission }] = s.contest.guests.signed;
  const { verdict, cluster } = s.ledger(RIVAL).submissions.get(submission).verdict?.statement ?? {};
  assert.deepEqual([verdict, cluster], ["WA", PANEL]);
  assert.equal(s.state(RIVAL).secrets.grants.size + s.state(RIVAL).secrets.offers.size, 0);
});
