/** The submissions that count just after an attempt which their team signed later. */
import type { NodeId } from "../../model/index.ts";
import type { Outcome } from "../../result/outcomes.ts";
import { COUNCIL_LEAD_MS } from "../../result/times.ts";
import { isClaimDeclined } from "../administration/announced.ts";
import type { Ledger, LedgerSubmission } from "../state.ts";

/**
 * Even a short delay can put Ann's solution behind her next attempt, which then costs a penalty. The solution is
 * offered that attempt's time, because submissions with equal times count in the order in which they were signed.
 */
export function* overtakenSubmissions(
  ledger: Ledger,
  team?: NodeId,
): Generator<{ submission: LedgerSubmission; at: number }> {
  const { byTeam } = ledger.facts.result;
  for (const ofTeam of team === undefined ? byTeam.values() : [byTeam.get(team) ?? []]) {
    for (const [place, { fact }] of ofTeam.entries()) {
      const at = overtakerOf(ofTeam, place)?.time.at;
      if (at === undefined || isClaimDeclined(ledger, fact.id)) continue;
      const submission = ledger.submissions.get(fact.id);
      if (submission !== undefined) yield { submission, at };
    }
  }
}

export function isOvertaken({ facts }: Ledger, { id, submitter }: LedgerSubmission): boolean {
  const ofTeam = facts.result.byTeam.get(submitter) ?? [];
  const place = ofTeam.findIndex(({ fact }) => fact.id === id);
  return place >= 0 && overtakerOf(ofTeam, place) !== undefined;
}

/** The first attempt at the same problem that counts just before this one, although it was signed after it. */
function overtakerOf(ofTeam: readonly Outcome[], place: number): Outcome | undefined {
  const { fact, time, status } = ofTeam[place] as Outcome;
  if (status !== "counts") return undefined;
  let first = place;
  while (first > 0 && time.at - (ofTeam[first - 1] as Outcome).time.at <= COUNCIL_LEAD_MS) first -= 1;
  return ofTeam
    .slice(first, place)
    .find((each) => each.fact.problem === fact.problem && each.fact.signedAt > fact.signedAt);
}
