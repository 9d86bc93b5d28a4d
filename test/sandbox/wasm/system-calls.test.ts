/** What a program sees of the system. The offsets and numbers are those of wasi_snapshot_preview1.witx. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ERRNO, OFLAGS, RIGHTS_WRITE } from "../../../sandbox/wasm/wasi/index.ts";
import { DATA, IOVECS, programWith, RESULT, ROOT } from "./support/system.ts";

const NEW_YEAR_NS = BigInt(Date.UTC(2026, 0, 1)) * 1_000_000n;
const [UNKNOWN, DIRECTORY, FILE] = [0, 3, 4];
const [FROM_START, FROM_HERE, FROM_END] = [0, 1, 2];
const INPUT = { stdin: Buffer.from("line"), files: { "/in/a": Buffer.from("0123456789"), "/in/b/c": Buffer.from("") } };

function withOpenFile() {
  const program = programWith(INPUT);
  program.open("in/a");
  return { program, file: program.opened() };
}

test("system calls: the status of a file, a directory and a stream, by path and by descriptor", () => {
  const { program, file } = withOpenFile();
  const { calls, view } = program;
  function statusAfter(errno) {
    assert.equal(errno, ERRNO.success);
    const [device, inode, type, links, size, ...times] = new BigUint64Array(view.buffer, IOVECS, 8);
    assert.deepEqual([device, inode, links, times], [0n, 0n, 1n, Array(3).fill(NEW_YEAR_NS)]);
    return [Number(type), Number(size)];
  }
  const byPath = (path) => calls.path_filestat_get(ROOT, 0, ...program.withPath(path), IOVECS);
  assert.deepEqual(statusAfter(byPath("in/a")), [FILE, 10]);
  assert.deepEqual(statusAfter(byPath("in/b")), [DIRECTORY, 0]);
  assert.deepEqual(statusAfter(byPath("dev/stdout")), [UNKNOWN, 0]);
  assert.deepEqual(statusAfter(calls.fd_filestat_get(file, IOVECS)), [FILE, 10]);
  assert.deepEqual(statusAfter(calls.fd_filestat_get(ROOT, IOVECS)), [DIRECTORY, 0]);
  assert.deepEqual([byPath("in/none"), calls.fd_filestat_get(99, IOVECS)], [ERRNO.noent, ERRNO.badf]);
});

test("system calls: a descriptor's type, flags and rights: only a stream cannot seek", () => {
  const { program, file } = withOpenFile();
  const { calls, view } = program;
  calls.path_open(ROOT, 0, ...program.withPath("out/log"), OFLAGS.creat, RIGHTS_WRITE, 0n, 1, RESULT);
  const described = [1, file, program.opened(), ROOT].map((fd) => {
    assert.equal(calls.fd_fdstat_get(fd, IOVECS), ERRNO.success);
    return [view.getUint8(IOVECS), view.getUint16(IOVECS + 2, true), (view.getUint8(IOVECS + 8) & 0x24) === 0x24];
  });
  assert.deepEqual(described, [
    [UNKNOWN, 0, false],
    [FILE, 0, true],
    [FILE, 1, true],
    [DIRECTORY, 0, true],
  ]);
});

test("system calls: reading and seeking move the position, and a read at an offset does not", () => {
  const { program, file } = withOpenFile();
  const { calls, view } = program;
  const seek = (by, whence) => calls.fd_seek(file, BigInt(by), whence, RESULT) || view.getUint32(RESULT, true);
  assert.deepEqual([program.read(file, 3), program.read(file, 2, 8n), program.read(file, 2)], ["012", "89", "34"]);
  assert.deepEqual([seek(1, FROM_HERE), seek(2, FROM_START), seek(-1, FROM_END)], [6, 2, 9]);
  assert.deepEqual([program.read(file, 5), program.read(file, 5)], ["9", ""]);
  assert.deepEqual([seek(-1, FROM_START), seek(0, 3)], [ERRNO.inval, ERRNO.inval]);
  assert.deepEqual([calls.fd_tell(1, RESULT), calls.fd_tell(ROOT, RESULT)], [ERRNO.spipe, ERRNO.isdir]);
  assert.deepEqual([program.read(0, 3), program.read(0, 3), program.read(0, 3)], ["lin", "e", ""]);
});

test("system calls: a file replaces standard input, as freopen makes it, and a closed descriptor is gone", () => {
  const { program, file } = withOpenFile();
  const { calls } = program;
  assert.deepEqual([calls.fd_renumber(file, ROOT), calls.fd_renumber(file, 99)], [ERRNO.notsup, ERRNO.badf]);
  assert.equal(calls.fd_renumber(file, 0), ERRNO.success);
  assert.equal(program.read(0, 2), "01");
  assert.deepEqual(
    [file, 0, 0].map((fd) => calls.fd_close(fd)),
    [ERRNO.badf, ERRNO.success, ERRNO.badf],
  );
});

test("system calls: a directory is listed from any entry on", () => {
  const program = programWith(INPUT);
  const { calls, view } = program;
  program.open("in", OFLAGS.directory);
  const directory = program.opened();
  function listedFrom(cookie) {
    calls.fd_readdir(directory, DATA, 1000, cookie, RESULT);
    const entries = [];
    for (let at = DATA; at < DATA + view.getUint32(RESULT, true); at += 24 + view.getUint32(at + 16, true))
      entries.push([program.textAt(at + 24, view.getUint32(at + 16, true)), view.getUint8(at + 20), view.getUint8(at)]);
    return entries;
  }
  const all = listedFrom(0n);
  assert.deepEqual(all.slice(-2), [
    ["a", FILE, all.length - 1],
    ["b", DIRECTORY, all.length],
  ]);
  assert.deepEqual(listedFrom(1n), all.slice(1));
});

test("system calls: the program gets its name and arguments, and no environment", () => {
  const { calls, view, textAt } = programWith({ programName: "main", args: ["é"] });
  const words = (at) => [...new Uint32Array(view.buffer, at, 2)];
  calls.args_sizes_get(RESULT, RESULT + 4);
  calls.args_get(IOVECS, DATA);
  assert.deepEqual([words(RESULT), words(IOVECS), textAt(DATA, 8)], [[2, 8], [DATA, DATA + 5], "main\0é\0"]);
  calls.environ_sizes_get(RESULT, RESULT + 4);
  assert.deepEqual(words(RESULT), [0, 0]);
});

const [WALL_CLOCK, MONOTONIC] = [0, 1];
const SECOND_NS = 1_000_000_000n;

/** The subscriptions of one poll, the events as [subscription, kind, bytes], and the seconds that pass. */
const POLLS = {
  "the earlier of two timeouts": [[{ ns: 3n * SECOND_NS }, { ns: 2n * SECOND_NS }], [[1, 0, 0]], 2],
  "a time on the wall clock": [[{ ns: NEW_YEAR_NS + SECOND_NS, clock: WALL_CLOCK, isAbsolute: true }], [[0, 0, 0]], 1],
  "a time since the start": [[{ ns: SECOND_NS, isAbsolute: true }], [[0, 0, 0]], 1],
  "a time that has passed": [[{ ns: SECOND_NS, clock: WALL_CLOCK, isAbsolute: true }], [[0, 0, 0]], 0],
  "streams, which are always ready": [
    [{ kind: 1 }, { ns: SECOND_NS }, { kind: 2 }],
    [
      [0, 1, 1],
      [2, 2, 1],
    ],
    0,
  ],
};

for (const [name, [subscriptions, expected, seconds]] of Object.entries(POLLS)) {
  test(`system calls: waiting for ${name}`, () => {
    const { calls, view } = programWith();
    for (const [index, { kind = 0, ns = 0n, clock = MONOTONIC, isAbsolute = false }] of subscriptions.entries())
      new BigUint64Array(view.buffer, IOVECS + 48 * index).set([index, kind, clock, ns, 0, isAbsolute].map(BigInt));
    assert.equal(calls.poll_oneoff(IOVECS, DATA, subscriptions.length, RESULT), ERRNO.success);
    const events = Array.from({ length: view.getUint32(RESULT, true) }, (_, index) =>
      [0, 10, 16].map((offset) => view.getUint8(DATA + 32 * index + offset)),
    );
    assert.deepEqual(events, expected);
    const times = [MONOTONIC, WALL_CLOCK].map((clock) => {
      calls.clock_time_get(clock, 0n, RESULT);
      return view.getBigUint64(RESULT, true);
    });
    assert.deepEqual([Number(times[0] / SECOND_NS), times[1] - times[0]], [seconds, NEW_YEAR_NS]);
  });
}
