/** How long a judge is waited for. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { isStalled, judgingTimeoutMs, markHungMembers, noteWork } from "../../sessions/evaluation/hung-judges.ts";
import { loneNode, MEMBERS } from "./support/lone-node.ts";

test("a task stalls once its last member has been silent for too long, and another one was more than twice as fast", () => {
  const { m, live } = loneNode(MEMBERS[0]);
  const askedAt = m.now;
  const held = {
    task: { cluster: 0 },
    submission: { problem: m.manifest.problems[0].id, language: "cpp" },
    asked: new Map(["quick", "hung"].map((member) => [member, { askedAt }])),
    commitments: new Map([["quick", {}]]),
    abstained: new Map(),
    quorum: 2,
    certificate: null,
    fastestMs: 100,
  };
  const limitMs = judgingTimeoutMs(m, live, held.submission);
  function isStalledAfter(ms, changes = {}) {
    m.now = askedAt + ms;
    markHungMembers(m, live, held);
    return isStalled(m, live, { ...held, ...changes });
  }
  assert.deepEqual([isStalledAfter(limitMs - 1), isStalledAfter(limitMs)], [false, true]);
  for (const changes of [{ fastestMs: null }, { fastestMs: limitMs / 2 }, { quorum: 1 }, { certificate: {} }])
    assert.equal(isStalledAfter(limitMs, changes), false, JSON.stringify(changes));
  noteWork(m, live, "hung");
  assert.equal(isStalledAfter(limitMs + 1), false);
});
