/** Restoring a machine from its store, and what that asks of V8. The flags are only recorded here. */
import assert from "node:assert/strict";
import { syncBuiltinESMExports } from "node:module";
import { test } from "node:test";
import v8 from "node:v8";
import vm from "node:vm";
import { restored } from "../../../../src/node/runtime/restoring.ts";

const HALF = 256 * 1024;
const [START, END] = [["--heap-growing-percent=30", "--semi-space-growth-factor=1"], "--semi-space-growth-factor=2"];
const COLLECTION = ["--expose-gc", "--no-expose-gc", "major sync last-resort"];

function* reading(lengths) {
  let count = 0;
  for (const length of lengths) count += (yield length).length;
  return count;
}

for (const [what, lengths, expected] of [
  ["a short log needs no collection", [HALF, HALF], [...START, "--heap-growing-percent=0", END]],
  [
    "a long log is collected once on the way, and after the store's memory is released",
    [HALF, HALF, 1, 1],
    [...START, ...COLLECTION, "release", ...COLLECTION, END],
  ],
] as const) {
  test(`restoring: ${what}`, async (t) => {
    const events = [];
    t.mock.method(v8, "setFlagsFromString", (flag) => events.push(flag));
    t.mock.method(vm, "runInNewContext", () => (options) => events.push(Object.values(options).join(" ")));
    syncBuiltinESMExports();
    t.after(() => {
      t.mock.reset();
      syncBuiltinESMExports();
    });
    const store = { read: async (length) => [{ value: { length } }], release: async () => events.push("release") };
    assert.deepEqual([await restored(reading(lengths), store), events], [lengths.length, expected]);
  });
}
