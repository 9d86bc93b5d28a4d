/** The process was killed in a change before the start, after it had stored the new contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { leaveReplaced } from "../../../src/host/replaced.ts";
import { hasLeft } from "../../../src/node/config/index.ts";
import { keepOrganized } from "../../../src/node/organizer/index.ts";
import { memoryNode } from "../../support/memory-node.ts";

for (const [situation, isReplacement, usedAt, isLeft] of [
  ["it was replaced", true, 999, true],
  ["it has been used since", true, 1001, false],
  ["the other one is the folder's next round", false, 999, false],
])
  test(`an interrupted change: ${String(situation)}: the old contest is ${isLeft ? "left" : "resumed"}`, async (t) => {
    const [old, next] = [await memoryNode(t, "name: Old\n"), await memoryNode(t, "name: New\n")];
    const predecessors = isReplacement ? [old.node.organized.manifest] : [];
    await next.settle(keepOrganized(next.dataDirectory, { ...next.node.organized, predecessors }));
    const stamp = { since: 1000, supersedes: [old.node.contest] };
    const stored = [
      { contest: old.node.contest, directory: old.dataDirectory, usedAt },
      { contest: next.node.contest, directory: next.dataDirectory, stamp },
    ];
    await next.settle(leaveReplaced(stored));
    assert.deepEqual([hasLeft(old.dataDirectory), hasLeft(next.dataDirectory)], [isLeft, false]);
  });
