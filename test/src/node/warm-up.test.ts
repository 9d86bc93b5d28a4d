/** A node that warms up takes no work until it is done. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { warmUp } from "../../../src/node/runtime/warm-up.ts";
import { eventually } from "../../support/eventually.ts";

function warming(warm) {
  const node = {
    slots: 3,
    looks: 0,
    download: "fetching",
    library: { status: () => [{ state: node.download, look: (node.looks += 1) }] },
    manifest: () => ({ languages: ["python3", "rust"] }),
    setSlots: async (slots) => void (node.slots = slots),
  };
  const open = async () => ({ profile: { languages: ["cpp", "python3"] }, warm });
  return { node, done: warmUp(node, open, new AbortController().signal) };
}

test("warm-up: the slots return once the contest's languages are loaded and its tests are here", async () => {
  const warmed = [];
  const { node, done } = warming(async (languages) => warmed.push(...languages));
  await eventually("it waits for the tests", () => node.looks > 1);
  assert.deepEqual([warmed, node.slots], [["python3"], 0]);
  node.download = "sealed";
  await done;
  assert.equal(node.slots, 3);
});

test("warm-up: a failure does not leave the node without slots", async () => {
  const { node, done } = warming(() => Promise.reject(new Error("no memory")));
  await assert.rejects(done, /no memory/);
  assert.equal(node.slots, 3);
});
