import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { SharedTests } from "../../../../sandbox/wasm/evaluator/shared-tests.ts";
import { askingSchedule } from "../../../../sandbox/wasm/evaluator/test-requests.ts";
import { Randomness } from "../../../../sim/engine/random.ts";

const COUNT = 12;

/** A process whose rules stop at the first failure. */
async function walk(shared, isHelper, run, mustLeave) {
  let answer;
  const member = { isHelper, mustLeave, reply: (reply) => answer(reply) };
  const ask = (request) =>
    new Promise((resolve) => {
      answer = resolve;
      shared.ask(member, request);
    });
  const schedule = askingSchedule(0, ask);
  const costs = [];
  try {
    for (let needed = 0; needed < COUNT; needed++) {
      const { verdict, cost } = await schedule(needed, run);
      costs.push(cost);
      if (verdict !== "AC") break;
    }
    shared.end();
    return costs;
  } finally {
    shared.leave(member);
  }
}

test("shared tests: helpers leave, fail and run ahead: the result is that of one process, and no test runs twice", async () => {
  let helped = 0;
  for (let seed = 0; seed < 200; seed++) {
    const random = new Randomness(seed).stream(0, "tests");
    const wrong = random.integer(2 * COUNT);
    const shared = new SharedTests(COUNT, undefined);
    const ran = [];
    const runAs = (isHelper) => async (number) => {
      for (let ticks = random.integer(5); ticks > 0; ticks--) await setImmediate();
      if ((isHelper || number > wrong) && random.chance(0.1)) throw new Error("a judge error");
      ran.push(number);
      helped += Number(isHelper);
      return { verdict: number === wrong ? "WA" : "AC", cost: number };
    };
    const walks = [false, true, true].map((isHelper) =>
      walk(shared, isHelper, runAs(isHelper), () => random.chance(0.05)),
    );
    assert.deepEqual(await Promise.any(walks), [...Array(Math.min(COUNT, wrong + 1)).keys()], `seed ${seed}`);
    await Promise.allSettled(walks);
    assert.equal(new Set(ran).size, ran.length, `seed ${seed}`);
  }
  assert.ok(helped > 400, `${helped}`);
});

test("shared tests: a turn is over before its first test: it still runs one, so that the job advances", () => {
  const replies = [];
  const member = { isHelper: false, mustLeave: () => false, reply: (reply) => replies.push(reply) };
  new SharedTests(2, { ms: 0 }).ask(member, { needed: 0, ranMs: 1, finished: [] });
  assert.deepEqual(replies, [{ type: "run", test: 0 }]);
});

test("shared tests: its node has fewer slots than the sandbox has workers: only those help", () => {
  const spareWith = (slots) => {
    const shared = new SharedTests(COUNT, undefined, slots);
    shared.ask({ isHelper: false, mustLeave: () => false, reply() {} }, { needed: 0, ranMs: 0, finished: [] });
    return shared.spareCount;
  };
  assert.deepEqual([1, 3, undefined].map(spareWith), [0, 2, COUNT - 1]);
});
