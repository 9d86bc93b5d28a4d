/** Stands in for the operating system, so that the evaluator's queues and pools can be driven message by message. */
import childProcess from "node:child_process";
import { EventEmitter } from "node:events";
import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
import path from "node:path";
import { PassThrough } from "node:stream";
import { setImmediate } from "node:timers/promises";
import { temporaryDirectory } from "../../../support/directories.ts";

export const GIB = 2 ** 30;

/** Lets every promise that can settle do so. */
export const settle = () => setImmediate();

class FakeProcess extends EventEmitter {
  pid = 1;
  exitCode = null;
  signalCode = null;
  connected = true;
  stderr = new PassThrough();
  /** What the evaluator has sent it. */
  got = [];
  isHeld = true;
  channel = { ref: () => (this.isHeld = true), unref: () => (this.isHeld = false) };

  constructor(command, options) {
    super();
    const entry = command.findIndex((part) => part.endsWith("-process.ts"));
    this.kind = path.basename(command[entry], "-process.ts");
    [this.flags, this.args, this.options] = [command.slice(0, entry), command.slice(entry + 1), options];
  }

  ref() {}
  unref() {}

  send(message) {
    this.got.push(message);
  }

  async say(message) {
    this.emit("message", message);
    await settle();
  }

  exit(code, signal = null) {
    [this.exitCode, this.signalCode, this.connected] = [code, signal, false];
    this.emit("exit", code, signal);
  }

  async die(code = 1) {
    this.exit(code);
    this.emit("close");
    await settle();
  }

  kill(signal) {
    this.exit(null, signal);
    this.emit("close");
  }
}

/** Time is paused until `pass` moves it. A new process reports that it is ready, unless `onStart` is replaced. */
export async function fakeMachine(t, { cores = 4, totalBytes = 16 * GIB } = {}) {
  const cacheDirectory = await temporaryDirectory(t);
  const environment = { ...process.env };
  const all = [];
  let nowMs = 1_000_000;
  const machine = {
    cacheDirectory,
    all,
    pipes: [],
    onStart: (child) => child.emit("message", { type: "ready" }),
    started: (kind) => all.filter((child) => child.kind === kind),
    alive: (kind) => machine.started(kind).filter(({ connected }) => connected),
    async pass(ms) {
      nowMs += ms;
      t.mock.timers.tick(ms);
      await settle();
    },
  };
  process.env["DIKAST_CONFINE"] = "off";
  delete process.env["NODE_COMPILE_CACHE"];
  t.mock.method(childProcess, "spawn", (program, command, options) => {
    const child = Object.assign(new FakeProcess(command, options), { program, stdio: machine.pipes });
    all.push(child);
    queueMicrotask(() => machine.onStart(child));
    return child;
  });
  t.mock.method(os, "availableParallelism", () => cores);
  t.mock.method(os, "totalmem", () => totalBytes);
  t.mock.method(process, "constrainedMemory", () => 0);
  t.mock.method(process, "availableMemory", () => 8 * GIB);
  t.mock.method(performance, "now", () => nowMs);
  syncBuiltinESMExports();
  t.mock.timers.enable({ apis: ["setTimeout", "setInterval"] });
  t.after(() => {
    t.mock.reset();
    syncBuiltinESMExports();
    delete process.env["DIKAST_CONFINE"];
    Object.assign(process.env, environment);
  });
  return machine;
}

/** An object that gets `value` or `error` once the promise has settled. */
export function watch(promise) {
  const state = {};
  promise.then(
    (value) => (state.value = value),
    (error) => (state.error = [error.code ?? error.name, error.message].join(": ")),
  );
  return state;
}
