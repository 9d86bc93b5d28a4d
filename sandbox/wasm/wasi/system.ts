/**
 * WASI preview 1 (wasi_snapshot_preview1.witx), as much of it as a contest program can use: arguments, standard
 * streams, exit, clocks that move with the cost, seeded random numbers, files in memory. Nothing of the host is
 * reachable, and whatever the program passes, the answer is an error number: only our own bugs throw, and they end in
 * an abstention.
 */
import type { MissedFiles } from "../interpreter/missed-files.ts";
import { DeadlockError } from "../interpreter/program-io.ts";
import { argumentCalls } from "./arguments.ts";
import { DescriptorCalls } from "./descriptor-calls.ts";
import { ERRNO, type Errno } from "./errno.ts";
import { filesOfRun, type RunFiles } from "./files.ts";
import { BadPointer, type GuestMemory } from "./guest-memory.ts";
import { COST_PER_ITEM, GuestHost } from "./host.ts";
import { SeededRandom } from "./random.ts";
import type { RunMeter } from "./run-meter.ts";
import { StandardStreams, type SystemOptions } from "./streams.ts";
import { COST_PER_NS, EPOCH_NS, readSubscriptions, SUBSCRIPTIONS_MAX, writeEvents } from "./waiting.ts";

/** Part of the judge profile. Raise it whenever a program could see a difference. */
export const WASI_VERSION = 6;
export const WASI_MODULE = "wasi_snapshot_preview1";

const COST_PER_RANDOM_BYTE = 200;
const ARGUMENT_BYTES_MAX = 65_536;
const UTF8 = new TextEncoder();

export class WasiSystem {
  readonly #streams: StandardStreams;
  readonly #files: RunFiles;
  readonly #random = new SeededRandom();
  readonly #arguments: readonly string[];
  readonly #host = new GuestHost();
  readonly #calls: DescriptorCalls;

  constructor(options: SystemOptions) {
    const { input, limits } = options;
    this.#streams = new StandardStreams(options);
    this.#files = filesOfRun(input, limits.stdoutBytesMax);
    this.#arguments = [input.programName ?? "program", ...input.args];
    this.#calls = new DescriptorCalls(this.#host, this.#streams, this.#files);
  }

  /** Gives the system its program; before that, calls (a start function's) find no memory. */
  attach(memory: GuestMemory, meter: RunMeter): void {
    this.#host.attach(memory, meter);
  }

  get stdout(): Uint8Array {
    return this.#streams.stdout;
  }
  get stderr(): Uint8Array {
    return this.#streams.stderr;
  }
  get missed(): MissedFiles {
    return this.#calls.missed;
  }
  get writtenFiles(): Record<string, Uint8Array> {
    return this.#files.written();
  }

  /** Adds the host's own text to standard error. The program neither sees it nor pays for it. */
  printError(text: string): void {
    this.#streams.write(2, UTF8.encode(text));
  }

  /** The import object for a module; functions that it imports and that are not here fail the instantiation. */
  imports(): WebAssembly.Imports {
    const functions: Record<string, unknown> = {};
    for (const [name, implementation] of Object.entries(this.#functions()))
      functions[name] = this.#guarded(implementation);
    return { [WASI_MODULE]: functions } as WebAssembly.Imports;
  }

  #guarded(implementation: (...args: never[]) => Errno): (...args: never[]) => Errno {
    return (...args) => {
      try {
        return implementation(...args);
      } catch (error) {
        if (error instanceof BadPointer) return ERRNO.fault;
        if (error instanceof DeadlockError) {
          this.#host.stop({ type: "trapped", reason: error.message });
          return ERRNO.io;
        }
        const reason = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
        this.#host.stop({ type: "abstained", reason: `system interface: ${reason}` });
        return ERRNO.io;
      }
    };
  }

  #functions(): Record<string, (...args: never[]) => Errno> {
    return {
      ...this.#calls.functions(),
      ...argumentCalls(this.#host, this.#arguments, ARGUMENT_BYTES_MAX),
      clock_res_get: (_clock: number, result: number) => this.#host.store64(result, 1_000n),
      clock_time_get: (clock: number, _precision: bigint, result: number) => this.#clockTime(clock, result),
      poll_oneoff: (subscriptions: number, events: number, count: number, result: number) =>
        this.#poll(subscriptions, events, count, result),
      proc_exit: (code: number) => {
        this.#host.stop({ type: "exited", code: code & 255 });
        return ERRNO.success;
      },
      proc_raise: (signal: number) => {
        this.#host.stop({ type: "trapped", reason: `signal ${signal & 255}` });
        return ERRNO.success;
      },
      random_get: (buffer: number, length: number) => this.#randomGet(buffer, length),
      sched_yield: ignored,
      sock_accept: unsupported,
      sock_recv: unsupported,
      sock_send: unsupported,
      sock_shutdown: unsupported,
    };
  }

  // --- time, random ---

  #clockTime(clock: number, result: number): Errno {
    if (clock < 0 || clock > 3) return ERRNO.inval;
    // 0 is the wall clock; the others (monotonic, process and thread time) start at zero.
    return this.#host.store64(result, (clock === 0 ? EPOCH_NS : 0n) + this.#host.nowNs());
  }

  #randomGet(buffer: number, length: number): Errno {
    const target = this.#host.memory.bytes(buffer, length);
    this.#host.charge(target.length * COST_PER_RANDOM_BYTE);
    if (this.#host.exhausted) return ERRNO.success;
    this.#random.fill(target);
    return ERRNO.success;
  }

  // --- waiting ---

  /** Streams are always ready; else the earliest clock decides, and the program pays for the time it sleeps. */
  #poll(subscriptions: number, events: number, count: number, result: number): Errno {
    const length = count >>> 0;
    if (length === 0 || length > SUBSCRIPTIONS_MAX) return ERRNO.inval;
    const memory = this.#host.memory;
    this.#host.charge(length * COST_PER_ITEM);
    memory.setU32(result, 0);
    const waits = readSubscriptions(memory, { subscriptions, events, count: length }, this.#host.nowNs());
    const shortestNs = waits.reduce((least, wait) => (wait.ns < least ? wait.ns : least), waits[0]!.ns);
    if (shortestNs > 0n) this.#host.charge(Number(shortestNs * COST_PER_NS));
    const due = waits.filter((wait) => wait.ns <= shortestNs);
    writeEvents(memory, events, due);
    memory.setU32(result, due.length);
    return ERRNO.success;
  }
}

const ignored = (): Errno => ERRNO.success;
const unsupported = (): Errno => ERRNO.notsup;
