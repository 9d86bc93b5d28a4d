/** Contestants close their laptops after the end. The timing is the product's default. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { begin } from "../forks/script.ts";
import { unheardMembers } from "../../../sessions/review/roll-call.ts";

const CONTESTANTS = [1, 2, 3, 4, 5];
const takeovers = (s) => s.notices.filter(({ type, seenBy }) => type === "recovery" && seenBy === 0);

/** A submission is still being judged when the contest ends. */
function ending(evaluators) {
  const s = begin({ participants: 5, clusterSize: 5, durationMs: 28_000, timing: {}, evaluators });
  const end = s.end();
  s.until(end - 1);
  return { ...s, end, last: s.submit(1, "AC", 2000) };
}

for (const [evaluators, leaving] of [
  ["solvers", CONTESTANTS],
  ["all", CONTESTANTS],
  ["solvers", [1, 2, 3]],
] as const)
  test(`closing: at the level ${evaluators}, ${leaving.length} of 5 vanish: the last verdict and finalizing follow promptly`, () => {
    const s = ending(evaluators);
    s.until(s.end + 0.1);
    for (const node of leaving) s.world.pause(node);
    // At the level all, the sage has yet to judge it.
    s.until(s.end + (evaluators === "all" ? 9 : 7));
    assert.equal(s.describe(s.last), `AC at ${s.end - 1} s`);
    assert.deepEqual(
      takeovers(s).map(({ isClosing }) => isClosing),
      [true],
    );
    s.command(0, { type: "order", wish: { type: "finalize" } });
    s.until(s.end + 22);
    assert.notEqual(s.ledger().administration.finalized, null);
  });

test("closing: the contest is extended afterwards: the contestants come back and compete", () => {
  const s = ending("solvers");
  s.until(s.end + 0.1);
  for (const node of CONTESTANTS) s.world.pause(node);
  s.until(s.end + 10);
  s.order({ type: "extend", byMs: 600_000 });
  for (const node of CONTESTANTS) s.world.resume(node);
  s.until(s.end + 20);
  const id = s.submit(2);
  s.until(s.end + 23);
  assert.equal(s.describe(id, 2), `AC at ${s.end + 20} s`);
});

test("closing: everyone stays, or the sage was cut off long before the end: it leaves the log to the council", () => {
  for (const isCutOff of [false, true]) {
    const s = begin({ participants: 5, clusterSize: 5, durationMs: 55_000, timing: {} });
    s.submit(1, "AC", 60_000);
    s.until(21);
    if (isCutOff) s.cutUntil(100, [0]);
    s.until(s.end() + 12);
    assert.deepEqual(takeovers(s), []);
  }
});

test("closing: the sage sleeps after the end, and wakes up without a network: it does not take over at once", () => {
  const s = begin({ participants: 5, clusterSize: 5, durationMs: 28_000, timing: {} });
  s.submit(1, "AC", 30_000);
  s.until(s.end() + 1);
  s.cutUntil(100, [0]);
  s.world.pause(0);
  s.until(s.end() + 13);
  s.world.resume(0);
  s.until(s.end() + 25);
  assert.deepEqual(takeovers(s), []);
});

const contest = (durationMs = 28_000) =>
  begin({ participants: 5, clusterSize: 5, durationMs, timing: {}, evaluators: "solvers" });
const leave = (s, nodes = CONTESTANTS) => nodes.forEach((node) => s.world.pause(node));

function assertJudgedBy(t, s, id, seconds) {
  s.world.runWhile(() => !s.describe(id).startsWith("AC"), 1e6 * (s.end() + seconds), 1e5);
  assert.match(s.describe(id), /^AC at \d+ s$/);
  assert.deepEqual(
    takeovers(s).map(({ isClosing }) => isClosing),
    [true],
  );
  t.diagnostic(`${(s.world.now / 1e6 - s.end()).toFixed(1)} s after the end`);
}

test("closing: everyone leaves three seconds before the end: the last verdict is prompt", (t) => {
  const s = contest();
  s.until(s.end() - 5);
  const id = s.submit(1, "AC", 3000);
  s.until(s.end() - 3);
  leave(s);
  assertJudgedBy(t, s, id, 7);
});

test("closing: everyone leaves as soon as the organizer ends the contest: the last verdict is prompt", (t) => {
  const s = contest(600_000);
  const id = s.submit(1, "AC", 3000);
  s.order({ type: "end", force: true });
  leave(s);
  assertJudgedBy(t, s, id, 7);
});

test("closing: one team has extra time, and the others leave: its next verdict is prompt", (t) => {
  const s = contest();
  s.order({ type: "extra-time", node: s.id(1), reason: "", extraMs: 900_000 });
  s.until(s.end() + 1);
  leave(s, [2, 3, 4, 5]);
  s.until(s.end() + 3);
  assertJudgedBy(t, s, s.submit(1), 10);
});

for (const [when, crashesIn, seconds] of [
  ["before", -8, 9],
  ["after", 1, 30],
])
  test(`closing: the sage restarts just ${when} the end, and everyone leaves: it does not wait out an outage`, (t) => {
    const s = contest();
    const end = s.end();
    s.world.at(1e6 * (end + crashesIn), () => s.world.crash(0));
    s.world.at(1e6 * (end + crashesIn + 1), () => s.world.start(0));
    s.until(end - 1);
    const id = s.submit(1, "AC", 2000);
    s.until(end);
    leave(s);
    s.until(end + 3);
    assertJudgedBy(t, s, id, seconds);
  });

for (const hasExtraTime of [false, true])
  test(`closing: it is the sage that was cut off${hasExtraTime ? " during extra time" : ""}: work behind the partition counts`, () => {
    const s = contest();
    if (hasExtraTime) s.order({ type: "extra-time", node: s.id(1), reason: "", extraMs: 15_000 });
    const end = s.end();
    s.submit(2, "AC", 8000);
    s.until(end - 5);
    s.cutUntil(end + 30, [0]);
    const at = hasExtraTime ? end + 10 : end - 2;
    s.until(at);
    const id = s.submit(1);
    s.until(end + 20);
    assert.equal(takeovers(s).length, 1);
    assert.ok(unheardMembers(s.state(), s.state().live).includes(s.id(1)), "the organizer is warned before finalizing");
    s.until(end + 55);
    s.assertRepaired();
    assert.equal(s.describe(id), `AC at ${at} s`);
  });
