/** Whether a team is told that the time of its submission is up to the organizers. */
import { boardOf } from "../../protocol/contest/index.ts";
import { timeToAccept, unattestedClaim } from "../../protocol/ledger/attestation.ts";
import { teamOf } from "../../protocol/ledger/clusters/history.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { submissionsBy } from "../../protocol/ledger/submission-index.ts";
import { supposing } from "../../protocol/ledger/supposing.ts";
import type { Action, Instant } from "../../protocol/model/index.ts";
import { COUNCIL_LEAD_MS } from "../../protocol/result/times.ts";
import type { Live, Machine } from "../state.ts";
import { readableSubmission } from "../secrecy/readable.ts";

/**
 * The time that it claims. Slow lines delay many submissions by some seconds, so such a delay is mentioned only if it
 * changes the team's result. That gives verdicts away, so no other team hears of it.
 */
export function pendingClaim(m: Machine, { ledger }: Live, submission: LedgerSubmission): Instant | undefined {
  const notable = unattestedClaim(ledger, submission);
  const team = submission.submitter;
  if (notable !== undefined || submission.verdict === null || team !== teamOf(ledger.maps, m.self)) return notable;
  const at = timeToAccept(ledger, submission, COUNCIL_LEAD_MS);
  if (at === undefined || at >= submission.at) return undefined;
  const own = submissionsBy(ledger, team).flatMap(({ id }) => ledger.submissions.get(id) ?? []);
  const verdicts = new Map(own.map((each) => [each.id, readableSubmission(m, each).verdict]));
  const resultAfter = (...actions: readonly Action[]): string => {
    const [row] = boardOf(supposing(ledger, { actions, verdicts, at: m.now, only: team }).standings, null).rows;
    return [row?.solved, row?.penaltyMinutes, row?.penaltySeconds, row?.pointsMicros].join();
  };
  const isAtStake = resultAfter() !== resultAfter({ type: "accept-time", submission: submission.id, at, reason: "" });
  return isAtStake ? submission.claimedAt : undefined;
}
