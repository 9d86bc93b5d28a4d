/** Host functions of descriptors and paths: standard streams, files and directories in memory. */
import { MissedFiles } from "../interpreter/missed-files.ts";
import { type NamedPipe, pipePathFor } from "../interpreter/program-io.ts";
import {
  type Descriptor,
  FDFLAGS_APPEND,
  filetypeOf,
  type OpenPipe,
  type Stream,
  writeFdstat,
  writeFilestat,
} from "./descriptors.ts";
import { ERRNO, type Errno } from "./errno.ts";
import { normalize } from "./file-tree.ts";
import { type OpenFile, PATH_BYTES_MAX, type RunFiles } from "./files.ts";
import { COST_PER_ITEM, type GuestHost } from "./host.ts";
import { FILETYPE, writeEntries } from "./paths.ts";
import type { StandardStreams } from "./streams.ts";

/** What host functions charge per byte moved and per item examined, in addition to the fixed price of a call. */
const COST_PER_BYTE = 10;
/** A read or a write is a system call elsewhere. This is added to the price of every host call. */
const COST_PER_TRANSFER = 30_000;
/** The cost of resolving a path, which is a system call elsewhere too. */
const COST_PER_PATH = 100_000;
/** Real input and output is moved in pieces of at most this, as Linux pipes would. */
const IOVECS_MAX = 1024;

export const OFLAGS = { creat: 1, directory: 2, excl: 4, trunc: 8 } as const;
const RIGHTS_READ = 2n;
export const RIGHTS_WRITE = 64n;
const ROOT_FD = 3;
const UTF8 = new TextDecoder();
/** Limit for all kinds together. */
const DESCRIPTORS_MAX = 256;

function isOutput(descriptor: Descriptor): boolean {
  return descriptor.type === "stream" && descriptor.fd === 1;
}

/** Paths of the standard streams. */
const STREAM_PATHS: ReadonlyMap<string, Stream["fd"]> = new Map(
  (["stdin", "stdout", "stderr"] as const).flatMap((name, fd) =>
    [`/dev/${name}`, `/dev/fd/${fd}`, `/proc/self/fd/${fd}`].map((path) => [path, fd as Stream["fd"]] as const),
  ),
);

const ignored = (): Errno => ERRNO.success;
const unsupported = (): Errno => ERRNO.notsup;
const readOnly = (): Errno => ERRNO.rofs;

export class DescriptorCalls {
  readonly missed = new MissedFiles("/");
  readonly #host: GuestHost;
  readonly #streams: StandardStreams;
  readonly #files: RunFiles;
  readonly descriptors = new Map<number, Descriptor>();

  constructor(host: GuestHost, streams: StandardStreams, files: RunFiles) {
    this.#host = host;
    this.#streams = streams;
    this.#files = files;
    for (const fd of [0, 1, 2] as const) this.descriptors.set(fd, this.#standard(fd));
    this.descriptors.set(ROOT_FD, { type: "directory", path: "/" });
    for (const pipe of streams.pipes.values())
      if (pipe.fd !== undefined) this.descriptors.set(pipe.fd, { type: "pipe", pipe });
  }

  #openPipe(path: string, named: NamedPipe, rights: bigint): OpenPipe {
    const access = { reads: (rights & RIGHTS_READ) !== 0n, writes: (rights & RIGHTS_WRITE) !== 0n };
    const pipe = this.#streams.pipes.get(pipePathFor(path, named, access)) ?? named;
    pipe.setClosed(false);
    return { type: "pipe", pipe };
  }

  /** Opens a standard stream. As on Linux, an input file that is opened again starts at its beginning. */
  #standard(fd: Stream["fd"]): Descriptor {
    const file = fd === 0 ? this.#streams.inputFile : undefined;
    return file === undefined ? { type: "stream", fd } : { type: "file", file, append: false, position: 0 };
  }

  functions(): Record<string, (...args: never[]) => Errno> {
    return {
      fd_advise: ignored,
      fd_allocate: unsupported,
      fd_close: (fd: number) => this.#close(fd),
      fd_datasync: ignored,
      fd_fdstat_get: (fd: number, result: number) => this.#fdstat(fd, result),
      fd_fdstat_set_flags: ignored,
      fd_fdstat_set_rights: ignored,
      fd_filestat_get: (fd: number, result: number) => this.#fdFilestat(fd, result),
      fd_filestat_set_size: (fd: number, size: bigint) => this.#setSize(fd, size),
      fd_filestat_set_times: ignored,
      fd_pread: (fd: number, iovs: number, count: number, offset: bigint, result: number) =>
        this.#readFile(fd, iovs, count, result, Number(offset)),
      fd_prestat_get: (fd: number, result: number) => this.#prestat(fd, result),
      fd_prestat_dir_name: (fd: number, path: number, length: number) => this.#prestatName(fd, path, length),
      fd_pwrite: unsupported,
      fd_read: (fd: number, iovs: number, count: number, result: number) => this.#read(fd, iovs, count, result),
      fd_readdir: (fd: number, buffer: number, length: number, cookie: bigint, result: number) =>
        this.#readDirectory(fd, buffer, length, cookie, result),
      fd_renumber: (from: number, to: number) => this.#renumber(from, to),
      fd_seek: (fd: number, offset: bigint, whence: number, result: number) => this.#seek(fd, offset, whence, result),
      fd_sync: ignored,
      fd_tell: (fd: number, result: number) => this.#seek(fd, 0n, 1, result),
      fd_write: (fd: number, iovs: number, count: number, result: number) => this.#write(fd, iovs, count, result),
      path_create_directory: readOnly,
      path_filestat_get: (fd: number, _flags: number, path: number, length: number, result: number) =>
        this.#pathFilestat(fd, path, length, result),
      path_filestat_set_times: readOnly,
      path_link: readOnly,
      path_open: (
        fd: number,
        _dirflags: number,
        path: number,
        length: number,
        oflags: number,
        rights: bigint,
        _inheriting: bigint,
        fdflags: number,
        result: number,
      ) => this.#open(fd, { path, length, oflags, rights, fdflags }, result),
      path_readlink: () => ERRNO.inval,
      path_remove_directory: (fd: number, path: number, length: number) => this.#removeDirectory(fd, path, length),
      path_rename: readOnly,
      path_symlink: readOnly,
      path_unlink_file: (fd: number, path: number, length: number) => this.#unlink(fd, path, length),
    };
  }

  #file(fd: number): OpenFile | Errno {
    const descriptor = this.descriptors.get(fd);
    if (descriptor === undefined) return ERRNO.badf;
    if (descriptor.type === "directory") return ERRNO.isdir;
    return descriptor.type === "file" ? descriptor : ERRNO.spipe;
  }

  #close(fd: number): Errno {
    const descriptor = this.descriptors.get(fd);
    if (descriptor === undefined) return ERRNO.badf;
    this.descriptors.delete(fd);
    const left = [...this.descriptors.values()];
    if (isOutput(descriptor) && !left.some(isOutput)) this.#streams.close();
    if (descriptor.type === "pipe" && !left.some((other) => other.type === "pipe" && other.pipe === descriptor.pipe))
      descriptor.pipe.setClosed(true);
    return ERRNO.success;
  }

  /** What `freopen` does: `to` is closed and becomes what `from` was. */
  #renumber(from: number, to: number): Errno {
    const descriptor = this.descriptors.get(from);
    if (descriptor === undefined || !this.descriptors.has(to)) return ERRNO.badf;
    if (from === ROOT_FD || to === ROOT_FD) return ERRNO.notsup;
    if (from === to) return ERRNO.success;
    this.#close(to);
    this.descriptors.delete(from);
    this.descriptors.set(to, descriptor);
    return ERRNO.success;
  }

  #fdstat(fd: number, result: number): Errno {
    const descriptor = this.descriptors.get(fd);
    if (descriptor === undefined) return ERRNO.badf;
    return writeFdstat(this.#host.memory, result, descriptor);
  }

  #fdFilestat(fd: number, result: number): Errno {
    const descriptor = this.descriptors.get(fd);
    return descriptor === undefined ? ERRNO.badf : this.#describe(descriptor, result);
  }

  #describe(descriptor: Descriptor, result: number): Errno {
    return writeFilestat(
      this.#host.memory,
      result,
      filetypeOf(descriptor),
      descriptor.type === "file" ? descriptor.file.size : 0,
    );
  }

  #setSize(fd: number, size: bigint): Errno {
    const open = this.#file(fd);
    if (typeof open === "number") return open;
    if (!open.file.writable) return ERRNO.rofs;
    if (size < 0n || size > BigInt(Number.MAX_SAFE_INTEGER)) return ERRNO.inval;
    this.#host.charge(Number(size) * COST_PER_BYTE);
    return this.#files.tree.resize(open.file, Number(size)) ? ERRNO.success : ERRNO.nospc;
  }

  // --- reading ---

  #read(fd: number, iovs: number, count: number, result: number): Errno {
    const descriptor = this.descriptors.get(fd);
    if (descriptor === undefined) return ERRNO.badf;
    if (descriptor.type !== "stream" && descriptor.type !== "pipe")
      return this.#readFile(fd, iovs, count, result, undefined);
    if (descriptor.type === "stream" ? descriptor.fd !== 0 : descriptor.pipe.read === undefined) return ERRNO.badf;
    this.#host.charge(COST_PER_TRANSFER);
    const buffers = this.#iovecs(iovs, count);
    if (typeof buffers === "number") return buffers;
    // Check before anything is consumed.
    this.#host.memory.setU32(result, 0);
    let total = 0;
    for (const buffer of buffers) {
      const read = this.#streams.read(buffer, total === 0, descriptor.type === "pipe" ? descriptor.pipe : undefined);
      total += read;
      if (read < buffer.length) break;
    }
    this.#host.charge(total * COST_PER_BYTE);
    this.#host.memory.setU32(result, total);
    return ERRNO.success;
  }

  #readFile(fd: number, iovs: number, count: number, result: number, offset: number | undefined): Errno {
    const open = this.#file(fd);
    if (typeof open === "number") return open;
    if (offset !== undefined && offset < 0) return ERRNO.inval;
    this.#host.charge(COST_PER_TRANSFER);
    const buffers = this.#iovecs(iovs, count);
    if (typeof buffers === "number") return buffers;
    this.#host.memory.setU32(result, 0);
    const { file } = open;
    const start = offset ?? open.position;
    let at = start;
    for (const buffer of buffers) {
      const chunk = file.bytes.subarray(Math.min(at, file.size), Math.min(at + buffer.length, file.size));
      buffer.set(chunk);
      at += chunk.length;
    }
    if (offset === undefined) open.position = at;
    this.#host.charge((at - start) * COST_PER_BYTE);
    this.#host.memory.setU32(result, at - start);
    return ERRNO.success;
  }

  /** Views of the program's buffers, all checked; valid until it runs again. */
  #iovecs(iovs: number, count: number): Uint8Array[] | Errno {
    const length = count >>> 0;
    if (length > IOVECS_MAX) return ERRNO.inval;
    const memory = this.#host.memory;
    const buffers: Uint8Array[] = [];
    for (let i = 0; i < length; i++) buffers.push(memory.bytes(memory.u32(iovs + i * 8), memory.u32(iovs + i * 8 + 4)));
    return buffers;
  }

  // --- writing ---

  #write(fd: number, iovs: number, count: number, result: number): Errno {
    const descriptor = this.descriptors.get(fd);
    if (descriptor === undefined) return ERRNO.badf;
    if (descriptor.type === "directory") return ERRNO.isdir;
    this.#host.charge(COST_PER_TRANSFER);
    const buffers = this.#iovecs(iovs, count);
    if (typeof buffers === "number") return buffers;
    this.#host.memory.setU32(result, 0);
    let total = 0;
    for (const buffer of buffers) {
      this.#host.charge(buffer.length * COST_PER_BYTE);
      const errno = this.#writeBuffer(descriptor, buffer);
      if (errno !== ERRNO.success) return errno;
      total += buffer.length;
    }
    this.#host.memory.setU32(result, total % 2 ** 32);
    return ERRNO.success;
  }

  #writeBuffer(descriptor: Stream | OpenPipe | OpenFile, buffer: Uint8Array): Errno {
    if (descriptor.type === "pipe") {
      if (buffer.length > 0 && !this.#host.exhausted) descriptor.pipe.write?.(buffer);
      return descriptor.pipe.write === undefined ? ERRNO.badf : ERRNO.success;
    }
    if (descriptor.type === "file") {
      if (!descriptor.file.writable) return ERRNO.badf;
      return this.#files.write(descriptor, buffer) ? ERRNO.success : ERRNO.nospc;
    }
    if (descriptor.fd === 0) return ERRNO.badf;
    if (buffer.length === 0) return ERRNO.success;
    if (this.#streams.write(descriptor.fd, buffer)) return ERRNO.success;
    this.#host.stop({ type: "output-exceeded" });
    return ERRNO.fbig;
  }

  // --- files ---

  #prestat(fd: number, result: number): Errno {
    if (fd !== ROOT_FD || !this.descriptors.has(ROOT_FD)) return ERRNO.badf;
    return this.#host.pair(result, 0, result + 4, 1);
  }

  #prestatName(fd: number, path: number, length: number): Errno {
    if (fd !== ROOT_FD || !this.descriptors.has(ROOT_FD)) return ERRNO.badf;
    if (length >>> 0 < 1) return ERRNO.nametoolong;
    this.#host.memory.setU8(path, 0x2f);
    return ERRNO.success;
  }

  /** The absolute path that a directory and a relative path stand for; never above the root. */
  #path(fd: number, pointer: number, length: number): string | Errno {
    const directory = this.descriptors.get(fd);
    if (directory === undefined) return ERRNO.badf;
    if (directory.type !== "directory") return ERRNO.notdir;
    if (length >>> 0 > PATH_BYTES_MAX) return ERRNO.nametoolong;
    this.#host.charge(COST_PER_PATH);
    return normalize(`${directory.path}/${UTF8.decode(this.#host.memory.bytes(pointer, length))}`, "/");
  }

  #open(
    fd: number,
    request: { path: number; length: number; oflags: number; rights: bigint; fdflags: number },
    result: number,
  ): Errno {
    const path = this.#path(fd, request.path, request.length);
    if (typeof path === "number") return path;
    this.#host.memory.setU32(result, 0);
    // Checked before searching for a free number, so that a program cannot make the host search for ever.
    if (this.descriptors.size >= DESCRIPTORS_MAX + this.#streams.pipes.size) return ERRNO.mfile;
    const stream = STREAM_PATHS.get(path);
    const pipe = this.#streams.pipes.get(path);
    const opened: Descriptor | Errno =
      stream !== undefined
        ? this.#standard(stream)
        : pipe !== undefined
          ? this.#openPipe(path, pipe, request.rights)
          : this.#files.open({
              path,
              create: (request.oflags & OFLAGS.creat) !== 0,
              directory: (request.oflags & OFLAGS.directory) !== 0,
              exclusive: (request.oflags & OFLAGS.excl) !== 0,
              truncate: (request.oflags & OFLAGS.trunc) !== 0,
              append: (request.fdflags & FDFLAGS_APPEND) !== 0,
              write: (request.rights & RIGHTS_WRITE) !== 0n,
            });
    if (opened === ERRNO.noent || opened === ERRNO.rofs) this.missed.add(path);
    if (typeof opened === "number") return opened;
    let next = ROOT_FD + 1;
    while (this.descriptors.has(next)) next++;
    this.descriptors.set(next, opened);
    this.#host.memory.setU32(result, next);
    return ERRNO.success;
  }

  #unlink(fd: number, pointer: number, length: number): Errno {
    const path = this.#path(fd, pointer, length);
    return typeof path === "number" ? path : this.#files.remove(path);
  }

  /** The C library's `remove` tries it after `#unlink`, and tells the program its answer. */
  #removeDirectory(fd: number, pointer: number, length: number): Errno {
    const path = this.#path(fd, pointer, length);
    if (typeof path === "number") return path;
    const found = this.#files.tree.find(path);
    if (found === undefined) return ERRNO.noent;
    return found.type === "directory" ? ERRNO.rofs : ERRNO.notdir;
  }

  #pathFilestat(fd: number, pointer: number, length: number, result: number): Errno {
    const path = this.#path(fd, pointer, length);
    if (typeof path === "number") return path;
    const stream = STREAM_PATHS.get(path);
    if (stream !== undefined) return this.#describe(this.#standard(stream), result);
    if (this.#streams.pipes.has(path)) return writeFilestat(this.#host.memory, result, FILETYPE.unknown, 0);
    const found = this.#files.tree.find(path);
    if (found === undefined) return ERRNO.noent;
    if (found.type !== "file") return writeFilestat(this.#host.memory, result, FILETYPE.directory, 0);
    return writeFilestat(this.#host.memory, result, FILETYPE.regularFile, found.size);
  }

  #seek(fd: number, offset: bigint, whence: number, result: number): Errno {
    const open = this.#file(fd);
    if (typeof open === "number") return open;
    const bases = [0n, BigInt(open.position), BigInt(open.file.size)];
    const base = bases[whence];
    if (base === undefined) return ERRNO.inval;
    const target = base + offset;
    if (target < 0n || target > BigInt(Number.MAX_SAFE_INTEGER)) return ERRNO.inval;
    this.#host.store64(result, target);
    open.position = Number(target);
    return ERRNO.success;
  }

  #readDirectory(fd: number, buffer: number, length: number, cookie: bigint, result: number): Errno {
    const descriptor = this.descriptors.get(fd);
    if (descriptor === undefined) return ERRNO.badf;
    if (descriptor.type !== "directory") return ERRNO.notdir;
    const target = this.#host.memory.bytes(buffer, length);
    const entries = this.#files.list(descriptor.path);
    this.#host.charge(entries.length * COST_PER_ITEM);
    this.#host.memory.setU32(result, writeEntries(target, entries, cookie));
    return ERRNO.success;
  }
}
