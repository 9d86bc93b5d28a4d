/** Corrections of solvers' verdicts, final tests, subtasks and other profiles. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { submissionOf } from "../../../sessions/index.ts";
import { claimOf, truthOf } from "../../../sim/index.ts";
import { boardOf } from "../../../protocol/contest/index.ts";
import { solversOf } from "../../../protocol/ledger/secrecy/solvers.ts";
import { judgedRevision } from "../../../protocol/ledger/secrecy/tests.ts";
import { hashOfText, PANEL } from "../../../protocol/model/index.ts";
import { begin } from "../forks/script.ts";
import { finalize, lie, range, verdictOf, wait } from "./liars.ts";

const SMALL = { participants: 4, clusterSize: 4, problems: 1, durationMs: 40_000 };
const ALL = range(1, 4);
const SOLVERS = range(1, 9);
const logged = (s, id) => s.ledger().submissions.get(id);
const rowOf = (s, node) => boardOf(s.ledger().standings, null).rows.find(({ team }) => team === s.id(node));

/** Nine solvers form three clusters. Node 10 has not solved the problem. */
function withLyingSolvers() {
  const s = begin({
    participants: 10,
    clusterSize: 3,
    problems: 1,
    evaluators: "solvers",
    sessionMs: 50_000,
  });
  for (const node of SOLVERS) s.submit(node);
  s.until(56);
  lie(s, SOLVERS);
  return s;
}

test("correction: a cluster of solvers accepts a wrong program: its author gets no keys, and the signers judge no more", () => {
  const s = withLyingSolvers();
  const id = s.submit(10, "WA");
  wait(s, 8);
  const { statement, voters } = logged(s, id).confirmation.replaced;
  assert.deepEqual([statement.cluster, statement.verdict, verdictOf(s, id)], [PANEL, "AC", "WA"]);
  assert.deepEqual(new Set(solversOf(s.ledger(), "p0")), new Set(SOLVERS.map(s.id)).difference(new Set(voters)));
});

const failsFinalTests = (request) => claimOf(request, request.revision === 0 ? "AC" : "TLE", "");

test("correction: the liars pass a program on the final tests: the sage runs those, and not the pretests", () => {
  const s = begin({ ...SMALL, finalTests: true });
  lie(s, [0], failsFinalTests);
  const id = s.submit(1, "AC");
  wait(s, 8);
  assert.equal(submissionOf(s.state(), id).confirmation, "confirmed");
  s.until(115);
  assert.deepEqual([verdictOf(s, id), judgedRevision(logged(s, id)), rowOf(s, 1).solved], ["TLE", 1, 0]);
});

test("correction: a false rejection kept a program out of the final tests: it takes them before finalizing", () => {
  const s = begin({ ...SMALL, finalTests: true, machines: { 0: { slots: 1, speed: 0.0007 } } });
  lie(s, range(0, 4), failsFinalTests);
  const reform = lie(s, ALL);
  const id = s.submit(1, "AC");
  s.until(115);
  reform();
  assert.deepEqual([verdictOf(s, id), s.ledger().secrecy.finalRuns.size], ["WA", 1]);
  for (let tries = 0; tries < 20 && finalize(s) !== "ordered"; tries += 1) wait(s, 30);
  assert.notEqual(s.ledger().administration.finalized, null);
  assert.deepEqual([verdictOf(s, id), judgedRevision(logged(s, id))], ["TLE", 1]);
});

const scored = (groupScoresMicros) => (request) => ({
  ...claimOf(request, "AC", ""),
  scoreMicros: 500_000,
  groupScoresMicros,
});

for (const deterministic of [true, false])
  test(`correction: the right total from the wrong subtask, ${deterministic ? "metered" : "measured"}: no points are added`, () => {
    const scoring = { rules: { type: "ioi", scoreMode: "max_subtask" }, kinds: ["program"] };
    const s = begin({ ...SMALL, scoring, manifest: { deterministic } });
    lie(s, range(0, 4), scored([500_000, 0]));
    s.submit(1);
    wait(s, 5);
    const earned = rowOf(s, 1).pointsMicros;
    lie(s, ALL, scored([0, 500_000]));
    s.submit(1);
    wait(s, 0.4);
    assert.equal(rowOf(s, 1).pointsMicros, 2 * earned);
    wait(s, 5);
    assert.equal(rowOf(s, 1).pointsMicros, earned);
  });

test("correction: the sage has another judge profile: only a wrong verdict is corrected, and no one is accused", () => {
  // Only a released sandbox has successors.
  const s = begin({ ...SMALL, judgeProfile: "8c3684744b7c0802dcafb4096da96bdddc5f7acda0aa58bc59d9f0db03d0f00e" });
  const { config } = s.state();
  const profile = hashOfText("the next compiler");
  const capabilities = { ...config.capabilities, judgeProfile: hashOfText("the next release") };
  Object.assign(config, { sandbox: "wasm", capabilities, languageProfiles: [{ language: "cpp", profile }] });
  lie(s, [0], (request) => claimOf(request, truthOf(request), "another digest"));
  lie(s, ALL, (request) => claimOf(request, "AC", ""));
  const [wrong, right] = [s.submit(1, "WA"), s.submit(2, "AC")];
  wait(s, 8);
  assert.deepEqual([verdictOf(s, wrong), logged(s, wrong).verdict.statement.profile], ["WA", profile]);
  assert.deepEqual([submissionOf(s.state(), right).confirmation, s.ledger().excluded.size], ["confirmed", 0]);
});
