/** The submissions that count later than their teams signed them, if the organizer can still accept that time. */
import { timeToAccept, validateTime } from "../../../../protocol/ledger/attestation.ts";
import type { Ledger } from "../../../../protocol/ledger/state.ts";
import type { LedgerSubmission } from "../../../../protocol/ledger/submission.ts";
import type { Action } from "../../../../protocol/model/index.ts";
import type { ServiceNode } from "../node-info.ts";
import { isClosed } from "./closed.ts";

export interface Claim {
  readonly submission: LedgerSubmission;
  readonly at: number;
}

export type Acceptance = Extract<Action, { readonly type: "accept-time" }>;

/** No time is promised more exactly than this. A shorter delay is listed only if it has missed the end. */
const DELAY_MS_MIN = 5_000;

/** Oldest first. */
export function openClaims(node: ServiceNode, ledger: Ledger): readonly Claim[] {
  const claims = [...ledger.administration.claims].flatMap((id) => {
    const submission = ledger.submissions.get(id);
    const at = submission && timeToAccept(ledger, submission, DELAY_MS_MIN);
    if (submission === undefined || at === undefined || submission.dismissed || isClosed(node, id)) return [];
    // After a finalization, a submission keeps its old time even though the claim has been accepted.
    if (ledger.facts.result.outcomes.get(id)?.time.source === "accepted") return [];
    return validateTime(ledger, submission, at) === undefined ? [{ submission, at }] : [];
  });
  return claims.sort((a, b) => a.at - b.at);
}

export function acceptanceOf({ submission, at }: Claim, reason = ""): Acceptance {
  return { type: "accept-time", submission: submission.id, at, reason };
}
