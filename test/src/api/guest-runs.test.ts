/** The queue of guests' test runs. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { GuestRuns } from "../../../src/api/service/guest-runs.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { eventually } from "../../support/eventually.ts";

const [ada, bea, cyd] = ["ada", "bea", "cyd"] as unknown as [NodeId, NodeId, NodeId];

test("guest runs: one at a time, first come first served, and none while the node is judging", async () => {
  let isBusy = true;
  let polls = 0;
  const queue = new GuestRuns(() => (polls += 1) > 0 && isBusy);
  const started: string[] = [];
  const held = new Map<string, () => void>();
  const run = async (guest: NodeId, signal = new AbortController().signal): Promise<void> =>
    await queue.run(guest, signal, async () => {
      started.push(guest);
      await new Promise<void>((resolve) => held.set(guest, resolve));
    });
  const left = new AbortController();
  const runs = [run(ada), run(bea, left.signal), run(cyd)];
  await assert.rejects(run(ada), { code: "DIKAST_GUEST_RUNNING" });
  const before = polls;
  await eventually("the queue has polled the busy node again", () => polls > before);
  assert.deepEqual(started, [], "the contest goes first");

  isBusy = false;
  await eventually("the first one runs", () => started.length === 1);
  left.abort(new Error("left"));
  await assert.rejects(runs[1] as Promise<void>, /left/);
  held.get(ada)?.();
  await eventually("the next one runs", () => started.length === 2);
  assert.deepEqual(started, [ada, cyd]);
  held.get(cyd)?.();
  await Promise.all([runs[0], runs[2]]);
});
