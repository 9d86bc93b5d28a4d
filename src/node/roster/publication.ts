/**
 * Decides when the stored roster is published, and for which teams. It goes to three places: the admissions of the
 * sage, the contest's log, and a copy in `roster.csv`. `publisher.ts` works out what the first two lack.
 *
 * Publishing all teams is slow in a large contest, so it happens only when the circumstances have changed. Otherwise
 * only the edited teams are published. Logging them all takes a minute, so edits have a queue of their own.
 */
import Mutex from "p-mutex";
import { delay, setTimeout } from "../../../system/clock/index.ts";
import { takesPart } from "../../../protocol/ledger/clusters/history.ts";
import { type NodeId, TEAMS_IN_COMMAND_MAX } from "../../../protocol/model/index.ts";
import { writeIn } from "../../../system/files/index.ts";
import { keepRosterCopy, keepUsersRoster } from "./files.ts";
import { LogQueue } from "./log-queue.ts";
import { publishToLog, publishToSage, type RosterNode } from "./publisher.ts";
import type { TeamStore } from "./store.ts";

export interface PublicationOptions extends RosterNode {
  readonly store: TeamStore;
  readonly dataDirectory: string;
  readonly isOrganizer: () => boolean;
  readonly onError: (error: unknown) => void;
}

export interface RosterNotice {
  readonly type: string;
  readonly node?: NodeId;
}

/** With a leader, logging takes milliseconds. Without one, it continues in the background. */
const LOG_WAIT_MS = 3_000;
/** Changes that arrive within this time are published together. */
const GATHER_MS = 200;
const RETRY_MS = 10_000;
/** Writing `roster.csv` reads every team, so after an edit it waits the longer the more there are. */
const COPY_MS_PER_TEAM = 4;
/** After these notices, any team may be missing from the sage or the log. `roster` announces the member list. */
const PUBLISH_ALL_AFTER: ReadonlySet<string> = new Set(["repair", "roster", "authority-passed"]);

export class Publication {
  readonly #options: PublicationOptions;
  readonly #editLock: Mutex;
  readonly #renderFile: () => Promise<string | null>;
  readonly #sendLock = new Mutex();
  readonly #edits = new LogQueue(async (only) => await this.#log(only));
  readonly #backlog = new LogQueue(async (only) => await this.#log(only));
  /** The queue that has the latest edit. */
  #awaited = this.#edits;
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;
  readonly #copyLock = new Mutex();
  #copyTimer: NodeJS.Timeout | undefined;
  /** What was last written to `roster.csv`. Undefined before the first write. */
  #fileText: string | null | undefined;
  /** The circumstances of the last publication. Undefined if the next one must cover all teams. */
  #publishedUnder: readonly unknown[] | undefined;
  /** The store's counters at the last publication. */
  #publishedRevision = 0;
  #copiedChanges = 0;
  /** The log, and the store's revision, that `returnToLog` has last compared. */
  #compared: { readonly ledger: unknown; readonly revision: number } | undefined;
  /** The teams that registered while they already had a record. */
  readonly #newcomers = new Set<NodeId>();

  /** `editLock` keeps the roster from changing during a publication. `renderFile` gives the text of `roster.csv`. */
  constructor(options: PublicationOptions, editLock: Mutex, renderFile: () => Promise<string | null>) {
    this.#options = options;
    this.#editLock = editLock;
    this.#renderFile = renderFile;
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  /** A publication is planned or under way. */
  get isBusy(): boolean {
    if (this.#isStopped) return false;
    return this.#timer !== undefined || this.#editLock.isLocked || this.#edits.isBusy || this.#backlog.isBusy;
  }

  start(): void {
    this.#publishSoon(GATHER_MS);
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    clearTimeout(this.#copyTimer);
  }

  onNotice({ type, node }: RosterNotice): void {
    if (PUBLISH_ALL_AFTER.has(type)) return this.#publishAllSoon(GATHER_MS);
    const isNewcomer = node !== undefined && (type === "latecomer" || type === "admitted");
    if (isNewcomer) {
      // Another machine may have edited or removed the team before this one heard of its registration.
      if (this.#options.store.revisionOf(node) > 0) this.#newcomers.add(node);
      if (type === "latecomer") this.#edits.add([node]);
    }
    if (isNewcomer || type === "desk-changed") this.#publishSoon(GATHER_MS);
  }

  /** Resolves when the log has the latest edit, or when that takes too long and continues in the background. */
  async untilLogged(): Promise<void> {
    void this.#updateLog();
    await Promise.race([this.#awaited.flush(), delay(LOG_WAIT_MS, undefined, { ref: false })]);
  }

  /** Publishes `only` these teams, or all, to the sage and the file, and marks them for the log. Hold the edit lock. */
  async publishLocally(only?: readonly NodeId[]): Promise<void> {
    const edited = only ?? this.#edited();
    this.#publishedUnder = this.#circumstances();
    this.#publishedRevision = this.#options.store.revision;
    this.#newcomers.clear();
    try {
      await this.#publishToSageAndFile(only);
    } catch (error) {
      this.#publishedUnder = undefined;
      throw error;
    }
    this.#awaited = edited.length > TEAMS_IN_COMMAND_MAX ? this.#backlog : this.#edits;
    this.#awaited.add(edited);
    if (only === undefined) this.#backlog.add();
  }

  #edited(): readonly NodeId[] {
    const { store } = this.#options;
    return store.revision === this.#publishedRevision ? [] : store.changedSince(this.#publishedRevision);
  }

  async #publishToSageAndFile(only?: readonly NodeId[]): Promise<void> {
    const { store, onError } = this.#options;
    if (store.all().size === 0) return;
    if (!this.#isStopped) await publishToSage(this.#options, store, only);
    const waitMs = store.listedCount * COPY_MS_PER_TEAM;
    // The file leaves out banned teams, which the store does not know.
    if (only === undefined) this.#copiedChanges = -1;
    if (only === undefined || waitMs < GATHER_MS) await this.saveCopy();
    else if (!this.#isStopped && store.listedChanges !== this.#copiedChanges)
      this.#copyTimer ??= setTimeout(() => void this.saveCopy().catch(onError), waitMs).unref();
  }

  /** Does nothing if `roster.csv` has every change that has been published. */
  async saveCopy(): Promise<void> {
    const { store, dataDirectory } = this.#options;
    await this.#copyLock.withLock(async () => {
      clearTimeout(this.#copyTimer);
      this.#copyTimer = undefined;
      const changes = store.listedChanges;
      const isCurrent = changes === this.#copiedChanges && this.#fileText !== undefined;
      if (isCurrent || store.all().size === 0) return;
      const text = await this.#renderFile();
      if (text !== this.#fileText)
        await writeIn(dataDirectory, async () => {
          await keepUsersRoster(dataDirectory, this.#fileText);
          await keepRosterCopy(dataDirectory, text);
        });
      [this.#fileText, this.#copiedChanges] = [text, changes];
    });
  }

  /** Call this before stopping. */
  async saveDueCopy(): Promise<void> {
    if (this.#copyTimer !== undefined) await this.saveCopy();
  }

  async #updateLog(): Promise<void> {
    await Promise.all([this.#edits.flush(), this.#backlog.flush()]);
  }

  async #log(only?: readonly NodeId[]): Promise<void> {
    const options = this.#options;
    await publishToLog(options, options.store, this.#sendLock, only).catch((error: unknown) => this.#retry(error));
  }

  #retry(error: unknown): void {
    if (!this.#isStopped) this.#options.onError(error);
    this.#publishAllSoon(RETRY_MS);
  }

  /** Whether this node is a sage, its log, and whether that is final. If one changes, any team may be affected. */
  #circumstances(): readonly unknown[] {
    const { machine } = this.#options;
    const ledger = machine.participant.live?.ledger;
    return [machine.sage()?.holdsSeat, ledger, ledger?.administration.finalized];
  }

  #publishAllSoon(inMs: number): void {
    this.#publishedUnder = undefined;
    this.#publishSoon(inMs);
  }

  /** Takes back the new teams of resets that were made without knowing of the start. Hold the edit lock. */
  async returnToLog(): Promise<void> {
    const { machine, store } = this.#options;
    const ledger = machine.participant.live?.ledger;
    if (ledger === undefined) return;
    const [last, { revision }] = [this.#compared, store];
    const teams = last?.ledger === ledger ? store.changedSince(last.revision) : store.all().keys();
    await store.returnToLog([...teams, ...this.#newcomers], (id) => takesPart(ledger.maps, id));
    this.#compared = { ledger, revision };
  }

  /** Publishes the edited teams, or all of them if the circumstances have changed. Hold the edit lock. */
  async publishIfChanged(): Promise<void> {
    await this.returnToLog();
    const isCurrent = this.#circumstances().every((value, index) => value === this.#publishedUnder?.[index]);
    if (!isCurrent) return await this.publishLocally();
    const changed = new Set([...this.#newcomers, ...this.#edited()]);
    if (changed.size > 0) await this.publishLocally([...changed]);
  }

  #publishSoon(inMs: number): void {
    if (this.#isStopped || this.#timer !== undefined) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      const { machine, isOrganizer } = this.#options;
      if (!isOrganizer() || machine.manifest() === null) {
        this.#publishedUnder = undefined;
        this.#newcomers.clear();
        this.#backlog.clear();
        return this.#edits.clear();
      }

      this.#editLock
        .withLock(async () => await this.publishIfChanged())
        .then(
          async () => await this.#updateLog(),
          (error: unknown) => this.#retry(error),
        );
    }, inMs).unref();
  }
}
