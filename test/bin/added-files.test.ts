/** A file that dikast adds on its own must never make a submission fail. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { DISK } from "../../bin/solution/files.ts";
import { readProgramFiles } from "../../bin/support/program-files.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { writeTree } from "../support/trees.ts";

/** The first file is the named one. By default, the machine has no compiler to ask. */
async function read(t, tree, options = {}) {
  const folder = await writeTree(await temporaryDirectory(t), tree);
  const notes = [];
  const { files } = await readProgramFiles([path.join(folder, Object.keys(tree)[0])], undefined, 10_000, DISK, {
    compiles: async () => false,
    onNote: (note) => notes.push(note),
    ...options,
  });
  const added = files.slice(1).map(({ filename }) => filename);
  return {
    added: added.join(" "),
    notes: notes.join("\n"),
    texts: files.map(({ source }) => Buffer.from(source).toString()),
  };
}

test("added files: C++: only the headers that the judges may read are sent", async (t) => {
  const headers = { "a.h": "", "b.h": "", "on.h": '#ifndef ON_H\n#define ON_H\n#include "on.h"\n#define ON 2\n#endif' };
  for (const [lines, expected, macros] of [
    ["#ifdef LOCAL;@a;#else;@b;#endif", "b.h"],
    ["#ifdef LOCAL;@a;#else;@b;#endif", "a.h", { define: ["LOCAL"] }],
    ["#ifndef ONLINE_JUDGE // at home;@a;#endif", ""],
    ["#ifndef ONLINE_JUDGE;@a;#endif", "a.h", { undefine: ["ONLINE_JUDGE"] }],
    ["#define LOCAL;#ifdef LOCAL;@a;#endif;#undef LOCAL;#if LOCAL;@b;#endif", "a.h"],
    ["#if defined(_DEBUG) || \\;(ADA && !defined __clang__);@a;#elif 1;@b;#endif", "b.h"],
    ["#if 0;#if 1;@a;#else;@a;#endif;#endif;@b", "b.h"],
    ["@on;#if ON >= 2;@a;#else;@b;#endif", "on.h a.h"],
    ["#if __cplusplus > 201703L;@a;#else;@b;#endif", "a.h b.h"],
    ["#if 0 + 1;@a;#endif", "a.h"],
    ["@grader;#ifdef FAST;@a;#endif;#ifdef LOCAL;@b;#endif", "a.h"],
    ['/*;@a;*/;auto s = "/*";@b', "b.h"],
    ['#if __has_include("a.h");@a;#else;#define dbg(x);#endif', ""],
    ['#if __has_include("a.h");@a;#endif', "a.h"],
    ["#include <a.h>", ""],
  ]) {
    const source = lines.replaceAll(";", "\r\n").replaceAll(/@(\w+)/g, '#include "$1.h"');
    const { added, notes } = await read(t, { "main.cpp": source, ...headers }, { macros });
    assert.deepEqual([added, notes], [expected, ""], lines);
  }
});

test("added files: a library that includes itself with angle brackets is sent whole", async (t) => {
  const library = {
    "atcoder/all": "#include <atcoder/dsu>",
    "atcoder/dsu": '#include "atcoder/bit"',
    "atcoder/bit": "",
  };
  const { texts } = await read(t, { "main.cpp": '#include "atcoder/all"', ...library });
  assert.deepEqual(texts, ['#include "atcoder-all"', '#include "atcoder-dsu"', '#include "atcoder-bit"', ""]);
});

test("added files: they exceed a limit: the program goes without them, and a note says so", async (t) => {
  const names = Array.from({ length: 35 }, (_, index) => `lib/${index}.h`);
  const all = names.map((name) => `#include "${name}"\n`).join("");
  const many = await read(t, { "main.cpp": all, ...Object.fromEntries(names.map((name) => [name, ""])) });
  assert.deepEqual(many.texts, [all]);
  assert.match(many.notes, /and 32 more, because a submission cannot have more than 32 files/);
  const tree = { "main.py": "import a\nif home:\n  import b", "a.py": "", "b.py": "#".repeat(500) };
  assert.equal((await read(t, tree)).added, "a.py b.py");
  assert.equal((await read(t, tree, { sourceLimit: async () => 400 })).added, "a.py");
  assert.match((await read(t, { ...tree, "b.py": "#".repeat(20_000) })).notes, /b\.py" is larger than .* left out/);
});

test("added files: Python: a file is sent only if the program means it", async (t) => {
  const modules = { "random.py": "print(4)", "queue.py": "class Ring: pass", "debug.py": "", "math/gcd.py": "" };
  for (const [source, expected] of [
    ["import random as r\nr.shuffle(a)", ""],
    ["from random import *\nfrom math import gcd", ""],
    ["from queue import PriorityQueue", ""],
    ["from queue import Ring as R", "queue.py"],
    ["from queue import *\nRing()", "queue.py"],
    ["try:\n  from debug import show\nexcept ImportError:\n  def show(x): pass", ""],
    ["try:\n  from debug import show\nexcept ImportError:\n  pass", "debug.py"],
  ])
    assert.equal((await read(t, { "main.py": source, ...modules })).added, expected, source);
});

const CLASSES = {
  "LinkedList.java": "class LinkedList<T> { void add(",
  "Stack.java": "class Stack { int top() { return 1; } }",
  "A.java": "class A {",
  "Entry.java": "class Entry {",
  "Graph.java": "class Graph {}",
  "Tree.java": "package other; class Tree {}",
};

test("added files: Java without a compiler: an unrelated class stays at home", async (t) => {
  for (const [source, expected] of [
    ["import java.util.LinkedList; class Main { Object o = new LinkedList<>(); }", ""],
    ["import java.util.*; class Main { Object o = new LinkedList<>(); }", ""],
    ["import java.util.*; class Main { Stack s = new Stack(); Object o = s.peek(); }", ""],
    ["import java.util.*; class Main { Stack s = new Stack(); int i = s.top(); }", "Stack.java"],
    ["class Main { int[] A = {}; int n = A.length; java.util.Map.Entry e; Tree t; }", ""],
    ["class Main { Graph g = new Graph(); }", "Graph.java"],
  ])
    assert.equal((await read(t, { "Main.java": source, ...CLASSES })).added, expected, source);
});

const withCount = (count) => ({ compiles: async (_, files) => files.length === count });
const using = (name) => ({ "Main.java": `import java.util.*; class Main { Object o = new ${name}(); }`, ...CLASSES });

test("added files: in doubt the compiler decides, and otherwise it is not asked", async (t) => {
  assert.equal((await read(t, using("Stack"), withCount(1))).added, "");
  assert.equal((await read(t, using("LinkedList"), withCount(2))).added, "LinkedList.java");
  assert.equal((await read(t, using("Graph"), { compiles: assert.fail })).added, "Graph.java");
  assert.equal((await read(t, { "main.py": "if home: import a", "a.py": "def (" }, withCount(1))).added, "");
});
