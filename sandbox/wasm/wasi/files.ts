/**
 * The files of one run: a few read-only ones by absolute path, and at most one directory that may be written to, all in
 * memory. Submissions get none of either, but for the files of a test.
 */
import type { RunInput } from "../../engine.ts";
import { ERRNO, type Errno } from "./errno.ts";
import { type FileNode, filesBelow, FileTree } from "./file-tree.ts";

const WRITTEN_FILES_MAX = 64;
export const PATH_BYTES_MAX = 4096;

export interface OpenFile {
  readonly type: "file";
  readonly file: FileNode;
  readonly append: boolean;
  position: number;
}

export interface OpenDirectory {
  readonly type: "directory";
  readonly path: string;
}

export interface OpenRequest {
  readonly path: string;
  readonly create: boolean;
  readonly directory: boolean;
  readonly exclusive: boolean;
  readonly truncate: boolean;
  readonly append: boolean;
  readonly write: boolean;
}

/** Programs see no inodes. */
export function filesOfRun({ files, writableDirectory, writtenFiles }: RunInput, writtenBytesMax: number): RunFiles {
  const tree = new FileTree(writtenBytesMax, () => 0);
  if (writableDirectory !== undefined && writableDirectory !== "/")
    tree.place(writableDirectory, () => tree.newDirectory(true));
  for (const [path, bytes] of Object.entries(files ?? {})) tree.addFile(path, bytes);
  for (const [path, bytes] of Object.entries(writtenFiles ?? {})) tree.place(path, () => tree.newFile(true, bytes));
  return new RunFiles(tree, writableDirectory);
}

export class RunFiles {
  readonly tree: FileTree;
  readonly #writableDirectory: string | undefined;

  /** @param writableDirectory absolute, ends with `/`. */
  constructor(tree: FileTree, writableDirectory?: string) {
    this.tree = tree;
    this.#writableDirectory = writableDirectory;
  }

  open(request: OpenRequest): OpenFile | OpenDirectory | Errno {
    const found = this.tree.find(request.path);
    if (found !== undefined && found.type !== "file")
      return request.write || request.create ? ERRNO.isdir : { type: "directory", path: request.path };
    if (found === undefined && !request.create) return ERRNO.noent;
    if (found !== undefined && request.exclusive && request.create) return ERRNO.exist;
    if (request.directory) return ERRNO.notdir;
    const file = found ?? this.#create(request.path);
    if (typeof file === "number") return file;
    if ((request.write || request.truncate) && !file.writable) return ERRNO.rofs;
    if (request.truncate) this.tree.resize(file, 0);
    return { type: "file", file, append: request.append, position: 0 };
  }

  #create(path: string): FileNode | Errno {
    if (this.#writableDirectory === undefined || !path.startsWith(this.#writableDirectory)) return ERRNO.rofs;
    if (path.includes("/", this.#writableDirectory.length)) return ERRNO.noent;
    if (this.#written().length >= WRITTEN_FILES_MAX) return ERRNO.nospc;
    return this.tree.place(path, () => this.tree.newFile(true));
  }

  remove(path: string): Errno {
    const entry = this.tree.resolve(path);
    if (typeof entry === "number" || entry.node === undefined) return ERRNO.noent;
    if (entry.node.type !== "file") return ERRNO.isdir;
    if (!entry.node.writable) return ERRNO.rofs;
    this.tree.resize(entry.node, 0);
    entry.parent.entries.delete(entry.name);
    return ERRNO.success;
  }

  /** Writes at the position and moves it. Returns false if there is no space left. */
  write(open: OpenFile, data: Uint8Array): boolean {
    const at = open.append ? open.file.size : open.position;
    if (!this.tree.write(open.file, at, data)) return false;
    open.position = at + data.length;
    return true;
  }

  #written(): (readonly [string, FileNode])[] {
    return filesBelow(this.tree.root, "").filter(([, file]) => file.writable);
  }

  written(): Record<string, Uint8Array> {
    return Object.fromEntries(this.#written().map(([path, file]) => [path, file.bytes.slice(0, file.size)]));
  }

  /** Names directly inside of a directory, in byte order. */
  list(path: string): readonly { readonly name: string; readonly directory: boolean }[] {
    const found = this.tree.find(path);
    return [...(found?.type === "directory" ? found.entries : [])]
      .map(([name, { type }]) => ({ name, directory: type === "directory" }))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  }
}
