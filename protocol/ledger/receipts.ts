/** A submission's first state in the ledger (protocol.md §6.2). */
import { type Block, type EntryOf, type Instant, LANGUAGES, type NodeId } from "../model/index.ts";
import { countReceipt } from "./scheduling/limits.ts";
import type { Ledger } from "./state.ts";
import { type LedgerSubmission, rescore } from "./submission.ts";
import { measureOf } from "../model/messages/manifest.ts";
import { recordArrival } from "./scheduling/scheduler.ts";
import type { ReceiptFact } from "../model/messages/merge.ts";

/** A receipt is at most this much older than its own block. An earlier time needs an attestation. */
export const RECEIPT_AGE_MAX_MS = 10_000;

/** `submitter` and `problem` are the member list's and the manifest's strings, because decoding allocates new ones. */
type Receipt = Omit<EntryOf<"receipt">, "sourceBytes"> & {
  /** The time from which the team has to wait for its next submission, if that is not `at`. */
  readonly pacedAt?: number;
  readonly practice: boolean;
  readonly council: readonly NodeId[];
};

export function recordReceipt(ledger: Ledger, entry: Receipt, block: Block): LedgerSubmission {
  const { administration } = ledger;
  const { submitter, problem, practice, council } = entry;
  if (!practice) countReceipt(ledger.limits, { submitter, problem, at: entry.pacedAt ?? entry.at });
  const measure = measureOf(ledger.basis.manifest.rules);
  const submission: LedgerSubmission = {
    id: entry.submission,
    submitter,
    problem,
    language: LANGUAGES.find((each) => each === entry.language) ?? entry.language,
    at: entry.at as Instant,
    loggedAt: block.at as Instant,
    claimedAt: entry.claimedAt as Instant | undefined,
    ...(entry.login === undefined ? {} : { login: entry.login }),
    ...(measure === undefined ? {} : { measure }),
    index: ledger.receipts,
    block: block.index,
    phase: "accepted",
    assignments: [],
    verdict: null,
    practice,
    council,
    triesFrom: 0,
    validFrom: 0,
    rejudging: null,
    dismissed: false,
    noVerdictReason: "",
    retries: 0,
  };
  ledger.lastReceipts.set(submission.submitter, ledger.receipts);
  recordArrival(ledger.scheduler, ledger.receipts, block.at);
  ledger.receipts += 1;
  if (entry.claimedAt !== undefined) administration.claims.add(submission.id);
  ledger.submissions.set(submission.id, submission);
  ledger.pending.set(submission.id, submission);
  if (submission.practice) administration.waiting.set(submission.id, submission);
  rescore(ledger.standings, submission);
  return submission;
}

export function receiptOf(submission: LedgerSubmission, revision: number | undefined): ReceiptFact {
  const { id, submitter, problem, language, at, claimedAt, login, practice, sealed, keyIndex, council } = submission;
  return {
    type: "receipt",
    submission: id,
    submitter,
    problem,
    language,
    at,
    council,
    ...(claimedAt === undefined ? {} : { claimedAt }),
    ...(login === undefined ? {} : { login }),
    ...(practice ? { practice } : {}),
    ...(sealed === true ? { sealed } : {}),
    ...(keyIndex === undefined ? {} : { keyIndex }),
    ...(revision === undefined ? {} : { revision }),
  };
}
