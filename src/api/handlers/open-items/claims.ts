/** The submissions that count later than their teams signed them, if the organizer can still accept that time. */
import { isClaimDeclined } from "../../../../protocol/ledger/administration/announced.ts";
import { timeToAccept, validateTime } from "../../../../protocol/ledger/attestation.ts";
import type { Ledger } from "../../../../protocol/ledger/state.ts";
import type { LedgerSubmission } from "../../../../protocol/ledger/submission.ts";
import type { Action } from "../../../../protocol/model/index.ts";
import type { Outcome } from "../../../../protocol/result/outcomes.ts";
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
  const claims = [...overtakenClaims(ledger), ...delayedClaims(ledger)].filter(isOpen);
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

/**
 * Even a short delay can put Ann's solution behind her next attempt, which then costs a penalty. The solution is
 * offered that attempt's time, because submissions with equal times count in the order in which they were signed.
 */
function* overtakenClaims(ledger: Ledger): Generator<Claim> {
  for (const ofTeam of ledger.facts.result.byTeam.values()) {
    for (const [place, { fact }] of ofTeam.entries()) {
      const at = overtakerOf(ofTeam, place)?.time.at;
      if (at === undefined || isClaimDeclined(ledger, fact.id)) continue;
      const submission = ledger.submissions.get(fact.id);
      if (submission !== undefined) yield { submission, at, isOvertaken: true };
    }
  }
}

/** The first attempt at the same problem that counts just before this one, although it was signed after it. */
function overtakerOf(ofTeam: readonly Outcome[], place: number): Outcome | undefined {
  const { fact, time, status } = ofTeam[place] as Outcome;
  if (status !== "counts") return undefined;
  let first = place;
  while (first > 0 && time.at - (ofTeam[first - 1] as Outcome).time.at <= DELAY_MS_MIN) first -= 1;
  return ofTeam
    .slice(first, place)
    .find((each) => each.fact.problem === fact.problem && each.fact.signedAt > fact.signedAt);
}

export function acceptanceOf({ submission, at }: Claim, reason = ""): Acceptance {
  return { type: "accept-time", submission: submission.id, at, reason };
}
