import assert from "node:assert/strict";
import { test } from "node:test";
import { SpareCopies } from "../../../../src/node/bundles/spare-copies.ts";

const uplink = (isFull) => ({ claimedBytesPerSecond: 1e6, isSaturated: () => isFull });

test("spare copies: a full line: only the two copies for recovery are sent", () => {
  const copies = new SpareCopies();
  const served = ["a", "b", "c", "a", "b", "c"].filter((peer, at) =>
    copies.take("tests", peer, 1e6, uplink(true), at * 1e6),
  );
  assert.deepEqual(served, ["a", "b", "a", "b"]);
});

test("spare copies: an idle line: further copies get a twentieth of it", () => {
  const copies = new SpareCopies();
  for (const peer of "ab") copies.take("tests", peer, 0, uplink(false), 0);
  const seconds = Array.from({ length: 60 }, (_, second) => second);
  const served = seconds.filter((second) => copies.take("tests", `node ${second}`, 1e6, uplink(false), 1000 * second));
  assert.deepEqual(served, [0, 20, 40]);
});
