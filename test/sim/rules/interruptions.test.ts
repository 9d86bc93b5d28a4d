/** A pause, a stop, a takeover or a rejudging comes while a submission or its verdict is on its way. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { sourceOf } from "../../../sim/contest/judge.ts";
import { GUEST_KEYS_FROM } from "../../../sim/contest/scenario.ts";
import { claimOf } from "../../../sim/index.ts";
import { isPaused } from "../../../protocol/contest/index.ts";
import { submissionIdOf } from "../../../protocol/model/index.ts";
import { copyLaptop } from "../forks/rooms.ts";
import { begin } from "../forks/script.ts";
import { finalize, lie, range, verdictOf, wait } from "./liars.ts";

const SMALL = { participants: 4, clusterSize: 4, durationMs: 40_000 };
const SAGE_WITHOUT_SLOTS = { ...SMALL, machines: { 0: { slots: 0, speed: 1 } } };
const ONLY_A_JUDGE = { ...SAGE_WITHOUT_SLOTS, jurors: 1, invitesJudges: true, lateJoiners: { 5: 1 } };

test("interruption: a pause overtakes a submission: it gets its time while the clock is paused", () => {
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

/** A sage that is also the host of one guest. */
function hosting(options) {
  const s = begin({ ...SMALL, joining: "given", guests: [{ comesMs: 1e9, submissions: [] }], ...options });
  s.command(0, { type: "serve-guests", pages: ["http://127.0.0.1:8080"] });
  const present = (serial) => {
    const program = { problem: "p0", language: "cpp", filename: "a.cpp", companions: [], nonce: new Uint8Array(16) };
    const body = { ...program, source: sourceOf("AC", 50, serial), at: s.state().now + serial };
    const message = s.sign(GUEST_KEYS_FROM, "submission", body);
    s.command(0, { type: "present", message });
    return submissionIdOf(message);
  };
  return { ...s, present };
}

for (const [who, participants] of [
  ["a lone sage", 1],
  ["a sage without peers", 4],
])
  test(`interruption: ${who} stops cleanly until after the end: its guests' submissions count`, () => {
    const s = hosting({ participants });
    for (const node of range(1, participants)) s.world.crash(node);
    s.until(s.end() - 5);
    const ids = range(1, 3).map(s.present);
    s.world.command(0, { type: "hand-over" }, () => s.world.after(1, () => s.world.crash(0)));
    wait(s, 10);
    for (const node of range(0, participants)) s.world.start(node);
    wait(s, 25);
    for (const id of ids) assert.equal(s.ledger().submissions.get(id).practice, false);
  });

test("interruption: a node stops while a pause blocks its queue: it does not wait for the limit", () => {
  const s = begin(SMALL);
  const node = s.leader() === 1 ? 2 : 1;
  s.cutUntil(25, [node]);
  s.order({ type: "pause", reason: "" });
  s.until(24);
  for (const _ of range(1, 2)) s.submit(node);
  s.until(30);
  const replies = s.command(node, { type: "hand-over" });
  wait(s, 10);
  assert.equal(replies[0]?.outcome, "done");
});

for (const isRush of [false, true])
  test(`interruption: practice fills the queue${isRush ? " in a rush" : ""}: finalizing waits for an attested submission`, () => {
    const s = hosting({});
    s.until(s.end() - 2);
    s.cutUntil(s.end() + 3, [0]);
    wait(s, 1);
    const id = s.present(1);
    for (const { administration, scheduler } of new Set(range(0, 4).map(s.ledger))) {
      // Really submitting that many would take seconds.
      Object.defineProperty(administration.waiting, "size", { value: 2000 });
      if (isRush) scheduler.arrivals.rushAt = Number.POSITIVE_INFINITY;
    }
    s.until(s.end() + 1);
    assert.equal(finalize(s), "unjudged");
    s.world.runWhile(() => !s.ledger().submissions.has(id), 150e6, 1e6);
    wait(s, 1);
    assert.deepEqual([s.ledger().submissions.get(id).practice, s.ledger().history.recoveries], [false, []]);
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
  const s = begin(ONLY_A_JUDGE);
  s.submit(2);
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

/** A machine that confirms nothing counts as stalled after a minute, and the sage takes the log over after two. */
const SHORT_TIMEOUTS = { heartbeatMs: 1000, suspectMs: 2000, deadMs: 2500 };

/** Tries again for as long as a caller of the API would wait. */
function finalizeAfterConfirmations(s) {
  s.until(Math.max(s.end(), s.world.now / 1e6));
  let reply = finalize(s);
  for (; reply === "confirming" && s.world.now < 900e6; reply = finalize(s)) wait(s, 5);
  return reply;
}

test("interruption: the only judge needs minutes for one verdict: finalizing waits for it", () => {
  const machines = { ...ONLY_A_JUDGE.machines, 5: { slots: 1, speed: 0.01 } };
  const s = begin({ ...ONLY_A_JUDGE, machines, timing: SHORT_TIMEOUTS });
  lie(s, range(1, 4));
  const id = s.submit(1, "WA", 600);
  assert.deepEqual([finalizeAfterConfirmations(s), verdictOf(s, id)], ["ordered", "WA"]);
});

const withoutConfirmations = (event) => (event.message?.kind === "confirmation" ? undefined : event);

for (const verdict of ["AC", "WA"])
  test(`interruption: the leader ignores what the only judge says about a true ${verdict}: finalizing waits for it`, () => {
    const s = begin({ ...ONLY_A_JUDGE, timing: SHORT_TIMEOUTS });
    for (const node of range(1, 4))
      s.world.hosts[node].interceptors = [{ name: "ignoring", inbound: withoutConfirmations }];
    if (verdict === "WA") lie(s, range(1, 4));
    const id = s.submit(1, verdict);
    assert.deepEqual([finalizeAfterConfirmations(s), verdictOf(s, id, 0)], ["ordered", verdict]);
    assert.equal(s.ledger().submissions.get(id).confirmation?.by, s.id(5));
  });

test("interruption: the only judge is online but always fails: finalizing does not wait forever", () => {
  const s = begin({ ...ONLY_A_JUDGE, timing: SHORT_TIMEOUTS, evaluatorRoles: { 5: "abstaining" } });
  s.submit(1);
  assert.equal(finalizeAfterConfirmations(s), "ordered");
});

const failsNewTests = (request) => claimOf(request, request.revision === 0 ? "AC" : "TLE", "");

function replaceTests(s) {
  const bundle = "a".repeat(64);
  s.order({ type: "replace", problem: "p0", sealedBundle: bundle, package: null, key: bundle, reason: "" });
}

function rejudge(s, verdict = null) {
  const selection = { submission: null, problem: "p0", language: null, verdict };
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

test("interruption: a false rejection escapes a rejudging by verdict: finalizing stops until it is rejudged", () => {
  const s = begin(ONLY_A_JUDGE);
  lie(s, range(1, 5), failsNewTests);
  s.submit(2);
  wait(s, 1);
  s.world.crash(5);
  const reform = lie(s, range(1, 4));
  const id = s.submit(1);
  wait(s, 1);
  reform();
  replaceTests(s);
  s.order({ type: "rejudge-apply", rejudging: rejudge(s, "AC") });
  s.world.start(5);
  s.until(60);
  assert.deepEqual([verdictOf(s, id), finalize(s)], ["AC", "unconfirmed"]);
  s.order({ type: "rejudge-apply", rejudging: rejudge(s, "AC") });
  wait(s, 10);
  assert.deepEqual([verdictOf(s, id), finalize(s)], ["TLE", "ordered"]);
});

/** The contestants refuse to run their accepted program on new tests, which it would fail. */
function rejudgeAgainstAbstentions(options, afterwards = () => {}) {
  const s = begin(options);
  lie(s, range(0, 4), failsNewTests);
  const id = s.submit(1);
  wait(s, 1);
  for (const host of s.world.hosts.slice(1))
    host.evaluator = { ...host.evaluator, outcome: () => ({ type: "abstained", reason: "It will not." }) };
  replaceTests(s);
  const rejudging = rejudge(s);
  s.world.runWhile(() => s.ledger().pending.size > 0, 120e6, 1e6);
  s.order({ type: "rejudge-apply", rejudging });
  afterwards(s);
  return [finalizeAfterConfirmations(s), verdictOf(s, id)];
}

test("interruption: a cluster abstains from a rejudging on new tests: the sage judges instead", () => {
  assert.deepEqual(rejudgeAgainstAbstentions(SMALL), ["ordered", "TLE"]);
});

test("interruption: a rejudging on new tests gives no verdict: finalizing stops", () => {
  assert.deepEqual(rejudgeAgainstAbstentions(SAGE_WITHOUT_SLOTS), ["unconfirmed", "AC"]);
});

const withdraw = (s) => s.order({ type: "withdraw", problem: "p0", out: true, reason: "" });

test("interruption: a rejudging on new tests gives no verdict, and the problem is withdrawn: finalizing succeeds", () => {
  assert.deepEqual(rejudgeAgainstAbstentions(SAGE_WITHOUT_SLOTS, withdraw), ["ordered", "AC"]);
});

test("interruption: a successor finalizes before the log names it: it stops at a missed rejudging too", () => {
  const s = begin({ ...SMALL, sages: 2, appointed: { 1: "successor" }, lateJoiners: { 1: 80_000 } });
  s.submit(3);
  s.submit(2, "AC", 5000);
  wait(s, 2);
  replaceTests(s);
  s.order({ type: "rejudge-apply", rejudging: rejudge(s) });
  s.until(70);
  assert.equal(finalize(s), "unconfirmed");
  copyLaptop(s, 1);
  for (const node of [0, ...range(2, 5)]) s.world.crash(node);
  s.until(82);
  const replies = s.command(1, { type: "order", wish: { type: "finalize" }, force: true });
  wait(s, 160);
  assert.equal(replies.at(-1).code, "unconfirmed");
});

test("interruption: a verdict on old tests is held back until after their rejudging: finalizing stops", () => {
  const s = begin(SMALL);
  lie(s, range(0, 4), failsNewTests);
  s.submit(2);
  const id = s.submit(1, "AC", 15_000);
  wait(s, 2);
  replaceTests(s);
  const rejudging = rejudge(s);
  s.world.runWhile(() => s.ledger().pending.size > 0, 120e6, 1e6);
  s.order({ type: "rejudge-apply", rejudging });
  assert.deepEqual([finalizeAfterConfirmations(s), verdictOf(s, id)], ["unconfirmed", "AC"]);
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
