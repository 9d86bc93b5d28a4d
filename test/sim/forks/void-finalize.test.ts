/** Up to protocol 6 the fold can refuse a `finalize`. Node 0 is the laptop, and node 1 the standby. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ROOMS } from "./rooms.ts";
import { begin } from "./script.ts";

/** The notice keeps the leader busy, so that `finalize` is signed before the extension is logged. */
function logVoidFinalize(s, sage) {
  const wishes = [
    { type: "notice", problem: null, text: "More time" },
    { type: "extend", byMs: 60_000 },
    { type: "finalize" },
  ];
  const replies = wishes.map((wish) => s.command(sage, { type: "order", wish, force: true })).at(-1);
  s.until(s.world.now / 1e6 + 1);
  assert.deepEqual([replies[0].type, replies.at(-1).code], ["sent", "not-over"]);
}

function twoRooms() {
  const s = begin({ ...ROOMS, protocol: 6 });
  s.cutUntil(200, [1, 3]);
  s.until(80);
  return s;
}

function assertResultsStand(s, sage) {
  const { finalized } = s.ledger(sage).administration;
  s.until(260);
  s.assertRepaired();
  assert.deepEqual(s.ledger(sage).administration.finalized, finalized);
}

for (const fuller of [0, 1]) {
  test(`void finalize: room ${fuller} is fuller, but only the other is finalized: those results stand`, () => {
    const s = twoRooms();
    s.submit(2 + fuller);
    s.until(130);
    logVoidFinalize(s, fuller);
    s.order({ type: "finalize", force: true }, 1 - fuller);
    assertResultsStand(s, 1 - fuller);
  });
}

test("void finalize: a valid one follows: the submissions between the two count for that room", () => {
  const s = twoRooms();
  s.submit(2);
  s.until(130);
  s.order({ type: "finalize", force: true });
  logVoidFinalize(s, 1);
  for (const verdict of ["WA", "AC"]) s.submit(3, verdict);
  s.until(190);
  s.order({ type: "finalize", force: true }, 1);
  assertResultsStand(s, 1);
});
