/**
 * Programs like a contest's first submissions, for the interpreted languages. An interpreter's own warming only runs
 * its hot loops. V8 optimizes each function after its first call, so the first real program would still pay for
 * checking the syntax, reading input and ending, which takes longer than its tests.
 */
import type { Language } from "../../../protocol/model/language.ts";
import type { RunTask } from "../../sandbox.ts";

const INPUT = "3\n4 -1 2\nsome words\n";

const IN_PYTHON = `
import sys
count = int(input())
numbers = list(map(int, input().split()))
words = sys.stdin.readline().strip().split()
print(sum(map(int, numbers)) + 2 - count * 1, max(numbers), *sorted(words))
print("Yes" if len(words) > 1 else "No")
`;

const IN_JAVASCRIPT = `
const lines = require("fs").readFileSync(0, "utf8").trim().split("\\n");
const numbers = lines[1].split(" ").map(Number);
console.log(numbers.reduce((sum, each) => sum + +each, 2 - 1), Math.max(...numbers), parseInt(lines[0]));
`;

/** Unlike the type stripper's own sample it has no enum, so its types are only erased, as in most programs. */
const IN_TYPESCRIPT = `
const limit: number = 100;
function twice(values: readonly number[]): number[] { return values.map((value: number) => 2 * value); }
${IN_JAVASCRIPT}`;

const PROGRAMS: Partial<Record<Language, readonly [name: string, text: string]>> = {
  python3: ["main.py", IN_PYTHON],
  javascript: ["main.js", IN_JAVASCRIPT],
  typescript: ["main.ts", IN_TYPESCRIPT],
};

export function firstProgramOf(language: Language): RunTask | undefined {
  const program = PROGRAMS[language];
  if (program === undefined) return undefined;
  const [name, text] = program;
  const encoder = new TextEncoder();
  return {
    language,
    sources: [{ name, bytes: encoder.encode(text) }],
    stdin: encoder.encode(INPUT),
    timeLimitMs: 5_000,
    memoryLimitMiB: 256,
    outputLimitMiB: 1,
  };
}
