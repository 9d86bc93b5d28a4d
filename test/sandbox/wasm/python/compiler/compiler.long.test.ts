import assert from "node:assert/strict";
import { after, test } from "node:test";
import { COST_PER_VIRTUAL_MS } from "../../../../../sandbox/wasm/meter/index.ts";
import { InterpreterWorker } from "../../interpreter/harness.ts";

const python = new InterpreterWorker();
after(() => python.close());

const KNAPSACK = `best = [0] * 3001
for weight in range(1, 400):
    for room in range(3000, weight - 1, -1):
        best[room] = max(best[room], best[room - weight] + weight * weight % 1009)
print(best[-1])`;

test("python compiler: a hot loop costs less than a quarter, and the same every time", async () => {
  const interpreted = await python.run({ source: KNAPSACK, compiling: "never" });
  const first = await python.run({ source: KNAPSACK });
  assert.equal(first.stdout, interpreted.stdout);
  assert.ok(first.cost < interpreted.cost / 4, `${first.cost} against ${interpreted.cost}`);
  // The second run finds the instance and the compiled modules of the first.
  assert.deepEqual(await python.run({ source: KNAPSACK }), first);
});

test("python compiler: an older contest's Python has the cost of release 0.3.0", async () => {
  const { cost, memoryBytes } = await python.run({ source: KNAPSACK, limits: { plainPython: true } });
  assert.deepEqual([cost, memoryBytes], [23230883430, 31457280]);
});

const AS_INTERPRETED = {
  "a traceback from the depth of compiled calls": `
def f(n): return 10 // n if n < 3 else f(n - 3) + 1
for i in range(50): f(3 * i + 1)
f(30)`,
  "a recursion beyond the compiled stack, and beyond the limit": `
import sys
def down(n): return 0 if n == 0 else down(n - 1) + n
for _ in range(5): down(9)
sys.setrecursionlimit(30000)
print(down(29000))
down(40000)`,
  "a recursion through a generator and a class": `
import sys
sys.setrecursionlimit(10**6)
class Node:
    def __init__(self, n): self.next = Node(n - 1) if n else None
def walk(node):
    if node: yield from walk(node.next)
    yield 1
for n in (3, 3, 3, 300): print(sum(walk(Node(n))))`,
  "the identity of numbers": `
inf = float("inf")
far = [inf] * 9
for i in range(40):
    a = i * 1000; b = a; c = i * 1000; far[i % 4] = min(inf, far[8])
    print(a is b, a is c, far[i % 4] is inf)`,
  "tracing that begins in a loop": `
import sys
calls = []
def f(x): return x + 1
for i in range(40):
    if i == 30: sys.settrace(lambda frame, event, _: calls.append(frame.f_code.co_name))
    f(i)
print(calls)`,
  "cycles that only the collector frees": `
for i in range(40000):
    a = [0] * 1000
    a[0] = a
print(len(a))`,
  "a string that grows in place": `
def f():
    s = t = ""
    for i in range(60000):
        s += "ab"[i & 1]
        if i == 99: t = s
    return len(s), t
print(f())`,
  "globals that come and go": `
for i in range(300):
    try: x = 1 // (i % 3)
    except ZeroDivisionError as error: globals()[f"g{i}"] = x = len([i])
    if i == 200: len = lambda _: 7
    if i == 250: del len
    print(x)`,
};

for (const [name, source] of Object.entries(AS_INTERPRETED)) {
  test(`python compiler: ${name}: as in the interpreter`, async () => {
    const limits = { memoryBytesMax: 100 * 2 ** 20 };
    const expected = await python.run({ source, limits, compiling: "never" });
    const { status, stdout, stderr } = await python.run({ source, limits, compiling: "eagerly" });
    assert.equal(expected.status.type, "exited");
    assert.deepEqual([status, stdout, stderr], [expected.status, expected.stdout, expected.stderr]);
  });
}

test("python compiler: a table of copied numbers takes no more memory than in the interpreter", async () => {
  const source = `rows = [[1000 + j // 50 for j in range(1000)]]
for i in range(2000):
    above, row = rows[-1], [0] * 1000
    for j in range(1000): row[j] = max(above[j], row[j - 1])
    rows.append(row)`;
  const { status, memoryBytes } = await python.run({ source });
  assert.deepEqual(status, { type: "exited", code: 0 });
  assert.ok(memoryBytes < 36 * 2 ** 20, `${memoryBytes}`);
});

const HOSTILE = {
  "an endless compiled loop": "i = 0\nwhile True: i ^= 1",
  "endless compiled calls": "def f(n): return n and f(n - 1) + f(n - 1)\nf(99)",
  "ever new hot code": "while True: exec('for i in range(2000): x = i + 1')",
  "a huge loop body": `exec("while True:\\n" + "".join(f" v{i} = {i} + v{i - 1} if 0 < {i} else 1\\n" for i in range(600)))`,
  "types that keep changing": "while True:\n  C = type('C', (), {'v': 1})\n  for x in [C()] * 600: y = x.v",
  "bytecode with a start in the middle of a loop": `
import dis
def f(n):
    while True:
        if n: n + 1
f.__code__ = f.__code__.replace(co_code=f.__code__.co_code.replace(bytes([dis.opmap["NOT_TAKEN"], 0]), bytes([dis.opmap["RESUME"], 0])))
f(1)`,
};

for (const [name, source] of Object.entries(HOSTILE)) {
  test(`python compiler: hostile: ${name} ends at the time limit`, async () => {
    const { status, stderr } = await python.run({ source, limits: { costMax: 100 * COST_PER_VIRTUAL_MS } });
    assert.equal(status.type, "cost-exceeded", stderr);
  });
}
