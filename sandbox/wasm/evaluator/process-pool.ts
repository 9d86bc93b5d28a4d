/**
 * A pool of run processes: the child processes in which the sandbox runs programs, one job at a time. It starts them,
 * keeps the idle ones warm, and kills them. The evaluator, which schedules the jobs, decides how many there are.
 */
import { Child } from "./child.ts";
import type { FromRunProcess, ToRunProcess } from "./messages.ts";
import { RUN_PROCESS_FLAGS } from "./process-flags.ts";

export type RunChild = Child<ToRunProcess, FromRunProcess>;

export interface ProcessOptions {
  readonly cacheDirectory: string;
  /** A run process that grows beyond this is killed, and the judge abstains from its job. */
  readonly residentMibMax: number;
  /** Whether the processes yield the processor to the machine's other programs. */
  readonly lowPriority: boolean;
  /** A reduced limit on each process's native stack. Undefined means the full stack. */
  readonly stackMibMax: number | undefined;
}

export class ProcessPool {
  #options: ProcessOptions;
  readonly #all = new Set<RunChild>();
  readonly #idle: RunChild[] = [];
  /** The processes that were started before the priority was raised. They take no further job. */
  #outdated = new WeakSet<RunChild>();
  /** How many processes are starting, and will then be idle. */
  #startingCount = 0;
  #isClosed = false;

  constructor(options: ProcessOptions) {
    this.#options = options;
  }

  get all(): ReadonlySet<RunChild> {
    return this.#all;
  }

  get hasIdle(): boolean {
    return this.#idle.length > 0;
  }

  get isStarting(): boolean {
    return this.#startingCount > 0;
  }

  isBusy(child: RunChild): boolean {
    return this.#all.has(child) && !this.#idle.includes(child);
  }

  /** Starts a process for a later job. */
  async addIdle(): Promise<void> {
    this.#startingCount++;
    try {
      const child = await this.spawn();
      if (this.#isClosed) void this.discard(child);
      else this.giveBack(child);
    } finally {
      this.#startingCount--;
    }
  }

  /** Takes `preferred` if it is idle, or else the process that was used last. */
  takeIdle(preferred: RunChild | undefined): RunChild | undefined {
    this.#idle.sort((a, b) => Number(a === preferred) - Number(b === preferred));
    for (let child = this.#idle.pop(); child !== undefined; child = this.#idle.pop()) {
      if (child.isAlive) return child;
      // The memory guard or the system can kill a process while it is idle, too.
      void this.discard(child);
    }
    return undefined;
  }

  giveBack(child: RunChild): void {
    if (this.#outdated.has(child)) void this.discard(child);
    else this.#idle.push(child);
  }

  /** Kills the idle processes beyond this number. */
  async keepIdle(count: number): Promise<void> {
    await Promise.all(this.#idle.slice(count).map(async (child) => await this.discard(child)));
  }

  /**
   * Returns false if the priority was normal already. Only an administrator may raise the priority of a running
   * process, so the processes are replaced.
   */
  raisePriority(): boolean {
    if (!this.#options.lowPriority) return false;
    this.#options = { ...this.#options, lowPriority: false };
    this.#outdated = new WeakSet(this.#all);
    void this.keepIdle(0);
    return true;
  }

  /** Starts a process that belongs to the caller, who must give it back or discard it. */
  async spawn({ stackMibMax }: Pick<ProcessOptions, "stackMibMax"> = this.#options): Promise<RunChild> {
    const { cacheDirectory, residentMibMax, lowPriority } = this.#options;
    const child: RunChild = new Child({
      entry: "./run-process",
      execArgv: RUN_PROCESS_FLAGS,
      arguments: [cacheDirectory, String(residentMibMax), lowPriority ? "low" : "normal"],
      cacheDirectory,
      stackMibMax,
    });
    this.#all.add(child);

    // Node.js must not exit while it waits for the child to start.
    child.hold(true);
    try {
      await child.started();
      // If it dies before its first job, that job gets a new process.
      child.listen(
        () => undefined,
        () => this.#forget(child),
      );
      return child;
    } catch (error) {
      void this.discard(child);
      throw error;
    } finally {
      child.hold(false);
    }
  }

  async discard(child: RunChild): Promise<void> {
    this.#forget(child);
    await child.kill();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#all].map(async (child) => await this.discard(child)));
  }

  #forget(child: RunChild): void {
    this.#all.delete(child);
    const index = this.#idle.indexOf(child);
    if (index >= 0) this.#idle.splice(index, 1);
  }
}
