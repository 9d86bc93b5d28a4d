import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { allowWrites, writeIn } from "../../../system/files/index.ts";

const write = async (folder) => await writeIn(folder, async () => "written");

test("folder writes: finishing waits for those that have begun, even after one has failed", async () => {
  const finish = allowWrites("waiting");
  const events = [];
  const failed = assert.rejects(writeIn("waiting", async () => assert.fail("the disk is full")));
  const slow = writeIn("./waiting", async () => await setImmediate().then(() => events.push("written")));
  await finish();
  events.push("finished");
  await Promise.all([failed, slow]);
  assert.deepEqual(events, ["written", "finished"]);
});

test("folder writes: later ones are refused in that folder alone, until it is opened again", async () => {
  await allowWrites("stopped")();
  await assert.rejects(write("stopped"), /the contest has stopped/);
  assert.equal(await write("stopped/contests/other"), "written");
  allowWrites("stopped");
  assert.equal(await write("stopped"), "written");
});
