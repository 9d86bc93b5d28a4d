/** Contestants close their laptops after the end. The timing is the product's default. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { begin } from "../forks/script.ts";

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

test("closing: everyone stays, or the sage was cut off before the end: it leaves the log to the council", () => {
  for (const isCutOff of [false, true]) {
    const s = begin({ participants: 5, clusterSize: 5, durationMs: 28_000, timing: {} });
    s.submit(1, "AC", 30_000);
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
