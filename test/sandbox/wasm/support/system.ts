/** Calls the sandbox's system interface directly, so that a test needs no compiler. */
import { METER_EXPORT } from "../../../../sandbox/wasm/meter/index.ts";
import {
  GuestMemory,
  OFLAGS,
  PAGE_BYTES,
  RIGHTS_WRITE,
  RunMeter,
  WASI_MODULE,
  WasiSystem,
} from "../../../../sandbox/wasm/wasi/index.ts";

export const LIMITS = { costMax: 10 ** 12, memoryBytesMax: 4 * PAGE_BYTES, stdoutBytesMax: 1000, stderrBytesMax: 100 };
export const MEMORY_BYTES = 2 * PAGE_BYTES;
export const ROOT = 3;
/** Addresses in the program's memory. */
export const RESULT = 0;
export const IOVECS = 1024;
export const DATA = PAGE_BYTES;

const counter = (value) => new WebAssembly.Global({ value, mutable: true });

/** The system interface as a program sees it, with a writable directory. */
export function programWith(input = {}, limits = LIMITS, io?) {
  const system = new WasiSystem({
    input: { args: [], stdin: new Uint8Array(0), writableDirectory: "/out/", ...input },
    limits,
    io,
  });
  const exports = {
    [METER_EXPORT.fuel]: counter("i64"),
    [METER_EXPORT.stack]: counter("i64"),
    [METER_EXPORT.stop]: counter("i32"),
    [METER_EXPORT.pagesMax]: counter("i32"),
  };
  const meter = new RunMeter({ exports }, limits, 0);
  const memory = new WebAssembly.Memory({ initial: MEMORY_BYTES / PAGE_BYTES });
  system.attach(new GuestMemory(memory), meter);
  const calls = system.imports()[WASI_MODULE];
  const words = new Uint32Array(memory.buffer);
  const withPath = (path) => [DATA, new TextEncoder().encodeInto(path, new Uint8Array(memory.buffer, DATA)).written];
  const open = (path, flags = 0, rights = 0n) =>
    calls.path_open(ROOT, 0, ...withPath(path), flags, rights, 0n, 0, RESULT);
  const textAt = (at, length) => Buffer.from(memory.buffer, at, length).toString();
  return {
    system,
    meter,
    exports,
    memory,
    view: new DataView(memory.buffer),
    withPath,
    textAt,
    calls,
    open,
    status: () => meter.statusAfter(undefined).type,
    create: (path) => open(path, OFLAGS.creat, RIGHTS_WRITE),
    remove: (path) => calls.path_unlink_file(ROOT, ...withPath(path)),
    opened: () => words[RESULT],
    /** With an offset, this is `pread`. */
    read(fd, length, offset) {
      words.set([DATA, length], IOVECS / 4);
      if (offset === undefined) calls.fd_read(fd, IOVECS, 1, RESULT);
      else calls.fd_pread(fd, IOVECS, 1, offset, RESULT);
      return textAt(DATA, words[RESULT]);
    },
    write(fd, length, at = DATA) {
      words.set([at, length], IOVECS / 4);
      return calls.fd_write(fd, IOVECS, 1, RESULT);
    },
  };
}
