/**
 * Reads files for a process that cannot see them. The confined process asks over a socket and blocks until its parent
 * has answered, and the parent decides which files it may have.
 *
 *     request   u32 length | JSON [[file, at, length], …]
 *     reply     for each: f64 size of the file, or -1 | u32 length | the bytes, or an error code
 */
import { closeSync, constants, fstatSync, openSync, read, readSync, writeSync } from "node:fs";
import process from "node:process";
import type { Duplex } from "node:stream";
import { promisify } from "node:util";
import { expectError } from "../errors/index.ts";

/** Names the socket's descriptor in a confined process. */
export const BROKER_VARIABLE = "DIKAST_FILE_BROKER";

const REQUEST_BYTES_MAX = 16 * 1024;
/** Bounds what the parent holds in memory for one child. */
const REPLY_BYTES_MAX = 4 * 1024 * 1024;
/** Up to this size, the overhead of an asynchronous read exceeds the read itself. */
const SMALL_BYTES = 256 * 1024;
const HEAD_BYTES = 12;
/** Expected files are requested together, because a round trip takes a tenth as long as a small test. */
const BATCH_FILES = 32;
const BATCH_FILE_BYTES = 32 * 1024;
/** Opening a named pipe must not wait for a writer. */
const READ_FLAGS = constants.O_RDONLY | (constants.O_NONBLOCK ?? 0);

export interface FilePart {
  /** The size of the whole file. */
  readonly sizeBytes: number;
  readonly bytes: Uint8Array;
}

type Request = readonly [file: string, at: number, length: number];

const broker = Number(process.env[BROKER_VARIABLE]);
let lock: Int32Array | undefined;
if (broker > 0) {
  // All threads share the socket. Each inherits the lock from the one that started it.
  const threads = process.getBuiltinModule("node:worker_threads");
  lock =
    (threads.getEnvironmentData(BROKER_VARIABLE) as Int32Array | undefined) ?? new Int32Array(new SharedArrayBuffer(4));
  threads.setEnvironmentData(BROKER_VARIABLE, lock);
}

let expected: readonly string[] = [];
/** Undefined for a file that was too large for its batch, or could not be read. */
const readAhead = new Map<string, FilePart | undefined>();

/** Says which files this thread is about to read, in order. It replaces the earlier list. */
export function expectFiles(files: readonly string[]): void {
  expected = files;
  readAhead.clear();
}

/** Reads up to `length` bytes of a regular file, in any process. @throws an error with a `code`, as `node:fs` does. */
export function readPart(file: string, at: number, length: number): FilePart {
  if (lock === undefined) return readDirectly(file, at, length);
  while (Atomics.compareExchange(lock, 0, 0, 1) !== 0) Atomics.wait(lock, 0, 1);
  try {
    const ahead = at === 0 && length >= BATCH_FILE_BYTES ? takeFromBatch(file) : undefined;
    return ahead ?? readThroughBroker(file, at, length);
  } finally {
    Atomics.store(lock, 0, 0);
    Atomics.notify(lock, 0);
  }
}

function failure(code: string, file: string): Error {
  return Object.assign(new Error(`${code}: cannot read ${file}`), { code });
}

function openRegular(file: string): { readonly descriptor: number; readonly sizeBytes: number } {
  const descriptor = openSync(file, READ_FLAGS);
  const found = fstatSync(descriptor);
  if (found.isFile()) return { descriptor, sizeBytes: found.size };
  closeSync(descriptor);
  throw failure(found.isDirectory() ? "EISDIR" : "EINVAL", file);
}

function lengthWithin(sizeBytes: number, at: number, length: number): number {
  return Math.max(0, Math.min(length, sizeBytes - at));
}

/** Reads until `bytes` is full or the input ends. A position of null reads from a socket. */
function fill(descriptor: number, bytes: Uint8Array, at: number | null): Uint8Array {
  let done = 0;
  for (let got = -1; got !== 0 && done < bytes.length; done += got)
    got = readSync(descriptor, bytes, done, bytes.length - done, at === null ? null : at + done);
  return bytes.subarray(0, done);
}

function readDirectly(file: string, at: number, length: number): FilePart {
  const { descriptor, sizeBytes } = openRegular(file);
  try {
    return { sizeBytes, bytes: fill(descriptor, new Uint8Array(lengthWithin(sizeBytes, at, length)), at) };
  } finally {
    closeSync(descriptor);
  }
}

function receive<Bytes extends Uint8Array>(bytes: Bytes): Bytes {
  if (fill(broker, bytes, null).length < bytes.length) throw new Error("the evaluator has stopped");
  return bytes;
}

function encode(requests: readonly Request[]): Buffer {
  const encoded = Buffer.from(`    ${JSON.stringify(requests)}`);
  encoded.writeUInt32LE(encoded.length - 4);
  return encoded;
}

function receiveHead(): readonly [sizeBytes: number, length: number] {
  const head = receive(Buffer.alloc(HEAD_BYTES));
  return [head.readDoubleLE(0), head.readUInt32LE(8)];
}

function takeFromBatch(file: string): FilePart | undefined {
  const first = readAhead.has(file) ? -1 : expected.indexOf(file);
  if (first >= 0) {
    const files = expected.slice(first, first + BATCH_FILES);
    const request = encode(files.map((each) => [each, 0, BATCH_FILE_BYTES]));
    if (request.length > REQUEST_BYTES_MAX) return undefined;
    writeSync(broker, request);
    readAhead.clear();
    for (const each of files) {
      const [sizeBytes, length] = receiveHead();
      const bytes = receive(new Uint8Array(length));
      readAhead.set(each, sizeBytes === length ? { sizeBytes, bytes } : undefined);
    }
  }
  // The caller owns the bytes, so they are handed out only once.
  const part = readAhead.get(file);
  if (part !== undefined) readAhead.set(file, undefined);
  return part;
}

function readThroughBroker(file: string, at: number, length: number): FilePart {
  let whole: FilePart | undefined;
  for (let done = 0; ; ) {
    const left = (whole?.bytes.length ?? length) - done;
    writeSync(broker, encode([[file, at + done, Math.min(left, REPLY_BYTES_MAX)]]));
    const [sizeBytes, got] = receiveHead();
    if (sizeBytes < 0) throw failure(receive(Buffer.alloc(got)).toString(), file);
    whole ??= { sizeBytes, bytes: new Uint8Array(lengthWithin(sizeBytes, at, length)) };
    receive(whole.bytes.subarray(done, done + got));
    done += got;
    if (got === 0 || done === whole.bytes.length) return { ...whole, bytes: whole.bytes.subarray(0, done) };
  }
}

const refusal = (error: NodeJS.ErrnoException): FilePart => ({
  sizeBytes: -1,
  bytes: Buffer.from(error.code ?? "EIO"),
});

/** Answers a confined process, which may be hostile. A malformed request closes the socket. */
export function serveFiles(socket: Duplex, mayRead: (file: string) => boolean): void {
  let pending: Buffer = Buffer.alloc(0);
  let isAnswering = false;
  socket.on("error", () => undefined);
  socket.on("data", (chunk: Buffer) => {
    pending = Buffer.concat([pending, chunk]);
    // An honest process has read the whole reply before it asks again.
    if (isAnswering || socket.writableLength > 2 * REPLY_BYTES_MAX || pending.length > REQUEST_BYTES_MAX)
      return void socket.destroy();
    if (pending.length < 4 || pending.length < 4 + pending.readUInt32LE(0)) return;
    const requests = parseRequests(pending.subarray(4));
    pending = Buffer.alloc(0);
    if (requests === undefined) return void socket.destroy();
    isAnswering = true;
    void Promise.all(requests.map((request) => answer(mayRead, ...request).catch(refusal))).then((parts) => {
      isAnswering = false;
      socket.cork();
      for (const { sizeBytes, bytes } of parts) {
        const head = Buffer.alloc(HEAD_BYTES);
        head.writeDoubleLE(sizeBytes);
        head.writeUInt32LE(bytes.length, 8);
        socket.write(head);
        socket.write(bytes);
      }
      socket.uncork();
    });
  });
}

const isCount = (value: number): boolean => Number.isSafeInteger(value) && value >= 0;

function parseRequests(bytes: Buffer): readonly Request[] | undefined {
  try {
    const requests = (JSON.parse(bytes.toString()) as Request[]).map(
      ([file, at, length]): Request => [file, at, length],
    );
    const isValid = requests.every(([file, at, length]) => typeof file === "string" && isCount(at) && isCount(length));
    if (!isValid) return undefined;
    const total = requests.reduce((sum, [, , length]) => sum + length, 0);
    return requests.length <= BATCH_FILES && total <= REPLY_BYTES_MAX ? requests : undefined;
  } catch (error) {
    expectError(error, "SyntaxError", "TypeError");
    return undefined;
  }
}

async function answer(mayRead: (file: string) => boolean, file: string, at: number, length: number): Promise<FilePart> {
  if (!mayRead(file)) throw failure("EACCES", file);
  const { descriptor, sizeBytes } = openRegular(file);
  try {
    const bytes = Buffer.allocUnsafe(lengthWithin(sizeBytes, at, length));
    if (bytes.length <= SMALL_BYTES) return { sizeBytes, bytes: fill(descriptor, bytes, at) };
    const { bytesRead } = await promisify(read)(descriptor, bytes, 0, bytes.length, at);
    return { sizeBytes, bytes: bytes.subarray(0, bytesRead) };
  } finally {
    closeSync(descriptor);
  }
}
