import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { keepDueDate } from "../../../../src/node/organizer/due-date.ts";
import { Organizing } from "../../../../src/node/runtime/organizing.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { MemoryStore } from "../../../support/memory-store.ts";

for (const [situation, starter, logged, expected] of [
  ["this machine starts the contest: the end moves at once", "self", [], [1, 1, 1]],
  ["a standby has started it: the end moves once the log is current", "standby", [], [0, 0, 1]],
  ["a backup from before the start is continued: the end does not move again", "laptop", ["extend"], [0, 0, 0]],
]) {
  test(`due date: ${String(situation)}`, async (t) => {
    const [dataDirectory, now, command] = [await temporaryDirectory(t), Date.now(), t.mock.fn(async () => {})];
    await keepDueDate(now + 60_000, { type: "manual" }, dataDirectory);
    const administration = { timeline: { startsAt: now - 20_000, durationMs: 120_000 }, orders: [] };
    const live = { ledger: { administration }, chain: { committed: { at: 0 } } };
    const participant = { now, live, requests: new Map(), rosterCertificate: { votes: [{ sage: starter }] } };
    const organizing = new Organizing({
      machine: { participant, manifest: () => null, seats: () => null },
      network: { id: "self" },
      store: new MemoryStore(),
      dataDirectory,
      command,
    });
    for (const part of [organizing.roster, organizing.classLink]) Object.assign(part, { start() {}, onNotice() {} });
    const movesAfter = async (at, types = []) => {
      live.chain.committed.at = at;
      administration.orders = types.map((type) => ({ action: { type } }));
      organizing.onNotice({ type: "block-committed" });
      await setImmediate();
      return command.mock.callCount();
    };
    await organizing.resume();
    const moves = [command.mock.callCount(), await movesAfter(now - 20_000), await movesAfter(now + 1, logged)];
    assert.deepEqual(moves, expected);
  });
}
