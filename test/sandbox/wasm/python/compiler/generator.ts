/**
 * Seeded Python programs for comparing compiled code with the interpreter. Their loops mostly keep to one set of types,
 * so that they are compiled for it, and then meet the edges: overflow, other types, changed lists, rebound built-ins,
 * finalizers and exceptions.
 */
export const EDGES = [0, 1, 5, 8, 15, 30, 31, 32, 53, 60, 61, 62, 63, 64].flatMap((bits) =>
  [-1n, 0n, 1n].flatMap((near) => [2n ** BigInt(bits) + near, -(2n ** BigInt(bits)) + near].map(String)),
);
const ODD = [
  "None",
  "True",
  "False",
  "'x'",
  "1.5",
  "-0.0",
  "INF",
  "-INF",
  "NAN",
  "(1, 2)",
  "[3]",
  "Noisy()",
  "Int(7)",
  "1e18",
];

const PREAMBLE = `import sys
from collections import defaultdict, deque
from heapq import heappush, heappop
from math import gcd, sqrt
INF, NAN, total, log = float("inf"), float("nan"), 0, []
class Int(int):
    def __add__(self, other): return 42
class Noisy:
    def __del__(self): log.append(("gone", total))
    def __repr__(self): return "Noisy"
    def __hash__(self): return 3
    def __eq__(self, other): return other == 3
class Box:
    def __init__(self, v): self.v = v; self.w = 0
    def __iadd__(self, k): self.w ^= k; return self
    def add(self, k): self.w += k; return self.w
class Slots:
    __slots__ = "v", "w"
    def __init__(self): self.v = self.w = 1
class Vec:
    SCALE = 3
    def __init__(self, x, y=1): self.x, self.y = x, y
    def __add__(self, other): return Vec(self.x + other.x, self.y - other.y) if isinstance(other, Vec) else NotImplemented
    def __rmul__(self, k): return self.__class__(k % 1009 * self.SCALE, self.x)
    def __neg__(self): return Vec(self.y, self.x)
    def __lt__(self, other): return self.x < other.x
    def __getitem__(self, k): return self.y if k else bump(1)
    @property
    def size(self): return abs(self.x) + Vec.SCALE + total
def grown(box, k):
    box += k
    return box.w
def turn(p):
    x, y = p
    return (y, -x) if x > y else (x + 1, y)
def last(x, y=5, *rest, **more): return rest[-1] if rest else y + len(more)
def twice(x, k=2): return x * k
def pick(x, y):
    if x < y: return x
    return y
def down(n, x): return x if n <= 0 else down(n - 1, x) + 1
def bump(k):
    global total
    total += k
    return total
def count(n):
    try:
        for i in range(n): yield i * i + total
    finally: log.append(("closed", total))
def note(error):
    log.append((repr(error)[:80], [(t.tb_lineno, t.tb_lasti) for t in trace(error.__traceback__)]))
def trace(t): return [] if t is None else [t] + trace(t.tb_next)
def tame(x): return x if type(x) is int and abs(x) < 1 << 200 else 3
def huge(*values):
    for v in values:
        if isinstance(v, dict): v = list(v.values())
        if isinstance(v, (Box, Slots)): v = [getattr(v, "v", 0), v.w]
        if isinstance(v, (list, tuple)) and (len(v) > 99 or huge(*v)) or isinstance(v, int) and v.bit_length() > 200: return True
sys.set_int_max_str_digits(0)
`;

/** The compiler treats a program differently if it could look at frames or compare numbers by identity. */
const INTROSPECTION = [
  "def peek(name): return name\ndef poke(name, value): pass\n",
  "def peek(name): return name\ndef poke(name, value): pass\n",
  "def peek(name): return name\ndef poke(name, value): return name is value\n",
  `def peek(name): return repr(sys._getframe(1).f_locals.get(name))[:40]
def poke(name, value):
    if name in sys._getframe(1).f_locals: sys._getframe(1).f_locals[name] = value
`,
];

export function generateProgram(seed: number): string {
  let state = seed * 2_654_435_761 + 1;
  const below = (count: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) | 0;
    return Math.floor(((state >>> 8) / 2 ** 24) * count);
  };
  const one = <T>(choices: readonly T[]): T => choices[below(choices.length)]!;
  const of = (...makers: (() => string)[]): string => one(makers)();
  const name = (): string => one(["a", "b", "c", "e"]);
  const index = (): string =>
    of(
      () => `${int(1)} % 8`,
      () => "i % 8",
      () => `${below(16) - 8}`,
      () => "j - 3",
    );
  const key = (): string => of(() => `${int(1)} % 11 - 3`, name);

  const int = (depth: number): string => {
    if (depth <= 0)
      return of(
        name,
        name,
        () => one(["i", "j", "total", "box.v", "slots.w"]),
        () => `${below(300) - 20}`,
        () => (below(4) ? `${below(9) + 1}` : `(${one(EDGES)})`),
      );
    const sub = (): string => int(depth - 1 - below(2));
    return of(
      () => `(${sub()} ${one(["+", "-", "*", "&", "|", "^", "+", "-"])} ${sub()})`,
      () => `(${sub()} ${one(["+", "-", "*"])} ${sub()})`,
      () =>
        `(${sub()} ${one(["//", "%"])} ${of(
          () => one(["7", "-3", "8", "1000000007", "M", "(2**61 - 1)"]),
          () => `(${sub()} | 1)`,
        )})`,
      () =>
        `(${sub()} ${one(["<<", ">>"])} ${of(
          () => `(${sub()} % 66)`,
          () => `${below(65)}`,
        )})`,
      () => `(${one(["-", "~"])}${name()})`,
      () =>
        `(${name()} * ${of(name, () => "(1 << 40) * 999983")} % ${one(["M", "M", "1000000007", "2305843009213693951", "e"])})`,
      () => `${one(["min", "max", "pick", "gcd"])}(${sub()}, ${sub()})`,
      () =>
        of(
          () => `(Vec(${sub()}) + -Vec(${sub()}, ${name()}))${one([".x", ".size", "[j & 1]"])}`,
          () => `(${name()} * Vec(${sub()})).${one(["x", "y", "__dict__['y']"])}`,
          () => `(Vec(${sub()}) < Vec(${sub()}))`,
          () => `grown(box, ${sub()})`,
          () => `turn(turn((${sub()}, ${name()})))[${one(["0", "-1", "j & 1"])}]`,
          () => `last(${Array.from({ length: 1 + below(3) }, name).join(", ")})`,
        ),
      () => `${one(["abs", "int", "twice", "box.add"])}(${sub()})`,
      () => `${one(["xs", "xs", "ts", "grid[j % 2]", "raw", "far"])}[${index()}]`,
      () => `(${sub()} if ${test(depth - 1)} else ${sub()})`,
      () =>
        of(
          () => `len(${one(["xs", "d", "q", "s", "seen"])})`,
          () => `ord(word[${index()}])`,
          () => `d.get(${key()}, ${sub()})`,
          () => `dd[${key()}]`,
        ),
      () =>
        of(
          () => `pow(${sub()}, i, ${one(["M", "2**61 - 1", "1", "-5"])})`,
          () => `${name()}.bit_${one(["length", "count"])}()`,
          () => `(${name()} ** 2)`,
          () => `(2 ** (i % 70))`,
        ),
      () =>
        of(
          () => `bump(i)`,
          () => `down(i % 4, ${sub()})`,
          () => `twice(${sub()}, k=3)`,
          () => `int(${float(depth - 1)})`,
          () => `(${test(depth - 1)})`,
        ),
      () =>
        of(
          () => `sum(v * ${name()} for v in ts)`,
          () => `[v + ${sub()} for v in xs if v != 2][-1]`,
          () => `(lambda: ${name()} + 1)()`,
          () => `(${sub()} or ${sub()})`,
        ),
    );
  };
  const float = (depth: number): string => {
    if (depth <= 0)
      return of(
        () => one(["x", "y", "0.5", "1e300", "fs[i % 4]"]),
        () => int(0),
      );
    return of(
      () => `(${float(depth - 1)} ${one(["+", "-", "*", "/"])} ${float(depth - 1)})`,
      () => `${one(["min", "max"])}(${float(depth - 1)}, ${float(0)})`,
      () => `${one(["abs", "float", "-", "sqrt"])}(${one(["x", "y", "i"])})`,
    );
  };
  const test = (depth: number): string => {
    const operator = one(["<", "<=", "==", "!=", ">", ">="]);
    return of(
      () => `${int(depth)} ${operator} ${int(depth)}`,
      () =>
        `${int(depth)} ${operator} ${of(
          () => float(depth),
          () => "best",
          () => `far[${index()}]`,
        )}`,
      () => `${key()} ${one(["in", "not in"])} ${one(["d", "dd", "seen", "xs", "ts"])}`,
      () =>
        of(
          () => `word[${index()}] ${operator} 'c'`,
          () => `(a, b) ${operator} (c, e)`,
          () => `0 <= ${name()} < ${int(0)}`,
        ),
      () =>
        of(
          () => `not ${one(["a", "q", "x", "s", "heap"])}`,
          () => `d.get(${key()}) is None`,
          () => `flags[i % 4] & flags[j % 4]`,
        ),
      () => `i % ${below(9) + 2} == 1`,
    );
  };

  const late = (): string => `i ${one(["==", ">="])} ${15 + below(25)}`;
  const surprise = (): string =>
    of(
      () =>
        `${one([name(), name(), "x", "best", "xs[j]", "far[j]", "box.v", "M", "d[3]"])} = ${of(
          () => one(ODD),
          () => one(EDGES),
        )}`,
      () => `${name()} = ${one(EDGES)}`,
      () =>
        one([
          "xs.pop()",
          "xs = tuple(xs)",
          "del xs[2:]",
          "xs = xs + [1]",
          "word = 'aébcdefg'",
          "d[Noisy()] = 1",
          "seen.add(2.0)",
          "heap.append(None)",
        ]),
      () =>
        one([
          "sys.modules[len.__module__].abs = twice",
          "globals()['min'] = max",
          "globals()[f'new{i}'] = i",
          "globals()['total'] = 7",
          "Box.add = lambda s, k: 5",
          "globals()['pick'] = max",
        ]),
      () =>
        one([
          "box.__dict__['v'] = 9",
          "box = Slots()",
          "del box.v",
          "twice.__defaults__ = (5,)",
          `poke('${name()}', 11)`,
          `log.append(peek('${name()}'))`,
        ]),
    );
  const statement = (depth: number, isInner: boolean): string[] => {
    const block = (inner = isInner): string[] =>
      Array.from({ length: 1 + below(2) }, () => statement(depth - 1, inner))
        .flat()
        .map((line) => `    ${line}`);
    if (depth > 0 && below(3) === 0)
      return one<() => string[]>([
        () => [`if ${test(1)}:`, ...block(), ...(below(2) ? ["else:", ...block()] : [])],
        () => [
          `for j in ${one(["range(3)", "range(i % 5, -1, -2)", "ts[:3]", "count(2)", "(0, 1)"])}:`,
          ...block(true),
        ],
        () => [
          `for j, ${name()} in ${one(["enumerate(ts)", "zip(range(3), xs)", "[(0, a), (1, b)]"])}:`,
          ...block(true),
        ],
        () => [
          `for ${name()} in xs:`,
          `    if len(xs) < 10 and ${test(0)}: xs.append(j)`,
          "    elif len(xs) > 8: xs.pop()",
          ...block(true),
        ],
        () => ["j = 0", "while j < 3:", "    j += 1", `    ${name()} += j`],
        () => ["try:", ...block(), "except ZeroDivisionError: c = 1", "finally: total += 1"],
      ])();
    return [
      of(
        () => `${name()} = ${int(2)}`,
        () =>
          `${one([name(), "total", "box.v", "slots.w", `xs[${index()}]`, `dd[${key()}]`])} ${one(["+=", "-=", "^=", "="])} ${int(2)}`,
        () => `${one(["xs", "grid[i % 2]", "far"])}[${index()}] = ${int(2)}`,
        () =>
          of(
            () => `a, b = b, ${int(1)}`,
            () => `xs[i % 8], xs[j] = xs[j], xs[i % 8]`,
            () => `c, e = divmod(${int(1)}, ${one(["7", "-2", "b"])})`,
            () => `a = b = xs[j] = ${int(1)}`,
            () => one(["a, *kept, b = xs", "c, e = map(abs, (a, b))", "*kept, c = *ts, a", "e = pick(*xs[:2])"]),
          ),
        () =>
          of(
            () => `${one(["x", "y", "fs[j % 4]"])} = ${float(2)}`,
            () => `best = min(best, far[${index()}] + ${int(0)})`,
            () => `far[j] = -best`,
            () => `raw[j] = ${int(1)} & 255`,
          ),
        () =>
          of(
            () => `d[${key()}] = ${int(1)}`,
            () => `seen.add(${key()})`,
            () => `q.append(${int(1)}); c = q.popleft()`,
            () => `xs.append(${int(1)}); e = xs.pop()`,
          ),
        () =>
          of(
            () => `heappush(heap, (${int(1)} % 5, ${name()}))`,
            () => `if heap: a, e = heappop(heap)`,
            () => `s += word[j]`,
            () => `s = f"{a}:{x:.2f}"[:9]`,
            () => `flags[j % 4] = ${test(0)}`,
          ),
        () =>
          of(
            () => `box = Box(${int(1)})`,
            () => `kept = ${one(["Noisy()", "[Noisy()]", "i", "count(3)"])}`,
            () => `grid[0] = xs[:]`,
            () => `log.append(${int(1)})`,
          ),
        () => (isInner ? `if ${test(0)}: ${one(["break", "continue"])}` : `if ${late()}: ${surprise()}`),
        () => `if ${late()}: ${surprise()}`,
      ),
    ];
  };

  const start = (): string => (below(3) ? `${below(2_000) - 500}` : one(EDGES));
  const body = Array.from({ length: 2 + below(6) }, () => statement(2, false)).flat();
  const scope = one(["module", "function", "function", "generator"]);
  const lines = [
    `a, b, c, e, j, M, x, y, best, s, word = ${[start(), start(), start(), start()].join(", ")}, 0, 998244353, 0.25, -3.0, INF, "", "abcdefgh"`,
    `xs, ts, far = [${Array.from({ length: 8 }, start).join(", ")}], (3, 1, 4, 1, 5, 2, 6, 0), [INF, 4, 900, INF] * 2`,
    "grid, raw, fs, flags = [[1000] * 8, list(range(8))], bytearray(8), [0.5, 1.5, -2.0, 1e10], [True, False] * 2",
    "d, dd, seen, q, heap, box, slots, kept = {}, defaultdict(int), set(), deque([1]), [], Box(2), Slots(), 0",
    // The types stay the same until the loop is compiled, and no new branch announces the edges.
    `feed = [${Array.from({ length: 90 }, (_, i) => (i < 40 ? one(["5", "-700", "3 << 31"]) : one(EDGES))).join(", ")}]`,
    "for i in range(45):",
    ...(below(2) ? [`    ${name()}, ${name()} = feed[2 * i], feed[2 * i + 1]`] : []),
    "    try:",
    ...body.map((line) => `        ${line}`),
    "    except Exception as error: note(error)",
    // Numbers that square themselves must not grow for ever.
    "    if i % 3 == 2:",
    "        if huge(a, b, c, e, total, box, slots, xs, far, grid, dd, d):",
    "            a, b, c, e, total, box, slots, xs, far, grid = tame(a), tame(b), 5, 6, 0, Box(1), Slots(), [2] * 8, [INF] * 8, [[1] * 8] * 2",
    "            d.clear(); dd.clear()",
    "        log.append(repr((a, b, c, e, x, y, best, total))[:300])",
    ...(scope === "generator" ? ["    if i % 7 == 0: yield a"] : []),
    "print(repr((xs, far, grid, raw, fs, flags, d, dd, sorted(map(repr, seen)), q, heap, s, getattr(box, 'v', 0), slots.w)))",
  ];
  const main =
    scope === "module"
      ? lines
      : [
          "def main():",
          "    global total",
          ...lines.map((line) => `    ${line}`),
          scope === "generator" ? "print(list(main()))" : "main()",
        ];
  return `${PREAMBLE}${one(INTROSPECTION)}${main.join("\n")}\nprint(*log, sep="\\n")\n`;
}
