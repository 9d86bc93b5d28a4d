/** Logs of protocol 7 with disputes, solvers, outages and forks, from `test/released/record-simulated.ts`. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { readerAt, recordedIn, SIMULATED } from "../../released/simulated.ts";

const { readingOf } = await readerAt(path.resolve(import.meta.dirname, "../../.."));

for (const log of recordedIn(SIMULATED))
  test(`protocol 7 log: ${log.kind} ${log.seed}: the audit reads what it read in 0.11.0`, () => {
    assert.deepEqual(readingOf(log), log.expected);
  });
