/** The one process of a data directory. It runs any number of contests, which share its page and its ports. */
import { AsyncLocalStorage } from "node:async_hooks";
import { mkdir, rm, rmdir } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { setTimeout } from "../../system/clock/index.ts";
import {
  handledElsewhere,
  logFailure,
  logRoutine,
  logToConsole,
  setFailureLog,
  SYSTEM_ERRORS,
} from "../../system/errors/index.ts";
import { type ContestId, InvariantError } from "../../protocol/model/index.ts";
import { hasLeft, isFinished, type KnownContest, markLeft, type Settings } from "../node/config/index.ts";
import { PracticeHub } from "../classroom/practice/index.ts";
import { openSandbox } from "../node/runtime/index.ts";
import { Budget, SharedPorts } from "../node/network/index.ts";
import { type Lock, LockError, lockDirectory } from "../node/store/index.ts";
import type { GuestServers } from "../servers/guests/index.ts";
import { type ContestPlan, ContestRun, type Shared } from "./contest-run.ts";
import { processFolder } from "./control-client.ts";
import { closeIdleContests } from "./idle-contests.ts";
import { Opener } from "./opener.ts";
import type { HomeFactory, Pages } from "./pages.ts";
import { ResourceMeter } from "./resource-meter.ts";
import { SharedSandboxes } from "./shared-sandboxes.ts";
import { StartupFiles } from "./startup-files.ts";
import { awaitSuccessor, prepareToFollow } from "./succession.ts";
import { followNextRound } from "./takeover/next-round.ts";

export interface HostOptions {
  readonly root: string;
  /** The settings of the command that started the process. */
  readonly settings: Settings;
  /** True for `dikast web`, which also runs without a contest. */
  readonly isKept: boolean;
  /** Plans a stored contest that is not over, as `dikast sage` or `dikast join` would resume it. */
  readonly resume: (contest: string, settings: Settings) => Promise<ContestPlan>;
  /** Resolves at a second Ctrl-C. */
  readonly hurried?: Promise<unknown>;
  readonly home: HomeFactory;
  /** Reports the failure of a contest that no command is waiting for. */
  readonly onFailure: (error: unknown) => void;
}

/** A process that cannot shut down cleanly within this time exits anyway. */
const STOP_MS_MAX = 5_000;

export class HostProcess {
  readonly options: HostOptions;
  readonly opener = new Opener(this);
  readonly practice: PracticeHub;
  /** Resolves with the reason as soon as the process begins to stop. */
  readonly ending: Promise<unknown>;
  readonly end: (reason: unknown) => void;
  readonly #lock: Lock;
  readonly #startupFiles: StartupFiles;
  readonly #shared: Shared;
  readonly #runs = new Map<string, ContestRun>();
  /** The runs that a command in a terminal waits for. */
  readonly #owned = new WeakSet<ContestRun>();
  /** The runs that take over from those whose contests were replaced. */
  readonly #successors = new WeakMap<ContestRun, Promise<ContestRun>>();
  /** The contest whose code is running, so that a bug stops only that contest. */
  readonly #current = new AsyncLocalStorage<{ run?: ContestRun }>();
  readonly #stopClosingIdle: () => void;
  #pages: Promise<Pages> | undefined;
  #guestServers: Promise<GuestServers> | undefined;
  #isEnding = false;
  #isKept: boolean;

  private constructor(options: HostOptions, lock: Lock, startupFiles: StartupFiles) {
    this.options = options;
    this.#isKept = options.isKept;
    this.#lock = lock;
    this.#startupFiles = startupFiles;
    const { promise, resolve } = Promise.withResolvers<unknown>();
    this.ending = promise;
    this.end = (reason) => {
      this.#isEnding = true;
      resolve(reason);
      for (const run of this.#runs.values()) run.end(reason);
    };
    const sandboxes = new SharedSandboxes();
    this.practice = new PracticeHub({
      root: options.root,
      withNode: async (known, use) => await this.opener.withNode(known, use),
      // Practice must not slow down a round that is running.
      openSandbox: async () => await openSandbox({ ...options.settings, slots: 1 }, sandboxes.share, false, true),
    });
    this.#shared = {
      root: options.root,
      hurried: options.hurried,
      meter: new ResourceMeter(options.root),
      sandboxes,
      practice: this.practice,
      budget: new Budget(),
      toolsListeners: new Map(),
      ports: new SharedPorts((name) => this.opener.onUnknownConnection(name)),
      roundsBeside: (directory) => this.opener.roundsBeside(directory),
      guestServers: async () => await (this.#guestServers ??= this.#openGuestServers()),
      showPage: async (run) => {
        if (run.plan.settings.web !== "off") return await (await this.pages()).show(run);
        await (await this.#pages)?.show(run);
        return null;
      },
      isOfCommand: (run) => this.#owned.has(run),
      onStop: (run) => {
        const isProcessNeeded = this.#othersMatter(run) || (this.#isKept && hasLeft(run.directory));
        (isProcessNeeded ? run : this).end("asked to stop");
      },
    };
    this.#stopClosingIdle = closeIdleContests(this, this.#shared.isOfCommand);
    setFailureLog((failure) => {
      const logger = (this.#current.getStore()?.run ?? this.runs[0])?.logger;
      if (logger === undefined) logToConsole(failure);
      else logger[failure.level]({ err: failure.error }, failure.message);
    });
    // An unhandled rejection in a library must not stop a contest. Our own bugs are `InvariantError`s, and do.
    process.on("unhandledRejection", (error) => {
      const run = this.#current.getStore()?.run;
      (run ?? this.runs[0])?.logger?.error({ err: error }, "unhandled promise rejection");
      if (error instanceof InvariantError) (run ?? this).end(error);
    });
  }

  /** Undefined if another process already runs this data directory. */
  static async open(options: HostOptions): Promise<HostProcess | undefined> {
    const startupFiles = await StartupFiles.in(options.root);
    await mkdir(processFolder(options.root), { recursive: true, mode: 0o700 });
    try {
      return new HostProcess(options, await lockDirectory(processFolder(options.root)), startupFiles);
    } catch (error) {
      // The folder is gone if the other process has just stopped.
      if (error instanceof LockError || (error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
      throw error;
    }
  }

  get isEnding(): boolean {
    return this.#isEnding;
  }

  get runs(): readonly ContestRun[] {
    return [...this.#runs.values()];
  }

  /** Keeps the process alive without a contest, for someone who is using its home page. */
  keep(): void {
    this.#isKept = true;
  }

  runIn(directory: string): ContestRun | undefined {
    return this.#runs.get(directory);
  }

  /** Starts the page's server on first use. A process without a page never loads its code. */
  async pages(): Promise<Pages> {
    this.#pages ??= import("./pages.ts").then(async ({ Pages }) => await Pages.open(this));
    return await this.#pages;
  }

  /** Runs a contest for a command. If the page had opened it, it restarts with the command's settings. */
  async runForCommand(plan: ContestPlan, awaited?: ContestRun): Promise<ContestRun> {
    const before = this.#runs.get(plan.settings.dataDirectory);
    // A new contest's folder looks free until it has started, so two commands can pick the same one.
    if (before !== undefined && before !== awaited && plan.again !== undefined) {
      await before.ready.catch(handledElsewhere);
      return await this.runForCommand(await plan.again(), before);
    }
    if (before !== undefined && (!this.#owned.has(before) || before.isEnding)) {
      this.#runs.delete(before.directory);
      before.end("restarted");
      await before.ended.catch(handledElsewhere);
    }
    const run = this.run(plan);
    this.#owned.add(run);
    return run;
  }

  /** If the contest's folder is in use, the run fails with a `LockError`. */
  run(plan: ContestPlan): ContestRun {
    const context: { run?: ContestRun } = {};
    const run = this.#current.run(context, () => new ContestRun(plan, this.#shared));
    context.run = run;
    if (this.#isEnding) run.end("the process is stopping");
    if (this.#runs.has(run.directory)) return run;
    this.#runs.set(run.directory, run);
    this.opener.closedAsUnused.delete(run.directory);
    const forget = (): void => {
      if (this.#runs.get(run.directory) !== run) return;
      this.#runs.delete(run.directory);
      if (!this.#successors.has(run)) this.#endIfLast(run);
    };
    run.ended.then(forget, forget);
    run.ready
      .then(async () => await this.#watchForSuccessor(run), handledElsewhere)
      .catch((error: unknown) => {
        if (!run.isEnding) logFailure("look for a contest that replaces this one")(error);
      });
    run.ready
      .then(async () => await this.#watchForNextRound(run), handledElsewhere)
      .catch((error: unknown) => {
        if (!run.isEnding) logFailure("follow the club to its next round")(error);
      });
    run.ready
      .then(async () => await this.#inheritChoices(run), handledElsewhere)
      .catch((error: unknown) => {
        if (!run.isEnding) logFailure("take over the last round's balloons, printing, mail and STUN server")(error);
      });
    return run;
  }

  /** Like `run.ended`, but it follows a contest that is replaced. `onMoved` gets each further run. */
  async endOf(run: ContestRun, onMoved?: (next: ContestRun) => void): Promise<unknown> {
    const reason = await run.ended;
    const next = await this.#successors.get(run);
    if (next === undefined) return reason;
    onMoved?.(next);
    return await this.endOf(next, onMoved);
  }

  #endIfLast(run: ContestRun): void {
    if (!this.#isKept && this.#owned.has(run) && !this.#othersMatter(run)) this.end("no contest is left");
  }

  async #watchForSuccessor(run: ContestRun): Promise<void> {
    const { node, plan } = run;
    if (node === undefined || node.isReadOnly || plan.successor === undefined) return;
    const successor = await awaitSuccessor(node, run.stopped);
    if (successor === undefined) return;

    const store = await prepareToFollow(node, successor);
    if (run.isEnding || node.state.live !== null) return;
    if (store === undefined) return await this.#watchForSuccessor(run);
    if (store !== "refused") {
      const moving = this.#move(run, successor.contest, store, plan.successor);
      this.#successors.set(run, moving);
      return void moving.catch(this.#owned.has(run) ? this.end : this.options.onFailure);
    }

    // A standby would otherwise start the old contest at its scheduled time.
    await markLeft(run.directory, true);
    plan.onWarning?.("the organizer has changed the problems; add this machine again, with a new invite");
    run.end("replaced");
  }

  async #watchForNextRound({ node, plan, stopped }: ContestRun): Promise<void> {
    if (node?.organized?.nodeKeys === undefined || node.isReadOnly) return;
    const contest = await followNextRound(node, stopped);
    const next = await this.options.resume(contest, plan.settings);
    if (this.runIn(next.settings.dataDirectory) === undefined) await this.opener.start(next);
  }

  async #inheritChoices({ node, directory }: ContestRun): Promise<void> {
    const isOwnRound = node?.organized?.previousRound !== undefined && node.organized.nodeKeys === undefined;
    if (!isOwnRound || node.isReadOnly || node.state.live !== null) return;
    await (await import("./round-choices.ts")).inheritChoices(this, node, directory);
  }

  async #move(
    old: ContestRun,
    contest: ContestId,
    store: (old: KnownContest) => Promise<void>,
    planOf: (contest: string) => Promise<ContestPlan>,
  ): Promise<ContestRun> {
    const known = this.opener.contests().find(({ directory }) => directory === old.directory);
    // The node's key may be among them.
    old.keepFiles();
    old.end("replaced");
    await old.ended;
    if (known !== undefined) await store(known);
    const plan = { ...(await planOf(contest)), replaces: known?.contest };
    if (this.#owned.has(old)) return await this.runForCommand(plan);
    return this.runIn(plan.settings.dataDirectory) ?? (await this.opener.start(plan));
  }

  /** A contest that was opened only to be looked at does not keep the process alive. */
  #othersMatter(run: ContestRun): boolean {
    const isLive = (other: ContestRun): boolean =>
      this.#owned.has(other) || !(isFinished(other.directory) || hasLeft(other.directory));
    return this.runs.some((other) => other !== run && isLive(other));
  }

  async #openGuestServers(): Promise<GuestServers> {
    const { GuestServers } = await import("../servers/guests/index.ts");
    return new GuestServers(this.opener.forGuests(), this.options.root);
  }

  /** Stops every contest and server. Open pages show `failure` as the reason. */
  async close(failure?: unknown): Promise<void> {
    this.end("closed");
    await Promise.all(this.runs.map(({ handedOver }) => handedOver));
    const guard = setTimeout(() => {
      if (failure instanceof Error) process.stderr.write(`dikast: ${failure.message}\n`);
      this.#lock.releaseSync();
      process.exit(1);
    }, STOP_MS_MAX);
    this.#stopClosingIdle();
    this.#shared.meter?.close();
    await (await this.#pages?.catch(handledElsewhere))?.close(failure);
    await Promise.allSettled([this.practice.close(), ...this.runs.map(({ ended }) => ended)]);
    // A first start that led nowhere, as with a mistyped invite, leaves nothing behind.
    const isUnused = (failure !== undefined || !this.options.isKept) && this.opener.contests().length === 0;
    if (isUnused) await rm(path.join(this.options.root, "page.json"), { force: true });
    await this.#lock.release();
    await rmdir(processFolder(this.options.root)).catch(logRoutine(SYSTEM_ERRORS, "remove the process's folder"));
    await this.#startupFiles.removeFolders();
    clearTimeout(guard);
  }
}
