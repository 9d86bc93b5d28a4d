/** What evaluators sign must be equal where they found the same (protocol.md §7). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { statementOf } from "../../sessions/evaluation/statement.ts";
import { hashOf, type JudgeResult } from "../../protocol/model/index.ts";

test("statement: time and memory are part of it where they are counted, and not where each machine measures its own", () => {
  const digest = hashOf(new Uint8Array([1]));
  const task = { submission: hashOf(new Uint8Array([2])), attempt: 1, session: 0, cluster: 0 };
  const found = (cost: number): JudgeResult => ({
    verdict: "AC",
    scoreMicros: 1_000_000,
    tests: [{ id: "secret/1", verdict: "AC", cost, memoryBytes: cost * 10 }],
    digest,
    compileLog: "",
  });
  const [one, two] = [found(4), found(5)];
  assert.deepEqual(statementOf(task, one, digest, false), statementOf(task, two, digest, false));
  assert.notDeepEqual(statementOf(task, one, digest, true), statementOf(task, two, digest, true));
  assert.equal(statementOf(task, two, digest, true).costMax, 5);
});
