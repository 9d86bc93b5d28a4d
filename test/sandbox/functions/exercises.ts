/**
 * Twenty first-year exercises. Each has four hidden tests of 25 points. An attempt is a description, a language, a
 * source, the mark that it deserves (model-labelled), and what the pupil must be told.
 */
const CPP = "#include <bits/stdc++.h>\nusing namespace std;\n";

export const EXERCISES = [
  {
    signature: "add(a: int, b: int): int",
    tests: [
      ["1, 2", "3"],
      ["0, 0", "0"],
      ["-5, 2", "-3"],
      ["2, 2", "4"],
    ],
    attempts: [
      [
        "ignores its parameters",
        "python3",
        "def add(a, b):\n    return int(input()) + int(input())",
        0,
        /use the function's parameters/,
      ],
      [
        "asks for input first",
        "python3",
        'x = int(input("x? "))\ndef add(a, b):\n    return a + b\nprint(add(x, 1))',
        100,
      ],
      [
        "prints",
        "python3",
        "def add(a, b):\n    print(a + b)",
        0,
        /add\(1, 2\) returned nothing; expected 3\nYour function prints its result/,
      ],
      [
        "returns text",
        "python3",
        "def add(a, b):\n    return str(a + b)",
        0,
        /returned "3"; expected 3\nThe result must have the type int/,
      ],
      [
        "a whole program",
        "python3",
        "# add them\nprint(int(input()) + int(input()))",
        0,
        /^Your code has no function named add\.\n.*def add\(a: int, b: int\) -> int:/,
      ],
      [
        "keeps its main",
        "c",
        '#include <stdio.h>\nint add(int a, int b) { printf("adding"); return a + b; }\nint main() { int a; scanf("%d", &a); printf("%d", add(a, 1)); }',
        100,
        /^$/,
      ],
      [
        "prints",
        "c",
        '#include <stdio.h>\nint add(int a, int b) { printf("%d", a + b); }',
        0,
        /^Your function prints its result/,
      ],
    ],
  },
  {
    signature: "isEven(n: int): bool",
    tests: [
      ["4", "true"],
      ["7", "false"],
      ["0", "True"],
      ["-3", "False"],
    ],
    attempts: [
      ["an arrow function", "javascript", "const isEven = (n) => n % 2 === 0 // no last line break", 100],
      [
        "forgets negative numbers",
        "javascript",
        "function isEven(n) { return n % 2 !== 1; }",
        75,
        /^isEven\(-3\) returned true; expected false$/,
      ],
      ["another spelling", "python3", "def is_even(n):\n    return n % 2 == 0", 0, /Rename is_even to isEven/],
      [
        "forgets the else",
        "python3",
        "def isEven(n):\n    if n % 2 == 0:\n        return True",
        50,
        /^isEven\(7\) returned nothing; expected false$/,
      ],
    ],
  },
  {
    signature: "greet(name: string): string",
    tests: [
      ['"Ann"', '"Hello, Ann!"'],
      ['""', '"Hello, !"'],
      ["'Zoë'", '"Hello, Zoë!"'],
      ['"李 明"', '"Hello, 李 明!"'],
    ],
    attempts: [
      [
        "saved by Notepad",
        "python3",
        Buffer.from('\ufeffdef greet(name):\r\n    return f"Hello, {name}!"\r\n', "utf16le"),
        100,
      ],
      ["lower case", "python3", 'def greet(name):\n    return "hello, " + name + "!"', 0],
      ["two spaces", "javascript", 'function greet(name) { return "Hello,  " + name + "!"; }', 0],
      [
        "prints and keeps the starter's return",
        "java",
        'class Solution { static String greet(String name) { System.out.println("Hello, " + name + "!"); return ""; } }',
        0,
        /Return it instead/,
      ],
    ],
  },
  {
    signature: "average(xs: int[]): float",
    args: ["float_tolerance", "1e-6"],
    tests: [
      ["[1, 2]", "1.5"],
      ["[4]", "4"],
      ["[1, 1, 2]", "1.3333333"],
      ["[2, 4]", "3.0"],
    ],
    attempts: [
      ["divides each", "python3", "def average(xs):\n    return sum(x / len(xs) for x in xs)", 100],
      [
        "integer division",
        "cpp",
        `${CPP}double average(const vector<int>& xs) { int s = 0; for (int x : xs) s += x; return s / xs.size(); }`,
        50,
        /average\(\[1, 2\]\) returned 1\.0; expected 1\.5/,
      ],
      ["rounds", "python3", "def average(xs):\n    return round(sum(xs) / len(xs), 2)", 75],
    ],
  },
  {
    signature: "factorial(n: int): long",
    tests: [
      ["5", "120"],
      ["0", "1"],
      ["13", "6227020800"],
      ["20", "2432902008176640000"],
    ],
    attempts: [
      [
        "bigint",
        "typescript",
        "export function factorial(n: number): bigint { return n < 2 ? 1n : BigInt(n) * factorial(n - 1); }\nconsole.log(factorial(5));",
        100,
      ],
      [
        "overflows an int",
        "java",
        "package week1;\npublic class Maths { private long factorial(int n) { int f = 1; while (n > 1) f *= n--; return f; } public static void main(String[] a) { System.exit(3); } }",
        50,
      ],
      [
        "no case for 0",
        "python3",
        "def factorial(n):\n    return 1 if n == 1 else n * factorial(n - 1)",
        75,
        /RecursionError/,
      ],
    ],
  },
  {
    signature: "largest(xs: int[]): int",
    tests: [
      ["[1, 9, 3]", "9"],
      ["[5]", "5"],
      ["[-4, -2]", "-2"],
      ["[1, 2, 10]", "10"],
    ],
    attempts: [
      [
        "keeps its main",
        "go",
        'package main\nimport "fmt"\nfunc largest(xs []int) int { m := xs[0]; for _, x := range xs { fmt.Println(x); m = max(m, x) }; return m }\nfunc main() { fmt.Println(largest(nil)) }',
        100,
      ],
      [
        "starts at 0",
        "python3",
        "def largest(xs):\n    m = 0\n    for x in xs:\n        m = max(m, x)\n    return m",
        75,
      ],
      ["sorts as text", "javascript", "module.exports.largest = (xs) => xs.sort().pop();", 50],
      ["reads past the end", "go", "func largest(xs []int) int {\n\treturn xs[len(xs)]\n}", 0, /main\.go:2/],
    ],
  },
  {
    signature: "reverse(text: string): string",
    tests: [
      ['"abc"', '"cba"'],
      ['""', '""'],
      ['"a b "', '" b a"'],
      ['"noon"', '"noon"'],
    ],
    attempts: [
      [
        "named like the library's",
        "cpp",
        `${CPP}#define T 1'000\nstring reverse(string s) { reverse(s.begin(), s.end()); return s; }\n#ifdef LOCAL\nint main() {}\n#endif`,
        100,
      ],
      [
        "returns an iterator",
        "python3",
        "def reverse(text):\n    return reversed(text)",
        0,
        /returned \["c", "b", "a"\].*\nThe result must have the type string/,
      ],
      ["strips", "python3", "def reverse(text):\n    return text.strip()[::-1]", 75],
    ],
  },
  {
    signature: "isPalindrome(text: string): bool",
    tests: [
      ['"level"', "true"],
      ['"ab"', "false"],
      ['"abca"', "false"],
      ['"x"', "true"],
    ],
    attempts: [
      [
        "private, with a main",
        "kotlin",
        "private fun isPalindrome(text: String) = text == text.reversed()\nfun main() { println(isPalindrome(readln())) }",
        100,
      ],
      [
        "returns too early",
        "kotlin",
        "class Solution {\n  fun isPalindrome(text: String): Boolean { return text.first() == text.last() }\n}",
        75,
      ],
      [
        "returns a word",
        "python3",
        'def isPalindrome(text):\n    return "true" if text == text[::-1] else "false"',
        0,
        /type bool/,
      ],
    ],
  },
  {
    signature: "countVowels(text: string): int",
    tests: [
      ['"banana"', "3"],
      ['""', "0"],
      ['"Apple"', "2"],
      ['"xyz"', "0"],
    ],
    attempts: [
      [
        "a menu loop",
        "python3",
        'def countVowels(text):\n    return sum(c in VOWELS for c in text.lower())\nwhile True:\n    try:\n        print(countVowels(input()))\n    except:\n        print("Try again")\nVOWELS = "aeiou"',
        100,
      ],
      [
        "uses readline",
        "javascript",
        'const rl = require("readline").createInterface({ input: process.stdin });\nlet line;\nrl.on("close", () => console.log(countVowels(line)));\nfunction countVowels(t) { return t.replace(/[^aeiou]|[\'`]/gi, "").length; }',
        100,
      ],
      ["misses capitals", "python3", 'def countVowels(text):\n    return sum(c in "aeiou" for c in text)', 75],
    ],
  },
  {
    signature: "fizzBuzz(n: int): string[]",
    tests: [
      ["3", '["1", "2", "Fizz"]'],
      ["0", "[]"],
      ["5", '["1", "2", "Fizz", "4", "Buzz"]'],
      ["1", '["1"]'],
    ],
    attempts: [
      [
        "in LeetCode's class",
        "python3",
        'from typing import List\nclass Solution:\n    def fizzBuzz(self, n: int) -> List[str]:\n        return ["Fizz" * (i % 3 == 0) + "Buzz" * (i % 5 == 0) or str(i) for i in range(1, n + 1)]',
        100,
      ],
      [
        "leaves numbers",
        "python3",
        'def fizzBuzz(n):\n    return ["Fizz" * (i % 3 == 0) + "Buzz" * (i % 5 == 0) or i for i in range(1, n + 1)]',
        25,
        /returned \[1, 2, "Fizz"\]/,
      ],
      [
        "fills nothing in",
        "java",
        "class Solution { static String[] fizzBuzz(int n) { return new String[n]; } }",
        25,
        /returned \[null, null, null\]/,
      ],
    ],
  },
  {
    signature: "fib(n: int): int",
    tests: [
      ["6", "8"],
      ["0", "0"],
      ["1", "1"],
      ["15", "610"],
    ],
    attempts: [
      [
        "tries a call that never ends",
        "python3",
        "def fib(n):\n    return n if n < 2 else fib(n - 1) + fib(n - 2)\nbig = fib(90)\nprint(big)\nfor i in range(90):\n    print(fib(i))\nassert fib(3) == 3\nexit()",
        100,
      ],
      [
        "tries a call that never ends",
        "javascript",
        '"use strict";\nfunction fib(n) { return n < 2 ? n : fib(n - 1) + fib(n - 2); }\nconst big = fib(90)\nconsole.log(fib(91));\nfor (let i = 0; i < 90; i++) {\n  console.log(fib(i));\n}\nprocess.exit(1);',
        100,
      ],
      [
        "builds a table",
        "python3",
        "table = [0, 1]\nfor i in range(20):\n    table.append(table[-1] + table[-2])\ndef fib(n):\n    return table[n]",
        100,
      ],
      [
        "a mistake in the table",
        "python3",
        "table = [0, 1] + 5\ndef fib(n):\n    return table[n]",
        0,
        /main\.py", line 1[^]*TypeError/,
      ],
    ],
  },
  {
    signature: "isPrime(n: int): bool",
    tests: [
      ["7", "true"],
      ["1", "false"],
      ["9", "false"],
      ["2", "true"],
    ],
    attempts: [
      [
        "an int for a bool",
        "c",
        "// caf\xe9\nint isPrime(int n) { for (int d = 2; d < n; d++) if (n % d == 0) return 0; return n > 1; }",
        100,
      ],
      [
        "misses 1 and squares",
        "python3",
        "def isPrime(n):\n    return all(n % d for d in range(2, int(n ** 0.5)))",
        50,
      ],
      [
        "a missing brace",
        "c",
        "int isPrime(int n) {\n  if (n < 2) {\n    return 0;\n  return 1;\n}",
        0,
        /^main\.c:5:\d+: error: expected '\}'/,
      ],
    ],
  },
  {
    signature: "twoSum(nums: int[], target: int): int[]",
    args: ["any_order"],
    tests: [
      ["[3, 2, 4], 6", "[1, 2]"],
      ["nums = [2, 7], target = 9", "[0, 1]"],
      ["twoSum([3, 3], 6)", "[0, 1]"],
      ["[1, 5, 9]\r\n10\r\n", "[0, 2]"],
    ],
    attempts: [
      [
        "a tuple, in the other order",
        "python3",
        "def twoSum(a, t):\n    return next((i, j) for i in range(len(a)) for j in range(i) if a[i] + a[j] == t)",
        100,
      ],
      [
        "uses a number twice",
        "cpp",
        `${CPP}class Solution {\npublic:\n  vector<int> twoSum(vector<int>& a, int t) { for (int i = 0;; i++) for (int j = 0; j < a.size(); j++) if (a[i] + a[j] == t) return {i, j}; }\n};`,
        50,
        /twoSum\(\[3, 2, 4\], 6\) returned \[0, 0\]; expected \[1, 2\]/,
      ],
      [
        "a stray self",
        "python3",
        "def twoSum(self, nums, target):\n    return [0, 1]",
        0,
        /could not be called\nDeclare the function as/,
      ],
      [
        "drops the sizes",
        "c",
        "int* twoSum(int* nums, int target) { return nums; }",
        0,
        /^The judge cannot call twoSum.*\n.*int\* returnSize\)\n$/,
      ],
    ],
  },
  {
    signature: "sortNumbers(xs: int[]): int[]",
    tests: [
      ["[3, 1, 2]", "[1, 2, 3]"],
      ["[]", "[]"],
      ["[2, 2, 1]", "[1, 2, 2]"],
      ["[10, 9]", "[9, 10]"],
    ],
    attempts: [
      [
        "a typed array, in a module",
        "javascript",
        'import assert from "assert";\nexport const sortNumbers = (xs) => Int32Array.from(xs).sort();\nassert.equal(1, 2);',
        100,
      ],
      ["returns what sort returns", "python3", "def sortNumbers(xs):\n    return xs.sort()", 0, /returned nothing/],
      ["loses duplicates", "python3", "def sortNumbers(xs):\n    return sorted(set(xs))", 75],
    ],
  },
  {
    signature: "transpose(m: int[][]): int[][]",
    tests: [
      ["[[1, 2], [3, 4]]", "[[1, 3], [2, 4]]"],
      ["[[1]]", "[[1]]"],
      ["[[1, 2]]", "[[1], [2]]"],
      ["[[1], [2]]", "[[1, 2]]"],
    ],
    attempts: [
      ["zip", "python3", "def transpose(m):\n    return list(zip(*m))", 100],
      [
        "only squares",
        "java",
        "class Solution {\n  static int[][] transpose(int[][] m) {\n    int n = m[0].length; int[][] t = new int[n][n];\n    for (int i = 0; i < n * n; i++) t[i / n][i % n] = m[i % n][i / n];\n    return t;\n  }\n}",
        50,
        /Solution\.transpose\(main\.java:4\)/,
      ],
    ],
  },
  {
    signature: "gcd(a: int, b: int): int",
    tests: [
      ["12, 18", "6"],
      ["7, 0", "7"],
      ["5, 3", "1"],
      ["8, 4", "4"],
    ],
    attempts: [
      [
        "with unit tests",
        "python3",
        "import unittest\ndef gcd(a, b):\n    return gcd(b, a % b) if b else a\nunittest.main()",
        100,
      ],
      ["nothing but the library's", "cpp", `${CPP}// gcd\nint main() {}`, 0, /no function named gcd/],
      [
        "forgets to return the recursion",
        "javascript",
        "function gcd(a, b) { if (b === 0) return a; gcd(b, a % b); }",
        25,
      ],
      [
        "a typo",
        "typescript",
        "function gcd(a: number, b: number): number {\n  return b ? gdc(b, a % b) : a;\n}",
        25,
        /gdc[^]*main\.ts:2/,
      ],
    ],
  },
  {
    signature: "sumTo(n: int): int",
    tests: [
      ["3", "6"],
      ["0", "0"],
      ["1", "1"],
      ["100", "5050"],
    ],
    attempts: [
      ["Gauss, with a float", "python3", "def sumTo(n):\n    return n * (n + 1) / 2", 100],
      [
        "prints more than the output limit",
        "python3",
        'def sumTo(n):\n    print("x" * 100_000 * n)\n    return sum(range(n + 1))',
        100,
      ],
      ["one short", "python3", "def sumTo(n):\n    return sum(range(n))", 25],
      ["exits", "python3", "def sumTo(n):\n    raise SystemExit", 0, /ended the program/],
      ["no colon", "python3", "def sumTo(n)\n    return 0", 0, /main\.py", line 1/],
    ],
  },
  {
    signature: "anagrams(words: string[]): string[][]",
    args: ["any_order_nested"],
    tests: [
      ['["ab", "c", "ba"]', '[["ab", "ba"], ["c"]]'],
      ["[]", "[]"],
      ['["aab", "abb"]', '[["aab"], ["abb"]]'],
      ['["a", "a"]', '[["a", "a"]]'],
    ],
    attempts: [
      [
        "backwards",
        "javascript",
        'class Solution { anagrams(words) { return Object.values(Object.groupBy(words.reverse(), this.key)); } key(w) { return [...w].sort().join(""); } }',
        100,
      ],
      [
        "compares sets",
        "python3",
        "def anagrams(words):\n    return [[w for w in words if set(w) == k] for k in set(map(frozenset, words))]",
        75,
        /order does not matter/,
      ],
    ],
  },
  {
    signature: "toFahrenheit(celsius: float): float",
    args: ["float_tolerance", "1e-4"],
    tests: [
      ["100", "212"],
      ["0", "32"],
      ["36.6", "97.88"],
      ["-40", "-40"],
    ],
    attempts: [
      ["single precision", "c", "float toFahrenheit(float c) { return c * 1.8f + 32; }", 100],
      ["9 / 5 is 1", "c", "double toFahrenheit(double c) { return 9 / 5 * c + 32; }", 25],
      [
        "other types",
        "go",
        "package main\nfunc toFahrenheit(c int) int { return c*9/5 + 32 }",
        0,
        /could not be called/,
      ],
    ],
  },
  {
    signature: "anyDivisor(n: int): int",
    files: {
      "output_validator/check.py":
        "import json, sys\nn = json.loads(open(sys.argv[1]).readline())\nd = json.load(sys.stdin)\nsys.exit(42 if 1 < d < n and n % d == 0 else 43)",
    },
    tests: [
      ["n = 6", "2"],
      ["9", "3"],
      ["35", "5"],
      ["4", "2"],
    ],
    attempts: [
      [
        "the largest",
        "python3",
        'def anyDivisor(n):\n    print("searching")\n    return max(d for d in range(2, n) if n % d == 0)',
        100,
      ],
      [
        "always 2",
        "python3",
        "def anyDivisor(n):\n    return 2",
        50,
        /^anyDivisor\(9\) returned 2\nThe checker rejected/,
      ],
      ["a list, which would crash the checker", "python3", "def anyDivisor(n):\n    return [2]", 0, /type int/],
    ],
  },
];
