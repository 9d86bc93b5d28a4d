import assert from "node:assert/strict";
import { after, test } from "node:test";
import { InterpreterWorker } from "../../interpreter/harness.ts";
import { EDGES, generateProgram } from "./generator.ts";

const python = new InterpreterWorker();
after(() => python.close());

/** `DIKAST_PYTHON_SEEDS=2000` looks further. */
const SEEDS = Number(process.env["DIKAST_PYTHON_SEEDS"] ?? 40);

for (let seed = 0; seed < SEEDS; seed++) {
  test(`python compiler: generated program ${seed} behaves as in the interpreter`, async () => {
    const source = generateProgram(seed);
    const expected = await python.run({ source, compiling: "never" });
    const { status, stdout, stderr, cost } = await python.run({ source, compiling: "eagerly" });
    assert.deepEqual([status, stdout, stderr], [expected.status, expected.stdout, expected.stderr]);
    assert.ok(cost > expected.cost, "compiling is charged");
  });
}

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
  "xs[a]",
  "table.get(a), a in keys",
  "[i for i in range(a, a + 3)]",
];
/** What an expression sees before it is compiled. */
const TRAININGS = [
  "(9, 2), (1, 300)",
  "(-9, 1 << 33), (1 << 20, -3), (-(1 << 33), 5)",
  "(3, INF), (INF, 4), (-(1 << 40), 1 << 40)",
];

for (const training of TRAININGS) {
  test(`python compiler: code that was compiled for ${training} is right at every edge`, async () => {
    const source = `from math import gcd, inf as INF
edges = [${EDGES.filter((edge, i) => i % 6 !== 5 && edge.length !== 3).join(", ")}, INF, -INF, True]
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
