/** Explanations and stress tests in the terminal, with the real sandbox. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { lineOf, SHARED_EVALUATOR, start } from "../support/command.ts";
import { dikast } from "../support/dikast.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { eventually } from "../support/eventually.ts";
import { dikast as inProcess } from "../support/in-process.ts";
import { publicYaml } from "../support/public-settings.ts";
import { writeTree } from "../support/trees.ts";
import { writeFolder } from "../support/folders.ts";

const PACKAGE = {
  "problem.yaml": "name: Any maximum\nvalidation: custom\n",
  "problem_statement/problem.en.md": "Print the position of a maximum.\n",
  "data/sample/1.in": "1 3 2\n",
  "data/sample/1.ans": "1\n",
  "data/secret/1.in": "1\n",
  "data/secret/1.ans": "0\n",
  "output_validators/check/check.py": `import sys
a = list(map(int, open(sys.argv[1]).read().split()))
sys.exit(42 if a[int(input())] == a[int(open(sys.argv[2]).read())] else 43)
`,
};
const READ = "a = list(map(int, input().split()))\n";
const FILES = {
  ...Object.fromEntries(Object.entries(PACKAGE).map(([name, text]) => [`maximum/${name}`, text])),
  "gen.py":
    "import random, sys\nrandom.seed(int(sys.argv[1]))\nprint(*random.choices(range(3), k=random.randint(1, 9)))\n",
  "unseeded.py": "import random\nprint(random.randint(1, 10**9))\n",
  "first.py": `${READ}print(a.index(max(a)))\n`,
  "last.py": `${READ}print(max(range(len(a)), key=lambda i: (a[i], i)))\n`,
  "crash.py": `${READ}print(a[9])\n`,
  "square.c": '#include <stdio.h>\nint main() {\n  int n; scanf("%d", &n);\n  printf("%d\\n", n * n);\n}\n',
  "large.in": "100000\n",
};

test("explanations and stress tests in the terminal", async (t) => {
  const cwd = await temporaryDirectory(t);
  await writeTree(cwd, FILES);
  const run = (line) => dikast([...line.split(" "), "--data-dir", "data"], { cwd, env: SHARED_EVALUATOR });

  await t.test(
    "run --check --profile: the result comes first, then the overflow with its line and the profile",
    async () => {
      const { exitCode, stdout, stderr } = await run("run square.c --stdin large.in --check --profile");
      assert.deepEqual([exitCode, stdout], [3, "1410065408\n"]);
      assert.match(
        stderr,
        /^AC: .*\n100000 \* 100000 overflows: the result does not fit in int\.\n {2}at main, square\.c:4\n/,
      );
      assert.match(stderr, /Where the time went:\n +\d+\.\d % .* square\.c:[34] /);
    },
  );

  await t.test("test: a failed sample names its line", async () => {
    const { stdout } = await run("test crash.py --problem ./maximum");
    assert.match(
      stdout,
      /uncaught IndexError: list index out of range\n {2}at <module>, crash\.py:2\n +print\(a\[9\]\)\n\nsample\/\w+: input\n/,
    );
  });

  await t.test("stress: saves the smallest input on which the outputs differ", async () => {
    const { exitCode, json } = await run("stress last.py --brute first.py --generator gen.py --json");
    assert.deepEqual([exitCode, json[0].failure.verdict], [3, "WA"]);
    assert.match(await readFile(path.join(cwd, "last-stress-1.in"), "utf8"), /^(\d) \1\n$/);
    assert.equal(await readFile(path.join(cwd, "last-stress-1.ans"), "utf8"), "0\n");
  });

  await t.test("stress: the problem's checker accepts another right answer", async () => {
    const { exitCode, stdout } = await run(
      "stress last.py --brute first.py --generator gen.py -p ./maximum --cases 40",
    );
    assert.deepEqual([exitCode, stdout], [0, "No difference in 40 cases.\n"]);
  });

  await t.test("stress: a generator that ignores its seed and a brute force that crashes are errors", async () => {
    const unseeded = await run("stress last.py --brute first.py --generator unseeded.py");
    assert.deepEqual([unseeded.exitCode, /same input for every seed/.test(unseeded.stderr)], [1, true]);
    const crashed = await run("stress last.py --brute crash.py --generator gen.py");
    assert.match(crashed.stderr, /the brute force failed with seed 1\n[^]*crash\.py:2/);
  });
});

test("explanations in a contest whose organizer has turned checked runs off", async (t) => {
  const cwd = await temporaryDirectory(t);
  await writeTree(cwd, {
    ...FILES,
    "contest.yaml": publicYaml("name: Cup\nproblems: [maximum]\nlanguages: [python3, c]\nchecked_runs: false\n"),
    "loop.py": "while True:\n    pass\n",
    "maximum/problem.yaml": `${PACKAGE["problem.yaml"]}limits:\n  time_limit: 0.1\n`,
  });
  const running = [];
  t.after(() => Promise.all(running.map(({ process: child, ended }) => (child.kill("SIGKILL"), ended))));
  const launch = (name, ...args) => {
    const all = [...args, "--web", "off", "--json", "--data-dir", path.join(cwd, name)];
    running.push(start(all, { ...SHARED_EVALUATOR, DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0" }, 300_000));
    return running.at(-1);
  };
  const run = (name, line) => dikast([...line.split(" "), "--data-dir", name], { cwd, env: SHARED_EVALUATOR });
  const sage = launch("sage", "sage", "--contest", cwd, "--lead", "1");
  launch("ada", "join", (await lineOf(sage, "ready")).invite, "--name", "Ada");
  await lineOf(sage, "admitted");
  await run("sage", "contest start");
  const firstRun = ["test", "first.py", "--problem", "A", "--data-dir", "ada"];
  const isOpen = async () => (await inProcess(firstRun, { cwd, env: SHARED_EVALUATOR })).exitCode === 0;
  await eventually("the problem is open", isOpen, 120_000);

  const slow = await run("ada", "test loop.py --problem A");
  assert.match(slow.stdout, /stopped at the time limit\.\n\nThe organizer has turned off checked runs and profiles/);
  const checked = await run("ada", "run square.c --stdin large.in --check");
  assert.match(checked.stderr, /^AC: .*\nThe organizer has turned off/);
  const stressed = await run("ada", "stress crash.py --brute first.py --generator gen.py --problem A");
  assert.match(stressed.stdout, /^RE with seed \d+[^]*at <module>, crash\.py:2/);
});

test("test --jury: the user plays the interactor, from a file or by hand", async () => {
  await using folder = await writeFolder({
    "double.py": "for _ in range(2):\n    print(2 * int(input()), flush=True)\n",
    "talk.txt": "<4\r\n>\r\n<21\r\n>\r\n",
  });
  for (const [args, input] of [
    [[path.join(folder.directory, "talk.txt")], ""],
    [[], "4\n21\n"],
  ] as const) {
    const running = start([
      "test",
      path.join(folder.directory, "double.py"),
      "--data-dir",
      folder.directory,
      "--jury",
      ...args,
    ]);
    running.process.stdin.end(input);
    const { code, stdout, stderr } = await running.ended;
    assert.equal(code, 0, stderr);
    assert.match(stdout, /< 4\s+> 8\s+< 21\s+> 42\n/);
  }
});
