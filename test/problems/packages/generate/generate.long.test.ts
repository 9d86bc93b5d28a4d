/** Generated tests of each format, in the embedded sandbox. */
import assert from "node:assert/strict";
import { cp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { after, test } from "node:test";
import { testsOf } from "../../../../protocol/model/problem.ts";
import { generateTests } from "../../../../problems/packages/generate/index.ts";
import { readPackage } from "../../../../problems/packages/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { BATCH } from "../../../support/polygon.ts";
import { importTree } from "../import/imported.ts";
import { sharedSandbox } from "../../../support/sandbox.ts";

const sandbox = await sharedSandbox();
after(async () => await sandbox.close());
const generation = { sandbox: async () => sandbox };
const ECHO = "import sys\nprint(*sys.argv[1:])\n";
const SUM = "print(sum(map(int, input().split())))\n";

async function testsIn(directory) {
  const text = async (file) => (await readFile(path.join(directory, file), "utf8")).trim().replaceAll("\n", "|");
  const { problem } = await readPackage(directory);
  return await Promise.all(
    testsOf(problem.root).map(async (each) => `${await text(each.inputFile)} = ${await text(each.answerFile)}`),
  );
}

test("generated tests: the example's are reproduced, renewed after a change, and kept if edited", async (t) => {
  const example = path.join(import.meta.dirname, "../../../../examples/kinds/generated");
  const directory = path.join(await temporaryDirectory(t), "stretch");
  const at = (file) => path.join(directory, file);
  const generate = async () => await generateTests(directory, generation, ({ message }) => assert.fail(message));
  const change = async (file, from, to) =>
    await writeFile(at(file), (await readFile(at(file), "utf8")).replace(from, to));
  await cp(example, directory, { recursive: true });
  assert.equal(await generate(), 0);
  await rm(at("data"), { recursive: true });
  assert.equal(await generate(), 7);
  assert.deepEqual(await testsIn(directory), await testsIn(example));
  await change("generators/generators.yaml", "count: 3", "count: 2");
  await change("generators/generators.yaml", "-7", "-8");
  assert.equal(await generate(), 1);
  assert.equal((await readdir(at("data/secret"))).length, 10);
  assert.equal((await testsIn(directory))[1], "1|-8 = -8");
  await change("generators/generators.yaml", "only-gains: profits.py 20", "only-gains: profits.py 21");
  await change("submissions/accepted/scan.py", "input()", "input() / 0");
  await assert.rejects(generate(), /scan\.py: failed on the test sample\/1/);
  assert.ok(!(await readdir(at("data/secret"))).includes("3-only-gains.ans"), "no old answer stays beside a new input");
  await writeFile(at("data/secret/1-one-day.in"), "1\n5\n");
  await change("generators/generators.yaml", "-8", "-9");
  await assert.rejects(generate(), /1-one-day\.in: was edited after it was generated/);
});

test("generated tests: TPS's gen/data, with a header, testsets and a grader", async (t) => {
  const files = {
    "problem.json": '{"name": "add", "type": "Batch"}',
    "subtasks.json": '{"subtasks": {"small": {"index": 0, "score": 30}, "all": {"index": 1, "score": 70}}}',
    "solutions.json": '{"model.py": {"verdict": "model_solution"}}',
    "gen/data":
      "# Tests\n@testset tiny\nmanual a.in\n@subtask small\n@include tiny\ngen 1 '2 3'\n@subtask all\n@include small\ngen 40 2\n",
    "gen/gen.py": ECHO,
    "gen/manual/a.in": "5 5\n",
    "gen/input.header": "secret\n",
    "grader/py/grader.py": "import add\nassert input() == 'secret'\nprint(add.add(map(int, input().split())))\n",
    "solution/model.py": "add = sum\n",
  };
  const { directory, groups } = await importTree(t, files, { generation });
  assert.equal(groups, "30/2 70/1>1");
  assert.deepEqual(await testsIn(directory), ["secret|5 5 = 10", "secret|1 2 3 = 6", "secret|40 2 = 42"]);
  const { "gen/gen.py": _, ...rest } = files;
  await assert.rejects(
    importTree(t, { ...rest, "gen/gen.sh": "echo 1" }, { generation }),
    /gen\/gen\.sh: is a shell script/,
  );
  await assert.rejects(
    importTree(t, { ...rest, "gen/gen.py": "1 / 0" }, { generation }),
    /gen\.py: failed with the arguments "1 2 3": [^]*ZeroDivision/,
  );
});

test("generated tests: gen/GEN, with the numbers that GCC's order of arguments gives", async (t) => {
  const generator = String.raw`#include <cstdio>
#include <cstdlib>
int draw(int n) { return rand() % n; }
int main(int, char** argv) { srand(atoi(argv[1])); printf("%d %d %d\n", draw(10), draw(100), rand() % 1000); }`;
  const files = {
    "task.yaml": "name: add\n",
    "gen/GEN": "#ST: 100\n#COPY: testo/example.txt\n1 # the seed\n",
    "gen/generatore.cpp": generator,
    "testo/example.txt": "1 2\n",
    "sol/soluzione.py":
      'print(sum(map(int, open("input.txt").read().split())), file=open("output.txt", "w"), flush=True)\n',
  };
  // glibc's first numbers for this seed are 1804289383, 846930886 and 1681692777.
  assert.deepEqual(await testsIn((await importTree(t, files, { generation })).directory), [
    "1 2 = 3",
    "7 86 383 = 476",
  ]);
});

function polygon(judging, tests, assets, files) {
  const xml = `<problem short-name="sum"><judging ${judging}><testset name="tests"><time-limit>1000</time-limit>
<memory-limit>268435456</memory-limit><input-path-pattern>tests/%02d</input-path-pattern>
<answer-path-pattern>tests/%02d.a</answer-path-pattern><tests>${tests}</tests></testset></judging>
<assets>${assets}<solutions><solution tag="main"><source path="solutions/main.py" type="python.3"/></solution></solutions></assets></problem>`;
  return { "problem.xml": xml, "files/gen.py": ECHO, ...files };
}

test("generated tests: Polygon's standard package, with a generator that writes several tests", async (t) => {
  const tests =
    '<test sample="true"/><test cmd="gen 4 5"/><test cmd="many" from-file="1"/><test cmd="many" from-file="2"/>';
  const many = 'for n in 1, 2:\n    with open(str(n), "w") as file:\n        print(n, n, file=file)\n';
  const files = polygon("", tests, "", { "tests/01": "1 2\r\n", "files/many.py": many, "solutions/main.py": SUM });
  const { directory } = await importTree(t, files, { generation });
  assert.deepEqual(await testsIn(directory), ["1 2 = 3", "4 5 = 9", "1 1 = 2", "2 2 = 4"]);
});

/** The first run turns n into a code, from which the second run must get n back. */
const RUN_TWICE = {
  "files/testlib.h": BATCH["files/testlib.h"],
  "files/check.cpp": `#include "testlib.h"
int main(int argc, char* argv[]) {
    registerTestlibCmd(argc, argv);
    inf.readInt();
    int n = inf.readInt();
    if (ans.readInt() != n) quitf(_fail, "the answer is not the test's number");
    if (ouf.readInt() != n) quitf(_wa, "another number");
    quitf(_ok, "the same number");
}`,
  "files/talk.cpp": `#include "testlib.h"
int main(int argc, char* argv[]) {
    registerInteraction(argc, argv);
    int run = inf.readInt();
    std::cout << run << " " << inf.readInt() << std::endl;
    if (run == 1) tout << ouf.readInt() << " ";
    tout << ouf.readInt() << std::endl;
    quitf(_ok, "passed on");
}`,
  "solutions/main.py": "run, n = map(int, input().split())\nprint(*([2, n + 1] if run == 1 else [n - 1]))\n",
};
const interactor = (runs) => `<interactor><source path="files/talk.cpp" type="cpp.g++17"/>${runs}</interactor>`;

for (const [name, asset] of [
  ["no interactor", ""],
  ["an interactor in the first run", interactor("")],
  ["an interactor in both runs", interactor("<runs><run>1</run><run>2</run></runs>")],
])
  test(`run-twice: ${name}: the second run gets what the first leads to, and the checker the test`, async (t) => {
    const assets = `<checker><source path="files/check.cpp" type="cpp.g++17"/></checker>${asset}`;
    const { directory } = await importTree(t, polygon('run-count="2"', '<test cmd="gen 1 7"/>', assets, RUN_TWICE), {
      generation,
    });
    assert.deepEqual(await testsIn(directory), ["1 7 = 7"]);
    const { problem } = await readPackage(directory);
    const verdictOf = async (source) => {
      const sources = [{ name: "a.py", bytes: Buffer.from(source) }];
      return (await sandbox.judge({ language: "python3", sources, problem, packageDirectory: directory, tests: "all" }))
        .verdict;
    };
    assert.equal(await verdictOf(RUN_TWICE["solutions/main.py"]), "AC");
    assert.equal(await verdictOf(RUN_TWICE["solutions/main.py"].replace("n - 1", "n")), "WA");
  });
