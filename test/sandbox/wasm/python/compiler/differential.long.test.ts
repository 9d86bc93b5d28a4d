import assert from "node:assert/strict";
import { after, test } from "node:test";
import { InterpreterWorker } from "../../interpreter/harness.ts";
import { sized, thinned } from "../../../../support/forms.ts";
import { EDGES, generateProgram } from "./generator.ts";

const python = new InterpreterWorker();
after(() => python.close());

const SEEDS = sized(8, 400);

for (let seed = 0; seed < SEEDS; seed++) {
  test(`python compiler: generated program ${seed} behaves as in the interpreter`, async () => {
    const source = generateProgram(seed);
    const expected = await python.run({ source, compiling: "never" });
    const { status, stdout, stderr, cost } = await python.run({ source, compiling: "eagerly" });
    assert.deepEqual([status, stdout, stderr], [expected.status, expected.stdout, expected.stderr]);
    assert.ok(cost > expected.cost, "compiling is charged");
  });
}

const TYPE_CODES = ["b", "H", "i", "I", "q", "Q", "f"];
const HELPERS = `from array import array
class Mod:
    def __init__(self, v): self.v = v % 998244353
    def __add__(self, other): return Mod(self.v + (other.v if isinstance(other, Mod) else other))
    def __sub__(self, other): return Mod(self.v - other.v)
    def __mul__(self, other): return Mod(self.v * other.v)
def replaced(a, b, items=[0]):
    items[0] = a + 1
    items[0] = b - 1
    return str(items)
def swapped(pair): return pair[1], pair[0]
def ordered(a, b): return (a, b) if a < b else (b, a)
${TYPE_CODES.map(
  (code) => `def stored_${code}(a, items=array("${code}", [1, 2])):
    items[-1] = a
    return items[1], [each for each in items]`,
).join("\n")}`;

const EXPRESSIONS = [
  ...["+", "-", "*", "//", "%", "/", "&", "|", "^", "<", "=="].map((operator) => `a ${operator} b`),
  "a << (b & 127)",
  "a >> (b & 127)",
  "2 ** (b & 127)",
  "a ** 2",
  "-a",
  "~a",
  "abs(a)",
  "a // 7, a % 7, a // 8, a % 8",
  "min(a, b), max(a, b)",
  "a * b % 1000000007",
  "a * b % 2305843009213693951",
  "pow(a, 3, b)",
  "gcd(a, b)",
  "a + 0.5, a * 1.0 < b",
  "a < b * 1.0",
  "int(a * 1.0)",
  "a.bit_length()",
  "a * b // 1000003, (a * b + a) % 4611686018427387847",
  "(a * b - 1) % 2**64, a * b >> 61, a * b ^ a",
  "a * a % b, a * a * b > b",
  "min(a, b, 5), max(a + b, a)",
  "(Mod(a) * Mod(b) + b - Mod(a)).v",
  "ordered(*swapped((a, b))), ordered(a, b)[0]",
  ...TYPE_CODES.map((code) => `stored_${code}(a)`),
  "(a, b) < (b, 3), (1, a) >= (1, b), (a, b) == (b, a)",
  "replaced(a, b)",
  "xs[a]",
  "table.get(a), a in keys",
  "[i for i in range(a, a + 3)]",
];
/** What an expression sees before it is compiled. */
const TRAININGS = [
  "(9, 2), (1, 300)",
  "(-9, 1 << 33), (1 << 20, -3), (-(1 << 33), 5)",
  "(3, INF), (INF, 4), (-(1 << 40), 1 << 40)",
  "(2**63 - 1, 5), (-(2**61), 2**61 - 3), (7, 3)",
  "(2**62, -(2**62) - 9), (-3, 2**64), (1 << 40, 3)",
];

for (const training of thinned(TRAININGS, 3)) {
  test(`python compiler: code that was compiled for ${training} is right at every edge`, async () => {
    const source = `from math import gcd, inf as INF
${HELPERS}
edges = [${EDGES.filter((edge, i) => i % 6 !== 5 && edge.length !== 3).join(", ")}, 2**126 - 1, -(2**126), 3**70, 2**127, INF, -INF, True]
xs, table, keys = list(range(12)), {e: e for e in edges[:-3:2]}, set(edges[:-3:3])
${EXPRESSIONS.map((each, i) => `def f${i}(a, b):\n    result = [${each}]\n    return result`).join("\n")}
for f in [${EXPRESSIONS.map((_, i) => `f${i}`).join(", ")}]:
    results = []
    for a, b in [${training}] * 4 + [(a, b) for a in edges for b in edges[::5] + [a, -a]]:
        try: results.append(f(a, b))
        except (ArithmeticError, LookupError, TypeError, ValueError, AttributeError) as error: results.append(str(error))
    print(f.__name__, results)`;
    const [expected, found] = [
      await python.run({ source, compiling: "never" }),
      await python.run({ source, compiling: "once" }),
    ];
    assert.deepEqual([found.status, found.stderr], [{ type: "exited", code: 0 }, expected.stderr]);
    const lines = found.stdout.split("\n");
    assert.deepEqual(
      expected.stdout.split("\n").flatMap((line, i) => (line === lines[i] ? [] : [EXPRESSIONS[i]])),
      [],
    );
  });
}
