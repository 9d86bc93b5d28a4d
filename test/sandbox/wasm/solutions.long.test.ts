/** What solutions from other judges rely on, in Python and JavaScript, which need no compiler. */
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { languageOfFile } from "../../../protocol/model/language.ts";
import type { Problem } from "../../../protocol/model/problem.ts";
import { readPackage } from "../../../problems/packages/index.ts";
import { writeFolder } from "../../support/folders.ts";
import { sharedSandbox } from "../../support/sandbox.ts";

const sandbox = await sharedSandbox();
after(() => sandbox.close());

const PACKAGE = {
  "problem.yaml": "name: Sum\nlimits: { time_limit: 5, memory: 256, output: 1 }\n",
  "data/secret/1.in": "3\n4 5 6\n",
  "data/secret/1.ans": "15\n",
};
const FILES = { fileIo: { input: "sum.in", output: "sum.out" } };
const SUM_JS = ".toString().trim().split(/\\s+/).slice(1).reduce((a, b) => a + +b, 0)";
const BUSY = "for _ in range(300000): pass\nprint(15)";
const BRIEF = { timeMs: 2 };

interface Case {
  readonly source: string;
  readonly name?: string;
  readonly verdict?: string;
  readonly log?: RegExp;
  readonly problem?: Partial<Problem>;
  readonly limits?: Partial<Problem["limits"]>;
  readonly files?: Record<string, string>;
}

const CASES: Record<string, Case> = {
  "mmap of standard input": {
    source:
      "import mmap\nm = mmap.mmap(0, 0, access=mmap.ACCESS_READ)\nm.readline()\nprint(sum(map(int, m.readline().split())))",
  },
  "size of standard input and a read at a position": {
    name: "a.js",
    source: `const fs = require("fs"), b = Buffer.alloc(fs.fstatSync(0).size);
      fs.readSync(0, b); b.fill(0); fs.readSync(0, b, 0, b.length, 0); console.log(b${SUM_JS});`,
  },
  "named files": {
    problem: FILES,
    source: "print('debug')\nprint(sum(map(int, open('sum.in').read().split()[1:])), file=open('sum.out', 'w'))",
  },
  "named files, left open at the end": {
    problem: FILES,
    source:
      "import sys\nsys.stdin = open('sum.in')\nsys.stdout = open('sum.out', 'w')\ninput()\nprint(sum(map(int, input().split())))",
  },
  "named files, kept open in a variable": { problem: FILES, source: "out = open('sum.out', 'w')\nout.write('15')" },
  "named files, but standard streams are used": {
    problem: FILES,
    source: "input()\nprint(sum(map(int, input().split())))",
  },
  "named files as streams": {
    name: "a.js",
    problem: FILES,
    source: `const fs = require("fs"), out = fs.createWriteStream("sum.out"); let text = "";
      fs.createReadStream("sum.in").on("data", (d) => (text += d)).on("end", () => out.end(String(text${SUM_JS})));`,
  },
  "an output file beyond the limit": {
    problem: FILES,
    verdict: "OLE",
    source: "out = open('sum.out', 'w')\nwhile True: out.write('x' * 9999)",
  },
  "a file that the problem does not name": {
    verdict: "RE",
    log: /^hint: .*Read from standard input and write to standard output/,
    source: "open('input.txt')",
  },
  "a wrong file name": {
    name: "a.js",
    problem: FILES,
    verdict: "RE",
    log: /Read from sum\.in/,
    source: 'require("fs").readFileSync("input.txt")',
  },
  "a probe for a local file": { log: /^$/, source: "try: open('input.txt')\nexcept OSError: print(15)" },
  "include/python3/main.py": {
    name: "answer.py",
    files: { "include/python3/main.py": "from answer import triple\nprint(triple(5))\n" },
    source: "def triple(n): return 3 * n",
  },
  "a grader that names the submission": {
    files: { "grader.py": "import adder\nprint(adder.add(7, 8))\n" },
    problem: {
      includes: [{ language: "python3", files: ["grader.py"], entryPoint: "grader.py", submissionName: "adder.py" }],
    },
    source: "def add(a, b): return a + b",
  },
  "a contest's library": {
    problem: {
      libraries: [
        { path: "kit/__init__.py", text: "from .n import N" },
        { path: "kit/n.py", text: "N = 15" },
      ],
    },
    source: "import kit\nprint(kit.N)",
  },
  "too slow without a time factor": {
    limits: BRIEF,
    verdict: "TLE",
    problem: { timeFactors: { cpp: 100 } },
    source: BUSY,
  },
  "fast enough with a time factor": { limits: BRIEF, problem: { timeFactors: { python3: 100 } }, source: BUSY },
  "PyPy's modules": {
    source: `import pypyjit, os\nfrom __pypy__.builders import StringBuilder\npypyjit.set_param("max_unroll_recursion=-1")
out = StringBuilder()\nout.append("1")\nout.append("5")\nos.write(1, out.build().encode())`,
  },
  "array and struct with 64-bit longs": {
    source: `import array, struct\na = array.array("l", [2**62, 15 - 2**62])
assert (a.itemsize, a.typecode, struct.calcsize("L"), struct.calcsize("<l")) == (8, "l", 8, 4)\nprint(sum(a))`,
  },
  "lru_cache a million levels deep": {
    source: `import sys, functools\nsys.setrecursionlimit(10**6 + 50)
@functools.lru_cache(None)\ndef depth(n): return 0 if n == 0 else depth(n - 1) + 1\nprint(depth(10**6) - 999985)`,
  },
  "a bounded lru_cache in a program that raises the limit": {
    source: `import sys, functools\nsys.setrecursionlimit(5000)
@functools.lru_cache(2)\ndef f(a, b=1): return a + b
for x in 1, 2, 1, 3, 2: f(x)
assert tuple(f.cache_info()) == (1, 4, 2, 2) and f.__name__ == "f" and sys.getrecursionlimit() == 5000\nprint(f(b=7, a=8))`,
  },
  "sortedcontainers against a plain list": {
    source: `import bisect, random, sortedcontainers as sc
sc.sortedlist._BUCKET = 3
for sign, s in (1, sc.SortedList()), (-1, sc.SortedList(key=lambda x: -x)):
    model = []
    for step in range(1500):
        x, at = random.randrange(60), random.randrange(len(model) + 1)
        if random.random() < (.7 if step < 900 else .2) or not model: s.add(x); model.append(x); model.sort(key=s.key)
        elif step % 2: assert s.pop(at - 1) == model.pop(at - 1)
        elif x in model: s.remove(x); model.remove(x)
        keys = [sign * each for each in model]
        assert (len(s), x in s, s.count(x), s[at:at + 9]) == (len(model), x in model, model.count(x), model[at:at + 9])
        assert (s.bisect_left(x), s.bisect(x)) == (bisect.bisect_left(keys, sign * x), bisect.bisect(keys, sign * x))
        assert list(s.irange(x, reverse=True)) == [each for each in model if sign * each >= sign * x][::-1]
d = sc.SortedDict({3: "c", 1: "a"}); d[2] = "b"; del d[3]
assert (list(d.items()), d.peekitem(), d.keys()[0], d.bisect_left(2), d.popitem(0)) == ([(1, "a"), (2, "b")], (2, "b"), 1, 1, (1, "a"))
t = sc.SortedSet([9, 4, 4]) | [2]; t.discard(4); t ^= {9, 13}
assert t == {2, 13} and t[0] == 2
print(sum(t))`,
  },
};

for (const [what, { source, name = "a.py", verdict = "AC", log, ...given }] of Object.entries(CASES)) {
  test(`solutions: ${name}, ${what}: ${verdict}`, async () => {
    await using folder = await writeFolder({ ...PACKAGE, ...given.files });
    const { problem } = await readPackage(folder.directory);
    let stderr = "";
    const result = await sandbox.judge(
      {
        language: languageOfFile(name) ?? "python3",
        sources: [{ name, bytes: Buffer.from(source) }],
        problem: { ...problem, ...given.problem, limits: { ...problem.limits, ...given.limits } },
        packageDirectory: folder.directory,
        tests: "all",
        verifies: true,
      },
      { onTest: (report) => (stderr = Buffer.from(report.stderr).toString().slice(-800)) },
    );
    assert.equal(result.verdict, verdict, result.compileLog + stderr);
    if (log !== undefined) assert.match(result.compileLog, log);
  });
}
