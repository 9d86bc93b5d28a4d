/** Folds receipts: whether the contest takes a submission, and its first state (protocol.md §6.2). */
import { isOverFor, isPaused } from "../contest/index.ts";
import { type Block, type EntryOf, type Instant, LANGUAGES, type NodeId, supports } from "../model/index.ts";
import { hiddenFrom } from "./administration/orders.ts";
import { isCurrentLogin } from "./administration/teams.ts";
import { isBeforeWindow } from "./administration/windows.ts";
import { participantIn } from "./clusters/history.ts";
import { countReceipt, limitFault } from "./scheduling/limits.ts";
import { protectReceipt } from "./secrecy/freeze.ts";
import { type Ledger, type LedgerChange, voided } from "./state.ts";
import { type LedgerSubmission, rescore } from "./submission.ts";
import { measureOf } from "../model/messages/manifest.ts";
import { recordArrival } from "./scheduling/scheduler.ts";

/** How much earlier than the previous block a receipt may be, to allow for leaders' clocks (§9). */
const BACKDATED_MAX_MS = 60_000;
/** Since protocol 3 a receipt is at most this much older than its own block. An earlier time needs an attestation. */
export const RECEIPT_AGE_MAX_MS = 10_000;

export function applyReceipt(ledger: Ledger, entry: EntryOf<"receipt">, block: Block): LedgerChange {
  if (entry.at < ledger.blockAt - BACKDATED_MAX_MS) return voided("receipt", "misdated");
  if (supports(ledger.basis.manifest, "attestations") && entry.at < block.at - RECEIPT_AGE_MAX_MS)
    return voided("receipt", "misdated");
  if (ledger.submissions.has(entry.submission)) return voided("receipt", "duplicate");
  const submitter = participantIn(ledger.maps, entry.submitter);
  if (submitter === undefined) return voided("receipt", "not-in-roster");
  const problem = ledger.basis.manifest.problems.find(({ id }) => id === entry.problem);
  if (problem === undefined) return voided("receipt", "unknown-problem");
  // The organizer's machines could not confirm a verdict in a language that the contest does not have.
  const languages = supports(ledger.basis.manifest, "confirmations") ? ledger.basis.manifest.languages : LANGUAGES;
  if (!(problem.languages ?? languages).includes(entry.language)) return voided("receipt", "language-not-allowed");
  if (entry.at > block.at) return voided("receipt", "from-the-future");
  const { administration } = ledger;
  if (isPaused(administration.timeline, entry.at)) return voided("receipt", "paused");
  if (administration.disqualified.has(entry.submitter)) return voided("receipt", "disqualified");
  if (!isCurrentLogin(ledger, submitter, entry.login)) return voided("receipt", "login-reset");
  if (isBeforeWindow(administration.timeline, submitter, entry.at)) return voided("receipt", "not-started");
  const practice = isOverFor(administration.timeline, submitter, entry.at);
  const limit = practice ? undefined : limitFault(ledger.limits, ledger.basis.manifest, entry);
  if (limit !== undefined) return voided("receipt", limit.code);
  const receipt = { ...entry, submitter, problem: problem.id, practice, council: ledger.council };
  const submission = recordReceipt(ledger, receipt, block);
  protectReceipt(ledger, submission, hiddenFrom(ledger, block.at));
  return { type: "received", submission };
}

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
