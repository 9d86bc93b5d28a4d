/** A pause, a stop, a takeover or a rejudging comes while a submission or its verdict is on its way. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { claimOf } from "../../../sim/index.ts";
import { isPaused } from "../../../src/contest/index.ts";
import { copyLaptop } from "../forks/rooms.ts";
import { begin } from "../forks/script.ts";
import { finalize, lie, range, verdictOf, wait } from "./liars.ts";

const SMALL = { participants: 4, clusterSize: 4, durationMs: 40_000 };
const SAGE_WITHOUT_SLOTS = { ...SMALL, machines: { 0: { slots: 0, speed: 1 } } };

test("interruption: a pause overtakes a submission: it gets its time while the clock stands still", () => {
  const s = begin(SMALL);
  const node = s.leader() === 1 ? 2 : 1;
  s.cutUntil(21, [node]);
  wait(s, 0.1);
  const id = s.submit(node);
  s.order({ type: "pause", reason: "" });
  wait(s, 5);
  s.order({ type: "resume" });
  wait(s, 5);
  assert.ok(isPaused(s.ledger().administration.timeline, s.ledger().submissions.get(id).at));
});

test("interruption: a node stops cleanly with a queue of submissions: they are logged first", () => {
  const s = begin(SMALL);
  const node = s.leader() === 1 ? 2 : 1;
  for (const _ of range(1, 12)) s.submit(node);
  let receipts;
  s.world.command(node, { type: "hand-over" }, () => (receipts = s.ledger(node).receipts));
  wait(s, 5);
  assert.equal(receipts, 12);
});

test("interruption: a successor finalizes before the log names it: it confirms the verdicts first", () => {
  const s = begin({ ...SAGE_WITHOUT_SLOTS, sages: 2, appointed: { 1: "successor" }, lateJoiners: { 1: 60_000 } });
  lie(s, range(2, 5));
  const id = s.submit(2, "WA");
  wait(s, 5);
  copyLaptop(s, 1);
  for (const node of [0, ...range(2, 5)]) s.world.crash(node);
  s.until(62);
  const replies = s.command(1, { type: "order", wish: { type: "finalize" }, force: true });
  wait(s, 160);
  assert.deepEqual([replies.at(-1).code, verdictOf(s, id)], ["confirming", "WA"]);
  s.order({ type: "finalize", force: true }, 1);
});

test("interruption: the only judge that confirms has gone: finalizing stops until it is back", () => {
  const s = begin({ ...SAGE_WITHOUT_SLOTS, jurors: 1, invitesJudges: true, lateJoiners: { 5: 1 } });
  s.submit(1);
  wait(s, 12);
  s.world.crash(5);
  lie(s, range(1, 4));
  const id = s.submit(1, "WA");
  s.until(95);
  assert.equal(finalize(s), "unconfirmed");
  s.world.start(5);
  wait(s, 15);
  assert.equal(verdictOf(s, id), "WA");
});

const failsNewTests = (request) => claimOf(request, request.revision === 0 ? "AC" : "TLE", "");

function replaceTests(s) {
  const bundle = "a".repeat(64);
  s.order({ type: "replace", problem: "p0", sealedBundle: bundle, package: null, key: bundle, reason: "" });
}

function rejudge(s) {
  const selection = { submission: null, problem: "p0", language: null, verdict: null };
  const rejudging = s.order({ type: "rejudge", selection, reason: "" });
  wait(s, 4);
  return rejudging;
}

test("interruption: a forgotten rejudging is applied last: it does not bring the old tests back", () => {
  const s = begin(SMALL);
  lie(s, range(0, 4), failsNewTests);
  const id = s.submit(1);
  wait(s, 1);
  const forgotten = rejudge(s);
  replaceTests(s);
  for (const rejudging of [rejudge(s), forgotten]) s.order({ type: "rejudge-apply", rejudging });
  assert.equal(verdictOf(s, id), "TLE");
});

test("interruption: a disputed verdict is rejudged on new tests: its panel does not bring the old tests back", () => {
  const s = begin({ participants: 12, clusterSize: 3, sessionMs: 50_000, reruns: "none" });
  lie(s, range(1, 12), failsNewTests);
  const reform = lie(s, range(1, 12));
  const submission = s.submit(1);
  wait(s, 1);
  reform();
  s.command(1, { type: "dispute", submission, reason: "It is right." });
  wait(s, 1);
  replaceTests(s);
  s.order({ type: "rejudge-apply", rejudging: rejudge(s) });
  s.world.runWhile(() => s.ledger(1).disputes.open.size > 0, 120e6, 1e6);
  assert.deepEqual([s.ledger(1).disputes.heard.length, verdictOf(s, submission)], [1, "TLE"]);
});
