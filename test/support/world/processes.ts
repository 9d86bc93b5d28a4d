/** A `dikast` process inside the test's. Its code finds its own id, environment, streams and signals on `process`. */
import { EventEmitter } from "node:events";
import { PassThrough, Writable } from "node:stream";
import Mutex from "p-mutex";
import { runCommand } from "../../../bin/program.ts";
import { workReports } from "../probe.cjs";
import { currentProcess, noteEvent, runningProcess } from "./current.ts";

/** No system has such ids, so they cannot mean a real process. */
const FIRST_PID = 2 ** 30;
const OWN_EVENTS = /^(SIG|exit$|unhandledRejection$)/;
const WORK = Symbol.for("dikast.work");
const PROCESS_WIDE = Symbol.for("dikast.process-wide");

const { PersistentStore } = await import(new URL("store.js", import.meta.resolve("@libp2p/peer-store")).href);

const { lock, unlock, isLocked } = Object.getOwnPropertyDescriptors(Mutex.prototype);
const MUTEX = { lock, unlock, isLocked };

let nextPid = FIRST_PID;

/** To the test, it looks like a `ChildProcess`. */
export class WorldProcess extends EventEmitter {
  pid = nextPid++;
  /** `running`, `stopped` or `ended`. Only a running process gets its timers and what its sockets receive. */
  state = "running";
  exitCode = null;
  signalCode = null;
  stdin = new PassThrough();
  stdout = new PassThrough();
  stderr = new PassThrough();
  /** The open files and stores, each with a function that closes it. */
  held = new Map();
  /** Set when its command has returned. It exits with this once nothing keeps it alive. */
  returnedCode;
  events = new EventEmitter();
  #world;

  constructor(world, machine, env) {
    super();
    [this.#world, this.machine] = [world, machine];
    const writerTo = (pipe) =>
      new Writable({
        write: (chunk, _encoding, done) => {
          if (this.state !== "ended") pipe.write(chunk);
          noteEvent();
          done();
        },
      });
    const variables = Object.fromEntries(Object.entries(env).filter(([, value]) => value !== undefined));
    const streams = { stdin: this.stdin, stdout: writerTo(this.stdout), stderr: writerTo(this.stderr) };
    this.own = { pid: this.pid, env: variables, ...streams, [WORK]: new Set(), [PROCESS_WIDE]: new Map() };
  }

  run(work) {
    return runningProcess.run(this, work);
  }

  async start(args) {
    await this.run(async () => await runCommand(args)).catch((error) => {
      this.own.stderr.write(`${error.stack}\n`);
      process.exitCode = 1;
    });
    // Node lets no one replace `process.exitCode`, so it counts for the next command that returns.
    this.returnedCode = process.exitCode ?? 0;
    process.exitCode = undefined;
  }

  probe({ isRefresh }) {
    const reports = this.state === "running" ? this.run(() => workReports(isRefresh)) : [{ busy: [this.state] }];
    return { reports, printedBytes: 0 };
  }

  kill(signal = "SIGTERM") {
    this.#world.whenIdle(() => {
      if (this.state === "ended") return;
      if (signal === "SIGSTOP" || signal === "SIGCONT") this.state = signal === "SIGSTOP" ? "stopped" : "running";
      else if (!this.run(() => this.events.emit(signal, signal))) this.#end(null, signal);
      this.#world.sockets.deliver();
    });
    return this.state !== "ended";
  }

  exit(code) {
    if (this.state === "ended") return;
    this.run(() => this.events.emit("exit", code));
    this.#end(code, null);
  }

  /** Its code is never called again, because all of it waits for a timer or a socket. */
  #end(code, signal) {
    this.state = "ended";
    this.#world.sockets.closeAllOf(this);
    const close = async () => {
      await Promise.all([...this.held.values()].map((release) => release()));
      [this.exitCode, this.signalCode] = [code, signal];
      for (const pipe of [this.stdout, this.stderr]) pipe.end();
      noteEvent();
      this.emit("exit", code, signal);
      this.emit("close", code, signal);
    };
    this.#world.whenIdle(() => void close());
  }
}

/** `processes` are the world's, by id. */
export function installProcesses(patches, processes) {
  const ownOr = (object, name, shared) => {
    patches.define(object, name, { get: () => currentProcess()?.own[name] ?? shared() });
  };
  for (const name of ["pid", "env", "stdin", "stdout", "stderr"]) {
    const shared = Object.getOwnPropertyDescriptor(process, name);
    ownOr(process, name, () => shared.get?.call(process) ?? shared.value);
  }
  const ofTest = new Set();
  ownOr(globalThis, WORK, () => ofTest);
  const valuesOfTest = (globalThis[PROCESS_WIDE] ??= new Map());
  ownOr(globalThis, PROCESS_WIDE, () => valuesOfTest);

  // libp2p finds the lock on a peer's record by name, so a process that dies with one would block all the others.
  // The same holds for the test's own nodes, whose keys return in the next world.
  const ofWorld = nextPid++;
  for (const name of ["getLock", "maybeRemoveLock"])
    patches.wrap(PersistentStore.prototype, name, (call, peer, ...args) =>
      call(`${ofWorld}/${process.pid}/${peer}`, ...args),
    );

  // So would a mutex in a module's variable, and in every later test too.
  const mutexes = new WeakMap();
  const ownMutex = (mutex) => {
    const byProcess = mutexes.get(mutex) ?? mutexes.set(mutex, new Map()).get(mutex);
    return byProcess.get(process.pid) ?? byProcess.set(process.pid, new Mutex()).get(process.pid);
  };
  for (const [name, { value, get }] of Object.entries(MUTEX)) {
    const own = function () {
      return (value ?? get).call(ownMutex(this));
    };
    patches.define(Mutex.prototype, name, get ? { get: own } : { value: own });
  }

  for (const name of ["on", "once", "off", "removeListener", "emit"])
    patches.wrap(process, name, (shared, event, ...args) => {
      const events = OWN_EVENTS.test(String(event)) ? currentProcess()?.events : undefined;
      if (events === undefined) return shared(event, ...args);
      if (name === "emit") return events.emit(event, ...args) || shared(event, ...args);
      events[name](event, ...args);
      return process;
    });
  patches.wrap(process, "exit", (exit, code) => {
    const own = currentProcess();
    if (own === undefined) exit(code);
    else own.exit(code ?? own.returnedCode ?? 0);
  });
  patches.wrap(process, "kill", (kill, pid, signal) => {
    if (pid < FIRST_PID) return kill(pid, signal);
    const target = processes.get(pid);
    if (target === undefined) throw Object.assign(new Error("kill ESRCH"), { code: "ESRCH", syscall: "kill" });
    return signal === 0 || target.kill(signal);
  });
}
