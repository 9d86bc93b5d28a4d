/** Whether a contest has balloons and printing. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";
import { setupRig } from "../setup/rig.ts";

test("venue: the page's drafts have neither, and a script's draft says nothing about them", async (t) => {
  const { ask, making } = await setupRig(t);
  const yamlOf = async (request) => {
    await ask("make", request);
    return await readFile(path.join((await making()).folder, "contest.yaml"), "utf8");
  };
  assert.match(await yamlOf({ name: "Page", isWithoutVenue: true }), /^balloons: false\nprinting: false$/m);
  assert.doesNotMatch(await yamlOf({ name: "Script" }), /balloons|printing/);
});

test("venue: contest.yaml turns printing off, and the organizer's own choice outlasts a restart", async (t) => {
  const room = await memoryNode(t, "name: Club\nprinting: false\n");
  const guest = await room.browserOf(guestNamed("Ann"));
  assert.deepEqual(await guest.call("venue"), { type: "venue", balloons: true, printing: false });
  await assert.rejects(guest.call("set-venue", { service: "printing", isOn: true }));
  await room.call("set-venue", { service: "printing", isOn: true });
  await room.call("set-venue", { service: "balloons", isOn: false });
  assert.deepEqual(await (await room.restart()).call("venue"), { type: "venue", balloons: false, printing: true });
});
