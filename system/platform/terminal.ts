/**
 * Output that never blocks. Node writes to a terminal synchronously, and a terminal stops reading while it is paused:
 * after Ctrl-S, or while text is selected in the Windows console. A server must keep working then.
 */
import process from "node:process";
import type { Writable } from "node:stream";
import { Worker } from "node:worker_threads";

/** Hours of status lines. Later ones are dropped until the terminal reads again. */
const WAITING_BYTES_MAX = 1024 * 1024;
const FLUSH_MS_MAX = 2_000;

/** A thread, because only `tty.WriteStream` gives the Windows console its colours and non-ASCII letters. */
const WRITER = `
const { parentPort, workerData: waiting } = require("node:worker_threads");
const streams = {};
parentPort.on("message", ([descriptor, bytes]) => {
  try {
    streams[descriptor] ??= new (require("node:tty").WriteStream)(descriptor).on("error", () => {});
    streams[descriptor].write(bytes);
  } catch {}
  Atomics.sub(waiting, 0, bytes.length);
  Atomics.notify(waiting, 0);
});`;

/** From now on, a thread writes what goes to a terminal through `process.stdout` and `process.stderr`. */
export function unblockTerminal(): void {
  const terminals = [process.stdout, process.stderr].filter(({ isTTY }) => isTTY);
  if (terminals.length === 0) return;
  const waiting = new Int32Array(new SharedArrayBuffer(4));
  const writer = new Worker(WRITER, { eval: true, workerData: waiting, execArgv: [] });
  writer.unref();
  let hasDropped = false;

  const post = (descriptor: number, chunk: string | Uint8Array): void => {
    // A copy of exactly these bytes, because a message would take the whole pool that a Buffer is part of.
    const bytes = new Uint8Array(typeof chunk === "string" ? Buffer.from(chunk) : chunk);
    Atomics.add(waiting, 0, bytes.length);
    writer.postMessage([descriptor, bytes]);
  };
  for (const terminal of terminals) {
    const stream: Writable = terminal;
    Object.assign(stream, { _writev: undefined });
    stream._write = (chunk: string | Uint8Array, _encoding, done): void => {
      if (Atomics.load(waiting, 0) > WAITING_BYTES_MAX) hasDropped = true;
      else {
        if (hasDropped) post(terminal.fd, "\nSome lines were left out while the terminal was paused.\n");
        hasDropped = false;
        post(terminal.fd, chunk);
      }
      done();
    };
  }
  process.on("exit", () => {
    for (let left = Atomics.load(waiting, 0); left > 0; left = Atomics.load(waiting, 0))
      if (Atomics.wait(waiting, 0, left, FLUSH_MS_MAX) === "timed-out") return;
  });
}
