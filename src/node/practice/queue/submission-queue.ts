/** Submissions that this machine judges alone, one at a time. Each is stored as JSON, so they survive a restart. */
import Mutex from "p-mutex";
import { currentTime } from "../../../../system/clock/index.ts";
import { logFailure } from "../../../../system/errors/index.ts";
import type { Sandbox } from "../../../../sandbox/index.ts";
import type { SubmissionView } from "../../../../sessions/index.ts";
import { fromBase64, toBase64 } from "../../../../protocol/model/base64.ts";
import {
  FILENAME,
  type Hash,
  type Instant,
  type JudgeResult,
  type Language,
  type NodeId,
  type SourceFile,
  toHex,
} from "../../../../protocol/model/index.ts";
import type { OpenProblem } from "../test-inspection.ts";

/** Where practice is kept: a folder, or a browser's database. */
export interface TextStore {
  /** For messages. */
  readonly place: string;
  names(): Promise<readonly string[]>;
  /** Rejects if there is no such text. */
  read(name: string): Promise<string>;
  /** Resolves once the text is durable. */
  write(name: string, text: string): Promise<void>;
}

export interface LocalJudge {
  readonly sandbox: () => Promise<Sandbox>;
  /** The caller releases the problem when it is done with its files. */
  readonly use: (problem: string, signal: AbortSignal) => Promise<OpenProblem & { readonly release?: () => void }>;
}

export interface LocalSubmission {
  readonly id: Hash;
  readonly problem: string;
  readonly language: Language;
  readonly at: Instant;
  /** Null until it is judged. */
  readonly result: (JudgeResult & { readonly at: Instant }) | null;
}

export interface StoredSubmission extends LocalSubmission {
  /** 0.11.0 and earlier promised that practice stays on the machine, so a club never gets what they saved. */
  readonly mayBeSent?: true;
  /** The main file first; `source` is base64. */
  readonly files: readonly { readonly filename: string; readonly source: string }[];
}

export class PracticeError extends Error {
  override readonly name = "PracticeError";
  readonly code: string;
  constructor(code: `DIKAST_${string}`, message: string) {
    super(message);
    this.code = code;
  }
}

/** Far more than one person queues, and than a club submits to one contest over the years. */
const QUEUED_MAX = 100;
const STORED_MAX = 10_000;
export const FILE_NAME = /^[0-9a-f]{64}\.json$/;

export class SubmissionQueue {
  readonly #store: TextStore;
  readonly #submitter: NodeId;
  readonly #judge: LocalJudge;
  readonly #known = new Map<Hash, LocalSubmission>();
  readonly #progress = new Map<Hash, SubmissionView["progress"]>();
  readonly #listeners = new Set<(view: SubmissionView) => void>();
  readonly #stopping = new AbortController();
  readonly #judgeLock = new Mutex();

  constructor(store: TextStore, submitter: NodeId, judge: LocalJudge) {
    this.#store = store;
    this.#submitter = submitter;
    this.#judge = judge;
  }

  /** Reads the stored submissions, and queues those that were not judged before the last stop. */
  async load(): Promise<void> {
    const names = (await this.#store.names()).filter((name) => FILE_NAME.test(name));
    const stored: LocalSubmission[] = [];
    for (const name of names.slice(0, STORED_MAX)) {
      // A damaged file stays where it is, and does not hide the others.
      const read = await this.#read(name.slice(0, -".json".length) as Hash).catch(
        logFailure("read a saved submission"),
      );
      if (read !== undefined) stored.push(withoutFiles(read));
    }
    for (const submission of stored.toSorted((a, b) => a.at - b.at)) {
      this.#known.set(submission.id, submission);
      if (submission.result === null) this.#enqueue(submission.id);
    }
  }

  /** Reads a text that another tab has stored. That tab also judges the submission. */
  async refresh(name: string): Promise<void> {
    if (FILE_NAME.test(name)) this.#changed(withoutFiles(await this.#read(name.slice(0, -".json".length) as Hash)));
  }

  /** Resolves once it is stored. A known `id` is not submitted again. @throws PracticeError, or errors of the disk */
  async submit(
    problem: string,
    language: Language,
    sources: readonly SourceFile[],
    at: Instant,
    id = toHex(crypto.getRandomValues(new Uint8Array(32))) as Hash,
  ): Promise<Hash> {
    if (this.#known.has(id)) return id;
    if (this.all().filter(({ result }) => result === null).length >= QUEUED_MAX)
      throw new PracticeError("DIKAST_OUTBOX_FULL", `${QUEUED_MAX} submissions are already waiting for their verdicts`);
    if (this.#known.size >= STORED_MAX)
      throw new PracticeError(
        "DIKAST_OUTBOX_FULL",
        `there are already ${STORED_MAX} submissions in ${this.#store.place}`,
      );
    const names = new Set(sources.map(({ filename }) => filename).filter((name) => FILENAME.test(name)));
    if (names.size < sources.length)
      throw new PracticeError(
        "DIKAST_BAD_FILENAME",
        "file names must differ and use only letters, digits, ., _, + and -",
      );
    const files = sources.map(({ filename, source }) => ({ filename, source: toBase64(source) }));
    await this.#write({ id, problem, language, at, result: null, files, mayBeSent: true });
    this.#enqueue(id);
    return id;
  }

  /** Oldest first. */
  all(): readonly LocalSubmission[] {
    return [...this.#known.values()];
  }

  has(id: Hash): boolean {
    return this.#known.has(id);
  }

  view(id: Hash): SubmissionView | undefined {
    const submission = this.#known.get(id);
    return submission && viewOf(submission, this.#submitter, this.#progress.get(id) ?? null);
  }

  /** Newest first. */
  views(): readonly SubmissionView[] {
    return [...this.#known.keys()].toReversed().flatMap((id) => this.view(id) ?? []);
  }

  async files(id: Hash): Promise<readonly SourceFile[]> {
    return filesOf(await this.#read(id));
  }

  /** Reports every change of a submission until the returned function is called. */
  subscribe(listener: (view: SubmissionView) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#judgeLock.withLock(() => undefined);
  }

  #enqueue(id: Hash): void {
    void this.#judgeLock.withLock(async () => await this.#settle(id));
  }

  /** Never rejects: if the sandbox or the disk fails, the submission shows a judge error with the reason. */
  async #settle(id: Hash): Promise<void> {
    try {
      const result = await this.#run(id);
      await this.#write({ ...(await this.#read(id)), result: { ...result, at: currentTime() as Instant } });
    } catch (error) {
      const known = this.#known.get(id);
      if (this.#stopping.signal.aborted || known === undefined) return;
      const compileLog = error instanceof Error ? error.message : String(error);
      // The error is not stored, so the submission is judged again after a restart.
      const result = { verdict: "JE", scoreMicros: 0, tests: [], compileLog, digest: "" } as const;
      this.#changed({ ...known, result: { ...result, at: currentTime() as Instant } });
    }
  }

  async #run(id: Hash): Promise<JudgeResult> {
    const { signal } = this.#stopping;
    signal.throwIfAborted();
    const submission = await this.#read(id);
    const sources = (await this.files(id)).map(({ filename, source }) => ({ name: filename, bytes: source }));
    const { problem, directory, release } = await this.#judge.use(submission.problem, signal);
    try {
      const task = {
        language: submission.language,
        sources,
        problem,
        packageDirectory: directory,
        tests: "all",
      } as const;
      return await (await this.#judge.sandbox()).judge(task, {
        signal,
        onProgress: (progress) => {
          this.#progress.set(id, progress);
          this.#changed(withoutFiles(submission));
        },
      });
    } finally {
      this.#progress.delete(id);
      release?.();
    }
  }

  async #read(id: Hash): Promise<StoredSubmission> {
    return JSON.parse(await this.#store.read(`${id}.json`)) as StoredSubmission;
  }

  async #write(submission: StoredSubmission): Promise<void> {
    await this.#store.write(`${submission.id}.json`, JSON.stringify(submission));
    this.#changed(withoutFiles(submission));
  }

  #changed(submission: LocalSubmission): void {
    this.#known.set(submission.id, submission);
    const view = viewOf(submission, this.#submitter, this.#progress.get(submission.id) ?? null);
    for (const listener of this.#listeners) listener(view);
  }
}

export function filesOf({ files }: StoredSubmission): readonly SourceFile[] {
  return files.map(({ filename, source }) => ({ filename, source: fromBase64(source) }));
}

export function withoutFiles({ id, problem, language, at, result }: StoredSubmission): LocalSubmission {
  return { id, problem, language, at, result };
}

function viewOf(
  { id, problem, language, at, result }: LocalSubmission,
  submitter: NodeId,
  progress: SubmissionView["progress"],
): SubmissionView {
  const highest = (field: "cost" | "memoryBytes"): number | null =>
    result?.tests.reduce((most, test) => Math.max(most, test[field]), 0) ?? null;
  return {
    submission: id,
    phase: result !== null ? "settled" : progress !== null ? "assigned" : "accepted",
    submitter,
    problem,
    language,
    sentAt: at,
    receivedAt: at,
    settledAt: result?.at ?? null,
    practice: true,
    local: true,
    rejudging: false,
    cluster: null,
    attempt: 1,
    progress,
    verdict: result?.verdict ?? null,
    scoreMicros: result?.scoreMicros ?? null,
    ...(result?.testValues && { testValues: result.testValues }),
    costMax: highest("cost"),
    memoryBytesMax: highest("memoryBytes"),
    testsDone: result?.tests.length ?? null,
    digest: (result?.digest || null) as Hash | null,
    voters: [],
    tests: result?.tests ?? null,
    compileLog: result?.compileLog ?? null,
    refusal: null,
  };
}
