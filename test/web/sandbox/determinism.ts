/** Browsers give the same results as Node, bit for bit, or none. */
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { sharedSandbox } from "../../support/sandbox.ts";
import { explainRun } from "../../../sandbox/judging/index.ts";
import { PACK_LANGUAGES } from "../../../protocol/model/language-table.ts";
import { readPackage } from "../../../problems/packages/index.ts";
import { INTERACTORS, PROGRAMS } from "../../compliance/programs.ts";
import { testPack } from "../../sandbox/packs/test-pack.ts";
import * as corpus from "../../sandbox/wasm/runner/determinism-corpus.ts";
import { writeFolder } from "../../support/folders.ts";
import { IS_FULL } from "../../support/forms.ts";
import { openRemoteSandbox } from "./remote.ts";
import { encode } from "./wire.ts";

/** By the last word of a program's name in the corpus. */
const FILES = {
  C: ["c", "main.c"],
  CPP: ["cpp", "main.cpp"],
  PYTHON: ["python3", "main.py"],
  JAVASCRIPT: ["javascript", "main.js"],
  TYPESCRIPT: ["typescript", "main.ts"],
  JAVA: ["java", "Main.java"],
  KOTLIN: ["kotlin", "main.kt"],
  GO: ["go", "main.go"],
};
/** Without its precompiled header, C++ would have 28 MB, and every browser would have to build that. */
const DOWNLOAD_BYTES = { python3: [5e6, 15e6], cpp: [40e6, 60e6] };

const packs = await Promise.all(PACK_LANGUAGES.map(async (language) => (await testPack(language)).path));
const node = await sharedSandbox({ packs });
after(() => node.close());

function programOf(kind, text) {
  const [language, name] = FILES[kind];
  return { language, sources: [{ name, bytes: Buffer.from(text) }] };
}

const LIMITS = { stdin: new Uint8Array(), timeLimitMs: 5_000, memoryLimitMiB: 512, outputLimitMiB: 1 };
/** Each engine has its own words for a trap. */
const run = (task) => async (sandbox) => ({ ...(await sandbox.run({ ...LIMITS, ...task })), trap: undefined });

const judge = (files, program, change = {}) =>
  async function (sandbox) {
    await using folder = await writeFolder({ ".timelimit": "2", ...files });
    const problem = { ...(await readPackage(folder.directory)).problem, ...change };
    const reports = [];
    const task = { ...program, problem, packageDirectory: folder.directory, tests: "all", verifies: true };
    const result = await sandbox.judge(task, { onTest: (report) => reports.push(report) });
    return { ...result, reports };
  };

const interactive = (name, text, input = "617\n") => ({
  "problem.yaml": "validation: custom interactive\n",
  "data/secret/1.in": input,
  "data/secret/1.ans": input,
  [`output_validators/talk/${name}`]: text,
});

/** Each message is larger than a pipe, so that both sides are stopped in the middle of a write. */
const FLOODING = `import sys
for _ in range(3):
    print("x" * 150000, flush=True)
    if len(input()) != 300000: sys.exit(43)
sys.exit(42)`;
const MANAGER = `import sys
pipes = [(open(sys.argv[i]), open(sys.argv[i + 1], "w")) for i in (1, 3)]
n = int(input())
for reading, writing in pipes * 3:
    print(n, file=writing, flush=True)
    n = int(reading.readline())
print(int(n == 617 * 64))`;
const DOUBLING = "require('readline').createInterface({ input: process.stdin }).on('line', (n) => console.log(2 * n));";
const OUT_OF_BOUNDS = "#include <vector>\nint main() {\n  std::vector<int> a(3);\n  return a[7] + 1;\n}\n";
/** Its stack trace is longer than any engine records. */
const LONG_TRACE = `public class Main {
  static int down(int n) { return n == 0 ? 1 / n : down(n - 1) % 7 + n; }
  public static void main(String[] args) { down(500); }
}`;

const explain = (task) => async (sandbox) => {
  const explanation = await explainRun(
    sandbox,
    { ...task, ...LIMITS },
    { verdict: "RE", checks: true, profiles: false },
  );
  if (sandbox === node) assert.ok(explanation.stack.length > 0);
  return explanation === undefined ? { verdict: "JE", compileLog: "no explanation" } : { verdict: "RE", explanation };
};

/** Other cases have a deep recursion in C++, and the line of this crash. */
const PROGRAMS_OF_FULL_FORM = ["DEEP_CPP", "DEEP_CRASH_CPP"];
const CORPUS = Object.entries(corpus).filter(([name]) => IS_FULL || !PROGRAMS_OF_FULL_FORM.includes(name));

/** The name, the verdict, and the work. */
const CASES = [
  ...CORPUS.map(([name, text]) => {
    const program = programOf(name.split("_").at(-1), text);
    return [name, /^JAVA$|CRASH/.test(name) ? "RE" : "AC", run(program)];
  }),
  ...Object.entries({ loop: "TLE", allocate: "MLE", flood: "OLE" }).map(([behaviour, verdict]) => {
    const limits = { timeLimitMs: verdict === "TLE" ? 100 : 1_000, memoryLimitMiB: 64 };
    return [behaviour, verdict, run({ ...programOf("JAVASCRIPT", PROGRAMS[behaviour].javascript), ...limits })];
  }),
  ["a compile error", "CE", run(programOf("CPP", PROGRAMS.reject.cpp))],
  [
    "an interactor in C++",
    "AC",
    judge(interactive("a.cpp", INTERACTORS.cpp), programOf("PYTHON", PROGRAMS.guess.python3)),
  ],
  [
    "an interactor in Python",
    "AC",
    judge(interactive("a.py", INTERACTORS.python3), programOf("CPP", PROGRAMS.guess.cpp)),
  ],
  [
    "full pipes",
    "AC",
    judge(interactive("a.py", FLOODING), programOf("PYTHON", "for _ in range(3): print(2 * input())")),
  ],
  [
    "a deadlock",
    "TLE",
    judge(interactive("a.py", "import sys\nsys.stdin.read()\nsys.exit(42)"), programOf("PYTHON", "input()")),
  ],
  [
    "a manager with two instances",
    "AC",
    judge(interactive("a.py", MANAGER), programOf("JAVASCRIPT", DOUBLING), {
      communication: { instances: 2, io: "standard" },
    }),
  ],
  ["a long stack trace", "RE", run(programOf("JAVA", LONG_TRACE))],
  ["the line of a mistake", "RE", explain(programOf("CPP", OUT_OF_BOUNDS))],
  ["DEEP: the line of a crash", "RE", explain(programOf("CPP", corpus.DEEP_CRASH_CPP))],
];

/** Leaves out as many of the outermost calls as `found` lacks. */
function withTraceCutLike(found, whole) {
  const stack = whole.explanation.stack.slice(0, found.explanation.stack.length);
  const cut = { ...whole, explanation: { ...whole.explanation, stack } };
  if (whole.stderr === undefined) return cut;
  assert.match(Buffer.from(whole.stderr.subarray(found.stderr.length)).toString(), /^(?:\tat .*\n)*$/);
  return { ...cut, stderr: whole.stderr.subarray(0, found.stderr.length) };
}

const expected = new Map();

export function testDeterminism(browser) {
  test(`determinism in ${browser.name}`, { skip: browser.skip }, async (t) => {
    const sandbox = await openRemoteSandbox(browser);
    t.after(() => sandbox.close());
    const isWebKit = browser.name === "WebKit";
    for (const [name, verdict, work] of CASES) {
      // Firefox unwinds so many frames too slowly, and abstains only after minutes.
      if (browser.name === "Firefox" && name === "DEEP_THROW_CPP") continue;
      await t.test(name, async () => {
        if (!expected.has(name)) expected.set(name, await work(node));
        assert.equal(expected.get(name).verdict, verdict, expected.get(name).compileLog);
        const found = await work(sandbox);
        // WebKit cannot switch stacks, and Firefox has too few of them for an endless recursion in QuickJS.
        const mayAbstain = isWebKit
          ? name.startsWith("DEEP")
          : browser.name === "Firefox" && name === "DEEP_JAVASCRIPT";
        if (mayAbstain && found.verdict === "JE") return t.diagnostic(`The browser abstains: ${found.compileLog}`);
        // WebKit's stack traces have no offsets, and Firefox's end after 128 calls.
        const isCut = isWebKit
          ? /^JAVA$|trace|mistake/.test(name)
          : browser.name === "Firefox" && name.includes("trace");
        const wanted = isCut ? withTraceCutLike(found, expected.get(name)) : expected.get(name);
        assert.deepEqual(JSON.parse(encode(found)), JSON.parse(encode(wanted)));
      });
    }
    assert.equal(sandbox.profile.hash, node.profile.hash);
    for (const [language, [min, max]] of Object.entries(DOWNLOAD_BYTES)) {
      const [{ files }] = await sandbox.call("download", [[language]]);
      const bytes = files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
      assert.ok(bytes >= min && bytes <= max, `${language}: ${bytes} bytes`);
    }
  });
}
