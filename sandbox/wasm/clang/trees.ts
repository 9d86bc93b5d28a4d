/** The compiler's files. Each compilation has its own root, beside the shared headers and libraries. */
import { type DirectoryNode, FileTree, inodesFrom, type TreeNode } from "../wasi/index.ts";

/** clang identifies files by their inodes, for `#pragma once` too, so those of a run and the shared ones all differ. */
const sharedInodes = inodesFrom(2);
const FIRST_RUN_INODE = 0x1000_0000;

export const sharedTree = (): FileTree => new FileTree(0, sharedInodes);

/** A run's files: the shared trees, and the writable directory `/build`. */
export function runTree(shared: Readonly<Record<string, DirectoryNode>>, writtenBytesMax: number): FileTree {
  const files = new FileTree(writtenBytesMax, inodesFrom(FIRST_RUN_INODE), 1);
  for (const [name, tree] of Object.entries(shared)) files.place(name, () => tree);
  files.place("build", () => files.newDirectory(true));
  return files;
}

/** The bytes of a file somewhere below `root`, or undefined. */
export function fileAt(root: DirectoryNode, path: string): Uint8Array | undefined {
  let node: TreeNode | undefined = root;
  for (const part of path.split("/"))
    if (part !== "") node = node?.type === "directory" ? node.entries.get(part) : undefined;
  return node?.type === "file" ? node.bytes.subarray(0, node.size) : undefined;
}
