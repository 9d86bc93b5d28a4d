import assert from "node:assert/strict";
import { test } from "node:test";
import { GuestRuns } from "../../../src/api/service/guest-runs.ts";

test("guest runs: guests run side by side, but each has only one run, until it ends in any way", async (t) => {
  const runs = new GuestRuns();
  const held = Promise.withResolvers();
  const first = runs.run("ada", t.signal, () => held.promise);
  const run = async (guest) => await runs.run(guest, t.signal, async () => guest);
  assert.equal(await run("bea"), "bea");
  await assert.rejects(run("ada"), { code: "DIKAST_GUEST_RUNNING" });
  held.reject(new Error("stopped"));
  await assert.rejects(first, /stopped/);
  assert.equal(await run("ada"), "ada");
});
