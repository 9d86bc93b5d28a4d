/** Starts, monitors and stops one child process of the evaluator. */
import { type ChildProcess, type IOType, spawn, type StdioOptions } from "node:child_process";
import { existsSync, openSync } from "node:fs";
import type { Socket } from "node:net";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { BROKER_VARIABLE, serveFiles } from "../../../system/files/index.ts";
import { confinedNodeArguments, inheritedDescriptors, STACK_VARIABLE } from "../../../system/platform/index.ts";
import { SandboxError } from "../../sandbox.ts";
import { confinedPaths, sandboxConfinement } from "./confined.ts";
import { expectSystemError } from "../../../system/errors/index.ts";

/** How much of a child's final error output is kept for the message about its death. */
const STDERR_BYTES_KEPT = 4096;
const STDERR_GRACE_MS = 500;
/**
 * Counts only seconds in which this process runs, because if the machine sleeps, so does the child. It is long, because
 * at low priority on a busy machine a new process would be no faster.
 */
const START_SECONDS_MAX = 600;
const BROKER_DESCRIPTOR = 4;
/** Where bubblewrap reports the id of the process that it confines. */
const INFO_DESCRIPTOR = 5;
const FILTER_DESCRIPTOR = 6;
const SHELL = "/bin/sh";

export interface ChildOptions {
  /** The module of the child's main thread, relative to this folder and without its extension (`./run-process`). */
  readonly entry: string;
  readonly execArgv: readonly string[];
  readonly arguments: readonly string[];
  /** Also where Node caches compiled modules, unless NODE_COMPILE_CACHE is set. Without it nothing is confined. */
  readonly cacheDirectory?: string;
  /** The most stack that each of its threads gets. */
  readonly stackMibMax?: number | undefined;
}

/** The child exits when this process does, because its channel closes. It inherits no environment variables. */
export class Child<To extends object, From extends { readonly type: string }> {
  /** The files that it may ask for, if it is confined. */
  mayRead: (file: string) => boolean = () => false;
  readonly #process: ChildProcess;
  readonly #confinedPid: Promise<number | undefined> | undefined;
  readonly #exited: Promise<void>;
  #stderr = "";
  #onMessage: (message: From) => void = () => undefined;
  #onDeath: (reason: string) => void = () => undefined;
  /** Ends the wait for its start, which would keep this process alive for a minute. */
  #onKill: () => void = () => undefined;
  #ended = false;
  /** Reason of a death that had no listener yet. */
  #diedOf: string | undefined;

  constructor(options: ChildOptions) {
    this.#process = start(options);
    // A process that could not be started has no pipes.
    const pipes = (this.#process.stdio as readonly unknown[] | undefined) ?? [];
    const [files, info] = [pipes[BROKER_DESCRIPTOR], pipes[INFO_DESCRIPTOR]] as (Socket | undefined)[];
    if (files) serveFiles(files.unref(), (file) => this.mayRead(file));
    this.#confinedPid = info ? reportedPid(info) : undefined;
    this.#process.stderr?.setEncoding("utf8").on("data", (text: string) => {
      this.#stderr = (this.#stderr + text).slice(-STDERR_BYTES_KEPT);
    });
    this.#process.on("message", (message) => {
      if (!this.#ended) this.#onMessage(message as From);
    });
    // `events.once` would reject with the process's `error`, and there may be no listener yet.
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#exited = promise;
    const died = (how: string): void => {
      if (this.#ended) return;
      this.#ended = true;
      this.#diedOf = this.#stderr === "" ? how : `${how}: ${this.#stderr.trim()}`;
      this.#onDeath(this.#diedOf);
    };
    this.#process.on("error", (error) => {
      // One that never started has no exit.
      if (this.#process.pid === undefined) resolve();
      died(error.message);
    });
    this.#process.on("exit", (code, signal) => {
      resolve();
      const report = (): void => died(`process ended (${signal ?? code})`);
      // Its final error output may still be on the way.
      const timer = setTimeout(report, STDERR_GRACE_MS);
      this.#process.on("close", () => {
        clearTimeout(timer);
        report();
      });
    });
    // A child does not keep its parent alive: a caller that waits for a result holds the event loop.
    this.#process.unref();
    this.#process.channel?.unref();
  }

  /** Resolves with the child's first message. @throws SandboxError if it dies or does not answer. */
  async started(): Promise<void> {
    let seconds = 0;
    const timer = setInterval(() => {
      seconds += 1;
      if (seconds === START_SECONDS_MAX) this.#onDeath("it does not answer; this machine may be too busy");
    }, 1_000);
    try {
      await new Promise<void>((resolve, reject) => {
        this.listen(
          () => resolve(),
          (reason) => reject(new SandboxError("DIKAST_SANDBOX_PROCESS", `a sandbox process did not start: ${reason}`)),
        );
        this.#onKill = () => reject(new SandboxError("DIKAST_SANDBOX_CLOSED", "the sandbox is closed"));
      });
    } finally {
      clearInterval(timer);
    }
  }

  listen(onMessage: (message: From) => void, onDeath: (reason: string) => void): void {
    this.#onMessage = onMessage;
    this.#onDeath = onDeath;
    if (this.#diedOf !== undefined) onDeath(this.#diedOf);
  }

  /** False as soon as the system reports its exit. Its final error output may still be on the way. */
  get isAlive(): boolean {
    return !this.#ended && this.#process.connected;
  }

  send(message: To): void {
    // If the process has just died, its exit event reports that.
    if (this.isAlive) this.#process.send(message, () => undefined);
  }

  /** Keeps this process alive while the child works. */
  hold(working: boolean): void {
    if (working) this.#process.channel?.ref();
    else this.#process.channel?.unref();
  }

  /** Kills it, at once and without further events; resolves when it is gone. */
  async kill(): Promise<void> {
    this.#ended = true;
    this.#onKill();
    if (this.#process.pid === undefined || this.#process.exitCode !== null || this.#process.signalCode !== null) return;
    this.#process.ref();
    // bubblewrap exits once its child is gone. The other way round, the child would linger for a moment.
    const pid = this.#confinedPid && (await this.#confinedPid);
    if (pid === undefined) this.#process.kill("SIGKILL");
    else if (this.#process.exitCode === null) killIfAlive(pid);
    await this.#exited;
  }
}

function start({ entry, execArgv, arguments: args, cacheDirectory, stackMibMax }: ChildOptions): ChildProcess {
  const extension = import.meta.url.endsWith(".ts") ? ".ts" : ".js";
  const command = [...execArgv, fileURLToPath(new URL(entry + extension, import.meta.url)), ...args];
  const sharedModules = process.env["NODE_COMPILE_CACHE"];
  const env = { [STACK_VARIABLE]: stackMibMax?.toString() };
  const system = cacheDirectory === undefined ? undefined : sandboxConfinement(cacheDirectory);
  if (system?.type !== "namespaces" || cacheDirectory === undefined) {
    return spawn(process.execPath, command, {
      serialization: "advanced",
      stdio: ["ignore", "ignore", "pipe", "ipc"],
      env: { ...env, NODE_COMPILE_CACHE: sharedModules ?? (cacheDirectory && join(cacheDirectory, "modules")) },
      // A parent without a console would otherwise get a window for each child.
      windowsHide: true,
    });
  }
  const paths = confinedPaths(cacheDirectory, sharedModules);
  const confined = confinedNodeArguments(paths, system, FILTER_DESCRIPTOR);
  const [program, ...wrapper] = ignoringTerminalSignals(system.program);
  const child = spawn(program, [...wrapper, "--info-fd", `${INFO_DESCRIPTOR}`, ...confined, ...command], {
    serialization: "advanced",
    stdio: exactly([
      "ignore",
      "ignore",
      "pipe",
      "ipc",
      "pipe",
      "pipe",
      system.filter === undefined ? "ignore" : "pipe",
    ]),
    env: { ...env, NODE_COMPILE_CACHE: paths.modules, [BROKER_VARIABLE]: `${BROKER_DESCRIPTOR}` },
  });
  const pipe = (child.stdio as readonly unknown[] | undefined)?.[FILTER_DESCRIPTOR] as Socket | undefined;
  // If bubblewrap has failed already, its exit reports that.
  if (system.filter !== undefined) pipe?.on("error", () => undefined).end(system.filter);
  // It waits for the end of the filter, which would otherwise be sent only when this thread is next idle.
  if (pipe?.writableLength === 0) pipe.destroy();
  return child;
}

let nullDevice: number | undefined;

/** Covers other descriptors with /dev/null. The hole punching library's socket would give the child a network. */
function exactly(wanted: readonly (IOType | "ipc")[]): StdioOptions {
  const unwanted = new Set(inheritedDescriptors());
  const cover = (nullDevice ??= openSync("/dev/null", "r"));
  const length = Math.max(wanted.length - 1, ...unwanted) + 1;
  return Array.from({ length }, (_, at) => wanted[at] ?? (unwanted.has(at) ? cover : "ignore"));
}

/**
 * Ctrl-C would end bubblewrap, and with it the task that a stopping node wants to finish. A session of its own would
 * prevent that too, but then the scheduler may ignore its low priority.
 */
function ignoringTerminalSignals(program: string): readonly [string, ...string[]] {
  return existsSync(SHELL) ? [SHELL, "-c", 'trap "" INT HUP; exec "$0" "$@"', program] : [program];
}

function reportedPid(info: Socket): Promise<number | undefined> {
  const { promise, resolve } = Promise.withResolvers<number | undefined>();
  let text = "";
  info.setEncoding("utf8").on("data", (more: string) => {
    text += more;
    const [, pid] = /"child-pid": (\d+)\D/.exec(text) ?? [];
    if (pid !== undefined) resolve(Number(pid));
  });
  info.on("error", () => undefined).on("close", () => resolve(undefined));
  return promise;
}

function killIfAlive(pid: number): void {
  try {
    process.kill(pid, "SIGKILL");
  } catch (error) {
    // It has ended already.
    expectSystemError(error);
  }
}
