/**
 * This node's copy of the contest's problems. It fetches the sealed bundles in advance, opens them when the keys are
 * released, and gives the judge a problem with its directory. Its state survives a restart. Unpacked problems are an
 * LRU cache, and are reopened from their bundles when needed.
 */
import { existsSync, readFileSync, statSync } from "node:fs";
import { readdir, rm, stat } from "node:fs/promises";
import path from "node:path";
import type { Checksums } from "../../../sandbox/index.ts";
import type { ProblemState } from "../../api/views/index.ts";
import type { Hash, NodeId, Problem } from "../../model/index.ts";
import { type BundleFiles, fetchBundle, type FetchOptions } from "../bundles/index.ts";
import type { Host } from "../network/host.ts";
import { openSealed, PROBLEM_FILE } from "../packing/index.ts";
import type { Logger } from "./logging.ts";
import { inspectUnpacked, isUnchanged, noteChecksum } from "./unpacked-checksum.ts";

/** The delay before retrying a fetch that no peer could serve, or that did not fit on the disk. */
const RETRY_FIRST_MS = 100;
const RETRY_MAX_MS = 5_000;
/** A node's first seconds are reserved for registration and the first elections. */
const FIRST_FETCH_MS = 6_000;
const SETTLED_MS = 1_000;
const REPAIR_WAIT_MS = 20_000;
const PROBLEM_FILE_BYTES_MAX = 16 * 1024 * 1024;
/** The minimum interval between progress reports. */
const PROGRESS_EVERY_MS = 250;

export interface LibraryEntry {
  readonly problem: string;
  readonly bundle: Hash;
  /** The hash of the plain content. Null disables the check. */
  readonly content: Hash | null;
  /** Secret tests. They are fetched like any bundle, but do not count as a problem of their own. */
  readonly isLocked?: boolean;
}

export interface ProblemOnDisk {
  readonly problem: Problem;
  readonly directory: string;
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
  /** They have been unpacked again. */
  | { readonly type: "tests"; readonly bundle: Hash; readonly problem: string; readonly mayHaveBeenUsed: boolean }
  /** It has to be fetched again. */
  | { readonly type: "bundle"; readonly bundle: Hash };

export interface ProblemStatus {
  readonly problem: string;
  readonly state: ProblemState;
  readonly chunksDone: number;
  /** Zero if it is not known yet. */
  readonly chunksTotal: number;
  readonly fault: string | null;
}

export interface ProblemLibraryOptions {
  readonly files: BundleFiles;
  readonly host: Host;
  readonly peers: () => readonly NodeId[];
  /** Searches beyond the connected peers for a node that has a bundle. */
  readonly find?: (bundle: Hash) => void;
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

interface Unpacked extends ProblemOnDisk {
  readonly bytes: number;
  readonly checksums: Checksums;
}

interface Entry extends LibraryEntry {
  state: ProblemState;
  chunksDone: number;
  chunksTotal: number;
  fault: string | null;
  notifiedMs: number;
  /** Set while it is unpacked on disk, with its size and its number of users. */
  unpacked: Unpacked | null;
  users: number;
  usedAt: number;
  work: Promise<void> | null;
  /** Set from the moment its unpacked files are found damaged until they are replaced. */
  damage: { readonly mayHaveBeenUsed: boolean } | null;
}

export class ProblemLibrary {
  #options: ProblemLibraryOptions;
  readonly #entries = new Map<string, Entry>();
  readonly #keys = new Map<string, Uint8Array>();
  readonly #wakeups = new Set<() => void>();
  readonly #keepFromMs = new Map<Hash, number>();
  readonly #keeping = new Map<Hash, Promise<void>>();
  readonly #abort = new AbortController();
  #fetchFromMs = performance.now() + FIRST_FETCH_MS;
  #clock = 0;

  constructor(options: ProblemLibraryOptions) {
    this.#options = options;
  }

  /** Starts fetching; entries are known from the manifest. Repeated calls are harmless. */
  expect(entries: readonly LibraryEntry[]): void {
    for (const given of entries) {
      if (this.#entries.has(given.problem)) continue;
      const entry: Entry = {
        ...given,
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
      this.#entries.set(given.problem, entry);
      this.#open(entry).catch(() => undefined); // Told to the callers that wait for it.
    }
  }

  /** The key that opens a problem's bundle. */
  release(problem: string, key: Uint8Array): void {
    this.#keys.set(problem, key);
    this.#wake();
  }

  /** A new peer may be able to serve a stalled fetch. */
  peerConnected(): void {
    this.#wake();
  }

  /** Called once there is a leader, when the work that is more urgent than fetching is nearly over. */
  settled(): void {
    this.#fetchFromMs = Math.min(this.#fetchFromMs, performance.now() + SETTLED_MS);
    this.#wake();
  }

  /** Problems whose content is readable here. */
  get openCount(): number {
    return [...this.#entries.values()].filter(({ state, isLocked }) => state === "open" && isLocked !== true).length;
  }

  /** The name of the problem's newest revision that is open here. Contestants read and test against that one. */
  latest(problem: string): string {
    const revisions = [...this.#entries.values()].filter((each) => each.problem.startsWith(`${problem}@`));
    return revisions.findLast(({ state }) => state === "open")?.problem ?? problem;
  }

  /** In the order of the manifest. */
  status(): readonly ProblemStatus[] {
    return [...this.#entries.values()].map(statusOf);
  }

  /** Waits until the problem is here and open. @throws when the signal fires or the problem is none of the contest. */
  async use(problem: string, signal: AbortSignal, waitMs?: number): Promise<VerifiableProblem> {
    const entry = this.#entries.get(problem);
    if (entry === undefined) throw new Error(`the problem ${problem} is not known at this node`);
    entry.users += 1;
    this.#wake();
    try {
      // A timeout is costly to set up, and the problem is nearly always open.
      const needsTimeout = entry.unpacked === null && waitMs !== undefined;
      const waiting = needsTimeout ? AbortSignal.any([signal, AbortSignal.timeout(waitMs)]) : signal;
      while (entry.unpacked === null) await withSignal(this.#open(entry), waiting);
    } catch (error) {
      entry.users -= 1;
      throw error;
    }
    this.#clock += 1;
    entry.usedAt = this.#clock;
    let held = true;
    const release = (): void => {
      if (!held) return;
      held = false;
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
      const deadline = AbortSignal.timeout(hasBundle ? REPAIR_WAIT_MS : 0);
      await withSignal(this.#open(entry), deadline).catch(() => undefined);
    }
  }

  /**
   * Fetches bundles that are not opened here, after `inMs`. The earliest deadline wins. Resolves when they are
   * complete, or when the node stops.
   */
  async keep(bundles: readonly Hash[], inMs: number, onProgress?: FetchOptions["onProgress"]): Promise<void> {
    const fromMs = performance.now() + inMs;
    for (const bundle of bundles) {
      const known = this.#keepFromMs.get(bundle);
      this.#keepFromMs.set(bundle, Math.min(known ?? fromMs, fromMs));
      if (known === undefined)
        this.#keeping.set(
          bundle,
          this.#fetchToKeep(bundle, onProgress)
            .catch(() => undefined)
            // If it is damaged later, it has to be fetched again.
            .finally(() => this.#keepFromMs.delete(bundle)),
        );
    }
    this.#wake();
    for (const bundle of bundles) await this.#keeping.get(bundle);
  }

  close(): void {
    this.#abort.abort(new Error("the node stops"));
    this.#wake();
  }

  /** Concurrent callers share one attempt to open it. */
  async #open(entry: Entry): Promise<void> {
    entry.work ??= this.#prepare(entry).finally(() => {
      entry.work = null;
    });
    await entry.work;
  }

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
        await this.#pause(backOff(failures));
      }
    }
    this.#clock += 1;
    entry.usedAt = this.#clock;
    if (entry.damage !== null) {
      this.#options.onDamage?.({ type: "tests", bundle, problem: entry.unpacked.problem.id, ...entry.damage });
      entry.damage = null;
    }
    const wasOpen = entry.state === "open";
    this.#change(entry, { state: "open", fault: null });
    if (!wasOpen) {
      this.#options.logger.info({ problem }, "problem is open");
      this.#options.onOpened?.(problem);
    }
    await this.#makeRoom(entry);
  }

  /** The files that an earlier process unpacked, if they are intact. */
  async #reuse(entry: Entry, directory: string): Promise<Unpacked | undefined> {
    if (!existsSync(directory)) return undefined;
    const found = await inspectUnpacked(directory);
    if (found.state === "intact") {
      const problem = readProblem(directory, entry.problem);
      return { problem, directory, checksums: found.checksums, bytes: await bytesBelow(directory) };
    }
    if (found.state === "damaged") entry.damage ??= { mayHaveBeenUsed: found.mayHaveBeenUsed };
    await rm(directory, { recursive: true, force: true });
    return undefined;
  }

  async #unpack(entry: Entry, directory: string): Promise<Unpacked> {
    // A bundle that has been on the disk for a while, or that did not open, may be damaged too.
    if (entry.state === "open" || entry.state === "failed") await this.#verifyBundle(entry);
    await this.#fetch(entry);
    const key = await this.#keyOf(entry);
    const chunks = this.#options.files.chunks(entry.bundle);
    const { files } = await openSealed(chunks, key, directory, entry.content ?? undefined);
    const checksums = noteChecksum(directory, files);
    const bytes = files.reduce((sum, { size }) => sum + size, 0);
    return { problem: readProblem(directory, entry.problem), directory, checksums, bytes };
  }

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
    if (await files.verify(bundle).catch(() => false)) return true;
    await files.markIncomplete(bundle);
    onDamage?.({ type: "bundle", bundle });
    return false;
  }

  async #fetch(entry: Entry): Promise<void> {
    const { files, host, peers, logger, find, onFetched } = this.#options;
    const { problem, bundle } = entry;
    const { signal } = this.#abort;
    const onProgress = (done: number, total: number): void =>
      this.#change(entry, { state: "fetching", chunksDone: done, chunksTotal: total, fault: null });
    await this.#untilFirstFetch(entry);
    for (let failures = 0; ; failures += 1) {
      if (await fetchBundle(bundle, { files, host, sources: peers, signal, onProgress })) break;
      signal.throwIfAborted();
      find?.(bundle);
      await this.#pause(backOff(failures));
    }
    const total = (await files.index(bundle))?.index.chunkHashes.length ?? 0;
    logger.info({ problem, bundle }, "bundle is here");
    if (entry.state !== "open")
      this.#change(entry, { state: "sealed", chunksDone: total, chunksTotal: total, fault: null });
    onFetched?.(problem, bundle);
  }

  async #fetchToKeep(bundle: Hash, onProgress: FetchOptions["onProgress"] = () => undefined): Promise<void> {
    const { files, host, peers, find } = this.#options;
    const { signal } = this.#abort;
    const leftMs = (): number => (this.#keepFromMs.get(bundle) ?? 0) - performance.now();
    for (let failures = 0; !(await files.isComplete(bundle)); signal.throwIfAborted()) {
      if (leftMs() > 0) {
        await this.#pause(leftMs());
        continue;
      }
      if (await fetchBundle(bundle, { files, host, sources: peers, signal, onProgress }).catch(() => false)) return;
      find?.(bundle);
      await this.#pause(backOff(failures));
      failures += 1;
    }
  }

  /** A judge that needs it now does not wait. */
  async #untilFirstFetch(entry: Entry): Promise<void> {
    if (await this.#options.files.isComplete(entry.bundle)) return;
    for (;;) {
      const leftMs = this.#fetchFromMs - performance.now();
      if (leftMs <= 0 || entry.users > 0) return;
      await this.#pause(leftMs);
      this.#abort.signal.throwIfAborted();
    }
  }

  async #keyOf({ problem }: Entry): Promise<Uint8Array> {
    for (;;) {
      const key = this.#keys.get(problem);
      if (key !== undefined) return key;
      await this.#pause(60_000);
      this.#abort.signal.throwIfAborted();
    }
  }

  /** After a full disk, fetching resumes automatically once there is space. */
  #fail(entry: Entry, error: unknown): void {
    const { code, message } = error as { readonly code?: string; readonly message?: string };
    const isFull = code === "ENOSPC" || code === "EDQUOT";
    const fault = isFull ? "the disk is full; free some space, and the download resumes" : (message ?? String(error));
    this.#options.logger.error({ err: error, problem: entry.problem }, "problem is not ready");
    this.#change(entry, { state: entry.state === "open" ? "open" : "failed", fault });
  }

  #change(entry: Entry, change: Partial<Pick<Entry, "state" | "chunksDone" | "chunksTotal" | "fault">>): void {
    const hasChanged = change.state !== entry.state || change.fault !== entry.fault;
    Object.assign(entry, change);
    const nowMs = Date.now();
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
  async #makeRoom(kept?: Entry): Promise<void> {
    const unpacked = [...this.#entries.values()].filter((entry) => entry.unpacked !== null);
    let bytes = unpacked.reduce((sum, entry) => sum + (entry.unpacked?.bytes ?? 0), 0);
    for (const entry of unpacked.toSorted((a, b) => a.usedAt - b.usedAt)) {
      if (bytes <= this.#options.cacheBytesMax) return;
      const folder = entry.unpacked;
      if (entry === kept || entry.users > 0 || folder === null) continue;
      entry.unpacked = null;
      bytes -= folder.bytes;
      await rm(folder.directory, { recursive: true, force: true });
      this.#options.logger.info({ problem: entry.problem }, "unpacked files make room");
    }
  }

  async #pause(ms: number): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(resolve, ms);
    this.#wakeups.add(resolve);
    await promise;
    clearTimeout(timer);
    this.#wakeups.delete(resolve);
  }

  #wake(): void {
    for (const resolve of this.#wakeups) resolve();
  }
}

function statusOf({ problem, state, chunksDone, chunksTotal, fault }: Entry): ProblemStatus {
  return { problem, state, chunksDone, chunksTotal, fault };
}

function backOff(failures: number): number {
  return Math.min(RETRY_MAX_MS, RETRY_FIRST_MS * 2 ** Math.min(failures, 10));
}

/** Synchronous, like every step between the key and the open problem; see `BundleFiles.chunks`. */
function readProblem(directory: string, problem: string): Problem {
  const file = path.join(directory, ...PROBLEM_FILE.split("/"));
  if (statSync(file).size > PROBLEM_FILE_BYTES_MAX) throw new Error(`${problem}: its description is too large`);
  return JSON.parse(readFileSync(file, "utf8")) as Problem;
}

async function bytesBelow(directory: string): Promise<number> {
  let bytes = 0;
  for (const entry of await readdir(directory, { recursive: true, withFileTypes: true }))
    if (entry.isFile()) bytes += (await stat(path.join(entry.parentPath, entry.name))).size;
  return bytes;
}

export async function withSignal<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  // The work continues without this caller, and its failure must not end the process as an unhandled rejection.
  if (signal.aborted) work.catch(() => undefined);
  signal.throwIfAborted();
  const { promise, reject } = Promise.withResolvers<never>();
  const onAbort = (): void => reject(signal.reason as Error);
  signal.addEventListener("abort", onAbort, { once: true });
  try {
    return await Promise.race([work, promise]);
  } finally {
    signal.removeEventListener("abort", onAbort);
  }
}
