import assert from "node:assert/strict";
import { test } from "node:test";
import { GuestMemory } from "../../../src/guest-client/memory.ts";
import { withReports } from "../../../src/guest-client/reports.ts";

function newMemory() {
  const items = new Map();
  return new GuestMemory({
    getItem: (name) => items.get(name) ?? null,
    setItem: (name, text) => items.set(name, text),
  });
}

const viewOf = (number, compileLog, more = {}) => ({
  submission: `id${number}`,
  submitter: "ada",
  attempt: 1,
  verdict: "CE",
  receivedAt: number,
  tests: null,
  compileLog,
  ...more,
});

test("guest's reports: a host that lacks one: the browser fills it in, for the same guest, and the tests for the same attempt", () => {
  const memory = newMemory();
  withReports(memory, "ada", [viewOf(1, "line 3", { tests: [] })]);
  const shown = (own, more) => withReports(memory, own, [viewOf(1, null, more)])[0];
  const views = [shown("ada"), shown("bo"), shown("ada", { attempt: 2 })];
  assert.deepEqual(
    views.flatMap(({ compileLog, tests }) => [compileLog, tests]),
    ["line 3", [], null, null, "line 3", null],
  );
});

test("guest's reports: too many: the oldest are dropped", () => {
  const memory = newMemory();
  const long = Array.from({ length: 40 }, (_, number) => viewOf(number, "x".repeat(16_000)));
  withReports(memory, "ada", long);
  const [oldest, newest] = withReports(memory, "ada", [viewOf(0, null), viewOf(39, null)]);
  assert.deepEqual([oldest.compileLog, newest.compileLog?.length], [null, 16_000]);
});
