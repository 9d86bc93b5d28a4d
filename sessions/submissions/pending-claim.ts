/** Whether a team is told that the time of its submission is up to the organizers. */
import { unattestedClaim } from "../../protocol/ledger/attestation.ts";
import { claimsIn, claimsMatter } from "../../protocol/ledger/claims.ts";
import { teamOf } from "../../protocol/ledger/clusters/history.ts";
import { isOvertaken } from "../../protocol/ledger/facts/overtaken.ts";
import { isSealed, type LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { submissionsBy } from "../../protocol/ledger/submission-index.ts";
import type { Instant } from "../../protocol/model/index.ts";
import type { Live, Machine } from "../state.ts";
import { readableSubmission } from "../secrecy/readable.ts";

/**
 * The time that it claims, if the organizer's list has it. That depends on the team's verdicts and gives them away, so
 * other teams, and a guest's host that cannot read them, go by the length of the delay alone.
 */
export function pendingClaim(m: Machine, { ledger }: Live, submission: LedgerSubmission): Instant | undefined {
  const { id, submitter: team, problem } = submission;
  if (team !== teamOf(ledger.maps, m.self)) return unattestedClaim(ledger, submission);
  if (submission.claimedAt === undefined && !isOvertaken(ledger, submission)) return undefined;
  const claims = claimsIn(ledger, submission);
  if (!claims.some((claim) => claim.submission.id === id)) return undefined;
  const logged = submissionsBy(ledger, team);
  const own = logged.map((each) => readableSubmission(m, each));
  if (own.some((each) => each.problem === problem && each.verdict !== null && isSealed(each)))
    return unattestedClaim(ledger, submission);
  const submissions = logged.some(isSealed) ? new Map(own.map((each) => [each.id, each])) : ledger.submissions;
  const readable = claims.map((claim) => ({ ...claim, submission: readableSubmission(m, claim.submission) }));
  if (!claimsMatter({ ...ledger, submissions }, team, readable, m.now)) return undefined;
  return submission.claimedAt ?? (ledger.facts.result.outcomes.get(id)?.fact.signedAt as Instant | undefined);
}
