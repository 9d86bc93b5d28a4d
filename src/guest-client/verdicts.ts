/** Verifies each of the guest's verdicts from a checkpoint and a proof or, if there is none, against the log. */
import Mutex from "p-mutex";
import { signal } from "@preact/signals-core";
import { setTimeout } from "../../system/clock/index.ts";
import { FETCH_ERRORS, logRoutine } from "../../system/errors/index.ts";
import type { SubmissionView } from "../../sessions/index.ts";
import type { Hash, NodeId, Statement } from "../../protocol/model/index.ts";
import type { Checked, LogChecker } from "./log-checker.ts";
import type { Hosts } from "./hosts.ts";
import type { Proven } from "./proof-checker.ts";
import { retryWaitMs } from "./retrying.ts";
import { toHex } from "../../protocol/model/bytes.ts";

/** Many guests get verdicts at once, so each waits a random time before asking. */
const WITHIN_MS = 3_000;
/** Keeps a guest with many verdicts well below its host's rate limit. */
const BETWEEN_MS = 100;
/** A longer log is read only after some minutes without a proof, so that a sage's restart does not flood the hosts. */
const SHORT_LOG_VERDICTS = 2_000;
const RETRIES_MAX = 7;
const PROOF_RETRIES = { firstMs: 2_000, limitMs: 256_000 };

const MISMATCH = "the judges signed a different result";

type Decrypt = (view: SubmissionView) => SubmissionView;

export class CheckedVerdicts {
  readonly checked = signal<ReadonlyMap<string, Checked>>(new Map());
  readonly #hosts: Hosts;
  readonly #guest: () => NodeId;
  readonly #decrypt: Decrypt;
  /** The views that are verified, or waiting for it. */
  readonly #shown = new Map<Hash, SubmissionView>();
  readonly #checkLock = new Mutex();
  #checker: { readonly contest: string; readonly log: LogChecker } | undefined;
  /** The host from which the log was read last. */
  #logHost: NodeId | undefined;

  constructor(hosts: Hosts, guest: () => NodeId, decrypt: Decrypt = (view) => view) {
    this.#decrypt = decrypt;
    this.#hosts = hosts;
    this.#guest = guest;
  }

  handle(given: SubmissionView): void {
    if (given.phase !== "settled" || given.verdict === null) return;
    const view = this.#decrypt(given);
    const known = this.#shown.get(view.submission);
    if (known !== undefined && resultOf(known) === resultOf(view)) return;
    if (known !== undefined) {
      // A rejudging or a dispute has changed the verdict.
      this.#checker = undefined;
      this.checked.value = new Map([...this.checked.peek()].filter(([id]) => id !== view.submission));
    }
    this.#shown.set(view.submission, view);
    this.#schedule(view, 0);
  }

  /** Calls `onProven` if the log that the host shows has this submission's receipt, with the council's signatures. */
  proveReceipt(submission: Hash, onProven: () => void): void {
    this.hasReceipt(submission)
      .then((isProven) => isProven && onProven())
      .catch(logRoutine(FETCH_ERRORS, "verify a receipt"));
  }

  /** @throws NodeError */
  async hasReceipt(submission: Hash): Promise<boolean> {
    return await this.#checkLock.withLock(async () => await (await this.#log()).hasReceipt(submission));
  }

  /** @throws NodeError */
  async grantsFor(...request: Parameters<LogChecker["grantsFor"]>): ReturnType<LogChecker["grantsFor"]> {
    return await this.#checkLock.withLock(async () => await (await this.#log()).grantsFor(...request));
  }

  /** The code comes from the page's own host, so it must be here before that host fails. */
  async prepareForOutage(): Promise<void> {
    await Promise.all([import("./log-checker.ts"), import("./proof-checker.ts")]);
  }

  #schedule(view: SubmissionView, retries: number): void {
    const check = async (): Promise<void> => {
      await this.#check(view, retries);
      await new Promise((resolve) => setTimeout(resolve, BETWEEN_MS));
    };
    const delayMs = retries === 0 ? Math.random() * WITHIN_MS : retryWaitMs(retries, PROOF_RETRIES);
    setTimeout(() => {
      void this.#checkLock.withLock(check);
    }, delayMs);
  }

  /** Call this when the key or the contest changes. */
  forget(): void {
    this.#shown.clear();
    this.#checker = undefined;
    this.checked.value = new Map();
  }

  async #check(view: SubmissionView, retries: number): Promise<void> {
    const { submission } = view;
    if (this.#shown.get(submission) !== view) return;
    // If the host is gone, the next one reports the verdict again.
    const found = await this.#prove(submission, retries < RETRIES_MAX).catch(
      logRoutine(FETCH_ERRORS, "verify a verdict"),
    );
    if (this.#shown.get(submission) !== view) return;
    if (found === "later") return this.#schedule(view, retries + 1);
    if (found === undefined) return void this.#shown.delete(submission);
    const { statement, ...checked } = found;
    const fault = checked.fault ?? (statement !== undefined && this.#isShown(statement, view) ? null : MISMATCH);
    this.checked.value = new Map([...this.checked.peek(), [submission, { ...checked, fault }]]);
  }

  async #prove(submission: Hash, mayWait: boolean): Promise<Proven | "later" | undefined> {
    const { contest } = await this.#hosts.connect();
    const { checkProof } = await import("./proof-checker.ts");
    const { proof, verdicts } = await this.#hosts.ask(async (host) => await host.ask("verdict-proof", { submission }));
    // A proof that fails need not be a lie: its sage may have been appointed after this page was loaded.
    const proven = proof === null ? undefined : checkProof(contest, this.#guest(), submission, proof);
    if (proven !== undefined) return proven;
    if (mayWait && verdicts > SHORT_LOG_VERDICTS) return "later";
    const log = await this.#log();
    const checked = await log.check(submission);
    return checked && { ...checked, statement: log.statementOf(submission) };
  }

  /** A valid proof means nothing if the page shows another result. */
  #isShown({ verdict, scoreMicros, sealed }: Statement, view: SubmissionView): boolean {
    const { override: _, ...rest } = view;
    const signed = { ...rest, verdict, scoreMicros, ...(sealed && { sealedVerdict: toHex(sealed) }) };
    return resultOf(this.#decrypt(signed)) === resultOf(view);
  }

  async #log(): Promise<LogChecker> {
    const { contest, host } = await this.#hosts.connect();
    // One carrier's lie must not be held against the next.
    if (host !== this.#logHost && this.#checker?.log.isInvalid === true) this.#checker = undefined;
    this.#logHost = host;
    if (this.#checker?.contest === contest.id) return this.#checker.log;
    // The ledger code is large, so it is loaded on demand.
    const { LogChecker: Checker } = await import("./log-checker.ts");
    const read = async (from: number) => await this.#hosts.ask(async (host) => await host.ask("log", { from }));
    if (this.#checker?.contest !== contest.id)
      this.#checker = { contest: contest.id, log: new Checker(contest, this.#guest(), read) };
    return this.#checker.log;
  }
}

/** What the judges found, whatever the jury has ruled since. */
function resultOf(view: SubmissionView): string {
  const { verdict, scoreMicros } = view.override?.judged ?? view;
  return `${verdict} ${scoreMicros}`;
}
