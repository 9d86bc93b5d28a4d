/** The error number and the price of each system call. Both are part of the judge profile (`WASI_VERSION`). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { DeadlockError } from "../../../sandbox/wasm/interpreter/program-io.ts";
import { METER_EXPORT, STOP } from "../../../sandbox/wasm/meter/index.ts";
import {
  ERRNO,
  OFLAGS,
  PAGE_BYTES,
  RIGHTS_WRITE,
  RunMeter,
  WASI_MODULE,
  WasiSystem,
} from "../../../sandbox/wasm/wasi/index.ts";
import { DATA, IOVECS, LIMITS, MEMORY_BYTES, programWith, RESULT, ROOT } from "./support/system.ts";

const [READ_ONLY, WRITABLE, CLOSED] = [4, 5, 99];
const [TRANSFER, PATH, BYTE, ITEM] = [30_000, 100_000, 10, 2_000];
const RIGHTS_READ = 2n;
const LARGEST = BigInt(Number.MAX_SAFE_INTEGER);
const NAMES = new Map(Object.entries(ERRNO).map(([name, number]) => [number, name]));
const bytes = (text) => new TextEncoder().encode(text);
const texts = (files) =>
  Object.fromEntries(Object.entries(files).map(([path, content]) => [path, Buffer.from(content).toString()]));

/** Describes buffers of these lengths, 100 bytes apart, and returns the arguments that name them. */
function buffers({ view }, ...lengths) {
  new Uint32Array(view.buffer, IOVECS).set(lengths.flatMap((length, index) => [DATA + 100 * index, length]));
  return [IOVECS, lengths.length];
}

function withOpenFiles() {
  const program = programWith({ stdin: bytes("line"), files: { "/in/a": bytes("0123456789") } });
  program.open("in/a");
  program.create("out/log");
  return program;
}

const say = (p, fd, text) => p.write(fd, p.withPath(text)[1]);
const openIn = (p, fd, path, flags = 0, rights = 0n, fdflags = 0) =>
  p.calls.path_open(fd, 0, ...p.withPath(path), flags, rights, 0n, fdflags, RESULT);
const read =
  (fd, ...lengths) =>
  (p) =>
    p.calls.fd_read(fd, ...buffers(p, ...lengths), RESULT);
const readAt = (fd, offset) => (p) => p.calls.fd_pread(fd, ...buffers(p, 4), offset, RESULT);
const write =
  (fd, ...lengths) =>
  (p) =>
    p.calls.fd_write(fd, ...buffers(p, ...lengths), RESULT);
const open = (path, flags, rights) => (p) => p.open(path, flags, rights);
const onPath =
  (name, path, fd = ROOT) =>
  (p) =>
    p.calls[name](fd, ...p.withPath(path));
const call =
  (name, ...args) =>
  (p) =>
    p.calls[name](...args);

/** What the program does, the error, the price, and the number that it finds in its result. */
const ANSWERS = [
  ["reading a file into two buffers", read(READ_ONLY, 3, 4), "success", TRANSFER + 7 * BYTE, 7],
  ["reading beyond the end of a file", read(READ_ONLY, 8, 8, 8), "success", TRANSFER + 10 * BYTE, 10],
  ["reading standard output", read(1, 1), "badf", 0],
  ["reading a directory", read(ROOT, 1), "isdir", 0],
  ["reading a closed descriptor", read(CLOSED, 1), "badf", 0],
  ["reading at offset 0", readAt(READ_ONLY, 0n), "success", TRANSFER + 4 * BYTE, 4],
  ["reading at an offset near the end", readAt(READ_ONLY, 8n), "success", TRANSFER + 2 * BYTE, 2],
  ["reading at an offset beyond the end", readAt(READ_ONLY, 11n), "success", TRANSFER, 0],
  ["reading at a negative offset", readAt(READ_ONLY, -1n), "inval", 0],
  ["reading a stream at an offset", readAt(1, 0n), "spipe", 0],
  ["reading a closed descriptor at an offset", readAt(CLOSED, 0n), "badf", 0],
  ["writing two buffers to standard output", write(1, 3, 4), "success", TRANSFER + 7 * BYTE, 7],
  ["writing nothing to standard error", write(2, 0), "success", TRANSFER, 0],
  ["writing to a file", write(WRITABLE, 5), "success", TRANSFER + 5 * BYTE, 5],
  ["writing to a read-only file", write(READ_ONLY, 5), "badf", TRANSFER + 5 * BYTE, 0],
  ["writing to a directory", write(ROOT, 1), "isdir", 0],
  ["writing to a closed descriptor", write(CLOSED, 1), "badf", 0],
  ["extending a file", call("fd_filestat_set_size", WRITABLE, 7n), "success", 7 * BYTE],
  ["emptying a file", call("fd_filestat_set_size", WRITABLE, 0n), "success", 0],
  ["giving a file a negative size", call("fd_filestat_set_size", WRITABLE, -1n), "inval", 0],
  [
    "giving a file the largest size",
    call("fd_filestat_set_size", WRITABLE, LARGEST),
    "nospc",
    LIMITS.costMax - 2 * PATH,
  ],
  ["giving a file a size beyond the largest", call("fd_filestat_set_size", WRITABLE, LARGEST + 1n), "inval", 0],
  ["resizing a stream", call("fd_filestat_set_size", 1, 0n), "spipe", 0],
  ["seeking to the start", call("fd_seek", READ_ONLY, 0n, 0, RESULT), "success", 0, 0],
  ["seeking to the largest position", call("fd_seek", READ_ONLY, LARGEST, 0, RESULT), "success", 0, 2 ** 32 - 1],
  ["seeking beyond the largest position", call("fd_seek", READ_ONLY, LARGEST, 2, RESULT), "inval", 0],
  ["opening a file", open("in/a"), "success", PATH, 6],
  ["opening a file by a path with dots", open("../out/.//../in/a"), "success", PATH, 6],
  ["opening a missing file", open("in/b"), "noent", PATH, 0],
  ["opening a file below a file", open("in/a/b"), "noent", PATH, 0],
  ["opening a file as a directory", open("in/a", OFLAGS.directory), "notdir", PATH, 0],
  ["opening a read-only file for writing", open("in/a", 0, RIGHTS_WRITE), "rofs", PATH, 0],
  ["opening a directory for writing", open("in", 0, RIGHTS_WRITE), "isdir", PATH, 0],
  ["creating a file in the place of a directory", open("out", OFLAGS.creat), "isdir", PATH, 0],
  ["creating a file that exists", open("out/log", OFLAGS.creat), "success", PATH, 6],
  ["creating exclusively a file that exists", open("out/log", OFLAGS.creat | OFLAGS.excl), "exist", PATH, 0],
  ["creating exclusively a new file", open("out/new", OFLAGS.creat | OFLAGS.excl), "success", PATH, 6],
  ["opening a file exclusively without creating it", open("out/log", OFLAGS.excl), "success", PATH, 6],
  ["creating a file in a missing directory", open("out/deep/new", OFLAGS.creat), "noent", PATH, 0],
  ["opening a path in a file", (p) => openIn(p, READ_ONLY, "a"), "notdir", 0],
  ["opening a path in a closed descriptor", (p) => openIn(p, CLOSED, "a"), "badf", 0],
  ["the status of a path in a closed descriptor", call("path_filestat_get", CLOSED, 0, DATA, 1, IOVECS), "badf", 0],
  ["the flags of a closed descriptor", call("fd_fdstat_get", CLOSED, IOVECS), "badf", 0],
  ["removing a written file", onPath("path_unlink_file", "out/log"), "success", PATH],
  ["removing a missing file", onPath("path_unlink_file", "out/none"), "noent", PATH],
  ["removing a file in a missing directory", onPath("path_unlink_file", "none/log"), "noent", PATH],
  ["removing a directory as a file", onPath("path_unlink_file", "in"), "isdir", PATH],
  ["removing a file in a closed descriptor", onPath("path_unlink_file", "log", CLOSED), "badf", 0],
  ["removing a directory", onPath("path_remove_directory", "in"), "rofs", PATH],
  ["removing a missing directory", onPath("path_remove_directory", "none"), "noent", PATH],
  ["removing a file as a directory", onPath("path_remove_directory", "in/a"), "notdir", PATH],
  ["removing a directory in a closed descriptor", onPath("path_remove_directory", "in", CLOSED), "badf", 0],
  ["listing the root", call("fd_readdir", ROOT, DATA, 100, 0n, RESULT), "success", 2 * ITEM, 26 + 27],
  ["listing the root into a short buffer", call("fd_readdir", ROOT, DATA, 30, 0n, RESULT), "success", 2 * ITEM, 30],
  ["listing a file", call("fd_readdir", READ_ONLY, DATA, 100, 0n, RESULT), "notdir", 0],
  ["listing a closed descriptor", call("fd_readdir", CLOSED, DATA, 100, 0n, RESULT), "badf", 0],
  ["renumbering a descriptor to itself", (p) => p.calls.fd_renumber(1, 1) || p.calls.fd_close(1), "success", 0],
  ["renumbering a closed descriptor", call("fd_renumber", CLOSED, 1), "badf", 0],
  ["renumbering the root", call("fd_renumber", ROOT, 1), "notsup", 0],
  ["the kind of the preopened root", call("fd_prestat_get", ROOT, RESULT), "success", 0, 0],
  ["the name of the root", call("fd_prestat_dir_name", ROOT, RESULT, 1), "success", 0, 0x2f],
  ["the name of the root without room for it", call("fd_prestat_dir_name", ROOT, RESULT, 0), "nametoolong", 0],
  ["a second preopened directory", call("fd_prestat_get", READ_ONLY, RESULT), "badf", 0],
  ["the name of a second preopened directory", call("fd_prestat_dir_name", READ_ONLY, RESULT, 1), "badf", 0],
  ["the root after it was closed", (p) => p.calls.fd_close(ROOT) || p.calls.fd_prestat_get(ROOT, RESULT), "badf", 0],
  [
    "the root's name after it was closed",
    (p) => p.calls.fd_close(ROOT) || p.calls.fd_prestat_dir_name(ROOT, RESULT, 1),
    "badf",
    0,
  ],
  ["the resolution of a clock", call("clock_res_get", 0, RESULT), "success", 0, 1000],
  ["the last clock", call("clock_time_get", 3, 0n, RESULT), "success", 0, (2 * PATH) / 100],
  ["a clock after the last", call("clock_time_get", 4, 0n, RESULT), "inval", 0],
  ["a clock before the first", call("clock_time_get", -1, 0n, RESULT), "inval", 0],
  ["waiting for nothing", call("poll_oneoff", IOVECS, DATA, 0, RESULT), "inval", 0],
  ["waiting for three timeouts of zero", call("poll_oneoff", IOVECS, DATA, 3, RESULT), "success", 3 * ITEM, 3],
  [
    "waiting without room for the events",
    call("poll_oneoff", IOVECS, MEMORY_BYTES - 63, 2, RESULT),
    "fault",
    2 * ITEM,
    0,
  ],
] as const;

for (const [what, act, error, price, result] of ANSWERS) {
  test(`system answers: ${what}: ${error}`, () => {
    const program = withOpenFiles();
    const before = program.meter.cost;
    assert.deepEqual([NAMES.get(act(program)), program.meter.cost - before], [error, price]);
    // The result still holds the descriptor that was opened last, unless the call has written it.
    assert.equal(program.view.getUint32(RESULT, true), result ?? WRITABLE);
  });
}

test("system answers: the calls that do nothing are accepted, unsupported or refused as on a read-only disk", () => {
  const { calls } = programWith();
  const expected = {
    success:
      "fd_advise fd_datasync fd_fdstat_set_flags fd_fdstat_set_rights fd_filestat_set_times fd_sync sched_yield environ_get",
    notsup: "fd_allocate fd_pwrite",
    rofs: "path_create_directory path_filestat_set_times path_link path_rename path_symlink",
    inval: "path_readlink",
  };
  for (const [error, names] of Object.entries(expected))
    for (const name of names.split(" ")) assert.equal(calls[name](), ERRNO[error], name);
});

test("system answers: a structure is written whole, over whatever the memory held", () => {
  const { calls, view } = programWith();
  const after = (length, act) => {
    new Uint8Array(view.buffer, DATA, 100).fill(0xee);
    act();
    return Buffer.from(view.buffer, DATA, length + 1).toString("hex");
  };
  assert.equal(
    after(8, () => calls.fd_prestat_get(ROOT, DATA)),
    "0000000001000000ee",
  );
  assert.equal(
    after(24, () => calls.fd_fdstat_get(1, DATA)),
    "0000000000000000dbffff1f00000000ffffff1f00000000ee",
  );
  assert.equal(
    after(24, () => calls.fd_fdstat_get(ROOT, DATA)),
    "0300000000000000ffffff1f00000000ffffff1f00000000ee",
  );
  assert.equal(
    after(24, () => calls.fd_filestat_get(1, DATA)),
    `${"00".repeat(24)}01`,
  );
  assert.equal(
    after(32, () => calls.poll_oneoff(IOVECS, DATA, 1, RESULT)),
    `${"00".repeat(32)}ee`,
  );
});

test("system answers: random bytes are the same in every run, and continue from call to call", () => {
  const { calls, view } = programWith();
  calls.random_get(DATA, 6);
  calls.random_get(DATA + 6, 14);
  assert.equal(Buffer.from(view.buffer, DATA, 21).toString("hex"), "d499ddd74e1cc7fbef005c8a6c0a442a40b6197300");
});

test("system answers: files: writing, appending, truncating and extending", () => {
  const program = programWith({
    writtenFiles: { "/out/kept": bytes("kept"), "/out/emptied": bytes("old"), "/out/cut": bytes("abcdef") },
  });
  const opened = (...request) => openIn(program, ROOT, ...request) || program.opened();
  const appending = opened("out/kept", 0, RIGHTS_WRITE, 1);
  const overwriting = opened("out/kept", 0, RIGHTS_WRITE);
  for (const [fd, text] of [
    [appending, "+1"],
    [overwriting, "K"],
    [overwriting, "\0"],
    [appending, "+2"],
  ])
    say(program, fd, text);
  say(program, opened("out/emptied", OFLAGS.trunc, RIGHTS_WRITE), "n");
  const cut = opened("out/cut");
  for (const size of [2n, 4n]) program.calls.fd_filestat_set_size(cut, size);
  program.create("out/gone");
  program.remove("out/gone");
  assert.deepEqual(texts(program.system.writtenFiles), {
    "/out/kept": "K\0pt+1+2",
    "/out/emptied": "n",
    "/out/cut": "ab\0\0",
  });
});

test("system answers: paths count from the directory given, a listing is sorted, and the lowest free descriptor is used", () => {
  const program = programWith({ files: { "/in/b": bytes("B"), "/in/c": bytes("C"), "/in/a": bytes("A") } });
  program.open("in");
  assert.deepEqual([openIn(program, 4, "b"), program.opened(), program.read(5, 9)], [0, 5, "B"]);
  program.calls.fd_readdir(4, DATA, 100, 0n, RESULT);
  assert.deepEqual(
    [24, 49, 74].map((at) => program.textAt(DATA + at, 1)),
    ["a", "b", "c"],
  );
  program.calls.fd_close(4);
  assert.deepEqual([program.open("in/a"), program.opened()], [0, 4]);
});

test("system answers: the root can be the writable directory, and without one nothing can be created", () => {
  const [inRoot, nowhere] = ["/", undefined].map((writableDirectory) => programWith({ writableDirectory }));
  assert.deepEqual([inRoot.create("a"), nowhere.create("a")], [ERRNO.success, ERRNO.rofs]);
  inRoot.calls.fd_readdir(ROOT, DATA, 100, 0n, RESULT);
  assert.deepEqual([inRoot.opened(), Object.keys(inRoot.system.writtenFiles)], [25, ["/a"]]);
});

const missedAfter = (act) => {
  const program = programWith({ files: { "/data.txt": bytes("") } });
  act(program);
  return program.system.missed.report.missedFile === true;
};

test("system answers: a data file that is missing or cannot be created is noted for a hint", () => {
  const acts = [
    open("input.txt"),
    open("output.txt", OFLAGS.creat),
    open("data.txt"),
    open("data.txt", OFLAGS.directory),
  ];
  assert.deepEqual(acts.map(missedAfter), [true, true, false, false]);
});

const pathsOf = (name, fd) => [`dev/${name}`, `dev/fd/${fd}`, `proc/self/fd/${fd}`];

test("system answers: each standard stream has three paths, and input that is opened again starts over", () => {
  const program = programWith({ stdin: bytes("in") });
  const opened = (path) => program.open(path) || program.opened();
  assert.deepEqual(
    pathsOf("stdin", 0).map((path) => program.read(opened(path), 9)),
    ["in", "in", "in"],
  );
  for (const path of pathsOf("stdout", 1)) say(program, opened(path), "o");
  for (const path of pathsOf("stderr", 2)) say(program, opened(path), "e");
  program.system.printError("!");
  assert.deepEqual(texts({ out: program.system.stdout, error: program.system.stderr }), { out: "ooo", error: "eee!" });
  assert.equal(program.write(0, 1), ERRNO.badf);
});

test("system answers: a program without a name is called program", () => {
  const { calls, textAt } = programWith();
  assert.deepEqual([calls.args_get(IOVECS, DATA), textAt(DATA, 8)], [ERRNO.success, "program\0"]);
});

/** A program that talks to another, with a pair of named pipes besides. `heard` has what the other side notices. */
function talking(limits = LIMITS) {
  const heard = [];
  const reader = (name) => (max) => {
    heard.push(`${name} reads ${max}`);
    return bytes("abc").subarray(0, max);
  };
  const writer = (name) => (data) => heard.push(`${name} gets ${data.length}`);
  const pipe = (name, more) => [
    `/${name}`,
    { setClosed: (isClosed) => heard.push(`${name} ${isClosed ? "closed" : "opened"}`), ...more },
  ];
  const pipes = new Map([
    pipe("from", { read: reader("from"), opposite: "/to", fd: 1000 }),
    pipe("to", { write: writer("to"), opposite: "/from" }),
  ]);
  const io = {
    read: reader("input"),
    write: (fd, data) => writer(`output ${fd}`)(data),
    close: () => heard.push("output closed"),
    pipes,
  };
  return { program: programWith({}, limits, io), heard };
}

const openPipe = (path, rights) => (p) => p.open(path, 0, rights);
const close = (fd) => call("fd_close", fd);

/** The program's steps, the error of the last one, and what the other side notices. */
const CONVERSATIONS = {
  "a read waits only while it has nothing": [[read(0, 0, 3, 5)], "success", ["input reads 3"]],
  "only standard output is passed on": [
    [write(1, 2, 0, 1), write(2, 5)],
    "success",
    ["output 1 gets 2", "output 1 gets 1"],
  ],
  "standard input cannot be written": [[write(0, 1)], "badf", []],
  "too many buffers consume nothing": [[call("fd_read", 0, IOVECS, 1025, RESULT)], "inval", []],
  "a bad pointer for the result consumes nothing": [[(p) => p.calls.fd_read(0, ...buffers(p, 1), -1)], "fault", []],
  "closing other descriptors leaves the output open": [
    [open("dev/stdout"), close(1), close(2), close(0)],
    "success",
    [],
  ],
  "the output ends with its last descriptor": [
    [open("dev/stdout"), close(1), close(4), close(2)],
    "success",
    ["output closed"],
  ],
  "the output ends when a file replaces it": [[open("out"), call("fd_renumber", 4, 1)], "success", ["output closed"]],
  "a pipe with a descriptor is open from the start": [[read(1000, 2)], "success", ["from reads 2"]],
  "a pipe for reading cannot be written": [[write(1000, 2)], "badf", []],
  "a pipe for writing gets all but empty buffers": [
    [openPipe("to", RIGHTS_WRITE), write(4, 0, 2)],
    "success",
    ["to opened", "to gets 2"],
  ],
  "a pipe for writing cannot be read": [[openPipe("to", RIGHTS_WRITE), read(4, 1)], "badf", ["to opened"]],
  "a pipe that is opened the wrong way is its opposite": [
    [openPipe("to", RIGHTS_READ), openPipe("from", RIGHTS_WRITE)],
    "success",
    ["from opened", "to opened"],
  ],
  "a pipe ends with its own last descriptor": [
    [openPipe("to", RIGHTS_WRITE), openPipe("from", RIGHTS_READ), close(1000), read(5, 1), close(5)],
    "success",
    ["to opened", "from opened", "from reads 1", "from closed"],
  ],
  "a pipe has a status": [
    [(p) => p.calls.path_filestat_get(ROOT, 0, ...p.withPath("to"), IOVECS) || p.view.getUint8(IOVECS + 16)],
    "success",
    [],
  ],
};

for (const [name, [steps, error, expected]] of Object.entries(CONVERSATIONS)) {
  test(`system answers: talking: ${name}`, () => {
    const { program, heard } = talking();
    assert.deepEqual([NAMES.get(steps.map((step) => step(program)).at(-1)), heard], [error, expected]);
  });
}

test("system answers: talking: a read costs what it returns, and a write that cannot be paid for is not sent", () => {
  const { program, heard } = talking({ ...LIMITS, costMax: 2 * TRANSFER + PATH + 4 * BYTE });
  assert.deepEqual([program.read(0, 9), program.meter.cost], ["abc", TRANSFER + 3 * BYTE]);
  program.open("to", 0, RIGHTS_WRITE);
  write(4, 1, 1)(program);
  assert.deepEqual([heard.slice(2), program.status()], [["to gets 1"], "cost-exceeded"]);
});

test("system answers: talking: pipes do not count against the open descriptors", () => {
  const { program } = talking();
  while (program.open("out") === ERRNO.success);
  assert.deepEqual(
    [256, 257].map((fd) => program.calls.fd_close(fd)),
    [ERRNO.success, ERRNO.badf],
  );
});

for (const [what, thrown, status] of [
  ["a deadlock stops the program", new DeadlockError(), { type: "trapped", reason: "deadlock" }],
  [
    "an error of the host is an abstention",
    new RangeError("no memory"),
    { type: "abstained", reason: "system interface: RangeError: no memory" },
  ],
] as const) {
  test(`system answers: ${what}`, () => {
    const io = {
      read: () => {
        throw thrown;
      },
    };
    const program = programWith({}, LIMITS, io);
    assert.deepEqual([read(0, 1)(program), program.meter.statusAfter(undefined)], [ERRNO.io, status]);
  });
}

test("system answers: a start function finds no memory yet, and cannot be stopped or charged", () => {
  const calls = new WasiSystem({ input: { args: [], stdin: bytes("") }, limits: LIMITS }).imports()[WASI_MODULE];
  const errors = [calls.clock_time_get(1, 0n, 0), calls.fd_write(1, 0, 0, 0), calls.proc_exit(0)];
  assert.deepEqual(errors, [ERRNO.fault, ERRNO.fault, ERRNO.success]);
});

test("system answers: memory that the program has added is reachable", () => {
  const { calls, memory } = programWith();
  memory.grow(1);
  assert.deepEqual(
    [calls.clock_res_get(0, MEMORY_BYTES), new Uint32Array(memory.buffer, MEMORY_BYTES)[0]],
    [ERRNO.success, 1000],
  );
});

const set = (name, value) => (p) => (p.exports[METER_EXPORT[name]].value = value);
const TRAP = new WebAssembly.RuntimeError("unreachable");

/** What happens during the run, what its entry point throws, and its status. */
const ENDINGS = {
  "an exit code has eight bits": [[call("proc_exit", 258)], TRAP, { type: "exited", code: 2 }],
  "the first reason to stop counts": [
    [call("proc_raise", 6), call("proc_exit", 0)],
    TRAP,
    { type: "trapped", reason: "signal 6" },
  ],
  "an exit with the last of the fuel is in time": [
    [set("fuel", 0n), call("proc_exit", 0)],
    TRAP,
    { type: "exited", code: 0 },
  ],
  "an exit without fuel is too late": [[set("fuel", -1n), call("proc_exit", 0)], TRAP, { type: "cost-exceeded" }],
  "the memory limit comes before the fuel": [
    [set("fuel", -1n), set("stop", STOP.memoryExceeded)],
    TRAP,
    { type: "memory-exceeded" },
  ],
  "the host has no more memory": [
    [set("stop", STOP.hostMemory)],
    TRAP,
    { type: "abstained", reason: "the host is short of memory" },
  ],
  "a null pointer": [[set("stop", STOP.nullAccess)], TRAP, { type: "trapped", reason: "null pointer" }],
  "a trap with a full stack": [[set("stack", 0n)], TRAP, { type: "trapped", reason: "unreachable" }],
  "an exception": [
    [],
    new WebAssembly.Exception(new WebAssembly.Tag({ parameters: [] }), []),
    { type: "trapped", reason: "uncaught exception" },
  ],
  "the engine's own stack ends": [
    [],
    new RangeError("too deep"),
    { type: "abstained", reason: "RangeError: too deep" },
  ],
  "something else is thrown": [[], "text", { type: "abstained", reason: "unknown failure" }],
};

for (const [name, [steps, thrown, status]] of Object.entries(ENDINGS)) {
  test(`run status: ${name}`, () => {
    const program = programWith();
    for (const step of steps) step(program);
    assert.deepEqual(program.meter.statusAfter(thrown), status);
  });
}

const stateOf = ({ meter }) => [meter.cost, meter.overdraft, meter.exhausted];

test("run status: the cost ends at the limit and at a stop, and what went beyond the limit is the overdraft", () => {
  const [stopped, overdrawn] = [0, 1].map(() => programWith({}, { ...LIMITS, costMax: 100 }));
  stopped.meter.charge(30.9);
  assert.deepEqual(stateOf(stopped), [30, 0, false]);
  stopped.calls.proc_exit(0);
  stopped.meter.charge(10);
  assert.deepEqual(stateOf(stopped), [30, 0, true]);
  overdrawn.meter.charge(100);
  assert.deepEqual(stateOf(overdrawn), [100, 0, false]);
  set("fuel", -7n)(overdrawn);
  overdrawn.meter.charge(0);
  assert.deepEqual(stateOf(overdrawn), [100, 7, true]);
});

test("run status: the memory may have the whole pages of its limit and of the stack's reservation", () => {
  const { exports } = programWith();
  assert.equal(new RunMeter({ exports }, LIMITS, 3 * PAGE_BYTES - 1).cost, 0);
  assert.equal(exports[METER_EXPORT.pagesMax].value, 6);
});

test("system answers: a program does not sleep if there is no room for its events", () => {
  const { calls, view, meter } = programWith();
  view.setBigUint64(IOVECS + 24, 1_000n, true);
  assert.deepEqual([calls.poll_oneoff(IOVECS, MEMORY_BYTES - 31, 1, RESULT), meter.cost], [ERRNO.fault, ITEM]);
});

test("system answers: an absolute time counts from the start, whatever the program has used so far", () => {
  const { calls, view, meter } = programWith();
  meter.charge(50_000);
  new BigUint64Array(view.buffer, IOVECS).set([0n, 0n, 1n, 1_000n, 0n, 1n]);
  assert.deepEqual([calls.poll_oneoff(IOVECS, DATA, 1, RESULT), meter.cost], [ERRNO.success, 100_000]);
});

test("run status: a profile has what was used since it began, up to a stop", () => {
  const { calls, meter } = programWith();
  meter.charge(5);
  const memory = new WebAssembly.Memory({ initial: 1 });
  new Uint8Array(memory.buffer).fill(1);
  const costs = meter.profile({ exports: { [METER_EXPORT.profile]: memory } }, 2);
  meter.charge(30);
  assert.deepEqual(costs(), [30, 0]);
  calls.proc_exit(0);
  assert.deepEqual(costs(), [30, 0]);
});
