/** `dikast sage --replace` discards only a contest that no one uses. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { whyInUse } from "../../bin/commands/sage/replace.ts";
import { visitsOf } from "../../src/api/handlers/presence.ts";
import { guestNamed, memoryNode } from "../support/memory-node.ts";

const YAML = "name: Club\nproblems: [sum]\n";

test("replacing: a team of the roster counts once it has signed in, also after the sage has stopped", async (t) => {
  const room = await memoryNode(t, YAML);
  const team = await room.enroll("Lambda");
  assert.equal(await whyInUse(room), undefined);
  const browser = await room.browserOf(team);
  await browser.register("Lambda");
  browser.listen();
  await room.until("the visit is saved", () => visitsOf(room.node, team.id).length > 0);
  assert.equal(await whyInUse(room), '"Lambda" has joined');
  assert.equal(await whyInUse(await room.restart({ isReadOnly: true })), '"Lambda" has joined');
});

test("replacing: a guest who joined by name counts", async (t) => {
  const room = await memoryNode(t, YAML);
  await (await room.browserOf(guestNamed("Ada"))).register("Ada");
  assert.equal(await whyInUse(await room.restart({ isReadOnly: true })), '"Ada" has joined');
});

test("replacing: a stopped contest is unused only if no other machine serves it", async (t) => {
  const room = await (await memoryNode(t, YAML)).restart({ isReadOnly: true });
  assert.equal(await whyInUse(room), undefined);
  t.mock.method(room.node.organizing, "organizers", () => [room.node.id, guestNamed("standby").id]);
  assert.match(await whyInUse(room), /standby/);
});
