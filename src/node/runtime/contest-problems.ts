/** Applies the manifest's and the organizers' decisions about problems to this node's library. */
import { setTimeout } from "../../../system/clock/index.ts";
import type { Sandbox } from "../../../sandbox/index.ts";
import {
  earlyBundlesOf,
  expectsWork,
  lockedBundlesOf,
  type Notice,
  unloggedRevisionsOf,
} from "../../../sessions/index.ts";
import { fromHex, type Hash } from "../../../protocol/model/index.ts";
import type { BundleFiles } from "../bundles/index.ts";
import type { Store } from "../store/index.ts";
import { lockedName, revisionName } from "./judging.ts";
import type { Logger } from "./logging.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { ValidatorWarmup } from "./validator-warmup.ts";
import type { ProblemLibrary, ProblemStatus } from "./problem-library.ts";
import type { ProblemView } from "./problem-text.ts";
import { bundlesOfProblem, isSecretLevel, revisedKeyOf } from "../../../protocol/model/secrecy.ts";
import { problemNamed } from "../../../protocol/model/swapped-problems.ts";
import { CatchUpDetector } from "./log-watch.ts";
import { ProblemTitles } from "./problem-titles.ts";

export type ReplacedNotice = Extract<Notice, { readonly type: "problem-replaced" }>;

export interface ReleasedKey {
  readonly problem: string;
  /** In hex. */
  readonly key: string;
}

export interface ContestProblemsOptions {
  readonly library: ProblemLibrary;
  readonly machine: NodeMachine;
  readonly files: BundleFiles;
  /** Keeps released keys. */
  readonly keys: Store;
  /** Null if this node does not evaluate. */
  readonly sandbox: (() => Promise<Sandbox>) | null;
  readonly logger: Logger;
  /** The problems' root keys, if this is an organizer's machine. */
  readonly rootKeys?: () => readonly { readonly problem: string; readonly key: Uint8Array }[] | undefined;
}

/** A node compiles validators after this long without evaluations. */
const QUIET_MS = 3_000;
const CATCH_UP_POLL_MS = 100;

export class ContestProblems {
  readonly #options: ContestProblemsOptions;
  readonly #warmup: ValidatorWarmup | null;
  readonly titles: ProblemTitles;
  /** These stay open while a replacement arrives, so that contestants keep their editor and can submit. */
  readonly #shown = new Set<string>();
  /** The statements' keys, once this node knows which revisions they are for. */
  #keys: ReadonlyMap<string, Uint8Array> | undefined;
  #awaitedStart = false;
  readonly #catchUp = new CatchUpDetector();
  #catchUpTimer: NodeJS.Timeout | undefined;

  constructor(options: ContestProblemsOptions) {
    this.#options = options;
    this.titles = new ProblemTitles(options);
    const { library, machine, sandbox, logger } = options;
    this.#warmup =
      sandbox === null
        ? null
        : new ValidatorWarmup({
            library,
            sandbox,
            isBusy: () => {
              const { evaluating, queued } = machine.status();
              return evaluating + queued > 0;
            },
            quietMs: QUIET_MS,
            onFailed: (problem, error) => logger.warn({ problem, err: error }, "not prepared"),
          });
  }

  /** The problems in manifest order, each with its download state. */
  views(): readonly ProblemView[] {
    const known = new Map(this.#options.library.status().map((status) => [status.problem, status]));
    const titles = this.titles.forContestants();
    return this.#entries().map(({ id, label, name, balloon }) => {
      const status = known.get(this.#catchUpTimer === undefined ? this.#options.library.latest(id) : id);
      if (status?.state === "open") this.#shown.add(id);
      const shortName = this.#options.library.shortNameOf(id);
      return {
        id,
        ...(shortName !== undefined && { shortName }),
        label,
        name: titles.get(label) ?? name,
        ...(balloon === undefined ? {} : { balloon }),
        state: this.#shown.has(id) ? "open" : (status?.state ?? "wanted"),
        chunksDone: status?.chunksDone ?? 0,
        chunksTotal: status?.chunksTotal ?? 0,
        fault: status?.fault ?? null,
      };
    });
  }

  /** Users know a problem by its short name, and see the progress of its newest revision only. */
  asShown(status: ProblemStatus): ProblemStatus {
    const view = this.views().find(({ id }) => id === status.problem.split("@")[0]);
    if (view === undefined) return status;
    const { id: problem, state, chunksDone, chunksTotal, fault } = view;
    return { problem, state, chunksDone, chunksTotal, fault };
  }

  /** Resolves a short name or a scoreboard label to the problem's short name. */
  named(text: string): string | undefined {
    return (problemNamed(this.#entries(), text) ?? problemNamed(this.views(), text))?.id;
  }

  /** Registers the manifest's bundles with the library. */
  expect(): void {
    this.#options.library.expect(
      this.#entries().flatMap(({ id, sealedBundle, package: content }) =>
        sealedBundle === null ? [] : [{ problem: id, bundle: sealedBundle, content }],
      ),
    );
    this.unlock();
    // A problem that was replaced before the start is downloaded early too, and opened with the others.
    void this.#options.library.keep(earlyBundlesOf(this.#options.machine.participant), 0);
    this.#openEarlyRevisions();
  }

  /** Fetches the locked bundles, and opens those whose key this node has by now. */
  unlock(): void {
    const { library, machine } = this.#options;
    for (const { problem, bundle, content, key } of lockedBundlesOf(machine.participant)) {
      library.expect([
        { problem: lockedName(bundle), bundle, content, isLocked: true, canWait: () => this.#canTestsWait(problem) },
      ]);
      if (key !== undefined) library.release(lockedName(bundle), key);
    }
  }

  /** The organizer's machines need all tests. So does everyone after the end, to upsolve when the sage has gone. */
  #canTestsWait(problem: string): boolean {
    const { machine } = this.#options;
    if (machine.sage() !== null || expectsWork(machine.participant, problem)) return false;
    const { role, phase, secrecy } = machine.status();
    return role !== "sage" && secrecy?.judge !== "trusted" && phase !== "ended";
  }

  /** Called when a problem becomes readable, so that its validator can be compiled. */
  opened(problem: string): void {
    const { machine } = this.#options;
    const isLocked = problem.startsWith("#");
    // At a secret level the other bundles hold no validator. At `all`, a sage judges only in an emergency.
    const { config, joining } = machine.participant;
    const isMember = config.role === "observer" ? joining.teamProof != null : config.role !== "sage";
    const isJudged = !isSecretLevel(machine.manifest() ?? {}) && isMember;
    if (isLocked || isJudged) this.#warmup?.want(problem);
  }

  /** The problems' statements and tests. */
  bundles(): readonly Hash[] {
    const { participant } = this.#options.machine;
    const locked = lockedBundlesOf(participant).map(({ bundle }) => bundle);
    return [...new Set([...this.#entries().flatMap(bundlesOfProblem), ...locked, ...earlyBundlesOf(participant)])];
  }

  async hasBundles(): Promise<boolean> {
    const packs = this.#options.machine.manifest()?.packs?.map(({ bundle }) => bundle) ?? [];
    for (const bundle of [...this.bundles(), ...packs])
      if (!(await this.#options.files.isComplete(bundle))) return false;
    return true;
  }

  /** Open bundles name the problems and belong in the archive. Only sages need them soon. */
  keepOpenBundles(inMs: number): void {
    const { library, machine } = this.#options;
    const bundles = this.#entries().flatMap(({ openBundle }) => (openBundle === null ? [] : [openBundle]));
    void library.keep(bundles, machine.sage() === null ? inMs : 0);
  }

  /** Judging with it waits until its bundle is here. */
  replace({ problem, revision, sealedBundle, package: content, key, isEarly, publicTests }: ReplacedNotice): void {
    const { library, machine } = this.#options;
    const isSuperseded = isEarly === true && unloggedRevisionsOf(machine.participant).has(problem);
    const judged = revisionName(problem, revision);
    // Kept tests are usually open already, and then only get one more name.
    if (publicTests !== undefined) {
      const tests = { problem: judged, bundle: publicTests.bundle, content: publicTests.content };
      library.revise(tests, fromHex(publicTests.key), undefined);
    }
    const entry = {
      problem: publicTests === undefined ? judged : `${judged}.statement`,
      bundle: sealedBundle,
      content,
    };
    library.revise(entry, fromHex(key), isSuperseded ? undefined : problem);
  }

  /** The log has the replacements from before the start only some seconds after it. */
  #openEarlyRevisions(): void {
    const { library, machine } = this.#options;
    for (const [problem, revision] of unloggedRevisionsOf(machine.participant)) {
      const { sealedBundle: bundle, package: content, key: signed } = revision;
      const key = signed && revisedKeyOf(machine.manifest() ?? {}, signed, this.#keys?.get(problem), true);
      if (bundle !== null && key != null)
        library.revise({ problem: `${problem}@early`, bundle, content }, key, problem);
    }
  }

  /** A node that has the member list before the start was in touch in time to hear of every early replacement. */
  noteMemberList(): void {
    const { live, now } = this.#options.machine.participant;
    if (live !== null && now < live.basis.startsAt) this.#awaitedStart = true;
  }

  /**
   * Suppose that Ann registers on Monday, a problem is swapped on Thursday, and she returns a minute after the start.
   * The keys reach her before the log does, and would open Monday's problem.
   */
  #mayLackRevisions(): boolean {
    const { machine } = this.#options;
    if (this.#awaitedStart || machine.sage() !== null) return false;
    return !this.#catchUp.poll(machine.participant);
  }

  release(released: readonly ReleasedKey[]): void {
    const { library, keys, logger } = this.#options;
    clearTimeout(this.#catchUpTimer);
    this.#catchUpTimer = undefined;
    // After a restart, the library already has the stored keys.
    if (!released.every(({ problem }) => library.hasKey(problem)) && this.#mayLackRevisions()) {
      this.#catchUpTimer = setTimeout(() => this.release(released), CATCH_UP_POLL_MS);
      return;
    }
    this.#keys = new Map(released.map(({ problem, key }) => [problem, fromHex(key)]));
    this.#openEarlyRevisions();
    for (const [problem, key] of this.#keys) library.release(problem, key);
    const writes = released.map(({ problem, key }) => ({ key: problem, value: fromHex(key) }));
    keys.write(writes).catch((error: unknown) => logger.error({ err: error }, "keys not stored"));
  }

  async stop(): Promise<void> {
    clearTimeout(this.#catchUpTimer);
    await this.#warmup?.stop();
  }

  #entries() {
    return this.#options.machine.manifest()?.problems ?? [];
  }
}
