/**
 * This node's copy of the contest's problems. It fetches their bundles (sealed, which means encrypted, packages) in
 * advance, opens them when the keys are released, and gives the judge a problem with its directory. Its state survives
 * a restart. Unpacked problems are an LRU cache, and are reopened from their bundles when needed.
 *
 * An entry goes from `wanted` over `fetching` and `sealed` to `open`. A revision, which is a corrected package, has an
 * entry of its own, with `@` in its name. Ending the pauses wakes every wait, which then checks its condition again.
 */
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import path from "node:path";
import { currentTime, monotonicTime, timeoutSignal } from "../../../system/clock/index.ts";
import { AbortError, FILE_ERRORS, handledElsewhere, logFailure, logRoutine } from "../../../system/errors/index.ts";
import type { Checksums } from "../../../sandbox/index.ts";
import type { ProblemState } from "../../api/views/index.ts";
import type { Hash } from "../../../protocol/model/index.ts";
import { fetchBundle, type FetchOptions, spareRetryMs } from "../bundles/index.ts";
import { openSealed } from "../packing/index.ts";
import { type BundleSources, KeptBundles } from "./kept-bundles.ts";
import type { Logger } from "./logging.ts";
import { inspectUnpacked, isUnchanged, noteChecksum } from "./unpacked-checksum.ts";
import { bytesBelow, type ProblemOnDisk, readProblem, type Unpacked } from "./unpacked-problem.ts";
import { backOff, Pauses, withSignal } from "./waiting.ts";

/** A node's first seconds are reserved for registration and the first elections. */
const FIRST_FETCH_MS = 6_000;
/** Once there is a leader, fetching waits no longer than this. */
const SETTLED_MS = 1_000;
/** A contest ends by the clock, and nothing wakes a download that could wait until then. */
const SPARE_CHECK_MS = 5_000;
/** How long `verifyAll` waits for a damaged problem to be unpacked again. */
const REPAIR_WAIT_MS = 20_000;
/** The minimum interval between progress reports. */
const PROGRESS_EVERY_MS = 250;

export interface LibraryEntry {
  readonly problem: string;
  readonly bundle: Hash;
  /** The hash of the plain content. Null disables the check. */
  readonly content: Hash | null;
  /** Whether the bundle has a problem's secret tests. They do not count as a problem of their own. */
  readonly isLocked?: boolean;
  /** While it holds and the key is missing, the bundle is fetched only from spare capacity. */
  readonly canWait?: () => boolean;
}

/** A problem whose files stay where they are until it is released. */
export interface ProblemInUse extends ProblemOnDisk {
  readonly release: () => void;
}

/** A problem in use whose files can be checked against its bundle. */
export interface VerifiableProblem extends ProblemInUse {
  readonly checksums: Checksums;
  /** Returns false if the files are damaged. The next use then unpacks them again. */
  readonly verify: () => Promise<boolean>;
}

export type LibraryDamage =
  /** The unpacked tests were damaged, and have been unpacked again. */
  | { readonly type: "tests"; readonly bundle: Hash; readonly problem: string; readonly mayHaveBeenUsed: boolean }
  /** The bundle was damaged, and has to be fetched again. */
  | { readonly type: "bundle"; readonly bundle: Hash };

export interface ProblemStatus {
  readonly problem: string;
  readonly state: ProblemState;
  readonly chunksDone: number;
  /** Zero if it is not known yet. */
  readonly chunksTotal: number;
  readonly fault: string | null;
}

export interface ProblemLibraryOptions extends BundleSources {
  /** Unpacked packages, one folder per bundle. */
  readonly directory: string;
  /** The total size of unpacked problems. The one that is needed next may exceed it. */
  readonly cacheBytesMax: number;
  readonly logger: Logger;
  readonly onFetched?: (problem: string, bundle: Hash) => void;
  readonly onOpened?: (problem: string) => void;
  readonly onChanged?: (status: ProblemStatus) => void;
  readonly onDamage?: (damage: LibraryDamage) => void;
}

interface Entry extends LibraryEntry {
  state: ProblemState;
  chunksDone: number;
  chunksTotal: number;
  fault: string | null;
  /** When its status was last reported. */
  notifiedMs: number;
  newTitle?: string | undefined;
  shortName?: string | undefined;
  /** Null unless it is unpacked on disk. */
  unpacked: Unpacked | null;
  /** How many callers use it or wait for it. Its files are not evicted meanwhile. */
  users: number;
  /** Orders the entries by their last use. It is a count, not a time. */
  usedAt: number;
  /** The attempt to open it that is under way. */
  work: Promise<void> | null;
  /** Set from the moment its unpacked files are found damaged until they are replaced. */
  damage: { readonly mayHaveBeenUsed: boolean } | null;
}

export class ProblemLibrary {
  #options: ProblemLibraryOptions;
  readonly #entries = new Map<string, Entry>();
  /** A revision is known by its bundle before the log gives it a number. Both names mean one entry. */
  readonly #aliases = new Map<string, string>();
  /** The entry of each problem's newest revision, by the problem's short name. */
  readonly #latest = new Map<string, string>();
  readonly #keys = new Map<string, Uint8Array>();
  readonly #pauses = new Pauses();
  /** Bundles that this node fetches and keeps without opening them. */
  readonly #kept: KeptBundles;
  readonly #abort = new AbortController();
  /** Until then, only a problem that is needed now is fetched. */
  #fetchFromMs = monotonicTime() + FIRST_FETCH_MS;
  #useCount = 0;

  constructor(options: ProblemLibraryOptions) {
    this.#options = options;
    this.#kept = new KeptBundles(options, this.#pauses, this.#abort.signal);
  }

  /** Starts fetching; entries are known from the manifest. Repeated calls are harmless. */
  expect(entries: readonly LibraryEntry[]): void {
    for (const expected of entries) {
      if (this.#entries.has(expected.problem)) continue;
      const entry: Entry = {
        ...expected,
        state: "wanted",
        chunksDone: 0,
        chunksTotal: 0,
        fault: null,
        notifiedMs: 0,
        unpacked: null,
        users: 0,
        usedAt: 0,
        work: null,
        damage: null,
      };
      this.#entries.set(expected.problem, entry);
      this.#open(entry).catch(handledElsewhere); // The callers that wait for it get the error.
    }
  }

  /** Supplies the key that opens a problem's bundle. */
  release(problem: string, key: Uint8Array): void {
    this.#keys.set(problem, key);
    this.#pauses.endAll();
  }

  keyOf(problem: string): Uint8Array | undefined {
    return this.#keys.get(problem);
  }

  hasKey(problem: string): boolean {
    return this.#keys.has(problem);
  }

  /** A new peer may be able to serve a stalled fetch. */
  peerConnected(): void {
    this.#pauses.endAll();
  }

  /** Called once there is a leader, when the work that is more urgent than fetching is nearly over. */
  settled(): void {
    this.#fetchFromMs = Math.min(this.#fetchFromMs, monotonicTime() + SETTLED_MS);
    this.#pauses.endAll();
  }

  /** Problems whose content is readable here. */
  get openCount(): number {
    const problems = [...this.#entries.values()].filter(({ problem, isLocked }) => !isLocked && !problem.includes("@"));
    return problems.filter(({ problem }) => this.#entries.get(this.latest(problem))?.state === "open").length;
  }

  /** Adds a revision. `supersedes` is the problem's short name, unless a newer revision is already known. */
  revise(revision: LibraryEntry, key: Uint8Array, supersedes: string | undefined): void {
    const existing = [...this.#entries.values()].find(({ bundle }) => bundle === revision.bundle);
    const name = existing?.problem ?? `${revision.problem}-${revision.bundle}`;
    this.#aliases.set(revision.problem, name);
    if (supersedes !== undefined) this.#latest.set(supersedes, name);
    this.expect([{ ...revision, problem: name }]);
    if (!this.#keys.has(name)) this.release(name, key);
  }

  /** The name of the problem's newest revision, which may not be open yet. Contestants read and test against it. */
  latest(problem: string): string {
    return this.#latest.get(problem) ?? problem;
  }

  /** Undefined unless the newest revision has been opened, and has another title than the manifest. */
  newTitleOf(problem: string): string | undefined {
    return this.#entries.get(this.latest(problem))?.newTitle;
  }

  /** The bundle of the problem's newest revision. */
  bundleOf(problem: string): Hash | undefined {
    return this.#entries.get(this.latest(problem))?.bundle;
  }

  shortNameOf(problem: string): string | undefined {
    return this.#entries.get(this.latest(problem))?.shortName;
  }

  /** In the order of the manifest. */
  status(): readonly ProblemStatus[] {
    return [...this.#entries.values()].map(statusOf);
  }

  /** Waits until the problem is here and open. @throws when the signal fires or the contest has no such problem. */
  async use(problem: string, signal: AbortSignal, waitMs?: number): Promise<VerifiableProblem> {
    const entry = this.#entries.get(this.#aliases.get(problem) ?? problem);
    if (entry === undefined) throw new Error(`the problem ${problem} is not known at this node`);
    entry.users += 1;
    this.#pauses.endAll();
    try {
      // A timeout is costly to set up, and the problem is nearly always open.
      const needsTimeout = entry.unpacked === null && waitMs !== undefined;
      const waiting = needsTimeout ? AbortSignal.any([signal, timeoutSignal(waitMs)]) : signal;
      while (entry.unpacked === null) await withSignal(this.#open(entry), waiting);
    } catch (error) {
      entry.users -= 1;
      throw error;
    }

    this.#useCount += 1;
    entry.usedAt = this.#useCount;
    let isHeld = true;
    const release = (): void => {
      if (!isHeld) return;
      isHeld = false;
      entry.users -= 1;
    };
    const { unpacked } = entry;
    const verify = async (): Promise<boolean> => await this.#verify(entry, unpacked);
    return { problem: unpacked.problem, directory: unpacked.directory, checksums: unpacked.checksums, release, verify };
  }

  /** Reads every problem that is here, and repairs what it can without waiting for another node. */
  async verifyAll(): Promise<void> {
    for (const entry of this.#entries.values()) {
      const hasBundle = await this.#verifyBundle(entry);
      if (entry.unpacked === null || (await this.#verify(entry, entry.unpacked))) continue;
      // A full disk must not block the report. The repair continues in the background.
      const deadline = timeoutSignal(hasBundle ? REPAIR_WAIT_MS : 0);
      await withSignal(this.#open(entry), deadline).catch(
        logRoutine([FILE_ERRORS, "TimeoutError"], "repair a problem in time"),
      );
    }
  }

  /** Fetches now the kept bundles that were put off. Returns false if neither they nor a problem are left to fetch. */
  hurry(): boolean {
    return this.#kept.hurry() || [...this.#entries.values()].some(({ state }) => state === "fetching");
  }

  /** See {@link KeptBundles.keep}. */
  async keep(bundles: readonly Hash[], inMs: number, onProgress?: FetchOptions["onProgress"]): Promise<void> {
    await this.#kept.keep(bundles, inMs, onProgress);
  }

  close(): void {
    this.#abort.abort(new AbortError("the node stops"));
    this.#pauses.endAll();
  }

  /** Concurrent callers share one attempt to open it. */
  async #open(entry: Entry): Promise<void> {
    entry.work ??= this.#prepare(entry).finally(() => {
      entry.work = null;
    });
    await entry.work;
  }

  /** Fetches and unpacks the problem, and retries until that works or the library closes. */
  async #prepare(entry: Entry): Promise<void> {
    const { problem, bundle } = entry;
    const target = path.join(this.#options.directory, bundle);
    for (let failures = 0; ; failures += 1) {
      this.#abort.signal.throwIfAborted();
      try {
        entry.unpacked = (await this.#reuse(entry, target)) ?? (await this.#unpack(entry, target));
        break;
      } catch (error) {
        this.#abort.signal.throwIfAborted();
        this.#fail(entry, error);
        await this.#pauses.wait(backOff(failures));
      }
    }

    this.#useCount += 1;
    entry.usedAt = this.#useCount;
    // Damage is reported only now that it is repaired.
    if (entry.damage !== null) {
      this.#options.onDamage?.({ type: "tests", bundle, problem: entry.unpacked.problem.id, ...entry.damage });
      entry.damage = null;
    }
    entry.newTitle = entry.unpacked.problem.newTitle;
    entry.shortName = entry.unpacked.problem.shortName;

    const wasOpen = entry.state === "open";
    this.#update(entry, { state: "open", fault: null });
    if (!wasOpen) {
      this.#options.logger.info({ problem }, "problem is open");
      this.#options.onOpened?.(problem);
    }
    await this.#makeRoom(entry);
  }

  /** The files that an earlier process unpacked, if they are intact. */
  async #reuse(entry: Entry, directory: string): Promise<Unpacked | undefined> {
    if (!existsSync(directory)) return undefined;
    const inspection = await inspectUnpacked(directory);
    // Damage that was found while judging may have left the files' times as they were.
    if (inspection.state === "intact" && entry.damage === null) {
      const problem = readProblem(directory, entry.problem);
      return { problem, directory, checksums: inspection.checksums, bytes: await bytesBelow(directory) };
    }
    if (inspection.state === "damaged") entry.damage ??= { mayHaveBeenUsed: inspection.mayHaveBeenUsed };
    await rm(directory, { recursive: true, force: true });
    return undefined;
  }

  async #unpack(entry: Entry, directory: string): Promise<Unpacked> {
    // A bundle that has been on the disk for a while, or that did not open, may be damaged too.
    if (entry.state === "open" || entry.state === "failed") await this.#verifyBundle(entry);
    await this.#fetch(entry);
    const key = await this.#awaitKey(entry);
    const chunks = this.#options.files.chunks(entry.bundle);
    const { files } = await openSealed(chunks, key, directory, entry.content ?? undefined);
    const checksums = noteChecksum(directory, files);
    const bytes = files.reduce((sum, { size }) => sum + size, 0);
    return { problem: readProblem(directory, entry.problem), directory, checksums, bytes };
  }

  /** Whether the files that a caller has used are intact. If they are not, the next use unpacks them again. */
  async #verify(entry: Entry, used: Unpacked): Promise<boolean> {
    const isIntact = await isUnchanged(used.directory, used.checksums);
    // Another evaluation has found the damage first, and the files were replaced while this one was reading them.
    if (entry.unpacked !== used) return false;
    if (isIntact) return true;
    entry.unpacked = null;
    entry.damage = { mayHaveBeenUsed: false };
    return false;
  }

  /** Returns whether the bundle is here and intact. A damaged one becomes a partial download. */
  async #verifyBundle({ bundle, state }: Entry): Promise<boolean> {
    const { files, onDamage } = this.#options;
    const hasArrived = state === "open" || state === "sealed" || (await files.isComplete(bundle));
    if (!hasArrived) return false;
    if (await files.verify(bundle).catch(logFailure("verify a bundle", false))) return true;
    await files.markIncomplete(bundle);
    onDamage?.({ type: "bundle", bundle });
    return false;
  }

  async #fetch(entry: Entry): Promise<void> {
    const { files, host, peers, swarm, logger, find, onFetched } = this.#options;
    const { problem, bundle } = entry;
    const { signal } = this.#abort;
    const onProgress = (done: number, total: number): void =>
      this.#update(entry, { state: "fetching", chunksDone: done, chunksTotal: total, fault: null });
    const isSpare = (): boolean => entry.users === 0 && !this.#keys.has(problem) && entry.canWait?.() === true;

    await this.#untilFirstFetch(entry);
    for (let failures = 0; ; failures += 1) {
      if (await fetchBundle(bundle, { files, host, sources: peers, swarm, signal, onProgress, isSpare })) break;
      signal.throwIfAborted();
      if (isSpare()) {
        await this.#restWhile(isSpare);
        failures = 0;
        continue;
      }
      find?.(bundle);
      await this.#pauses.wait(backOff(failures));
    }

    const total = (await files.index(bundle))?.index.chunkHashes.length ?? 0;
    logger.info({ problem, bundle }, "bundle is here");
    if (entry.state !== "open")
      this.#update(entry, { state: "sealed", chunksDone: total, chunksTotal: total, fault: null });
    onFetched?.(problem, bundle);
  }

  /** Waits between two attempts to fetch a bundle that is not needed yet. */
  async #restWhile(isSpare: () => boolean): Promise<void> {
    const untilMs = monotonicTime() + spareRetryMs(this.#options.swarm?.knownContestants ?? 0, Math.random());
    for (let nowMs = monotonicTime(); isSpare() && nowMs < untilMs; nowMs = monotonicTime()) {
      await this.#pauses.wait(Math.min(SPARE_CHECK_MS, untilMs - nowMs));
      this.#abort.signal.throwIfAborted();
    }
  }

  /** Holds downloads back during a node's first seconds, unless a judge needs the problem now. */
  async #untilFirstFetch(entry: Entry): Promise<void> {
    if (await this.#options.files.isComplete(entry.bundle)) return;
    for (;;) {
      const leftMs = this.#fetchFromMs - monotonicTime();
      if (leftMs <= 0 || entry.users > 0) return;
      await this.#pauses.wait(leftMs);
      this.#abort.signal.throwIfAborted();
    }
  }

  async #awaitKey({ problem }: Entry): Promise<Uint8Array> {
    for (;;) {
      const key = this.#keys.get(problem);
      if (key !== undefined) return key;
      await this.#pauses.wait(60_000);
      this.#abort.signal.throwIfAborted();
    }
  }

  /** After a full disk, fetching resumes automatically once there is space. */
  #fail(entry: Entry, error: unknown): void {
    const { code, message } = error as { readonly code?: string; readonly message?: string };
    const isFull = code === "ENOSPC" || code === "EDQUOT";
    const fault = isFull ? "the disk is full; free some space, and the download resumes" : (message ?? String(error));
    this.#options.logger.error({ err: error, problem: entry.problem }, "problem is not ready");
    this.#update(entry, { state: entry.state === "open" ? "open" : "failed", fault });
  }

  #update(entry: Entry, change: Partial<Pick<Entry, "state" | "chunksDone" | "chunksTotal" | "fault">>): void {
    const hasChanged = change.state !== entry.state || change.fault !== entry.fault;
    Object.assign(entry, change);
    const nowMs = currentTime();
    // Mere progress is throttled, except for the last chunk.
    if (!hasChanged && nowMs - entry.notifiedMs < PROGRESS_EVERY_MS && entry.chunksDone < entry.chunksTotal) return;
    entry.notifiedMs = nowMs;
    this.#options.onChanged?.(statusOf(entry));
  }

  get cacheBytesMax(): number {
    return this.#options.cacheBytesMax;
  }

  /** Problems that are in use stay until the next one is unpacked. */
  async limitCache(cacheBytesMax: number): Promise<void> {
    this.#options = { ...this.#options, cacheBytesMax };
    await this.#makeRoom();
  }

  /** Deletes the least recently used problems' folders until the rest fits. Their bundles are kept. */
  async #makeRoom(spared?: Entry): Promise<void> {
    const unpacked = [...this.#entries.values()].filter((entry) => entry.unpacked !== null);
    let bytes = unpacked.reduce((sum, entry) => sum + (entry.unpacked?.bytes ?? 0), 0);
    for (const entry of unpacked.toSorted((a, b) => a.usedAt - b.usedAt)) {
      if (bytes <= this.#options.cacheBytesMax) return;
      const folder = entry.unpacked;
      if (entry === spared || entry.users > 0 || folder === null) continue;
      entry.unpacked = null;
      bytes -= folder.bytes;
      await rm(folder.directory, { recursive: true, force: true });
      this.#options.logger.info({ problem: entry.problem }, "unpacked files make room");
    }
  }
}

function statusOf({ problem, state, chunksDone, chunksTotal, fault }: Entry): ProblemStatus {
  return { problem, state, chunksDone, chunksTotal, fault };
}
