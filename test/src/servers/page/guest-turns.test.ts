import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { REQUESTS_PER_TURN, Turns } from "../../../../src/servers/guests/turns.ts";

test("guests' turns: a crowd of requests: they run in order, and other work runs between them", async () => {
  const [turns, ran] = [new Turns(), []];
  const ranBeforeOtherWork = nextTurn().then(() => ran.length);
  const numbers = Array.from({ length: 100 }, (_, index) => index);
  await Promise.all(numbers.map((number) => turns.wait().then(() => ran.push(number))));
  assert.equal(await ranBeforeOtherWork, REQUESTS_PER_TURN);
  assert.deepEqual(ran, numbers);
});

test("guests' turns: a submission arrives behind a crowd of reads: it runs in the next turn", async () => {
  const [turns, ran] = [new Turns(), []];
  const names = [...Array(100).fill("read"), "submission"];
  await Promise.all(names.map((name) => turns.wait(name === "submission").then(() => ran.push(name))));
  assert.equal(ran.indexOf("submission"), REQUESTS_PER_TURN);
});

test("guests' turns: connections keep arriving: they are accepted first, but requests still run", async () => {
  const [turns, ran] = [new Turns(), []];
  for (let request = 0; request < 100; request += 1) void turns.wait().then(() => ran.push(request));
  for (let turn = 0; turn < 20; turn += 1) {
    turns.noteConnection();
    await nextTurn();
  }
  assert.equal(ran.length, 2 * REQUESTS_PER_TURN);
});
