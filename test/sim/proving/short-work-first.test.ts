/** Short work goes first, and long work still finishes (load.md). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { begin } from "../forks/script.ts";

const LONE_HOST = { participants: 3, evaluators: "organizers", takesTurns: true };
const SETUPS = {
  "a lone host": LONE_HOST,
  "two trusted judges": { ...LONE_HOST, sages: 2 },
  "a cluster": { participants: 3, takesTurns: true },
};

function waitedMs(s, id) {
  const { verdict, at } = s.ledger().submissions.get(id);
  return (verdict?.at ?? Number.POSITIVE_INFINITY) - at;
}

function behindLoops(options, costMs) {
  const s = begin(options);
  const loops = Array.from({ length: 5 }, () => s.submit(2, "TLE", 15_000));
  s.until(23);
  const correct = s.submit(3, "AC", costMs);
  s.until(35);
  return { s, loops, waitMs: waitedMs(s, correct) };
}

for (const [name, options] of Object.entries(SETUPS)) {
  test(`turns: ${name}: a correct program overtakes endless loops, which still get their verdicts`, () => {
    const { s, loops, waitMs } = behindLoops(options, 50);
    assert.ok(waitMs < 1_500, `${waitMs} ms`);
    s.until(140);
    for (const id of loops) assert.match(s.describe(id), /^TLE/);
  });
}

test("turns: without them, the same program waits", () => {
  assert.ok(behindLoops({ ...LONE_HOST, takesTurns: false }, 50).waitMs > 10_000);
});

test("turns: a program that is too heavy for the quick lane goes before a submitter that has used more time", () => {
  assert.ok(behindLoops(LONE_HOST, 2_400).waitMs < 11_000);
});

test("turns: more new work than one slot can do: a long evaluation is not starved", () => {
  const s = begin(LONE_HOST);
  const long = s.submit(1, "TLE", 4_500);
  for (let second = 21; second < 40; second += 1) {
    for (const node of [2, 2, 3, 3]) s.submit(node, "WA", 500);
    s.until(second + 1);
  }
  assert.match(s.describe(long), /^TLE/);
});

test("turns: the owner changes the slots: the judge follows, and with none its work waits", () => {
  const s = begin(LONE_HOST);
  s.command(0, { type: "set-slots", slots: 3 });
  const ids = [1, 2, 3].map((node) => s.submit(node, "WA", 12_000));
  s.until(22);
  assert.equal(s.state().live.evaluator.running.size, 3);
  s.command(0, { type: "set-slots", slots: 0 });
  s.until(50);
  for (const id of ids) assert.match(s.describe(id), /^pending/);
  s.command(0, { type: "set-slots", slots: 3 });
  s.until(75);
  for (const id of ids) assert.match(s.describe(id), /^WA/);
});

test("turns: a judge gets correct programs one by one: the loops' longer tries do not come between them", () => {
  const s = begin(LONE_HOST);
  for (let loop = 0; loop < 10; loop += 1) s.submit(2, "TLE", 60_000);
  s.until(21);
  const correct = Array.from({ length: 20 }, () => s.submit(3, "AC", 20));
  s.until(35);
  const worstMs = Math.max(...correct.map((id) => waitedMs(s, id)));
  assert.ok(worstMs < 4_000, `${worstMs} ms`);
});
