/** How a submission gets its receipt and its time in older contests. */
import { isOverFor } from "../../protocol/contest/index.ts";
import { CLAIM_MIN_MS } from "../../protocol/ledger/attestation.ts";
import { isFresh } from "../../protocol/ledger/forks.ts";
import { validateAttestedTime } from "../../protocol/ledger/legacy/times.ts";
import { type EntryOf, supports } from "../../protocol/model/index.ts";
import { before, type Difference } from "../../protocol/model/legacy/differences.ts";
import { receiptEntry, receiptTime } from "../council/build-block.ts";
import { signed } from "../effects.ts";
import { LEADERLESS } from "../evaluation/shortage.ts";
import { forkAt } from "../log/forks.ts";
import { answerPoll } from "../stamps/polling.ts";
import { onHeader } from "../submissions/uploads.ts";
import { ignore } from "../routing.ts";
import { bookToStamp } from "../stamps/stamping.ts";
import type { Live, SessionRulebook } from "../state.ts";
import { hasRightHeader, isOvertakenByPause } from "../submissions/admissible.ts";
import {
  hasStamp,
  hold,
  isAttestor,
  mayAttest,
  mayBeCarried,
  showToSages,
  stampers,
  takesTime,
  vouchForCouncil,
} from "../submissions/attesting.ts";
import {
  believedReplacements,
  councilsOfLostBranch,
  cutOffSince,
  mayStillDeliver,
} from "../submissions/cut-off-council.ts";
import { hasMissedReceipt } from "../submissions/intake.ts";
import { hasGrace } from "../submissions/last-moment.ts";
import { doubtRefusal, endWait, needsAttestation } from "../submissions/outbox.ts";
import { isLeaderless, waitOf } from "../submissions/view.ts";
import { mayWait } from "../submissions/window.ts";

export const SUBMISSIONS: readonly Difference<SessionRulebook>[] = [
  // There are no headers and no stamps. An attestation in the log moves a receipt to an earlier time.
  before("facts").replace(hasRightHeader, (_m, _live, { header }) => header === undefined),
  before("facts").replace(bookToStamp, () => undefined),
  before("facts").replace(answerPoll, () => undefined),
  before("facts").replace(onHeader, () => ignore("unknown-kind")),
  before("facts").never(hasStamp),
  before("facts").replace(stampers, (_m, { ledger }) => ledger.administration.seats.holders()),
  before("facts").replace(mayAttest, (m, live) => isAttestor(live, m.self)),
  before("facts").replace(takesTime, ({ ledger }, id, at) => {
    const logged = ledger.submissions.get(id);
    return logged === undefined || validateAttestedTime(ledger, logged, at) === undefined;
  }),
  before("facts").wrap(receiptEntry, (newer, live, proposal, at) =>
    withClaim(live, newer(live, proposal, at), proposal.submission.at),
  ),
  before("facts").skip(showToSages),
  before("facts").never(mayBeCarried),

  // A sage passes the time of a cut-off council off as its own, even if it has overruled that council.
  before("facts").replace(vouchForCouncil, (m, live, id, { at }) =>
    hold(m, live, id, [signed(m, "attestation", { submission: id, at })]),
  ),
  before("facts").replace(believedReplacements, ({ ledger: { history } }) => [
    ...history.recoveries,
    ...history.replacements,
  ]),
  before("facts").replace(councilsOfLostBranch, () => []),
  before("facts").replace(cutOffSince, () => 0),
  before("facts").replace(mayStillDeliver, (m, live, index) =>
    isFresh(forkAt(m, live, index), live.ledger.history, live.chain.committed.head, m.now),
  ),
  // Older logs do not show when a council came back.
  before("merge").replace(believedReplacements, () => []),

  // A submitter believes the leader's refusal.
  before("facts").skip(endWait),
  before("facts").skip(doubtRefusal),

  before("lastMoment").never(hasGrace),
  before("attestedInPause").never(isOvertakenByPause),
  // A pause would cost the waiting submissions their times.
  before("attestedInPause").never(mayWait),

  // Its submitters send no reminders, which would tell them of a receipt that they have missed.
  before("reminders").replace(hasMissedReceipt, () => true),

  // A submission counts at the time of its receipt, and nothing else.
  before("attestations").never(isAttestor),
  before("attestations").never(needsAttestation),
  before("attestations").replace(receiptTime, (_live, arrivedAt) => arrivedAt),
  before("attestations").replace(waitOf, (m) => (isLeaderless(m) ? { waits: LEADERLESS } : {})),
];

/** A delayed submission's receipt has the team's own time, which the organizer can accept. */
function withClaim({ ledger, basis }: Live, receipt: EntryOf<"receipt">, claimedAt: number): EntryOf<"receipt"> {
  if (!supports(basis.manifest, "attestations")) return receipt;
  const { timeline } = ledger.administration;
  const { submitter, at } = receipt;
  // Even the shortest delay matters if the contest has ended in between.
  const missesEnd = isOverFor(timeline, submitter, at) && !isOverFor(timeline, submitter, claimedAt);
  return missesEnd || at - claimedAt >= CLAIM_MIN_MS ? { ...receipt, claimedAt } : receipt;
}
