import assert from "node:assert/strict";
import { test } from "node:test";
import { noticeLine, plainNames } from "../../../../bin/support/notices.ts";
import { memoryNode } from "../../../support/memory-node.ts";

test("load: the line, and then the judges fall behind: the organizer is told what would help", async (t) => {
  const host = await memoryNode(t, "name: Round\nevaluators: organizers\n");
  const teams = [await host.enroll("Ann"), await host.enroll("Bob"), await host.enroll("Cyd")];
  await host.start();
  const warnings = async () => (await host.call("node")).loadWarnings;
  assert.equal(await warnings(), undefined);
  for (const team of teams) {
    const browser = await host.browserOf(team);
    for (let count = 0; count < 7; count += 1) await browser.submit(`// @FAKE@ delay 9000\n// ${count}`);
  }
  host.guests.noteSlowLine();
  await host.pass(6000);
  assert.match((await warnings()).join(), /^Pages and scoreboards are slow.*another connection\.$/);
  await host.pass(62_000);
  assert.match((await warnings()).join(), /^The judges are falling behind.*judges' invite\.$/);
  assert.deepEqual((await host.call("machines")).loadWarnings, await warnings());
  await host.pass(150_000);
  assert.equal(await warnings(), undefined);
});

test("load: a warning ends: the console says that the machine keeps up only if it was behind", async (t) => {
  const host = await memoryNode(t, "name: Round\n");
  const lines = [];
  host.node.subscribe((notice) => notice.type === "load-changed" && lines.push(noticeLine(notice, plainNames)));
  host.node.load.noteTurnedAway("Someone was turned away.");
  await host.pass(70_000);
  host.guests.noteSlowLine();
  await host.pass(70_000);
  assert.match(lines.filter(Boolean).join("\n"), /^Someone was turned away\.\nPages .*\n.* keeping up again$/);
});
