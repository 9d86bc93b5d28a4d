/** When a thread that waits for its turn polls before it falls asleep. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ThreadTurns } from "../../../../sandbox/wasm/runner/party-turns.ts";
import { NO_ONE } from "../../../../sandbox/wasm/runner/pipe-network.ts";

/** The number of polls in each wait that has any. `isQuick` says whether a wait's reply comes before it sleeps. */
function pollsIn(waits, isQuick) {
  const words = new Int32Array(new SharedArrayBuffer(4));
  const polls = {};
  let current = 0;
  function* steps() {
    for (; current < waits; current++) {
      words[0] = Number(isQuick(current));
      yield;
    }
  }
  // The test runner's mocks would record every call, which takes seconds.
  const originals = Object.getOwnPropertyDescriptors(Atomics);
  Object.assign(Atomics, {
    load() {
      polls[current] = (polls[current] ?? 0) + 1;
      return words[0];
    },
    wait: () => words.fill(1),
  });
  try {
    new ThreadTurns({ turn: NO_ONE, claimStart: () => false }, words, 0).finish(steps(), assert.fail);
  } finally {
    Object.defineProperties(Atomics, originals);
  }
  return polls;
}

test("turns: each time that polling fails, four times as many waits go without it, up to 4,096", () => {
  const polling = [0, 2, 7, 24, 89, 346, 1_371, 5_468, 9_565];
  assert.deepEqual(
    pollsIn(10_000, () => false),
    Object.fromEntries(polling.map((wait) => [wait, 5_000])),
  );
});

test("turns: each quick reply halves the pause after the next failure, down to one wait", () => {
  assert.deepEqual(
    pollsIn(7, (wait) => wait === 2),
    { 0: 5_000, 2: 1, 3: 5_000, 6: 5_000 },
  );
  assert.deepEqual(
    pollsIn(5, (wait) => wait < 2),
    { 0: 1, 1: 1, 2: 5_000, 4: 5_000 },
  );
});
