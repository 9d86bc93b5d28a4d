/** Before protocol 7, the log decides when a submission counts (older-contests.md, "Time"). */
import { isOverFor, setRules, type Timeline } from "../../contest/index.ts";
import { type Block, type EntryOf, type Instant, type NodeId, supports } from "../../model/index.ts";
import { exceedsLimitAt, type RetimeError, validateTime } from "../attestation.ts";
import { countReceipt } from "../scheduling/limits.ts";
import type { Ledger } from "../state.ts";
import { type LedgerSubmission, rescore } from "../submission.ts";

/** Why a submission cannot count at a time that others have attested. */
export function validateAttestedTime(
  ledger: Ledger,
  submission: LedgerSubmission,
  at: number,
): RetimeError | undefined {
  const fault = validateTime(ledger, submission, at);
  // A cut-off team sends a draft during a pause, and then its solution. Without its time, the draft would be last.
  if (fault !== "paused" || !supports(ledger.basis.manifest, "attestedInPause")) return fault;
  return exceedsLimitAt(ledger, submission, at) ? "too-many" : undefined;
}

/** Moves a submission to an earlier time. One that arrived as practice counts if that time is within the contest. */
export function retime(ledger: Ledger, submission: LedgerSubmission, at: Instant): void {
  submission.at = at;
  if (submission.practice && !isOverFor(ledger.administration.timeline, submission.submitter, at)) {
    submission.practice = false;
    ledger.administration.waiting.delete(submission.id);
    countReceipt(ledger.limits, submission);
  }
  rescore(ledger.standings, submission);
}

/** A term's leader takes submissions from its election on; until its first block is committed it only queues them. */
const RECEIPT_LAG_MS_MAX = 60_000;

/** For the audit. In protocol 7, a receipt's time is only the council's stamp, which decides nothing alone. */
export function findMisdatedReceipt(
  { basis }: Ledger,
  block: Block,
  termBeganAt: number,
): EntryOf<"receipt"> | undefined {
  if (supports(basis.manifest, "facts")) return undefined;
  const earliest = Math.max(termBeganAt - RECEIPT_LAG_MS_MAX, basis.startsAt);
  return block.entries.filter((entry) => entry.type === "receipt").find(({ at }) => at > block.at || at < earliest);
}

/** Each restart opens one window. If a fork leaves two starts for it, the first one counts. */
export function addLaterStart(ledger: Ledger, team: NodeId, at: Instant): void {
  const { restarts, laterStarts } = ledger.administration.timeline;
  const all = [...(laterStarts?.[team] ?? []), at].sort((a, b) => a - b);
  const firsts = (restarts?.[team] ?? []).flatMap((restartedAt) => all.find((start) => start > restartedAt) ?? []);
  setTimeline(ledger, { laterStarts: { ...laterStarts, [team]: [...new Set(firsts)] } });
}

export function setTimeline(ledger: Ledger, change: Partial<Timeline>): void {
  ledger.administration.timeline = { ...ledger.administration.timeline, ...change };
  setRules(ledger.standings, { ...ledger.standings.rules, ...ledger.administration.timeline });
}
