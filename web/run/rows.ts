/** Aligns two outputs line by line and marks those that differ. */
import { diffArrays } from "diff";
import { lineComparison, linesOf } from "../../protocol/model/run-description.ts";

/** Beyond this many edits lines are paired by position, because the diff takes quadratic time. */
const EDITS_MAX = 400;

export interface Row {
  readonly mine: string | null;
  readonly expected: string | null;
  readonly isSame: boolean;
}

export function rowsOf(mine: string, expected: string): readonly Row[] {
  const isSame = lineComparison(mine, expected);
  const [left, right] = [linesOf(mine), linesOf(expected)];
  const pairs = (from: number, to: number, count: number): Row[] =>
    Array.from({ length: count }, (_, index) => {
      const [a, b] = [left[from + index], right[to + index]];
      return {
        mine: a ?? null,
        expected: b ?? null,
        isSame: a !== undefined && b !== undefined && isSame(a, b),
      };
    });
  const parts = diffArrays([...left], [...right], { comparator: isSame, maxEditLength: EDITS_MAX });
  if (parts === undefined) return pairs(0, 0, Math.max(left.length, right.length));
  const rows: Row[] = [];
  let [at, to] = [0, 0];
  for (let index = 0; index < parts.length; index += 1) {
    const part = parts[index];
    if (part === undefined) break;
    const { length } = part.value;
    if (!part.added && !part.removed) {
      rows.push(...pairs(at, to, length));
      [at, to] = [at + length, to + length];
      continue;
    }
    // A replaced line is shown as one row.
    const next = parts[index + 1];
    const isReplaced = next !== undefined && (next.added || next.removed) && next.added !== part.added;
    if (isReplaced) index += 1;
    const counts = [part, ...(isReplaced ? [next] : [])];
    const mineCount = counts.find(({ removed }) => removed)?.value.length ?? 0;
    const expectedCount = counts.find(({ added }) => added)?.value.length ?? 0;
    for (let line = 0; line < Math.max(mineCount, expectedCount); line += 1) {
      rows.push({
        mine: line < mineCount ? (left[at + line] ?? "") : null,
        expected: line < expectedCount ? (right[to + line] ?? "") : null,
        isSame: false,
      });
    }
    [at, to] = [at + mineCount, to + expectedCount];
  }
  return rows;
}
