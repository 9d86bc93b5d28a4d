/** The order in which an evaluator runs its new and paused jobs (load.md). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { DISPUTE_PANEL } from "../../protocol/model/index.ts";
import { restartTasks } from "../../sessions/evaluation/changes.ts";
import { addJob } from "../../sessions/evaluation/task-order.ts";
import { nextTurn, quickLaneOpensInMs } from "../../sessions/evaluation/turns.ts";
import { loneNode, MEMBERS } from "./support/lone-node.ts";

/** Each job's name begins with a letter for its submitter. A job with `usedMs` has paused. */
function evaluator(waiting, running = {}, slots = 1) {
  const { m, live } = loneNode(MEMBERS[0]);
  m.config.takesTurns = true;
  m.slots = slots;
  const jobOf = (id, { usedMs, waitedMs = 0, interruptions = 0, cluster = 0 }) => ({
    task: { submission: id, cluster },
    submitter: id[0],
    progressAt: m.now - waitedMs,
    ...(usedMs !== undefined && { pause: { at: m.now - waitedMs, checkpoint: id, usedMs, interruptions } }),
  });
  for (const [id, job] of Object.entries(waiting)) addJob(live, id, jobOf(id, job));
  for (const [id, { ranMs = 0, isQuick = false, ...job }] of Object.entries(running))
    live.evaluator.running.set(id, { ...jobOf(id, job), run: { turnAt: m.now - ranMs, isQuick } });
  return { m, live, next: () => nextTurn(m, live) };
}

const PANEL = { cluster: DISPUTE_PANEL };

for (const [situation, waiting, first] of [
  ["a paused job goes before a new one", { a: {}, b: { usedMs: 60_000 } }, "b"],
  ["within a rank, the first to pause goes first", { a: { usedMs: 3999 }, b: { usedMs: 1 } }, "a"],
  ["four seconds begin the second rank", { a: { usedMs: 4000 }, b: { usedMs: 3999 } }, "b"],
  ["the second rank lasts for twelve seconds", { a: { usedMs: 15_999 }, b: { usedMs: 4000 } }, "a"],
  ["sixteen seconds begin the third rank", { a: { usedMs: 16_000 }, b: { usedMs: 15_999 } }, "b"],
  ["a submitter's jobs count together", { a1: { usedMs: 2000 }, a2: { usedMs: 2000 }, b: { usedMs: 3000 } }, "b"],
  ["a dispute ranks below the second rank", { a: { usedMs: 1, ...PANEL }, b: { usedMs: 4000 } }, "b"],
  ["a dispute ranks with the third", { a: { usedMs: 1, ...PANEL }, b: { usedMs: 16_000 } }, "a"],
  ["a long wait restores the first rank", { a: { usedMs: 5000, waitedMs: 80_000 }, b: { usedMs: 1 } }, "a"],
  ["a shorter wait does not", { a: { usedMs: 5000, waitedMs: 79_999 }, b: { usedMs: 1 } }, "b"],
  ["a short dispute needs 64 s for that", { a: { usedMs: 1, waitedMs: 63_999, ...PANEL }, b: { usedMs: 1 } }, "b"],
  ["a new dispute gives way", { a: { waitedMs: 9999, ...PANEL }, b: {} }, "b"],
  ["after ten seconds it no longer does", { a: { waitedMs: 10_000, ...PANEL }, b: {} }, "a"],
] as const)
  test(`turns: ${situation}`, () => {
    const { id, turn } = evaluator(waiting).next();
    assert.deepEqual([id, turn], [first, { ms: 2000, checkpoint: "usedMs" in waiting[first] ? first : undefined }]);
  });

test("turns: once paused jobs have half of the slots, a new job goes first", () => {
  const waiting = { a: { usedMs: 1 }, b: {} };
  const firstWith = (slots) => evaluator(waiting, { c: { usedMs: 1 } }, slots).next().id;
  assert.deepEqual([2, 3].map(firstWith), ["b", "a"]);
});

test("turns: with 256 paused jobs, no new one starts", () => {
  for (const count of [255, 256]) {
    const paused = Object.fromEntries(Array.from({ length: count }, (_, index) => [`a${index}`, { usedMs: 1 }]));
    // The first letter of a job's name is its submitter.
    const { next } = evaluator({ ...paused, a256: {}, b: {} }, { c: { usedMs: 1 } }, 2);
    assert.equal(next().id, count === 255 ? "b" : "a0");
  }
});

function opensInMs(running, madeRoomMs, waiting = { a: {} }) {
  const { m, live } = evaluator(waiting, running);
  if (madeRoomMs !== undefined) live.evaluator.madeRoomAt = m.now - madeRoomMs;
  return quickLaneOpensInMs(m, live);
}

test("quick lane: it opens when every slot's job has run for a second, and takes one job at a time", () => {
  assert.deepEqual([opensInMs({ x: { ranMs: 2000 }, y: { ranMs: 400 } }), opensInMs({ x: { usedMs: 1 } })], [600, 0]);
  assert.equal(opensInMs({ x: { ranMs: 2000 }, y: { isQuick: true } }), undefined);
  assert.equal(opensInMs({ x: { ranMs: 2000 } }, undefined, {}), undefined);
  assert.equal(evaluator({ a: {} }, { x: { ranMs: 999 } }).next(), undefined);
});

test("quick lane: a trusted judge that has made room keeps it for half a second for a new task", () => {
  const running = { x: { ranMs: 2000 } };
  assert.deepEqual([opensInMs(running, 100, { a: { usedMs: 1 } }), opensInMs(running, 100)], [400, 0]);
});

const quickTurnOf = (waiting) => {
  const next = evaluator(waiting, { x: { ranMs: 1000 } }).next();
  return next && [next.id, next.turn.ms, next.turn.quickTestMs];
};

test("quick lane: each job gets its shorter try before any gets a longer one, and a long job gets none", () => {
  const [once, twice, often] = [1, 2, 3].map((interruptions) => ({ usedMs: 15_999, interruptions }));
  assert.deepEqual(quickTurnOf({ a: twice, b: once, c: {} }), ["c", 1000, 20]);
  assert.deepEqual(quickTurnOf({ a: twice, b: once }), ["b", 1000, 100]);
  assert.deepEqual(quickTurnOf({ a: often, b: twice }), ["b", 1000, 500]);
  assert.equal(quickTurnOf({ a: often, b: { usedMs: 16_000 } }), undefined);
});

test("turns: after a step of the clock, no job seems to have waited or run for long", () => {
  const { m, live, next } = evaluator({ a: { usedMs: 5000 }, b: { usedMs: 1 } }, { x: {} });
  m.now += 3_600_000;
  restartTasks(m, live);
  assert.equal(quickLaneOpensInMs(m, live), 1000);
  live.evaluator.running.clear();
  assert.equal(next().id, "b");
});
