/** The files in memory that programs, Python and the compiler work on. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ERRNO, filesBelow, FileTree, inodesFrom, normalize } from "../../../sandbox/wasm/wasi/index.ts";

const MIB = 1024 * 1024;
const newTree = (bytesMax = 100) => new FileTree(bytesMax, inodesFrom(1));
const contentOf = (file) => [...file.bytes.subarray(0, file.size)];

/** The inodes are 1 for the root, 2 for a, 3 for b, 4 for f and 5 for g. */
function smallTree() {
  const tree = newTree();
  tree.addFile("/a/b/f", Uint8Array.of(1));
  tree.addFile("a//g", Uint8Array.of(2));
  return tree;
}

for (const [path, expected] of [
  ["", [1, ".", 1]],
  ["/a/b/f", [3, "f", 4]],
  ["a/./b//", [2, "b", 3]],
  ["a/b/..", [1, ".", 2]],
  ["a/b/../g", [2, "g", 5]],
  ["../../a", [1, "a", 2]],
  ["a/..", [1, ".", 1]],
  ["a/new", [2, "new", undefined]],
  ["a/new/more", ERRNO.noent],
  ["a/g/more", ERRNO.notdir],
  ["a/g/..", ERRNO.notdir],
] as const) {
  test(`file tree: the path "${path}" leads to its parent, name and node, or to an error`, () => {
    const entry = smallTree().resolve(path);
    assert.deepEqual(typeof entry === "number" ? entry : [entry.parent.inode, entry.name, entry.node?.inode], expected);
  });
}

test("file tree: added files and their directories are read-only, take no space, and are listed with their paths", () => {
  const tree = smallTree();
  tree.place("/a/null", () => ({ type: "device" }));
  assert.deepEqual(
    ["/", "/a", "/a/g"].map((path) => tree.find(path).writable),
    [false, false, false],
  );
  assert.deepEqual(
    filesBelow(tree.find("/a"), "x").map(([path, file]) => [path, contentOf(file)]),
    [
      ["x/b/f", [1]],
      ["x/g", [2]],
    ],
  );
  assert.deepEqual([filesBelow(tree.find("/none"), ""), tree.writtenBytes], [[], 0]);
});

test("file tree: a directory replaces a file that is in its way", () => {
  const tree = smallTree();
  tree.addFile("/a/g/h", Uint8Array.of(3));
  assert.deepEqual(contentOf(tree.find("/a/g/h")), [3]);
});

test("file tree: a writable file does not change the bytes that it was made from", () => {
  const [tree, original] = [newTree(), Uint8Array.of(1, 2, 3)];
  const file = tree.newFile(true, original);
  for (const [at, data] of [
    [1, [0]],
    [2, [0, 0]],
    [5, [7]],
    [0, [9]],
  ])
    assert.ok(tree.write(file, at, Uint8Array.from(data)));
  assert.deepEqual([contentOf(file), [...original], tree.writtenBytes], [[9, 0, 0, 0, 0, 7], [1, 2, 3], 6]);
});

test("file tree: a single byte among zeros is written, wherever it is", () => {
  for (const position of [0, 4095, 4096, 9999]) {
    const tree = newTree(MIB);
    const [file, data] = [tree.newFile(true), new Uint8Array(10_000)];
    data[position] = 1;
    tree.write(file, 0, data);
    assert.equal(file.bytes.indexOf(1), position);
  }
});

test("file tree: a tree that is over its limit can still shrink", () => {
  const tree = newTree(2);
  const file = tree.newFile(true, Uint8Array.of(1, 2, 3, 4));
  assert.deepEqual(
    [5, 4, 3].map((size) => tree.resize(file, size)),
    [false, true, true],
  );
});

test("file tree: a file's room doubles up to the limit, and beyond 16 MiB it grows in place", () => {
  const tree = newTree(40 * MIB);
  const file = tree.newFile(true, Uint8Array.of(7, 8));
  const rooms = [3, 4, 16 * MIB, 16 * MIB + 1].map(
    (size) => tree.resize(file, size) && [file.bytes.length, file.bytes.buffer.resizable],
  );
  assert.deepEqual(rooms, [
    [4, false],
    [4, false],
    [16 * MIB, false],
    [32 * MIB, true],
  ]);
  const { buffer } = file.bytes;
  tree.resize(file, 33 * MIB);
  assert.deepEqual([file.bytes.buffer === buffer, file.bytes.length, file.bytes[1]], [true, 40 * MIB, 8]);
});

test("file tree: a normal path is absolute, has no dots, and never leaves the root", () => {
  const paths = ["a/./b/", "/a//b", "../x", "../../../x", ""];
  assert.deepEqual(
    paths.map((path) => normalize(path, "/home/me")),
    ["/home/me/a/b", "/a/b", "/home/x", "/x", "/home/me"],
  );
});
