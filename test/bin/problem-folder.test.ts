/** What commands find in a problem's folder. */
import assert from "node:assert/strict";
import { symlink } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { test } from "node:test";
import { candidatesIn, helperBeside, withCompanions } from "../../bin/support/folder-programs.ts";
import { ownTestsIn } from "../../bin/support/own-tests.ts";
import { fingerprintOf, markProblemFolder } from "../../bin/support/problem-folder.ts";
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

const namesOf = (files) => files.map((file) => path.basename(file));

test("problem folder: the solution is not the untouched template, a helper, a module or an editor's copy", async (t) => {
  const files = {
    "try.py": "import lib\n",
    "lib.py": "",
    "gen.py": "",
    "slow.py": "",
    ".#try.py": "",
    "notes.txt": "",
  };
  const folder = await folderWith(t, { ...files, "main.cpp": "int main() {}\r\n" });
  assert.deepEqual(namesOf(candidatesIn(folder)), ["try.py"]);
  assert.deepEqual(namesOf(withCompanions(path.join(folder, "try.py"))), ["try.py", "lib.py"]);
  assert.equal(path.basename(helperBeside(path.join(folder, "try.py"), "brute")), "slow.py");
});

test("problem folder: a solution takes the headers that it includes, and no others", async (t) => {
  const folder = await folderWith(t, { "main.cpp": '#include "a.h"\n', "a.h": '#include "b.h"', "b.h": "", "c.h": "" });
  assert.deepEqual(namesOf(withCompanions(path.join(folder, "main.cpp"))), ["main.cpp", "a.h", "b.h"]);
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
    Object.keys(sources).map((name) => namesOf(withCompanions(path.join(folder, name))).join(" ")),
    ["a.js lib.js", "b.mjs lib.js", "c.cpp lib.h", "d.py lib.py other.py", "e.py lib.py"],
  );
});

const NEEDS_LINKS = { skip: process.platform === "win32" && "links need a privilege on Windows" };

test("problem folder: a link that leads to itself is skipped", NEEDS_LINKS, async (t) => {
  const folder = await folderWith(t, {});
  await symlink("lib.h", path.join(folder, "lib.h"));
  assert.deepEqual(namesOf(candidatesIn(folder)), ["main.cpp"]);
});

test("own tests: added and edited files run however they were saved, and a stray file is named", async (t) => {
  const utf16 = Buffer.from("\uFEFF5 6\r\n", "utf16le");
  const folder = await folderWith(t, { "test/sample-2.IN": utf16, "test/sample-2.ans": "11", "test/lost.out": "" });
  const { tests, notes } = ownTestsIn(folder);
  assert.deepEqual(tests, [{ id: "test/sample-2", input: "5 6\n", answer: "11\n" }]);
  assert.match(notes.join(), /^test\/lost\.out is not used/);
  assert.equal(ownTestsIn(await folderWith(t, { "test/sample-1.out": "4\n" })).tests[0].answer, "4\n");
  assert.deepEqual(ownTestsIn(await folderWith(t, {}, false)).tests, []);
});

test("own tests: two answers, or too much data: refused with the test's name", async (t) => {
  const twice = await folderWith(t, { "test/x.in": "", "test/x.out": "", "test/x.ans": "" });
  assert.throws(() => ownTestsIn(twice), /test\/x has two answers/);
  const large = await folderWith(t, { "test/big.in": "1".repeat(2 ** 21 + 1) });
  assert.throws(() => ownTestsIn(large), /test\/big is larger than 2 MiB/);
});
