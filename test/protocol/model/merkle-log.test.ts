import assert from "node:assert/strict";
import { test } from "node:test";
import { hashBytesOf } from "../../../protocol/model/hashing.ts";
import { MerkleLog, rootFrom } from "../../../protocol/model/merkle-log.ts";

test("Merkle log: every leaf has a short path to the root of every earlier size, and a later leaf does not fit", () => {
  const tree = new MerkleLog();
  const leaves = Array.from({ length: 35 }, (_, index) => hashBytesOf(Uint8Array.of(index)));
  const roots = leaves.map((leaf) => {
    tree.append(leaf);
    return tree.root(tree.size);
  });
  for (let size = 1; size < leaves.length; size += 1)
    for (let leaf = 0; leaf < size; leaf += 1) {
      const path = tree.path(leaf, size);
      assert.ok(path.length <= Math.ceil(Math.log2(size)));
      assert.deepEqual(rootFrom(leaves[leaf], path), roots[size - 1]);
      assert.notDeepEqual(rootFrom(leaves[size], path), roots[size - 1]);
    }
});
