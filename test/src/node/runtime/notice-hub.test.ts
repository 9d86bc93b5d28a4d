/** What the node's log may keep of a notice. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { pino } from "pino";
import { NoticeHub } from "../../../../src/node/runtime/notice-hub.ts";

const key = "5e".repeat(32);

for (const notice of [
  { type: "keys-released", keys: [{ problem: "sum", key }] },
  { type: "problem-replaced", problem: "sum", revision: 1, key, publicTests: { key } },
  { type: "admitted", node: "id", displayName: "Ada", registered: 1 },
  { type: "latecomer", node: "id", displayName: "Ada" },
  { type: "rejected", node: "id", code: "name-taken", reason: "the name Ada is taken" },
]) {
  test(`notices: ${notice.type}: listeners get all of it, and the log no key and no name`, () => {
    const [lines, heard] = [[], []];
    const hub = new NoticeHub(pino({}, { write: (line) => lines.push(line) }));
    hub.subscribe((each) => heard.push(each));
    hub.fromMachine(notice, notice);
    assert.deepEqual(heard, [notice]);
    assert.equal(JSON.parse(lines[0]).type, notice.type);
    assert.ok(!lines[0].includes(key) && !lines[0].includes("Ada"));
  });
}

test("notices: in a rush, the log leaves out most submissions and nothing else, and listeners get all", () => {
  const [lines, heard] = [[], []];
  const hub = new NoticeHub(pino({}, { write: (line) => lines.push(JSON.parse(line).type) }));
  hub.subscribe((each) => heard.push(each));
  for (const notice of [...Array.from({ length: 20_000 }, () => ({ type: "assigned" })), { type: "excluded" }])
    hub.fromMachine(notice, notice);
  assert.equal(heard.length, 20_001);
  assert.ok(lines.length > 1000 && lines.length < 10_000, `${lines.length} lines`);
  assert.equal(lines.at(-1), "excluded");
});
