import assert from "node:assert/strict";
import { test } from "node:test";
import { noticeLine, plainNames } from "../../../../bin/support/notices.ts";
import { LoadWatch } from "../../../../src/node/runtime/load-watch.ts";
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

test("load: submissions have waited while the machine slept: the judges get a minute to catch up", (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const submissions = new Map(Array.from({ length: 10 }, (_, id) => [id, { at: 0 }]));
  const ledger = { submissions, pending: submissions, administration: { waiting: new Set(), inWork: new Set() } };
  const state = { now: 0, line: {}, live: { ledger, evaluator: { running: new Set() } } };
  const watch = new LoadWatch();
  watch.start({ organizing: { isOrganizer: true }, stateNow: () => state }, () => {});
  const isWarnedAfter = (ms) => {
    state.now += ms;
    t.mock.timers.tick(5000);
    return watch.warnings.length > 0;
  };
  // It sleeps twice. The second time, the judges are behind already.
  const steps = [5000, 120_000, 25_000, 25_000, 10_000, 120_000];
  assert.deepEqual(steps.map(isWarnedAfter), [false, false, false, false, true, true]);
});
