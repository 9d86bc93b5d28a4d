/** The comparison behind tutorials.long.test.ts must notice a page that is out of date. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { isShown } from "./transcript.ts";

for (const [situation, shown, printed, isSame] of [
  ["an id and a measurement differ", "9e50e4b2  AC  0.7 ms\n", "0c1d2e3f  AC   12.5 ms\n", true],
  ["the solve took a minute", "1  Ada   1     0  + 0\n", "1  Ada   1     1  + 1\n", true],
  ["the page marks what it leaves out", "…\nit ends at …\n", "a\nb\nit ends at noon\n", true],
  ["a word differs", "announcement posted\n", "announcement published\n", false],
  ["there is a further line", "wrote a.csv\n", "wrote a.csv\nwarning: not final\n", false],
  ["another number of problems is solved", "1  Ada   1     0  + 0\n", "1  Ada   2     0  + 0\n", false],
] as const)
  test(`transcript: ${situation}: it ${isSame ? "matches" : "does not match"}`, () => {
    assert.equal(isShown(shown, printed), isSame);
  });
