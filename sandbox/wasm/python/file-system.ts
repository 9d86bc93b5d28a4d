/**
 * What a Python program sees of files: the standard library and its own sources, read-only; the standard streams under
 * `/dev`; for validators also the files they were given and one writable directory in memory. Nothing of the host.
 */
import { MissedFiles } from "../interpreter/missed-files.ts";
import { type NamedPipe, pipePathFor } from "../interpreter/program-io.ts";
import {
  type DirectoryNode,
  type Entry,
  type FileNode,
  filesBelow,
  FileTree,
  inodesFrom,
  normalize,
  type TreeNode,
} from "../wasi/index.ts";
import { ERRNO, SystemCallError } from "./errno.ts";
import { PROGRAM_DIRECTORY } from "./prelude.ts";
import type { PackedFile } from "./standard-library.ts";

/** Open files at once, beyond the three standard streams. */
const OPEN_FILES_MAX = 64;

export interface OpenFile {
  readonly node: TreeNode;
  readonly path: string;
  readonly readable: boolean;
  readonly writable: boolean;
  readonly append: boolean;
  position: number;
}

export const OPEN = {
  ACCESS: 3,
  WRITE: 1,
  READ_WRITE: 2,
  CREATE: 0o100,
  EXCLUSIVE: 0o200,
  TRUNCATE: 0o1000,
  APPEND: 0o2000,
  DIRECTORY: 0o200000,
} as const;

export interface FileSystemLimits {
  /** Bytes in writable files, in sum; 0 where nothing may be written. */
  readonly writtenBytesMax: number;
}

/** The inodes of a run start far above those of mounted trees. */
const RUN_INODE_FIRST = 1_000_001;

function packedNode(file: PackedFile, inode: number): FileNode {
  let data: Uint8Array | undefined;
  return {
    type: "file",
    inode,
    size: file.size,
    writable: false,
    get bytes() {
      return (data ??= file.unpack());
    },
  };
}

/** An immutable tree, shared by all runs: the standard library. Paths are relative. */
export function readOnlyTree(files: ReadonlyMap<string, PackedFile>): DirectoryNode {
  const tree = new FileTree(0, inodesFrom(2));
  for (const [path, file] of [...files].sort(([a], [b]) => (a < b ? -1 : 1)))
    tree.place(path, () => packedNode(file, tree.newInode()));
  return tree.root;
}

export class FileSystem {
  readonly #tree: FileTree;
  readonly #open: (OpenFile | undefined)[] = [];
  #openMax = OPEN_FILES_MAX;
  cwd = "/";
  readonly missed = new MissedFiles(`${PROGRAM_DIRECTORY}/`);

  /** @param stdin the whole input, which can then be rewound as a file can; undefined for a pipe. */
  constructor(limits: FileSystemLimits, stdin: Uint8Array | undefined) {
    this.#tree = new FileTree(limits.writtenBytesMax, inodesFrom(RUN_INODE_FIRST));
    for (const device of ["stdin", "stdout", "stderr", "null", "random"] as const) {
      const path = `/dev/${device === "random" ? "urandom" : device}`;
      this.mount(path, { type: "device", inode: this.#tree.newInode(), device });
    }
    if (stdin !== undefined) this.addFile("/dev/stdin", stdin);
    for (const [fd, device] of (["stdin", "stdout", "stderr"] as const).entries()) {
      const path = `/dev/${device}`;
      this.#open.push({
        node: this.find(path),
        path,
        readable: fd === 0,
        writable: fd !== 0,
        append: false,
        position: 0,
      });
    }
  }

  addFile(path: string, data: Uint8Array): void {
    this.mount(path, this.#tree.newFile(false, data));
  }

  addPipe(path: string, pipe: NamedPipe): void {
    const node: TreeNode = { type: "device", inode: this.#tree.newInode(), device: "pipe", pipe };
    this.mount(path, node);
    this.#openMax += 1;
    const [readable, writable] = [pipe.read !== undefined, pipe.write !== undefined];
    if (pipe.fd !== undefined) this.#open[pipe.fd] = { node, path, readable, writable, append: false, position: 0 };
  }

  /** A file of an earlier run, in a directory that is writable. */
  restoreFile(path: string, bytes: Uint8Array): void {
    this.mount(path, this.#tree.newFile(true, bytes));
    this.#tree.writtenBytes += ENTRY_BYTES;
  }

  mount(path: string, node: TreeNode): void {
    this.#tree.place(normalize(path, "/"), () => node);
  }

  addDirectory(path: string, options: { readonly writable: boolean }): void {
    this.mount(path, this.#tree.newDirectory(options.writable));
  }

  /** All regular files below a directory, by absolute path, in order of path; none without a directory. */
  filesBelow(directory: string | undefined): Readonly<Record<string, Uint8Array>> {
    const files = directory === undefined ? [] : filesBelow(this.find(directory), normalize(directory, "/"));
    const sorted = files.sort(([a], [b]) => (a < b ? -1 : 1));
    return Object.fromEntries(sorted.map(([path, file]) => [path, file.bytes.slice(0, file.size)]));
  }

  /** @throws SystemCallError NOENT, NOTDIR */
  find(path: string): TreeNode {
    const { node } = this.#entry(path);
    if (node === undefined) throw new SystemCallError(ERRNO.NOENT);
    return node;
  }

  /** @throws SystemCallError */
  open(path: string, flags: number): number {
    const absolute = normalize(path, this.cwd);
    const access = flags & OPEN.ACCESS;
    const writes = access === OPEN.WRITE || access === OPEN.READ_WRITE;
    const named = this.#findOrCreate(absolute, flags);
    const pipe = named.type === "device" ? named.pipe : undefined;
    const node = pipe ? this.find(pipePathFor(absolute, pipe, { reads: access !== OPEN.WRITE, writes })) : named;
    if (node.type === "directory" && writes) throw new SystemCallError(ERRNO.ISDIR);
    if (node.type !== "directory" && (flags & OPEN.DIRECTORY) !== 0) throw new SystemCallError(ERRNO.NOTDIR);
    if (node.type === "file" && writes && !node.writable) throw new SystemCallError(ERRNO.ROFS);
    if (node.type === "file" && writes && (flags & OPEN.TRUNCATE) !== 0) this.truncate(node, 0);
    if (node.type === "device") node.pipe?.setClosed(false);
    return this.#add({
      node,
      path: absolute,
      readable: access !== OPEN.WRITE,
      writable: writes,
      append: (flags & OPEN.APPEND) !== 0,
      position: 0,
    });
  }

  /** @throws SystemCallError BADF */
  at(fd: number): OpenFile {
    const file = this.#open[fd];
    if (file === undefined) throw new SystemCallError(ERRNO.BADF);
    return file;
  }

  /** Both numbers name the same open file afterwards, as `dup` wants. */
  duplicate(fd: number, lowest: number, exact: boolean): number {
    const file = this.at(fd);
    if (exact && lowest >= 0 && lowest < OPEN_FILES_MAX) {
      this.#open[lowest] = file;
      return lowest;
    }
    return this.#add(file, Math.max(0, lowest));
  }

  /** @returns whether this was the last descriptor of standard output. */
  close(fd: number): boolean {
    const closed = this.at(fd);
    this.#open[fd] = undefined;
    const { node } = closed;
    if (node.type === "device" && !this.#open.some((file) => file?.node === node)) node.pipe?.setClosed(true);
    return isOutput(closed) && !this.#open.some((file) => file !== undefined && isOutput(file));
  }

  /** @throws SystemCallError NOSPC beyond the bound */
  write(node: FileNode, bytes: Uint8Array, position: number): void {
    if (!this.#tree.write(node, position, bytes)) throw new SystemCallError(ERRNO.NOSPC);
  }

  truncate(node: FileNode, size: number): void {
    if (!node.writable) throw new SystemCallError(ERRNO.ROFS);
    if (!this.#tree.resize(node, size)) throw new SystemCallError(ERRNO.NOSPC);
  }

  createDirectory(path: string): void {
    const { parent, name } = this.#entry(path);
    if (parent.entries.has(name)) throw new SystemCallError(ERRNO.EXIST);
    if (!parent.writable) throw new SystemCallError(ERRNO.ROFS);
    this.#reserveEntry();
    parent.entries.set(name, this.#tree.newDirectory(true));
  }

  remove(path: string): void {
    const { parent, name } = this.#entry(path);
    const node = parent.entries.get(name);
    if (node === undefined) throw new SystemCallError(ERRNO.NOENT);
    if (!parent.writable) throw new SystemCallError(ERRNO.ROFS);
    if (node.type === "directory") throw new SystemCallError(ERRNO.ISDIR);
    parent.entries.delete(name);
  }

  #findOrCreate(absolute: string, flags: number): TreeNode {
    if (absolute === "/") return this.#tree.root;
    const { parent, name, node } = this.#entry(absolute);
    if (node !== undefined) {
      const exclusive = OPEN.CREATE | OPEN.EXCLUSIVE;
      if ((flags & exclusive) === exclusive) throw new SystemCallError(ERRNO.EXIST);
      return node;
    }
    if ((flags & OPEN.CREATE) === 0 || !parent.writable) this.missed.add(absolute);
    if ((flags & OPEN.CREATE) === 0) throw new SystemCallError(ERRNO.NOENT);
    if (!parent.writable) throw new SystemCallError(ERRNO.ROFS);
    this.#reserveEntry();
    const created = this.#tree.newFile(true);
    parent.entries.set(name, created);
    return created;
  }

  #entry(path: string): Entry {
    const entry = this.#tree.resolve(normalize(path, this.cwd));
    if (typeof entry === "number") throw new SystemCallError(entry);
    return entry;
  }

  #add(file: OpenFile, lowest = 0): number {
    for (let fd = lowest; fd < this.#openMax; fd += 1) {
      if (this.#open[fd] === undefined) {
        this.#open[fd] = file;
        return fd;
      }
    }
    throw new SystemCallError(ERRNO.MFILE);
  }

  #reserveEntry(): void {
    if (!this.#tree.reserve(ENTRY_BYTES)) throw new SystemCallError(ERRNO.NOSPC);
  }
}

function isOutput({ node }: OpenFile): boolean {
  return node.type === "device" && node.device === "stdout";
}

/** The size charged for a new file or directory, which also bounds the number of empty ones. */
const ENTRY_BYTES = 256;
