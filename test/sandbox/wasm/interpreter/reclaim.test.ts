import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { collectIfGrown, dropMemory } from "../../../../sandbox/wasm/interpreter/reclaim.ts";

test("reclaim: a large memory that its engine still held when it dropped it is gone before the next run", async () => {
  const engine = { memory: new WebAssembly.Memory({ initial: 1 }) };
  const memory = new WeakRef(engine.memory);
  // A weak reference holds its target until the end of the turn.
  await nextTurn();
  dropMemory(2 ** 31);
  engine.memory = undefined;
  collectIfGrown();
  assert.equal(memory.deref(), undefined);
});
