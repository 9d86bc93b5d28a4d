/** Dispatches jobs to run processes, one at a time each, and manages those processes. */
import { availableParallelism } from "node:os";
import { isMemoryShort } from "../../../src/platform/index.ts";
import { isPackLanguage, type Language } from "../../../src/model/language-table.ts";
import { SandboxError } from "../../sandbox.ts";
import type { JudgeOptions, PackReference } from "../../sandbox.ts";
import { Child } from "./child.ts";
import { CompileService } from "./compile-service.ts";
import { filesOf } from "./confined.ts";
import { FairQueue } from "./fair-queue.ts";
import type { FromRunProcess, Job, JobResult, ToRunProcess } from "./messages.ts";
import { sampleOf } from "./toolchains.ts";
import { COMPILE_PROCESS_FLAGS, RUN_PROCESS_FLAGS, SHORT_LIVED_COMPILE_PROCESS_FLAGS } from "./process-flags.ts";

/** The maximum number of one client's waiting jobs. A node's scheduler queues far fewer. */
const QUEUE_MAX = 256;
const TEST_RUNS_WAITING_MAX = 4;
/** Test runs yield to evaluations for this long. After that, one of them runs alongside the evaluations. */
const TEST_RUN_WAIT_MS_MAX = 1_500;
/** A run process that holds more after a job is replaced before the next one. */
const RECYCLE_BYTES = 768 * 1024 * 1024;
/** How long the evaluator must be idle before it considers giving memory back, and how often it looks again. */
const RELEASE_CHECK_MS = 2 * 60_000;

export interface EvaluatorOptions {
  readonly workers: number;
  readonly compileWorkers: number;
  readonly cacheDirectory: string;
  /** A run process that grows beyond this is killed, and the judge abstains from its job. */
  readonly residentMibMax: number;
  /** Processes start with the first job that needs them. */
  readonly lazy: boolean;
  readonly shortLived?: boolean;
  readonly lowPriority: boolean;
  readonly releaseAfterMs: number | undefined;
  readonly stackMibMax: number | undefined;
}

export type JobOptions = JudgeOptions;

/** Thrown for a job that this machine could not carry out: an abstention. */
export class JobLost extends Error {
  override readonly name = "JobLost";
}

interface Waiting {
  readonly job: Job;
  readonly options: JobOptions;
  /** The process that this job is pinned to, while that lives. */
  readonly child: RunChild | undefined;
  readonly resolve: (result: JobResult) => void;
  readonly reject: (error: unknown) => void;
  /** Cancels the job. It is set while the job runs. */
  stop: ((error: unknown) => void) | undefined;
  /** How many tests have been reported, so that a repeated job does not report them again. */
  reported: number;
}

type RunChild = Child<ToRunProcess, FromRunProcess>;

export class Evaluator {
  readonly #options: EvaluatorOptions;
  readonly #compiler: CompileService;
  readonly #queue = new FairQueue<Waiting>(QUEUE_MAX);
  /** Test runs, which use only free processes and never one that an evaluation needs. */
  readonly #testRuns = new FairQueue<Waiting>(TEST_RUNS_WAITING_MAX);
  readonly #testRunsMax: number;
  #trying = 0;
  /** Since when a test run has been waiting without any being started. */
  #testRunWaitsFromMs: number | undefined;
  #testRunTimer: NodeJS.Timeout | undefined;
  readonly #idle: RunChild[] = [];
  readonly #children = new Set<RunChild>();
  /** Processes that will be idle in a moment. */
  #starting = 0;
  #working = 0;
  #compilersWarming = 0;
  #closed = false;
  #releaseTimer: NodeJS.Timeout | undefined;

  constructor(options: EvaluatorOptions) {
    this.#options = options;
    this.#testRunsMax = Math.max(1, Math.floor(options.workers / 2));
    this.#compiler = new CompileService({
      processes: options.compileWorkers,
      cacheDirectory: options.cacheDirectory,
      execArgv: options.shortLived ? SHORT_LIVED_COMPILE_PROCESS_FLAGS : COMPILE_PROCESS_FLAGS,
      shortLived: options.shortLived,
      lowPriority: options.lowPriority,
      stackMibMax: options.stackMibMax,
    });
    this.#scheduleRelease();
  }

  preload(language: Language, packs?: readonly PackReference[]): void {
    if (sampleOf(language) !== undefined) this.#compiler.preload(language, packs);
  }

  /** Starts the run processes that are missing. @throws SandboxError when they do not start. */
  async start(): Promise<void> {
    await Promise.all(Array.from({ length: this.#options.workers - this.#children.size }, () => this.#addIdle()));
  }

  /**
   * Carries out a job when it is the client's turn.
   * @throws the signal's reason; JobLost; SandboxError when closed or when the client has too much waiting.
   */
  async carryOut(client: string, job: Job, options: JobOptions = {}, child?: RunChild): Promise<JobResult> {
    options.signal?.throwIfAborted();
    if (this.#closed) throw new SandboxError("DIKAST_SANDBOX_CLOSED", "the sandbox is closed");
    let onAbort: (() => void) | undefined;
    try {
      return await new Promise<JobResult>((resolve, reject) => {
        const waiting: Waiting = { job, options, child, resolve, reject, stop: undefined, reported: 0 };
        const isTestRun = (options.isTestRun ?? options.isTrial) === true;
        if (!(isTestRun ? this.#testRuns : this.#queue).push(client, waiting)) {
          const message = `more than ${isTestRun ? TEST_RUNS_WAITING_MAX : QUEUE_MAX} submissions are already waiting`;
          throw new SandboxError("DIKAST_SANDBOX_BUSY", message);
        }
        onAbort = () => this.#cancel(waiting, options.signal?.reason);
        options.signal?.addEventListener("abort", onAbort, { once: true });
        this.#dispatch();
      });
    } finally {
      if (onAbort !== undefined) options.signal?.removeEventListener("abort", onAbort);
    }
  }

  async warm(client: string, languages: readonly Language[], options: JobOptions = {}): Promise<void> {
    const run = async (some: readonly Language[]): Promise<void> => {
      if (some.length === 0) return;
      const job: Job = { type: "warm", languages: some };
      // One process builds the machine's cached files, and the others then find them.
      await this.carryOut(client, job, options);
      if (this.#options.workers === 1 || this.#options.shortLived || this.#closed) return;
      await this.start();
      // Each job is pinned, or an already warm process would take the jobs of the busy ones.
      await Promise.all([...this.#children].map((child) => this.carryOut(client, job, options, child)));
    };
    const isThere = (language: Language): boolean =>
      !isPackLanguage(language) || options.packs?.some((pack) => pack.language === language) === true;
    const compiled = languages.filter((language) => sampleOf(language) !== undefined && isThere(language));
    const interpreted = languages.filter((language) => sampleOf(language) === undefined);
    const samples = this.#options.shortLived ? [] : compiled;
    // Run processes are free for others while a compiler gets ready.
    await Promise.all([run(interpreted), this.#warmCompiler(compiled, options).then(() => run(samples))]);
  }

  async #warmCompiler(languages: readonly Language[], { packs }: JobOptions): Promise<void> {
    this.#compilersWarming++;
    try {
      await this.#compiler.warm(languages, packs);
    } finally {
      this.#compilersWarming--;
      this.#dispatch();
    }
  }

  /** Most of a short life can go into waiting for clang's header, so that gets a core of its own. */
  get #workingMax(): number {
    const { workers, shortLived } = this.#options;
    if (!shortLived || this.#compilersWarming === 0) return workers;
    return Math.max(1, Math.min(workers, availableParallelism() - 1));
  }

  async close(): Promise<void> {
    this.#closed = true;
    const closed = new SandboxError("DIKAST_SANDBOX_CLOSED", "the sandbox is closed");
    clearTimeout(this.#testRunTimer);
    clearTimeout(this.#releaseTimer);
    for (const queue of [this.#queue, this.#testRuns])
      for (const waiting of queue.remove(() => true)) waiting.reject(closed);
    await Promise.all([this.#compiler.close(), ...[...this.#children].map((child) => this.#discard(child))]);
  }

  #cancel(waiting: Waiting, reason: unknown): void {
    for (const queue of [this.#queue, this.#testRuns]) queue.remove((other) => other === waiting);
    if (waiting.stop === undefined) waiting.reject(reason);
    else waiting.stop(reason);
  }

  #dispatch(): void {
    while (this.#working < this.#workingMax) {
      // A process is already starting, and a job would otherwise start another.
      if (this.#idle.length === 0 && this.#starting > 0) return;
      const waiting = this.#queue.shift(({ child }) => child === undefined || !this.#isBusy(child));
      if (waiting === undefined) break;
      this.#working++;
      void this.#carryOut(waiting).finally(() => {
        this.#working--;
        this.#next();
      });
    }
    while (this.#trying < this.#testRunsMax && this.#mayTry()) {
      const waiting = this.#testRuns.shift();
      if (waiting === undefined) break;
      this.#testRunWaitsFromMs = undefined;
      this.#trying++;
      void this.#carryOut(waiting).finally(() => {
        this.#trying--;
        this.#next();
      });
    }
  }

  #isBusy(child: RunChild): boolean {
    return this.#children.has(child) && !this.#idle.includes(child);
  }

  #next(): void {
    if (this.#closed) return;
    this.#dispatch();
    this.#refill();
    this.#scheduleRelease();
  }

  #scheduleRelease(): void {
    clearTimeout(this.#releaseTimer);
    this.#releaseTimer = setTimeout(() => this.#release(), this.#options.releaseAfterMs ?? RELEASE_CHECK_MS).unref();
  }

  /** Ends the extra processes of test runs and, if memory is needed, all the others too. */
  #release(): void {
    // The end of the job schedules the next check.
    if (this.#working + this.#trying > 0) return;
    const releasesAll = this.#options.releaseAfterMs !== undefined || isMemoryShort();
    for (const child of this.#idle.slice(releasesAll ? 0 : this.#options.workers)) void this.#discard(child);
    if (releasesAll) this.#compiler.release();
    else this.#scheduleRelease();
  }

  /** True if a core is free, or if a test run has waited long enough to share one with the evaluations. */
  #mayTry(): boolean {
    if (this.#testRuns.isEmpty) return false;
    if (this.#working + this.#trying < Math.max(this.#options.workers, availableParallelism())) return true;
    const nowMs = performance.now();
    this.#testRunWaitsFromMs ??= nowMs;
    const leftMs = this.#testRunWaitsFromMs + TEST_RUN_WAIT_MS_MAX - nowMs;
    if (leftMs <= 0) return true;
    clearTimeout(this.#testRunTimer);
    this.#testRunTimer = setTimeout(() => this.#dispatch(), leftMs);
    return false;
  }

  /** Replaces a stopped process in advance, so that the next job does not wait. */
  #refill(): void {
    const { workers, lazy } = this.#options;
    if (lazy || this.#children.size >= workers) return;
    // The next job will report the error.
    this.#addIdle().catch(() => undefined);
  }

  async #addIdle(): Promise<void> {
    this.#starting++;
    try {
      const child = await this.#spawn();
      if (this.#closed) void this.#discard(child);
      else this.#idle.push(child);
    } finally {
      this.#starting--;
      this.#dispatch();
    }
  }

  async #carryOut(waiting: Waiting): Promise<void> {
    let child: RunChild | undefined;
    if ("task" in waiting.job && this.#idle.length === 0)
      this.preload(waiting.job.task.language, waiting.options.packs);
    try {
      child = this.#takeIdle(waiting.child) ?? (await this.#spawn());
      const { result, residentBytes } = await this.#converse(child, waiting);
      const isOneTooMany = this.#children.size > this.#options.workers + this.#testRunsMax;
      if (residentBytes > RECYCLE_BYTES || isOneTooMany) void this.#discard(child);
      else this.#idle.push(child);
      child = undefined;
      const mayLackStack =
        this.#options.stackMibMax !== undefined && "result" in result && result.result.verdict === "JE";
      waiting.resolve(mayLackStack ? await this.#repeatWithFullStack(waiting) : result);
    } catch (error) {
      // A child whose job failed is in an unknown state.
      if (child !== undefined) void this.#discard(child);
      waiting.reject(error);
    }
  }

  /** A small stack can end before the one that the meter counts. That is a judge error, and never another verdict. */
  async #repeatWithFullStack(waiting: Waiting): Promise<JobResult> {
    const child = await this.#spawn({ stackMibMax: undefined });
    try {
      return (await this.#converse(child, waiting)).result;
    } finally {
      void this.#discard(child);
    }
  }

  /** Processes die while they wait, too: of the memory guard, or when the system runs out of memory. */
  #takeIdle(wanted: RunChild | undefined): RunChild | undefined {
    this.#idle.sort((a, b) => Number(a === wanted) - Number(b === wanted));
    for (let child = this.#idle.pop(); child !== undefined; child = this.#idle.pop()) {
      if (child.isAlive) return child;
      void this.#discard(child);
    }
    return undefined;
  }

  async #converse(
    child: RunChild,
    waiting: Waiting,
  ): Promise<{ readonly result: JobResult; readonly residentBytes: number }> {
    waiting.options.signal?.throwIfAborted();
    child.hold(true);
    const {
      job,
      options: { packs = [] },
    } = waiting;
    child.mayRead = filesOf(job, packs);
    let tests = 0;
    try {
      return await new Promise((resolve, reject) => {
        waiting.stop = reject;
        child.listen(
          (message) => {
            switch (message.type) {
              case "progress":
                waiting.options.onProgress?.(message.progress);
                return;
              case "test":
                if (++tests <= waiting.reported) return;
                waiting.reported = tests;
                waiting.options.onTest?.(message.report);
                return;
              case "compile":
                void this.#compile(child, message, packs);
                return;
              case "finished":
                return resolve(message);
              case "failed":
              case "guard":
                return reject(new JobLost(message.reason));
              case "ready":
                return;
            }
          },
          (reason) => reject(new JobLost(reason)),
        );
        child.send({ type: "job", job, packs });
      });
    } finally {
      child.hold(false);
    }
  }

  async #compile(
    child: RunChild,
    message: FromRunProcess & { readonly type: "compile" },
    packs: readonly PackReference[],
  ): Promise<void> {
    // The pack is chosen here, because a run process could name any file and have the compiler read it.
    const pack = packs.find(({ language }) => language === message.request.language);
    const reply = await this.#compiler.compile({ ...message.request, pack });
    child.send({ type: "compiled", id: message.id, reply });
  }

  async #spawn({ stackMibMax }: Pick<EvaluatorOptions, "stackMibMax"> = this.#options): Promise<RunChild> {
    const { cacheDirectory, residentMibMax, lowPriority } = this.#options;
    const child: RunChild = new Child({
      entry: "./run-process",
      execArgv: RUN_PROCESS_FLAGS,
      arguments: [cacheDirectory, String(residentMibMax), lowPriority ? "low" : "normal"],
      cacheDirectory,
      stackMibMax,
    });
    this.#children.add(child);
    child.hold(true);
    try {
      await child.started();
      child.listen(
        () => undefined,
        // Dead while idle: the next job gets a new one.
        () => this.#forget(child),
      );
      return child;
    } catch (error) {
      void this.#discard(child);
      throw error;
    } finally {
      child.hold(false);
    }
  }

  #forget(child: RunChild): void {
    this.#children.delete(child);
    const index = this.#idle.indexOf(child);
    if (index >= 0) this.#idle.splice(index, 1);
  }

  async #discard(child: RunChild): Promise<void> {
    this.#forget(child);
    await child.kill();
  }
}
