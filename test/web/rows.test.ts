/** The program's output beside the expected one. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { fc } from "../support/properties.ts";
import { rowsOf } from "../../web/run/rows.ts";

const short = (mine: string, expected: string): readonly string[] =>
  rowsOf(mine, expected).map((row) => `${row.mine ?? "-"}${row.isSame ? "=" : "|"}${row.expected ?? "-"}`);

const CASES = [
  { id: "the same", mine: "1\n2\n", expected: "1\n2\n", rows: ["1=1", "2=2"] },
  { id: "other space, as judges see it", mine: "1  2 \n3", expected: "1 2\n4", rows: ["1  2 =1 2", "3|4"] },
  { id: "only the layout is wrong", mine: "*\n*** \n", expected: " *\n***\n", rows: ["*| *", "*** =***"] },
  { id: "one line is wrong", mine: "1\n9\n3\n", expected: "1\n2\n3\n", rows: ["1=1", "9|2", "3=3"] },
  { id: "a line is missing", mine: "1\n3\n", expected: "1\n2\n3\n", rows: ["1=1", "-|2", "3=3"] },
  { id: "a line too many", mine: "1\n2\n3\n", expected: "1\n3\n", rows: ["1=1", "2|-", "3=3"] },
  { id: "no output", mine: "", expected: "1\n", rows: ["-|1"] },
  { id: "lines of Windows", mine: "1\r\n", expected: "1\n", rows: ["1=1"] },
] as const;

for (const { id, mine, expected, rows } of CASES) {
  test(`difference: ${id}`, () => assert.deepEqual(short(mine, expected), rows));
}

/** Lines that are all empty are no output. */
function wanted(side: readonly string[]): readonly string[] {
  return side.join("\n") === "" ? [] : side;
}

test("difference: every line of both sides appears once, in order", () => {
  const lines = fc.array(fc.constantFrom("a", "b", "c d", "c  d"), { maxLength: 20 });
  fc.assert(
    fc.property(lines, lines, (mine, expected) => {
      const rows = rowsOf(mine.join("\n"), expected.join("\n"));
      assert.deepEqual(
        rows.map((row) => row.mine).filter((line) => line !== null),
        wanted(mine),
      );
      assert.deepEqual(
        rows.map((row) => row.expected).filter((line) => line !== null),
        wanted(expected),
      );
    }),
  );
});

test("difference: outputs with nothing in common are shown at once", () => {
  const [mine, expected] = ["a", "b"].map((word) => Array.from({ length: 5000 }, (_, index) => `${word}${index}`));
  const startedAt = performance.now();
  assert.equal(rowsOf(mine?.join("\n") ?? "", expected?.join("\n") ?? "").length, 5000);
  assert.ok(performance.now() - startedAt < 2000);
});
