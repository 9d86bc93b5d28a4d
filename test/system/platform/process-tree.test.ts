import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { test } from "node:test";
import { processTree, treeInPs } from "../../../system/platform/process-tree.ts";

const skip = process.platform === "win32" && "Windows measures only the process itself";

test("process tree: a child counts, except on Windows", { skip }, async (t) => {
  const child = spawn("cat");
  t.after(() => child.kill());
  await once(child, "spawn");
  assert.ok((await processTree()).processes.some(({ pid }) => pid === child.pid));
  const { processes, isComplete } = await processTree("win32");
  assert.deepEqual([processes.map(({ pid }) => pid), isComplete], [[process.pid], false]);
});

test("process tree: the output of ps: descendants only, with both formats of time", () => {
  const output =
    "  1  0  9  0:01.00\n  7  1  2  61:01.50\n  8  7  1  1-00:00:01\n  9  8  0  0:00.00\n 10  1  5  0:09.00\n";
  assert.deepEqual(treeInPs(output, 7), [
    { pid: 7, processorMs: 3_661_500, residentBytes: 2048 },
    { pid: 8, processorMs: 86_401_000, residentBytes: 1024 },
    { pid: 9, processorMs: 0, residentBytes: 0 },
  ]);
});
