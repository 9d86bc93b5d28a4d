/** Lets the code on either side of a worker thread run in the test's own thread. */
import { EventEmitter } from "node:events";
import { syncBuiltinESMExports } from "node:module";
import threads from "node:worker_threads";

class FakePort extends EventEmitter {
  posted = [];
  isHeld = true;
  isTerminated = false;

  postMessage(message) {
    this.posted.push(message);
  }

  ref() {
    this.isHeld = true;
  }

  unref() {
    this.isHeld = false;
  }

  async terminate() {
    this.isTerminated = true;
  }
}

const REAL = { Worker: threads.Worker, parentPort: threads.parentPort, workerData: threads.workerData };

function use(exports) {
  Object.assign(threads, exports);
  syncBuiltinESMExports();
}

function replace(t, replacements) {
  use(replacements);
  t.after(() => use(REAL));
}

/** Returns the list to which each new `Worker` is added. None of them runs anything. */
export function fakeWorkers(t) {
  const workers = [];
  class Worker extends FakePort {
    constructor(url, options) {
      super();
      workers.push(Object.assign(this, { entry: url.pathname.split("/").at(-1), options }));
    }
  }
  replace(t, { Worker });
  return workers;
}

let copies = 0;

/** Runs a module of `sandbox/wasm/` again. The fragment ends like a file's name, for the sake of loader hooks. */
export async function runEntry(file) {
  await import(new URL(`../../../../sandbox/wasm/${file}#${copies++}.ts`, import.meta.url).href);
}

/** Runs a thread's entry, and returns its port to the parent. */
export async function runThread(t, file, workerData) {
  const parentPort = new FakePort();
  replace(t, { parentPort, workerData });
  await runEntry(file);
  return parentPort;
}
