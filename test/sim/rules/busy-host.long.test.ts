/** A host passes submissions on as fast as they are judged, and those that wait keep their times. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { submissionOf } from "../../../sessions/index.ts";
import { WINDOW_MIN } from "../../../sessions/submissions/window.ts";
import { sourceOf } from "../../../sim/contest/judge.ts";
import { plainManifest } from "../../../sim/contest/plain-manifest.ts";
import { GUEST_KEYS_FROM } from "../../../sim/contest/scenario.ts";
import { submissionIdOf } from "../../../protocol/model/index.ts";
import { begin } from "../forks/script.ts";

const GUESTS = 150;
const BURST = 3 * GUESTS;
const QUICK_MS = 1;
const ENDLESS_MS = 60_000;

function contestAt(host, options = {}) {
  const guests = Array.from({ length: GUESTS }, () => ({ comesMs: 1e9, submissions: [] }));
  const s = begin({ joining: "given", attended: "sages", participants: 5, clusterSize: 3, guests, ...options });
  s.command(host, { type: "serve-guests", pages: ["http://127.0.0.1:8080"] });
  let serial = 0;
  const present = (costMs) => {
    const program = { problem: "p0", language: "cpp", filename: "a.cpp", companions: [], nonce: new Uint8Array(16) };
    const body = { ...program, source: sourceOf("AC", costMs, (serial += 1)), at: s.state(host).now + serial };
    const message = s.sign(GUEST_KEYS_FROM + (serial % GUESTS), "submission", body);
    return { id: submissionIdOf(message), replies: s.command(host, { type: "present", message }) };
  };
  return { ...s, present, burst: (costMs) => Array.from({ length: BURST }, () => present(costMs).id) };
}

for (const [who, host] of [
  ["the sage", 0],
  ["a contestant", 1],
]) {
  test(`busy host: ${who}, no verdicts: the window holds submissions back, but only for seconds`, () => {
    const s = contestAt(host);
    const ids = s.burst(ENDLESS_MS);
    s.until(22.5);
    assert.equal(s.ledger().receipts, WINDOW_MIN);
    assert.match(submissionOf(s.state(host), ids.at(-1)).waits, /ahead of this one; its time is attested/);
    s.until(26);
    assert.equal(s.ledger().receipts, 2 * WINDOW_MIN);
    s.until(35);
    for (const id of ids) assert.ok(s.seconds(s.ledger().submissions.get(id).at) <= 22);
  });

  test(`busy host: ${who}, full a second before the end: everything counts`, () => {
    const s = contestAt(host, { durationMs: 90_000 });
    s.state(host).outbox.bytes += 128 * 1024 * 1024;
    const early = s.present(QUICK_MS);
    s.until(s.end() - 1);
    assert.equal(early.replies[0].code, "host-busy");
    const ids = s.burst(ENDLESS_MS);
    s.until(s.end() + 15);
    for (const id of ids) assert.equal(s.ledger().submissions.get(id).practice, false);
  });

  test(`busy host: ${who}, a pause during a burst: what waited keeps its time`, () => {
    const s = contestAt(host, {});
    const ids = Array.from({ length: GUESTS }, () => s.present(ENDLESS_MS).id);
    s.until(20.3);
    s.order({ type: "pause", reason: "" });
    s.until(26);
    s.order({ type: "resume" });
    s.until(36);
    for (const id of ids) assert.ok(s.seconds(s.ledger().submissions.get(id).at) < 26);
  });
}

test("busy host: it is stopped cleanly during a burst: everything is logged first", () => {
  const s = contestAt(0);
  s.burst(ENDLESS_MS);
  s.until(20.3);
  let receipts;
  s.world.command(0, { type: "hand-over" }, () => (receipts = s.ledger().receipts));
  s.until(25);
  assert.equal(receipts, BURST);
});

test("busy host: quick verdicts: the window follows them, and so does what the host accepts", () => {
  const s = contestAt(0);
  s.burst(QUICK_MS);
  // From second 23 on, places become free without a verdict too.
  let widest = 0;
  for (let tenths = 201; tenths < 230; tenths += 1) {
    s.until(tenths / 10);
    widest = Math.max(widest, s.state(0).outbox.window.underWay.size);
  }
  assert.ok(widest > 1.5 * WINDOW_MIN, `the window grew to ${widest}`);
  assert.equal(s.ledger().receipts, BURST);
  s.until(24);
  const replies = Array.from({ length: 4 * BURST }, () => s.present(QUICK_MS).replies);
  s.until(24.1);
  assert.deepEqual([replies[BURST][0].type, replies.at(-1)[0].code], ["submitted", "host-busy"]);
});

test("busy host: it dies for good: the sage delivers what was waiting, with its time", () => {
  const s = contestAt(1);
  const ids = s.burst(ENDLESS_MS);
  s.until(22.5);
  s.world.crash(1);
  s.until(60);
  for (const id of ids) assert.ok(s.seconds(s.ledger().submissions.get(id).at) <= 22);
});

test("busy host: no sage can attest: nothing waits for the window", () => {
  const s = contestAt(1);
  s.world.crash(0);
  s.burst(ENDLESS_MS);
  s.until(25);
  assert.equal(s.ledger(1).receipts, BURST);
});

test("busy host: guests keep the contest's interval: no submission is late because the one before it waited", () => {
  const rules = { ...plainManifest("").rules, submissionIntervalMs: 10_000 };
  const s = contestAt(0, { durationMs: 40_000, manifest: { rules } });
  const ids = [13, 2].flatMap((secondsLeft) => {
    s.until(s.end() - secondsLeft);
    return Array.from({ length: GUESTS }, () => s.present(ENDLESS_MS).id);
  });
  s.until(s.end() + 15);
  assert.equal(s.ledger().basis.manifest.rules.submissionIntervalMs, 10_000);
  for (const id of ids) assert.equal(s.ledger().submissions.get(id).practice, false);
});
