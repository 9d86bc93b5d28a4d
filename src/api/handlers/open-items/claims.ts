/** The submissions that count later than their teams signed them, if the organizer can still accept that time. */
import { timeToAccept, validateTime } from "../../../../protocol/ledger/attestation.ts";
import { overtakenSubmissions } from "../../../../protocol/ledger/facts/overtaken.ts";
import type { Ledger } from "../../../../protocol/ledger/state.ts";
import type { LedgerSubmission } from "../../../../protocol/ledger/submission.ts";
import type { Action } from "../../../../protocol/model/index.ts";
import type { ServiceNode } from "../node-info.ts";
import { isClosed } from "./closed.ts";

export interface Claim {
  readonly submission: LedgerSubmission;
  readonly at: number;
  /** Only the order of the team's attempts is at stake. */
  readonly isOvertaken?: true;
}

export type Acceptance = Extract<Action, { readonly type: "accept-time" }>;

/** No time is promised more exactly than this. A shorter delay is listed only if it has missed the end. */
const DELAY_MS_MIN = 5_000;

/** Oldest first. */
export function openClaims(node: ServiceNode, ledger: Ledger): readonly Claim[] {
  const isOpen = ({ submission, at }: Claim): boolean => {
    if (submission.dismissed || isClosed(node, submission.id)) return false;
    // After a finalization, a submission keeps its old time even though the claim has been accepted.
    if (ledger.facts.result.outcomes.get(submission.id)?.time.source === "accepted") return false;
    return validateTime(ledger, submission, at) === undefined;
  };
  const overtaken = Array.from(overtakenSubmissions(ledger), (each): Claim => ({ ...each, isOvertaken: true }));
  const claims = [...overtaken, ...delayedClaims(ledger)].filter(isOpen);
  // The team's own time restores the order too, so it replaces the other claim.
  const bySubmission = new Map(claims.map((claim) => [claim.submission, claim]));
  return [...bySubmission.values()].sort((a, b) => a.at - b.at);
}

function* delayedClaims(ledger: Ledger): Generator<Claim> {
  for (const id of ledger.administration.claims) {
    const submission = ledger.submissions.get(id);
    const at = submission && timeToAccept(ledger, submission, DELAY_MS_MIN);
    if (submission !== undefined && at !== undefined) yield { submission, at };
  }
}

export function acceptanceOf({ submission, at }: Claim, reason = ""): Acceptance {
  return { type: "accept-time", submission: submission.id, at, reason };
}
