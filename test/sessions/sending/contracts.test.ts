import assert from "node:assert/strict";
import { test } from "node:test";
import { Lanes } from "../../../sessions/sending/lanes.ts";
import { Pacer } from "../../../sessions/sending/pace.ts";
import { Window } from "../../../sessions/sending/window.ts";

test("sending: a caller breaks a contract: an assertion fails", () => {
  const window = new Window(false);
  window.probe(2, 0, 0);
  assert.throws(() => window.probe(2, 0, 0), /increasing order/);
  assert.throws(() => window.add(-1), /in flight/);
  assert.throws(() => new Pacer().spend(Number.NaN, false), /tokens/);
  const [lanes, item] = [new Lanes(), { lane: "bulk", flow: "a", rank: 1, link: { hasRoom: true } }];
  lanes.add(item);
  assert.throws(() => lanes.add(item), /only once/);
});

test("sending: a peer acknowledges out of order, twice or unasked: the window ignores it", () => {
  const window = new Window(false);
  const { roomBytes } = window;
  for (const serial of [1, 2]) {
    window.add(100);
    window.probe(serial, 0, 0);
  }
  const confirmed = [2, 1, 2, 9].map((serial) => window.confirm(serial, 5, 0, 10)?.serial);
  assert.deepEqual(confirmed, [2, undefined, undefined, undefined]);
  assert.equal(window.roomBytes, roomBytes);
});
