/**
 * What the compiler can ask of its host. It has the descriptors that programs have, but sees inodes, may rename files
 * and pays nothing. There is no environment, real time, true randomness or host path, so a tool's output depends only
 * on its arguments and files.
 */
import {
  argumentCalls,
  DescriptorCalls,
  ERRNO,
  type Entry,
  type Errno,
  FDFLAGS_APPEND,
  type FileNode,
  type FileTree,
  FILETYPE,
  GuestHost,
  GuestMemory,
  OFLAGS,
  RIGHTS_WRITE,
  RunFiles,
  StandardStreams,
  type TreeNode,
} from "../wasi/index.ts";

/** Clang keeps few files open, and an include bomb must not make the table large. */
const OPEN_FILES_MAX = 1024;
const NOTHING = new Uint8Array(0);
const UTF8 = new TextDecoder();

/** The tool called `exit`. */
export class ToolExit extends Error {
  readonly code: number;
  constructor(code: number) {
    super(`exit ${code}`);
    this.code = code;
  }
}

export interface SystemInterface {
  readonly imports: Readonly<Record<string, (...args: never[]) => number>>;
  /** Standard error and output in order, cut at the bound. */
  log(): Uint8Array;
  /** Undefined unless the tool has it open. */
  descriptorOf(file: FileNode): number | undefined;
}

/**
 * @param logBytesMax what is written beyond it is dropped.
 * @param opened files that the tool has open from the start, by their descriptors.
 */
export function systemInterface(
  args: readonly string[],
  files: FileTree,
  toolMemory: WebAssembly.Memory,
  logBytesMax: number,
  opened: ReadonlyMap<number, FileNode> = new Map(),
): SystemInterface {
  const [host, memory] = [new GuestHost(), new GuestMemory(toolMemory)];
  host.attach(memory);
  const limits = { stdoutBytesMax: 0, stderrBytesMax: logBytesMax };
  const streams = new StandardStreams({ input: { stdin: NOTHING }, limits, io: undefined });
  const calls = new DescriptorCalls(host, streams, new RunFiles(files));
  const { descriptors } = calls;
  descriptors.set(1, { type: "stream", fd: 2 });
  for (const [fd, file] of opened) descriptors.set(fd, { type: "file", file, append: false, position: 0 });
  let nextFd = Math.max(...descriptors.keys()) + 1;
  // A fixed sequence, for the names of temporary files and for hash seeds.
  let random = 0x9e3779b9;

  const textAt = (pointer: number, length: number): string => UTF8.decode(memory.bytes(pointer, length));

  function withEntry(pointer: number, length: number, use: (entry: Entry) => Errno): Errno {
    const entry = files.resolve(textAt(pointer, length));
    return typeof entry === "number" ? entry : use(entry);
  }

  function writeFilestat(result: number, node: TreeNode | undefined): Errno {
    if (node === undefined) return ERRNO.noent;
    const [type, size] = node.type === "file" ? [FILETYPE.regularFile, node.size] : [FILETYPE.directory, 0];
    // The device, the inode, the type, the number of links, the size and three times.
    for (const [index, value] of [1, node.inode, type, 1, size, 0, 0, 0].entries())
      memory.setU64(result + 8 * index, BigInt(value));
    return ERRNO.success;
  }

  function open({ parent, name, node }: Entry, oflags: number, rights: bigint): TreeNode | Errno {
    if (node === undefined) {
      if ((oflags & OFLAGS.creat) === 0) return ERRNO.noent;
      if (!parent.writable) return ERRNO.rofs;
      const file = files.newFile(true);
      parent.entries.set(name, file);
      return file;
    }
    if ((oflags & OFLAGS.excl) !== 0) return ERRNO.exist;
    if ((oflags & OFLAGS.directory) !== 0 && node.type !== "directory") return ERRNO.notdir;
    if (node.type === "file" && !node.writable && (rights & RIGHTS_WRITE) !== 0n) return ERRNO.rofs;
    if ((oflags & OFLAGS.trunc) === 0) return node;
    return node.type === "file" && node.writable && files.resize(node, 0) ? node : ERRNO.rofs;
  }

  const imports = {
    ...calls.functions(),
    ...argumentCalls(host, args, Infinity),
    clock_time_get: (_clock: number, _precision: bigint, result: number) => host.store64(result, 0n),
    fd_filestat_get(fd: number, result: number): Errno {
      const descriptor = descriptors.get(fd);
      if (descriptor?.type === "file") return writeFilestat(result, descriptor.file);
      if (descriptor?.type === "directory") return writeFilestat(result, files.find(descriptor.path));
      memory.bytes(result, 64).fill(0)[16] = FILETYPE.characterDevice;
      return descriptor === undefined ? ERRNO.badf : ERRNO.success;
    },
    path_filestat_get: (_fd: number, _flags: number, path: number, length: number, result: number) =>
      withEntry(path, length, ({ node }) => writeFilestat(result, node)),
    path_open: (
      _fd: number,
      _dirflags: number,
      path: number,
      length: number,
      oflags: number,
      rights: bigint,
      _inheriting: bigint,
      fdflags: number,
      result: number,
    ) =>
      withEntry(path, length, (entry) => {
        const file = descriptors.size >= OPEN_FILES_MAX + 3 ? ERRNO.nospc : open(entry, oflags, rights);
        if (typeof file === "number") return file;
        const append = (fdflags & FDFLAGS_APPEND) !== 0;
        if (file.type === "file") descriptors.set(nextFd, { type: "file", file, append, position: 0 });
        else descriptors.set(nextFd, { type: "directory", path: textAt(path, length) });
        memory.setU32(result, nextFd++);
        return ERRNO.success;
      }),
    path_rename: (_fd: number, from: number, fromLength: number, _toFd: number, to: number, toLength: number) =>
      withEntry(from, fromLength, (source) =>
        withEntry(to, toLength, (target) => {
          if (source.node?.type !== "file") return ERRNO.noent;
          if (!source.parent.writable || !target.parent.writable) return ERRNO.rofs;
          source.parent.entries.delete(source.name);
          target.parent.entries.set(target.name, source.node);
          return ERRNO.success;
        }),
      ),
    path_unlink_file: (_fd: number, path: number, length: number) =>
      withEntry(path, length, ({ parent, name, node }) => {
        if (node === undefined) return ERRNO.noent;
        return parent.writable && parent.entries.delete(name) ? ERRNO.success : ERRNO.rofs;
      }),
    poll_oneoff: () => ERRNO.nosys,
    proc_exit(code: number): Errno {
      throw new ToolExit(code);
    },
    random_get(pointer: number, length: number): Errno {
      const out = memory.bytes(pointer, length);
      for (let i = 0; i < length; i++) {
        random = Math.imul(random ^ (random >>> 15), 0x2c1b3c6d) + 0x9e3779b9;
        out[i] = random >>> 24;
      }
      return ERRNO.success;
    },
  };
  return {
    imports,
    log: () => streams.stderr,
    descriptorOf: (file) => [...descriptors].find(([, each]) => each.type === "file" && each.file === file)?.[0],
  };
}
