/** An export reports its progress to those who ask, and lets the node work meanwhile. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { inSlices } from "../../../src/archive/progress.ts";
import { replaceClock } from "../../../system/clock/index.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

test("export: other work gets a turn after each slice", async (t) => {
  let nowMs = 0;
  t.after(replaceClock({ monotonicTime: () => nowMs }));
  const events = [];
  setImmediate(() => events.push("receipt"));
  for await (const item of inSlices("abcd", (done) => events.push(done))) {
    events.push(item);
    nowMs += 4;
  }
  assert.deepEqual(events, [0, "a", "b", "c", 3, "receipt", "d"]);
});

test("export: a slow one reports each step, but only to a caller that has asked", async (t) => {
  const { node, service, start, browserOf, judged, settle } = await memoryNode(
    t,
    "name: Open\nregistration: open\nevaluators: organizers\n",
  );
  const ann = guestNamed("ann");
  await start({ Ann: ann });
  await judged(await (await browserOf(ann)).submit("// @FAKE@ sum"));

  // Each read of the store takes a second.
  let slowMs = 0;
  t.after(replaceClock({ monotonicTime: () => performance.now() + slowMs }));
  const { store } = node.archived;
  const read = store.read.bind(store);
  t.mock.method(store, "read", async (range) => {
    slowMs += 1_000;
    return await read(range);
  });

  async function updatesOf(request) {
    const updates = [];
    await settle(
      service.call("download", { what: "archive", ...request }, { onProgress: (update) => updates.push(update) }),
    );
    return updates;
  }
  assert.deepEqual(await updatesOf({}), []);
  const updates = await updatesOf({ withProgress: true });
  assert.deepEqual([...new Set(updates.map(({ step }) => step))], ["log", "sources"]);
  assert.ok(updates.every(({ done, total }) => done <= total));
  assert.deepEqual(updates.at(-1), { type: "export-progress", step: "sources", done: 1, total: 1 });

  // A zip does not read the log.
  const zipped = await updatesOf({ what: "submissions", withProgress: true });
  assert.deepEqual([...new Set(zipped.map(({ step }) => step))], ["sources", "writing"]);
});
