/** Turns, the quick lane and helpers give the result of one uninterrupted process. */
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { createWasmSandbox } from "../../../../sandbox/wasm/evaluator/index.ts";
import { readPackage } from "../../../../problems/packages/index.ts";
import { packageFiles, writeFolder } from "../../../support/folders.ts";

// The stack is as small as on Windows, where a judge error is repeated.
const sandbox = await createWasmSandbox({ workers: 1, stackMibMax: 256, startWaitMs: 0 });
after(() => sandbox.close());

const NAMES = { python3: "a.py", javascript: "a.js", c: "a.c" };
const LIMITS = "limits: { time_limit: 0.2 }\n";
const TESTS = Object.fromEntries(
  [1, 2, 3, 4, 5, 6].flatMap((n) => ["in", "ans"].map((extension) => [`data/secret/${n}.${extension}`, `${n}\n`])),
);

async function taskOf(t, language, source, yaml = LIMITS, files = {}) {
  const folder = await writeFolder(packageFiles(yaml, { ...TESTS, ...files }));
  t.after(() => folder[Symbol.asyncDispose]());
  const { problem } = await readPackage(folder.directory);
  const sources = [{ name: NAMES[language], bytes: Buffer.from(source) }];
  return { language, sources, problem, packageDirectory: folder.directory, tests: "all" };
}

/** Pauses after every test, and tries each one in the quick lane first. */
async function inTurns(task) {
  const pauses = [];
  for (;;) {
    const { checkpoint, isInterrupted } = pauses.at(-1) ?? {};
    const result = await sandbox.judge({
      ...task,
      turn: { ms: 0, checkpoint, ...(!isInterrupted && { quickTestMs: 20 }) },
    });
    if (result.pause === undefined) return { result, pauses };
    pauses.push(result.pause);
  }
}

const python = (rest) =>
  `import time\nn = int(input())\nwhile n > 1 and time.process_time() < 0.03: sum(range(999))\n${rest}\n`;
const INTERACTOR =
  "import sys\nn = open(sys.argv[1]).read().strip()\nprint(n, flush=True)\nsys.exit(42 if sys.stdin.readline().strip() == n else 43)\n";
const CASES = {
  "a program that watches its clock": ["AC", "python3", python("print(n)")],
  "a wrong answer before an endless loop": ["WA", "python3", python("while n > 4: pass\nprint(min(n, 3))")],
  "an endless loop": [
    "TLE",
    "javascript",
    "const n = +require('fs').readFileSync(0, 'utf8'); while (n > 2) String(n); console.log(n)",
  ],
  "a crash inside a loop that is charged in advance": [
    "RE",
    "c",
    `#include <stdio.h>\nint main() { int n; unsigned s = 0; scanf("%d", &n);
     if (n > 2) for (int i = 0; i != 5000000 * n; i++) s += 1000 / (i - 99 * n);\nprintf("%d\\n", n + s); }`,
  ],
  "an interactive problem": [
    "AC",
    "python3",
    python("print(n)"),
    `${LIMITS}validation: custom interactive\n`,
    { "output_validators/v/v.py": INTERACTOR },
  ],
};

for (const [name, [verdict, ...rest]] of Object.entries(CASES)) {
  test(`turns: ${name}: the same result, costs and digest`, async (t) => {
    const task = await taskOf(t, ...rest);
    const alone = await sandbox.judge(task, { onTest: () => {} });
    assert.equal(alone.verdict, verdict, alone.compileLog);
    sandbox.resize(2);
    const { result, pauses } = await inTurns(task);
    assert.deepEqual(result, alone);
    assert.deepEqual(new Set(pauses.map(({ isInterrupted }) => isInterrupted)), new Set([false, true]));
    assert.deepEqual(await sandbox.judge(task), alone);
  });
}

test("turns: an endless loop holds the only worker: the quick lane judges meanwhile", async (t) => {
  sandbox.resize(1);
  const stop = new AbortController();
  const endless = await taskOf(t, "javascript", "for (;;);", "limits: { time_limit: 60 }\n");
  const loop = sandbox.judge(endless, { signal: stop.signal });
  const task = await taskOf(t, "python3", "print(input())");
  assert.equal((await sandbox.judge({ ...task, turn: { ms: 60_000, quickTestMs: 50 } })).verdict, "AC");
  stop.abort(new Error("still running"));
  await assert.rejects(loop, /still running/);
});
