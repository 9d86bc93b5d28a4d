/** The short form of bench/days.ts: what ten nodes hold and spend does not grow, and no receipt is lost. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";

const MINUTES = 5;

test("days: five minutes at ten times the speed: nothing grows, every receipt has its verdict", () => {
  const bench = path.resolve(import.meta.dirname, "../../../bench/days.ts");
  const { stdout, stderr } = spawnSync(process.execPath, [bench, "--minutes", `${MINUTES}`, "--json"], {
    encoding: "utf8",
    timeout: 3 * MINUTES * 60_000,
  });
  const result = JSON.parse(stdout || "{}") as {
    readonly receipts?: number;
    readonly lost?: number;
    readonly failures?: readonly string[];
    readonly growth?: Readonly<Record<string, number>>;
  };
  assert.ok((result.receipts ?? 0) > 10, stderr);
  assert.deepEqual([result.lost, result.failures], [0, []]);
  const { files = 9, listeners = 9, memory = 9 } = result.growth ?? {};
  // Processor time is that of a busy machine: the hour measures it.
  for (const [what, ratio] of Object.entries({ files, listeners, memory }))
    assert.ok(ratio <= 1.1, `${what}: ${ratio}`);
});
