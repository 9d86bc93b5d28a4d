/** Finds tests that the default checker would let a wrong program pass, for the problem editor and `contest check`. */

export interface ComparedTest {
  readonly isSample: boolean;
  /** Null if it is unknown, or too large to look at. */
  readonly input: string | null;
  readonly answer: string | null;
  readonly isCaseSensitive: boolean;
  readonly comparesLines: boolean;
  readonly tolerance: number | null;
}

export type Weakness = "empty-passes" | "echo-passes" | "case-ignored" | "layout-ignored";

/** Each weakness, with a test that shows it. */
export function weaknessesOf<Test extends ComparedTest>(tests: readonly Test[]): ReadonlyMap<Weakness, Test> {
  const hidden = tests.filter(({ isSample }) => !isSample);
  const ifAll = (holds: (test: Test) => boolean): Test | undefined => (hidden.every(holds) ? hidden[0] : undefined);
  const empty = ifAll((test) => passes("", test));
  const cased = tests.find(
    (test) => passes(test.input, test) && !passes(test.input, { ...test, isCaseSensitive: true }),
  );
  const found = [
    ["empty-passes", empty],
    ["case-ignored", cased],
    // The other two name the cause.
    ["echo-passes", (empty ?? cased) ? undefined : ifAll((test) => passes(test.input, test))],
    ["layout-ignored", tests.find(({ answer, comparesLines }) => !comparesLines && isAligned(answer ?? ""))],
  ] as const;
  return new Map(found.flatMap(([weakness, test]) => (test === undefined ? [] : [[weakness, test] as const])));
}

function passes(output: string | null, { answer, isCaseSensitive, comparesLines, tolerance }: ComparedTest): boolean {
  if (output === null || answer === null) return false;
  const partsOf = (text: string): readonly string[] => {
    // The checker ignores the case of ASCII letters only.
    const cased = isCaseSensitive ? text : text.replaceAll(/[A-Z]+/g, (letters) => letters.toLowerCase());
    return comparesLines ? linesOf(cased).join("\n").split(/(\s+)/) : cased.trim().split(/\s+/);
  };
  const isNear = (got: string, expected: string): boolean =>
    tolerance !== null &&
    /\d/.test(got) &&
    /\d/.test(expected) &&
    Math.abs(Number(got) - Number(expected)) <= tolerance * Math.max(1, Math.abs(Number(expected)));
  const got = partsOf(output);
  const expected = partsOf(answer);
  return (
    got.length === expected.length && got.every((part, at) => part === expected[at] || isNear(part, expected[at]!))
  );
}

function linesOf(text: string): readonly string[] {
  return text
    .trimEnd()
    .split("\n")
    .map((line) => line.trimEnd());
}

/** Several lines that spaces indent or align, unevenly. */
function isAligned(answer: string): boolean {
  const lines = linesOf(answer).filter((line) => line !== "");
  const indents = new Set(lines.map((line) => line.search(/\S/)));
  return lines.length > 1 && (indents.size > 1 || lines.some((line) => line.trimStart().includes("  ")));
}

/** Also true for tables and drawings whose layout is only in their line breaks, which contests usually ignore. */
export function hasLayout(answer: string): boolean {
  const rows = linesOf(answer).filter((line) => /^[^\p{L}\d]+$|^[^\p{L}]*\s[^\p{L}]*$/u.test(line.slice(0, 200)));
  return isAligned(answer) || rows.length > 1;
}
