/** Guests' sample runs: in turn, one of each guest, and after the contest's evaluations. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { GuestRuns } from "../../src/api/service/guest-runs.ts";
import type { NodeId } from "../../src/model/index.ts";
import { eventually } from "../support/eventually.ts";

const [ada, bea, cyd] = ["ada", "bea", "cyd"] as unknown as [NodeId, NodeId, NodeId];

test("one at a time, in the order of coming, and none while the node evaluates", async () => {
  let isBusy = true;
  const trials = new GuestRuns(() => isBusy);
  const told: string[] = [];
  const held = new Map<string, () => void>();
  const run = async (guest: NodeId, signal = new AbortController().signal): Promise<void> =>
    await trials.run(guest, signal, async () => {
      told.push(guest);
      await new Promise<void>((resolve) => held.set(guest, resolve));
    });
  const left = new AbortController();
  const runs = [run(ada), run(bea, left.signal), run(cyd)];
  await assert.rejects(run(ada), { code: "DIKAST_GUEST_RUNNING" });
  await new Promise((resolve) => setTimeout(resolve, 150));
  assert.deepEqual(told, [], "the contest goes first");

  isBusy = false;
  await eventually("the first one runs", () => told.length === 1);
  left.abort(new Error("left"));
  await assert.rejects(runs[1] as Promise<void>, /left/);
  held.get(ada)?.();
  await eventually("the next one runs", () => told.length === 2);
  assert.deepEqual(told, [ada, cyd]);
  held.get(cyd)?.();
  await Promise.all([runs[0], runs[2]]);
});
