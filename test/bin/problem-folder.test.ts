/** What commands find in a problem's folder. */
import assert from "node:assert/strict";
import { readFile, symlink, truncate, utimes } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { test } from "node:test";
import { runSamples } from "../../bin/commands/judging/samples.ts";
import { choose, filesOf } from "../../bin/solution/choice.ts";
import { DISK } from "../../bin/solution/files.ts";
import { addTemplate, templateOf } from "../../bin/support/download.ts";
import { choiceIn, helperBeside, newerSolutionThan } from "../../bin/support/folder-programs.ts";
import { ownTestsIn, readOwnTest } from "../../bin/support/own-tests.ts";
import { fingerprintOf, markProblemFolder } from "../../bin/support/problem-folder.ts";
import { readProgramFiles } from "../../bin/support/program-files.ts";
import { plainTest } from "../../protocol/model/own-test.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { writeTree } from "../support/trees.ts";

const DOWNLOADED = { "main.cpp": "int main() {}\n", "test/sample-1.in": "1 2\n", "test/sample-1.out": "3\n" };

async function folderWith(t, files, isRecorded = true) {
  const folder = await writeTree(path.join(await temporaryDirectory(t), "A"), { ...DOWNLOADED, ...files });
  const prints = Object.entries(DOWNLOADED).map(([name, text]) => [name, fingerprintOf(Buffer.from(text))]);
  const downloaded = isRecorded ? { downloaded: Object.fromEntries(prints) } : {};
  await markProblemFolder(folder, { dataDir: "", contest: "c", problem: "sum", ...downloaded });
  return folder;
}

const textOf = (bytes) => Buffer.from(bytes).toString();
const namesOf = (files) => files.map((file) => path.basename(file));

test("problem folder: the solution is not the untouched template, a helper, a module or an editor's copy", async (t) => {
  const files = {
    "try.py": "import lib\n",
    "lib.py": "",
    "gen.py": "",
    "slow.py": "",
    ".#try.py": "",
    "tempCodeRunnerFile.py": "",
    "notes.txt": "",
  };
  const folder = await folderWith(t, { ...files, "main.cpp": "int main() {}\r\n" });
  assert.deepEqual(namesOf((await choiceIn(folder)).candidates), ["try.py"]);
  assert.deepEqual(namesOf(await filesOf(path.join(folder, "try.py"), DISK)), ["try.py", "lib.py"]);
  assert.equal(path.basename(helperBeside(path.join(folder, "try.py"), "brute")), "slow.py");
});

test("problem folder: a solution takes the headers that it includes, and no others", async (t) => {
  const folder = await folderWith(t, { "main.cpp": '#include "a.h"\n', "a.h": '#include "b.h"', "b.h": "", "c.h": "" });
  assert.deepEqual(namesOf(await filesOf(path.join(folder, "main.cpp"), DISK)), ["main.cpp", "a.h", "b.h"]);
});

test("problem folder: a solution takes the modules that it imports, but not an input that it reads", async (t) => {
  const sources = {
    "a.js": "const b = require('./lib');\nfs.readFileSync(isLocal ? './input.txt' : 0);",
    "b.mjs": "import { b } from './lib.js';",
    "c.cpp": '\uFEFF#include "./lib.h"\nfreopen("./input.txt", "r", stdin);',
    "d.py": "import sys, lib as l, other; open('./input.txt')",
    "e.py": "from lib import other\r\n",
  };
  const beside = { "input.txt": "", "lib.js": "", "lib.h": "", "lib.py": "", "other.py": "" };
  const folder = await folderWith(t, { ...sources, ...beside });
  assert.deepEqual(
    await Promise.all(
      Object.keys(sources).map(async (name) => namesOf(await filesOf(path.join(folder, name), DISK)).join(" ")),
    ),
    ["a.js lib.js", "b.mjs lib.js", "c.cpp lib.h", "d.py lib.py other.py", "e.py lib.py"],
  );
});

test("problem folder: Java, Kotlin, Go and Rust take the siblings that they use, but no other solution", async (t) => {
  const folder = await folderWith(t, {
    "A.java": "class A { class Edge {} Dsu d; int B; void main() {} } // Unused",
    "B.java": "class B { public static void main(String[] a) {} }",
    "Dsu.java": "class Dsu { Node n; }",
    "Dsu2.java": "class Dsu {}",
    "Node.java": "record Node(int a) {}",
    "Edge.java": "class Edge {}",
    "Unused.java": "class Unused {}",
    "a.kt": "fun solve() = listOf(1).second() + extra",
    "b.kt": "fun solve() = 1\nval extra = 2",
    "lib.kt": "fun <T> List<T>.second() = this[1]",
    "a.go": "type T int\nfunc main() { T(mod).show() }",
    "b.go": "const mod = 1\nfunc main() {}",
    "lib.go": "const (\r\n\tmod = 7\r\n)",
    "show.go": "func (t T) show() {}",
    "a.rs": "mod dsu;\n// mod b;\nfn main() {}",
    "b.rs": "fn main() {}",
    "dsu.rs": "",
  });
  for (const names of ["A.java Dsu.java Node.java", "a.kt lib.kt", "a.go show.go lib.go", "a.rs dsu.rs"])
    assert.equal(namesOf(await filesOf(path.join(folder, names.split(" ")[0]), DISK)).join(" "), names);
});

test("problem folder: a program that tries out Solution.java does not take its place", async (t) => {
  const folder = await folderWith(t, { "Try.java": "class Try { Solution s; }", "Solution.java": "class Solution {}" });
  assert.deepEqual(namesOf((await choiceIn(folder)).best), ["Solution.java"]);
});

const NEEDS_LINKS = { skip: process.platform === "win32" && "links need a privilege on Windows" };

test("problem folder: a link that leads to itself is skipped", NEEDS_LINKS, async (t) => {
  const folder = await folderWith(t, {});
  await symlink("lib.h", path.join(folder, "lib.h"));
  assert.deepEqual(namesOf((await choiceIn(folder)).candidates), ["main.cpp"]);
});

test("own tests: added and edited files run however they were saved, and a stray file is named", async (t) => {
  const utf16 = Buffer.from("\uFEFF5 6\r\n", "utf16le");
  const folder = await folderWith(t, { "test/sample-2.IN": utf16, "test/sample-2.ans": "11", "test/lost.out": "" });
  const { tests, notes } = await ownTestsIn(folder);
  const { input, answer } = await readOwnTest(tests[0]);
  assert.deepEqual([...tests.map(({ id }) => id), textOf(input), textOf(answer)], ["test/sample-2", "5 6\n", "11\n"]);
  assert.match(notes.join(), /^test\/lost\.out is not used/);
  assert.equal((await ownTestsIn(await folderWith(t, { "test/sample-1.out": "4\n" }))).tests.length, 1);
  assert.deepEqual((await ownTestsIn(await folderWith(t, {}, false))).tests, []);
});

test("own tests: a long file keeps its characters, whatever its line ends", () => {
  const lines = "é1\n".repeat(2 ** 19);
  for (const end of ["\n", "\r\n", "\r"])
    assert.ok(textOf(plainTest(Buffer.from(`\uFEFF${lines.trim().replaceAll("\n", end)}`))) === lines);
  assert.equal(plainTest(Buffer.concat([Buffer.from(lines), Buffer.of(0xe9)])), undefined);
});

test("own tests: one that cannot be run is named, and the others run", async (t) => {
  const files = {
    "test/a.in": "",
    "test/a.out": "",
    "test/a.ans": "",
    "test/b.in": "",
    "test/c.in": "1".repeat(2 ** 22),
  };
  const folder = await folderWith(t, files);
  await truncate(path.join(folder, "test/b.in"), 2 ** 29 + 1);
  const tester = {
    run: async ({ input }) => ({ verdict: "AC", compileLog: "", runs: [{ output: input?.input.length }] }),
  };
  const { tests: own } = await ownTestsIn(folder);
  const { runs, skipped } = await runSamples(tester, {
    input: null,
    own,
    signal: t.signal,
    onProgress: () => undefined,
  });
  assert.deepEqual(
    runs.map(({ output }) => output),
    [undefined, 2 ** 22 + 1],
  );
  assert.match(
    skipped.join(),
    /^test\/a was not run: it has two answers.*test\/b was not run: .* is larger than 512 MiB$/,
  );
});

test("solution: several programs for a problem: names decide, even if no file can be read", async () => {
  for (const [names, expected] of [
    ["x.py", "x.py"],
    ["gen.py", ""],
    ["fast.cpp gen_big.py BruteForce.java slow2.py sol-naive.py", "fast.cpp"],
    ["genome.py", "genome.py"],
    ["sol.py g.py other.cpp", "sol.py"],
    ["A.cpp g.py", "A.cpp"],
    ["x.py y.py", "x.py y.py"],
    ["sol.py sol.cpp x.c", "sol.py sol.cpp"],
    ["checker.py x.py", "checker.py"],
    ["A_Slow_Sum.py slow.py", "A_Slow_Sum.py"],
  ]) {
    const { best } = await choose(names.split(" "), { id: "checker", label: "A", title: "Slow Sum" }, DISK);
    assert.equal(best.join(" "), expected, names);
  }
});

test("solution: a newer program is pointed out, unless it is a module, a helper or the template", async (t) => {
  const folder = await folderWith(t, { "main.py": "import lib", "lib.py": "", "gen.py": "" });
  const main = path.join(folder, "main.py");
  await utimes(main, 1, 1);
  assert.equal(await newerSolutionThan(main), undefined);
  await writeTree(folder, { "main2.py": "" });
  assert.equal(await newerSolutionThan(main), path.join(folder, "main2.py"));
});

async function programOf(t, files) {
  const folder = await folderWith(t, files);
  const program = await readProgramFiles([path.join(folder, Object.keys(files)[0])], undefined, 2 ** 20, DISK, {
    compiles: async () => true,
  });
  return Object.fromEntries(program.files.map(({ filename, source }) => [filename, textOf(source)]));
}

test("solution: headers in other folders get distinct names, and only their paths change", async (t) => {
  const program = await programOf(t, {
    "main.cpp": '// é\r\n#include "lib/a.h"\r\n#include "../lib/a.h"\n#include "./b.h"\n#include "../key"\n',
    "lib/a.h": '#include "../b.h"\n#include "bits/stdc++.h"',
    "../lib/a.h": "int shared;",
    "../key": "secret",
    "bits/stdc++.h": "",
    "b.h": "",
  });
  assert.deepEqual(program, {
    "main.cpp": '// é\r\n#include "lib-a.h"\r\n#include "2-lib-a.h"\n#include "./b.h"\n#include "../key"\n',
    "lib-a.h": '#include "b.h"\n#include "bits/stdc++.h"',
    "2-lib-a.h": "int shared;",
    "b.h": "",
  });
});

test("solution: a header without an extension is found in a subfolder, unless that is hidden", async (t) => {
  const files = { "main.cpp": '#include "lib/dsu"\n#include ".git/config"', "lib/dsu": "", ".git/config": "" };
  assert.deepEqual(Object.keys(await programOf(t, files)), ["main.cpp", "lib-dsu"]);
});

test("solution: Python's imports are followed in all their forms, but not in strings and comments", async (t) => {
  const source =
    'from lib import (  # (two)\n a as x,\n b)\ntry: import c\nexcept: pass\n"""\nimport old\n"""\n# x; import old';
  const modules = { "lib/a.py": "from .deep import d", "lib/deep/d.py": "from .. import e" };
  const empty = ["lib/__init__", "lib/b", "lib/e", "lib/unused", "c", "old"].map((name) => [`${name}.py`, ""]);
  const program = await programOf(t, {
    "main.py": Buffer.from(`\uFEFF${source}`, "utf16le"),
    ...modules,
    ...Object.fromEntries(empty),
  });
  assert.equal(
    Object.keys(program).join(" "),
    "main.py lib.__init__.py lib.a.py lib.b.py c.py lib.deep.d.py lib.e.py lib.py",
  );
  assert.equal(program["main.py"], source);
});

test("template: what it includes is copied with it", async (t) => {
  const home = await writeTree(await temporaryDirectory(t), { "t.cpp": '#include "lib/d.h"', "lib/d.h": "int d;" });
  const folder = path.join(home, "round", "A");
  await markProblemFolder(folder, { dataDir: "", contest: "c", problem: "sum" });
  await addTemplate(folder, { languages: ["cpp"] }, await templateOf({ template: path.join(home, "t.cpp") }));
  assert.equal(await readFile(path.join(folder, "lib", "d.h"), "utf8"), "int d;");
});

test("problem folder: two solutions were saved after the chosen one: the newest is named", async (t) => {
  const names = ["first.py", "second.py", "third.py"];
  const folder = await folderWith(t, Object.fromEntries(names.map((name) => [name, "print(3)\n"])));
  for (const [second, name] of names.entries()) await utimes(path.join(folder, name), second, second);
  assert.equal(await newerSolutionThan(path.join(folder, "first.py")), path.join(folder, "third.py"));
});
