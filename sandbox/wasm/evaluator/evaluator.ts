/** Dispatches jobs to run processes, one at a time each, and manages those processes. */
import { availableParallelism } from "node:os";
import { FILE_ERRORS, logRoutine } from "../../../system/errors/index.ts";
import { readMemory } from "../../../system/platform/index.ts";
import { isPackLanguage, type Language } from "../../../protocol/model/language-table.ts";
import { SandboxError } from "../../sandbox.ts";
import type { JudgeOptions, PackReference } from "../../sandbox.ts";
import { testsOf } from "../../../protocol/model/problem.ts";
import { isJudged } from "../../judging/index.ts";
import { Child } from "./child.ts";
import { CompileService } from "./compile-service.ts";
import { filesOf } from "./confined.ts";
import { FairQueue } from "./fair-queue.ts";
import type { FromRunProcess, Job, JobResult, ToRunProcess } from "./messages.ts";
import { GRACE_MS, Helpers } from "./helpers.ts";
import { keptWhileIdle, RELEASE_CHECK_MS } from "./idle-memory.ts";
import { JobProgress } from "./job-progress.ts";
import { type Member, SharedTests } from "./shared-tests.ts";
import { sampleOf } from "./toolchains.ts";
import { COMPILE_PROCESS_FLAGS, RUN_PROCESS_FLAGS, SHORT_LIVED_COMPILE_PROCESS_FLAGS } from "./process-flags.ts";

/** The maximum number of one client's waiting jobs. A node's scheduler queues far fewer. */
const QUEUE_MAX = 256;
/** After a test run, another one is expected for this long. */
const TEST_RUN_EXPECTED_MS = 60_000;
/** A host has one for each guest who has pressed Run. */
const TEST_RUNS_WAITING_MAX = 512;
/** Test runs yield to evaluations for this long. After that, one of them runs alongside the evaluations. */
const TEST_RUN_WAIT_MS_MAX = 1_500;
/** A run process that holds more after a job is replaced before the next one. */
const RECYCLE_BYTES = 768 * 1024 * 1024;
/** A submission whose tests take less than this is not worth sharing. */
const ALONE_MS = 100;
/** A compiler takes 0.7 GB, so an evaluator that is resized gets one for this many workers. */
const WORKERS_PER_COMPILER = 3;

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
  /** A helper has its job's. */
  readonly progress: JobProgress;
  /** Present if the job can pause or get help. */
  readonly tests: SharedTests | undefined;
  readonly isHelper: boolean;
  /** It was told to stop, so its judge error is no fault. */
  wasDismissed?: true;
}

type RunChild = Child<ToRunProcess, FromRunProcess>;

export class Evaluator {
  #options: EvaluatorOptions;
  readonly #compiler: CompileService;
  /** The jobs that wait for a compiler. A node would take their silence for a hang, and start them over. */
  readonly #compiling = new Set<{ readonly progress: JobProgress }>();
  readonly #queue = new FairQueue<Waiting>(QUEUE_MAX);
  /** Test runs, which use only free processes and never one that an evaluation needs. */
  readonly #testRuns = new FairQueue<Waiting>(TEST_RUNS_WAITING_MAX);
  /** Turns in the quick lane, of which one runs beside the workers. */
  readonly #quickTurns = new FairQueue<Waiting>(QUEUE_MAX);
  readonly #queues = [this.#queue, this.#quickTurns, this.#testRuns];
  #isQuickLaneBusy = false;
  #hasUsedQuickLane = false;
  readonly #helpers = new Helpers({
    idleCount: () => (this.#closed || !this.#queue.isEmpty ? 0 : this.#lendableWorkers),
    isJobBlocked: () => !this.#queue.isEmpty && this.#working + this.#helpers.count > this.#workers,
    onHelperEnded: () => this.#next(),
  });
  #workers: number;
  #trying = 0;
  #lastTestRunMs = Number.NEGATIVE_INFINITY;
  /** Since when a test run has been waiting without any being started. */
  #testRunWaitsFromMs: number | undefined;
  #testRunTimer: NodeJS.Timeout | undefined;
  readonly #idle: RunChild[] = [];
  readonly #children = new Set<RunChild>();
  /** Processes with a former priority, which take no further job. */
  #outdated = new WeakSet<RunChild>();
  /** Processes that will be idle in a moment. */
  #starting = 0;
  #working = 0;
  #compilersWarming = 0;
  #closed = false;
  #releaseTimer: NodeJS.Timeout | undefined;
  #idleFromMs = performance.now();
  #isWorkExpected = true;

  constructor(options: EvaluatorOptions) {
    this.#options = options;
    this.#workers = options.workers;
    // Most evaluators of a test run compile a few programs and end. Their results and their scheduling stay the same.
    const compilesLittle = options.shortLived === true || process.env["DIKAST_TEST_FEW_COMPILATIONS"] === "1";
    this.#compiler = new CompileService({
      processes: options.compileWorkers,
      cacheDirectory: options.cacheDirectory,
      execArgv: compilesLittle ? SHORT_LIVED_COMPILE_PROCESS_FLAGS : COMPILE_PROCESS_FLAGS,
      shortLived: options.shortLived,
      warmsBriefly: compilesLittle,
      lowPriority: options.lowPriority,
      stackMibMax: options.stackMibMax,
      onWorking: () => {
        for (const { progress } of this.#compiling) progress.repeat();
      },
    });
    this.#scheduleRelease();
  }

  /** How many test runs may run in addition to the workers. */
  get #testRunsMax(): number {
    return Math.max(1, Math.floor(this.#workers / 2));
  }

  /** Negative if helpers have to make room. */
  get #freeWorkers(): number {
    return this.#workers - this.#working - this.#trying - this.#helpers.count;
  }

  /** If helpers took every warm process, the next test run would wait seconds for a new one. */
  get #lendableWorkers(): number {
    const isTestRunExpected = performance.now() - this.#lastTestRunMs < TEST_RUN_EXPECTED_MS;
    return this.#freeWorkers - (isTestRunExpected ? 1 : 0);
  }

  /** The processes that stay while nothing runs. */
  get #keptWorkers(): number {
    return Math.min(this.#options.workers, this.#workers);
  }

  resize(workers: number): void {
    if (workers < this.#workers) for (const child of this.#idle.slice(workers)) void this.#discard(child);
    this.#workers = workers;
    this.#compiler.resize(Math.max(this.#options.compileWorkers, Math.floor(workers / WORKERS_PER_COMPILER)));
    this.#dispatch();
  }

  /** Only an administrator may raise a running process's priority, so the processes are replaced. */
  raisePriority(): boolean {
    if (!this.#options.lowPriority) return false;
    this.#options = { ...this.#options, lowPriority: false };
    this.#outdated = new WeakSet(this.#children);
    for (const child of this.#idle.splice(0)) void this.#discard(child);
    this.#compiler.raisePriority();
    return true;
  }

  expectWork(isExpected: boolean): void {
    this.#isWorkExpected = isExpected;
  }

  async unload(): Promise<void> {
    if (this.#isWorkExpected) return;
    await Promise.all([this.#compiler.release(), ...this.#idle.splice(0).map((child) => this.#discard(child))]);
  }

  preload(language: Language, packs?: readonly PackReference[]): void {
    if (sampleOf(language) !== undefined) this.#compiler.preload(language, packs);
  }

  /** Starts the run processes that are missing. @throws SandboxError when they do not start. */
  async start(): Promise<void> {
    await Promise.all(Array.from({ length: this.#keptWorkers - this.#children.size }, () => this.#addIdle()));
  }

  /**
   * Carries out a job when it is the client's turn.
   * @throws the signal's reason; JobLost; SandboxError when closed or when the client has too much waiting.
   */
  async carryOut(client: string, job: Job, options: JobOptions = {}, child?: RunChild): Promise<JobResult> {
    options.signal?.throwIfAborted();
    if (this.#closed) throw new SandboxError("DIKAST_SANDBOX_CLOSED", "the sandbox is closed");
    const isTestRun = (options.isTestRun ?? options.isTrial) === true;
    const tests = isTestRun ? undefined : this.#sharedTestsOf(job, options);
    const queue = isTestRun ? this.#testRuns : tests?.isQuick ? this.#quickTurns : this.#queue;
    let onAbort: (() => void) | undefined;
    try {
      return await new Promise<JobResult>((resolve, reject) => {
        const progress = new JobProgress(job, tests, options.onProgress);
        const state = { stop: undefined, reported: 0, progress, tests, isHelper: false };
        const waiting: Waiting = { job, options, child, resolve, reject, ...state };
        if (!queue.push(client, waiting)) {
          const message = `more than ${isTestRun ? TEST_RUNS_WAITING_MAX : QUEUE_MAX} submissions are already waiting`;
          throw new SandboxError("DIKAST_SANDBOX_BUSY", message);
        }
        if (tests !== undefined && this.#mayShare) this.#helpers.offer(tests, (signal) => this.#help(waiting, signal));
        onAbort = () => this.#cancel(waiting, options.signal?.reason);
        options.signal?.addEventListener("abort", onAbort, { once: true });
        this.#dispatch();
      });
    } finally {
      if (onAbort !== undefined) options.signal?.removeEventListener("abort", onAbort);
      tests?.end();
      if (tests !== undefined) this.#helpers.withdraw(tests);
    }
  }

  /** In a short life, a further process would not earn back its start. */
  get #mayShare(): boolean {
    return this.#workers > 1 && this.#options.shortLived !== true;
  }

  #sharedTestsOf(job: Job, { workersMax }: JobOptions): SharedTests | undefined {
    if (job.type !== "judge" || job.reports || !isJudged(job.task)) return undefined;
    const { problem, turn } = job.task;
    if (turn === undefined && !this.#mayShare) return undefined;
    return new SharedTests(testsOf(problem.root).length, turn, workersMax);
  }

  /** Only the job's own process reports errors. Returns false if the helper has failed. */
  async #help(owner: Waiting, signal: AbortSignal): Promise<boolean> {
    const { promise, resolve, reject } = Promise.withResolvers<JobResult>();
    const options = { packs: owner.options.packs, signal };
    const helper: Waiting = { ...owner, options, resolve, reject, stop: undefined, isHelper: true };
    signal.addEventListener("abort", () => helper.stop?.(signal.reason));
    void this.#carryOut(helper);
    const done = await promise.catch(logRoutine(FILE_ERRORS, "run tests in a second process"));
    if (done === undefined) return false;
    if (isUndecided(done)) return helper.wasDismissed === true;
    if (done.type === "judge" && owner.job.type === "judge")
      owner.options.onProgress?.({
        done: done.result.tests.length,
        total: testsOf(owner.job.task.problem.root).length,
      });
    owner.resolve(done);
    // The job's own process may be in a test that the rules have skipped.
    setTimeout(() => owner.stop?.(new JobLost("the result is already known")), GRACE_MS).unref();
    return true;
  }

  async warm(client: string, languages: readonly Language[], options: JobOptions = {}): Promise<void> {
    const run = async (some: readonly Language[]): Promise<void> => {
      if (some.length === 0) return;
      const job: Job = { type: "warm", languages: some, prices: options.prices };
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
    // One job starts at once beside the helpers, and one of them leaves after its test.
    const lent = Math.max(0, this.#helpers.count - 1) + Math.max(0, this.#trying - this.#testRunsMax);
    const workers = this.#workers - lent;
    if (!this.#options.shortLived || this.#compilersWarming === 0) return workers;
    return Math.max(1, Math.min(workers, availableParallelism() - 1));
  }

  async close(): Promise<void> {
    this.#closed = true;
    const closed = new SandboxError("DIKAST_SANDBOX_CLOSED", "the sandbox is closed");
    clearTimeout(this.#testRunTimer);
    clearTimeout(this.#releaseTimer);
    for (const queue of this.#queues) for (const waiting of queue.remove(() => true)) waiting.reject(closed);
    await Promise.all([this.#compiler.close(), ...[...this.#children].map((child) => this.#discard(child))]);
  }

  #cancel(waiting: Waiting, reason: unknown): void {
    for (const queue of this.#queues) queue.remove((other) => other === waiting);
    if (waiting.stop === undefined) waiting.reject(reason);
    else waiting.stop(reason);
  }

  #dispatch(): void {
    this.#startQuickTurn();
    this.#startJobs();
    this.#helpers.review();
  }

  #startQuickTurn(): void {
    const waiting = this.#isQuickLaneBusy ? undefined : this.#quickTurns.shift();
    if (waiting === undefined) return;
    this.#isQuickLaneBusy = this.#hasUsedQuickLane = true;
    void this.#carryOut(waiting).finally(() => {
      this.#isQuickLaneBusy = false;
      this.#next();
    });
  }

  #startJobs(): void {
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
    while (this.#mayTry()) {
      const waiting = this.#testRuns.shift();
      if (waiting === undefined) break;
      this.#testRunWaitsFromMs = undefined;
      this.#lastTestRunMs = performance.now();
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
    this.#idleFromMs = performance.now();
    this.#scheduleRelease();
  }

  #scheduleRelease(): void {
    clearTimeout(this.#releaseTimer);
    this.#releaseTimer = setTimeout(() => this.#release(), this.#options.releaseAfterMs ?? RELEASE_CHECK_MS).unref();
  }

  /** Ends the extra processes, and as many of the others as memory and the expected work call for. */
  #release(): void {
    // The end of the job schedules the next check.
    if (this.#working + this.#trying > 0 || this.#isQuickLaneBusy) return;
    const kept =
      this.#options.releaseAfterMs === undefined
        ? keptWhileIdle(performance.now() - this.#idleFromMs, this.#isWorkExpected, readMemory())
        : "nothing";
    const keptWorkers = { everything: this.#keptWorkers, interpreters: 1, nothing: 0 }[kept];
    for (const child of this.#idle.slice(keptWorkers)) void this.#discard(child);
    if (kept !== "everything") void this.#compiler.release();
    if (kept !== "nothing") this.#scheduleRelease();
  }

  /** True if a worker or a core is free, or if a test run has waited long enough to share one with the evaluations. */
  #mayTry(): boolean {
    if (this.#testRuns.isEmpty) return false;
    if (this.#queue.isEmpty && this.#working + this.#trying < this.#workers) return true;
    if (this.#trying >= this.#testRunsMax) return false;
    if (this.#working + this.#trying < Math.max(this.#workers, availableParallelism())) return true;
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
    if (this.#options.lazy || this.#children.size >= this.#keptWorkers) return;
    // The next job will report the error.
    this.#addIdle().catch(logRoutine(FILE_ERRORS, "start a spare process"));
  }

  async #addIdle(): Promise<void> {
    this.#starting++;
    try {
      const child = await this.#spawn();
      if (this.#closed || this.#outdated.has(child)) void this.#discard(child);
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
      const isOneTooMany = this.#children.size > this.#workers + this.#testRunsMax + Number(this.#hasUsedQuickLane);
      if (residentBytes > RECYCLE_BYTES || isOneTooMany || this.#outdated.has(child)) void this.#discard(child);
      else this.#idle.push(child);
      child = undefined;
      // A helper has the result, and delivers it.
      if (!waiting.isHelper && isUndecided(result) && waiting.tests?.hasEnded) return;
      const hasFailed = isUndecided(result) && !waiting.isHelper && !waiting.wasDismissed && !waiting.tests?.isQuick;
      const mayLackStack = hasFailed && this.#options.stackMibMax !== undefined;
      waiting.resolve(withPause(mayLackStack ? await this.#repeatWithFullStack(waiting) : result, waiting.tests));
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
    const shared = waiting.tests;
    const member: Member = {
      isHelper: waiting.isHelper,
      mustLeave: () => this.#freeWorkers < 0 || !this.#queue.isEmpty,
      reply: (reply) => {
        if (reply.type === "stop") waiting.wasDismissed = true;
        child.send({ type: "test-reply", reply });
      },
    };
    try {
      return await new Promise((resolve, reject) => {
        waiting.stop = reject;
        child.listen(
          (message) => {
            switch (message.type) {
              case "progress":
                if (!waiting.isHelper) waiting.progress.report(message.progress);
                return;
              case "heartbeat":
                return waiting.progress.repeat();
              case "test-request":
                shared?.ask(member, message.request);
                this.#helpers.review();
                return;
              case "test":
                if (++tests <= waiting.reported) return;
                waiting.reported = tests;
                waiting.options.onTest?.(message.report);
                return;
              case "compile":
                void this.#compile(child, message, packs, waiting);
                return;
              case "finished":
                if (!isUndecided(message.result)) shared?.end();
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
        child.send({ type: "job", job: jobToSend(waiting), packs });
      });
    } finally {
      shared?.leave(member);
      child.hold(false);
    }
  }

  async #compile(
    child: RunChild,
    message: FromRunProcess & { readonly type: "compile" },
    packs: readonly PackReference[],
    { progress, tests }: Waiting,
  ): Promise<void> {
    // The pack is chosen here, because a run process could name any file and have the compiler read it.
    const pack = packs.find(({ language }) => language === message.request.language);
    const compilation = { progress };
    this.#compiling.add(compilation);
    const reply = await this.#compiler.compile({ ...message.request, pack }, tests?.isQuick);
    this.#compiling.delete(compilation);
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

function isUndecided(done: JobResult): boolean {
  return "result" in done && done.result.verdict === "JE";
}

function withPause(done: JobResult, tests: SharedTests | undefined): JobResult {
  const pause = isUndecided(done) ? tests?.pause() : undefined;
  return done.type === "judge" && pause !== undefined ? { ...done, result: { ...done.result, pause } } : done;
}

function jobToSend({ job, tests, isHelper }: Waiting): Job {
  if (job.type !== "judge" || tests === undefined) return job;
  const aloneMs = isHelper || tests.resumedAt > 0 ? 0 : Math.min(ALONE_MS, job.task.turn?.ms ?? ALONE_MS);
  return { ...job, aloneMs };
}
