/** Prompts, line-by-line comparison and the warnings about weak tests. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { compareOutput, parseComparisonRules } from "../../../sandbox/judging/default-validator.ts";
import { blamePrompt } from "../../../sandbox/judging/prompts.ts";
import { weaknessesOf } from "../../../protocol/model/weak-tests.ts";
import { fc } from "../../support/properties.ts";

const accepts = (output, answer, ...args) =>
  compareOutput(Buffer.from(output), Buffer.from(answer), parseComparisonRules(args)).accepted;

const validate = async (quiet) => ({ verdict: accepts(quiet, "8\n", "line_by_line") ? "AC" : "WA" });

const PROMPTS = [
  ["Python", "a, b = input('Two numbers: ').split(' ')", "Two numbers: 8\n", "Two numbers:"],
  ["Python, printed", 'print("What\'s n?")\n\nn = int(input())', "What's n?\n8\n", "What's n?"],
  ["Python, in a loop", 'x = input(f"Number {i + 1}: ")', "Number 1: Number 2: 8\n", "Number 1:"],
  ["C", 'printf("Value %d of %d:\\n", i, n);\nfflush(stdout);\nscanf("%d", &x);', "Value 1 of 1:\n8", "Value 1 of 1:"],
  ["C++", 'cout << "a[" << i << "] = "; cin >> a[i];', "a[0] = a[1] = 8", "a[0] ="],
  [
    "C++, before a loop",
    'cout << "Values: ";\nint x;\nfor (int i = 0; i < n; i++)\n{\ncin >> x;',
    "Values: 8",
    "Values:",
  ],
  ["Java", 'System.out.println("Enter n");\nint n = in.nextInt();', "Enter n\n8\n", "Enter n"],
  ["Kotlin", 'print("Zahl $i: ")\nval n = readln().toInt()', "Zahl 1: 8\n", "Zahl 1:"],
  ["Go", 'func main() {\nfmt.Print("请输入：")\nvar n int\nfmt.Scan(&n)\n}', "请输入：8\n", "请输入："],
  ["JavaScript", "rl.question(`> `, (n) => console.log(2 * n));", "> 8\n", ">"],
  ["TypeScript", 'console.log("n?");\nconst n: number = +fs.readFileSync(0, "utf8");', "n?\n8\n", "n?"],
  ["Rust", 'println!("n?");\nlet mut s = String::new();\nio::stdin().read_line(&mut s);', "n?\n8\n", "n?"],
  [
    "C, through a function",
    'int ask(char* q) {\nputs(q);\nscanf("%d", &n);\n}\nint main() {\nask("n: ");\n}',
    "n: 8",
    "n:",
  ],
  [
    "Python, through two functions and a constant",
    'Q = "n: "\ndef a(q):\n  return input(q)\n\ndef b(q):\n  return a(q)\nb(\n  Q)',
    "n: 8",
    "n:",
  ],
  [
    "C, printed by a function",
    'int main() {\nsay();\nscanf("%d", &n);\n}\nvoid say() {\nputs("n?");\n}',
    "n?\n8",
    "n?",
  ],
  [
    "a label before the call of main",
    'def main():\n  n = input()\n  print("Result:", n)\nmain()',
    "Result: 8",
    undefined,
  ],
  ["Python, long before", `print("n?")\n${"a = 0\n".repeat(9)}ask = input\nn = ask()`, "n?\n8", "n?"],
  ["Python, from a list", 'for q in ["a: ", "b: "]:\n  n = input(q)', "a: b: 8", "a: b:"],
  ["Python, from a tuple", 'print(sum(int(input(q)) for q in ("a: ", "b: ")))', "a: b: 8", "a: b:"],
  ["Python, in a comprehension", 'Q = "n: ", "m: "\nn = [input(q) for q in Q]', "n: 8", "n:"],
  ["Python, mapped", 'n, m = map(input, ("n: ", "m: "))', "n: 8", "n:"],
  ["C, in macros", '#define Q "n: "\n#define GET(x) scanf("%d", &x)\nint main() { printf(Q); GET(n); }', "n: 8", "n:"],
  [
    "Java, through a method",
    'class A { static void main() { a.ask(Q); } int ask(String q) { out.print(q); return in.nextInt(); } String Q = "n: "; }',
    "n: 8",
    "n:",
  ],
  [
    "Kotlin, through a function",
    'fun main() { ask("Größe: ") }\nfun ask(q: String) { print(q); readln() }',
    "Größe: 8",
    "Größe:",
  ],
  ["JavaScript, a label in a callback", 'rl.question("", (n) => console.log("Result:", n))', "Result: 8", undefined],
  [
    "C, a label before a namesake of a read",
    'int nextOne() { return 8; }\nint main() { puts("Result:"); nextOne(); }',
    "Result: 8",
    undefined,
  ],
  ["a label before a comment", 'print("Result:", 8)\n# input()', "Result: 8", undefined],
  ["a label in a constant", 'L = "Result:"\nn = input()\nprint(L, n)', "Result: 8", undefined],
  ["a program that is nested deeply", `${"f(".repeat(4000)}"x"${")".repeat(4000)}`, "x 8", undefined],
  ["a wrong answer too", 'n = input("n: ")', "n: 9\n", undefined],
  ["a label", 'n = int(input())\nprint("Result:", 2 * n)', "Result: 8\n", undefined],
  ["a label around the read", 'print("Result:", 2 * int(input()))', "Result: 8\n", undefined],
];

const languageOf = (id) =>
  ({ "C++": "cpp", Python: "python3", a: "python3" })[id.split(/[ ,]/)[0]] ?? id.split(",")[0].toLowerCase();

for (const [id, source, output, prompt] of PROMPTS) {
  test(`prompts: ${id}: ${prompt === undefined ? "no" : "the"} prompt is blamed`, async () => {
    const blamed = await blamePrompt(
      { language: languageOf(id), sources: [{ bytes: Buffer.from(source) }] },
      Buffer.from(output),
      Buffer.from("8\n"),
      validate,
    );
    assert.equal(blamed?.mismatch.got.slice(1, -1), prompt);
  });
}

const text = fc.array(fc.constantFrom("a", "A", " ", "\n", "\r\n"), { maxLength: 5 }).map((parts) => parts.join(""));
const trimmed = (each) =>
  each
    .replaceAll(/[ \r]+\n/g, "\n")
    .trimEnd()
    .toLowerCase();
const agreesOnLines = (output, answer) =>
  accepts(output, answer, "line_by_line") === (trimmed(output) === trimmed(answer));

test("line by line: only white space at the end of a line or of the output is ignored", () => {
  fc.assert(fc.property(text, text, agreesOnLines), { numRuns: 3000 });
  assert.ok(accepts(" 1.0 2\n", " 1 2.00\n", "line_by_line", "float_tolerance", "1e-6"));
});

const agrees = (input, answer, isCaseSensitive, comparesLines) => {
  const args = [isCaseSensitive && "case_sensitive", comparesLines && "line_by_line"].filter(Boolean);
  const found = weaknessesOf([{ isSample: false, input, answer, isCaseSensitive, comparesLines, tolerance: null }]);
  const isEmpty = accepts("", answer, ...args);
  assert.equal(found.has("empty-passes"), isEmpty);
  assert.equal(found.has("echo-passes") || found.has("case-ignored"), !isEmpty && accepts(input, answer, ...args));
};

test("weak tests: there is a warning exactly if the checker accepts no output or the input", () => {
  fc.assert(fc.property(text, text, fc.boolean(), fc.boolean(), agrees), { numRuns: 3000 });
});
