/** Applies the manifest's and the organizers' decisions about problems to this node's library. */
import type { Sandbox } from "../../../sandbox/index.ts";
import { earlyBundlesOf, lockedBundlesOf, type Notice } from "../../../sessions/index.ts";
import { fromHex } from "../../../protocol/model/index.ts";
import type { BundleFiles } from "../bundles/index.ts";
import type { Store } from "../store/index.ts";
import { lockedName, revisionName } from "./judging.ts";
import type { Logger } from "./logging.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { ValidatorWarmup } from "./validator-warmup.ts";
import type { ProblemLibrary } from "./problem-library.ts";
import type { ProblemView } from "./problem-text.ts";
import { bundlesOfProblem, isSecretLevel, statementKeyOf } from "../../../protocol/model/secrecy.ts";
import { openTitle } from "../../../protocol/model/hidden-titles.ts";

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

export class ContestProblems {
  readonly #options: ContestProblemsOptions;
  readonly #warmup: ValidatorWarmup | null;
  readonly #titles = new Map<string, string>();

  constructor(options: ContestProblemsOptions) {
    this.#options = options;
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
    const titles = this.titles();
    return this.#entries().map(({ id, label, name, balloon }) => {
      const status = known.get(id);
      return {
        id,
        label,
        name: titles.get(label) ?? name,
        ...(balloon === undefined ? {} : { balloon }),
        state: status?.state ?? "wanted",
        chunksDone: status?.chunksDone ?? 0,
        chunksTotal: status?.chunksTotal ?? 0,
        fault: status?.fault ?? null,
      };
    });
  }

  /** An exam's titles by label. Only an organizer's machine can read them, and it tells no one before the start. */
  titles(): ReadonlyMap<string, string> {
    const { live, now } = this.#options.machine.participant;
    if (this.#titles.size > 0 || live === null || now < live.basis.startsAt) return this.#titles;
    for (const entry of this.#entries().filter(({ sealedTitle }) => sealedTitle !== undefined)) {
      const root = this.#options.rootKeys?.()?.find(({ problem }) => problem === entry.id)?.key;
      const title = root && openTitle(entry, statementKeyOf(root, entry));
      if (title !== undefined) this.#titles.set(entry.label, title);
    }
    return this.#titles;
  }

  /** Resolves a short name or a scoreboard label to the problem's short name. */
  named(text: string): string | undefined {
    const problems = this.#entries();
    const byId = problems.find(({ id }) => id === text);
    return (byId ?? problems.find(({ label }) => label.toLowerCase() === text.toLowerCase()))?.id;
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
  }

  /** Fetches the locked bundles, and opens those whose key this node has by now. */
  unlock(): void {
    const { library, machine } = this.#options;
    for (const { bundle, content, key } of lockedBundlesOf(machine.participant)) {
      library.expect([{ problem: lockedName(bundle), bundle, content, isLocked: true }]);
      if (key !== undefined) library.release(lockedName(bundle), key);
    }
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

  async hasBundles(): Promise<boolean> {
    const locked = lockedBundlesOf(this.#options.machine.participant).map(({ bundle }) => bundle);
    const early = earlyBundlesOf(this.#options.machine.participant);
    const packs = this.#options.machine.manifest()?.packs?.map(({ bundle }) => bundle) ?? [];
    for (const bundle of [...this.#entries().flatMap(bundlesOfProblem), ...locked, ...packs, ...early])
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
  replace({ problem, revision, sealedBundle, package: content, key }: ReplacedNotice): void {
    const { library } = this.#options;
    const name = revisionName(problem, revision);
    library.expect([{ problem: name, bundle: sealedBundle, content }]);
    library.release(name, fromHex(key));
  }

  release(released: readonly ReleasedKey[]): void {
    const { library, keys, logger } = this.#options;
    for (const { problem, key } of released) library.release(problem, fromHex(key));
    const writes = released.map(({ problem, key }) => ({ key: problem, value: fromHex(key) }));
    keys.write(writes).catch((error: unknown) => logger.error({ err: error }, "keys not stored"));
  }

  async stop(): Promise<void> {
    await this.#warmup?.stop();
  }

  #entries() {
    return this.#options.machine.manifest()?.problems ?? [];
  }
}
