/** How older contests hand out tasks, judge them and check the verdicts. */
import { mayAmend } from "../../protocol/ledger/legacy/amendment.ts";
import { untriedCluster } from "../../protocol/ledger/legacy/judging.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { before, type Difference } from "../../protocol/model/legacy/differences.ts";
import { ATTEMPTS_MAX } from "../../protocol/model/messages/evaluation.ts";
import { keepersOf } from "../administration/sources.ts";
import { deliverSources } from "../confirmation/delivery.ts";
import { confirms } from "../confirmation/duties.ts";
import { blameFor } from "../confirmation/false-receipts.ts";
import { leftOnOldTests } from "../confirmation/progress.ts";
import { changeFor, isFindingOutdated } from "../confirmation/reporting.ts";
import { countRefusal, noteUnanswered } from "../confirmation/withheld.ts";
import { clusterToAssign } from "../council/build-block.ts";
import { hearNow } from "../disputes/hearing.ts";
import { clusterAfterDecline } from "../evaluation/abstentions.ts";
import { membersToAsk } from "../evaluation/asking.ts";
import { isStillJudged } from "../evaluation/reports.ts";
import { attemptTimeoutMs, reassignAgainMs } from "../evaluation/dispatch.ts";
import { abstain, withAssigningBlock } from "../evaluation/signing-results.ts";
import { refillCluster } from "../evaluation/legacy/refill.ts";
import { awaitsTrustedJudge, proofOfDecline, withProof } from "../evaluation/no-verdict-reason.ts";
import { needsCluster, reportShortages } from "../evaluation/shortage.ts";
import { askingOrder } from "../evaluation/task.ts";
import { isLongTask } from "../secrecy/duties.ts";
import { updateJudgeRoll } from "../secrecy/judge-roll.ts";
import type { SessionRulebook } from "../state.ts";
import { confirmationOf } from "../submissions/view.ts";

export const JUDGING: readonly Difference<SessionRulebook>[] = [
  // In protocol 6, the machine that finds a false receipt amends it if it can.
  before("facts").wrap(blameFor, (newer, m, logged, found) => {
    const { signer, source, rejection } = found;
    const amendment = source && { submitter: signer, problem: source.problem, language: source.language };
    if (m.live === null || amendment === undefined || !mayAmend(m.live.ledger, logged, amendment))
      return newer(m, logged, found);
    return { ...rejection, agrees: false, amendment };
  }),
  before("facts").wrap(isFindingOutdated, (newer, m, live, id, finding) => {
    if (newer(m, live, id, finding)) return true;
    const submission = live.ledger.submissions.get(id) as LedgerSubmission;
    return finding.amendment !== undefined && !mayAmend(live.ledger, submission, finding.amendment);
  }),
  before("facts").wrap(changeFor, (newer, m, live, submission, finding) =>
    finding.amendment === undefined ? newer(m, live, submission, finding) : { amendment: finding.amendment },
  ),

  // The sages get sources from the council, and ask the submitter last.
  before("deliveredSources").skip(deliverSources),
  before("deliveredSources").skip(countRefusal),
  before("deliveredSources").replace(keepersOf, ({ ledger }, { council, submitter }) => {
    const { seats } = ledger.administration;
    return [...council, ...seats.holders(), ...seats.formerHolders(), submitter];
  }),

  // The organizer's machines do not run verdicts again.
  before("confirmations").never(confirms),
  before("confirmations").skip(noteUnanswered),
  before("confirmations").replace(leftOnOldTests, () => []),
  before("confirmations").replace(confirmationOf, () => ({})),
  before("confirmations").never(awaitsTrustedJudge),
  // The fold can draw a panel for an attempt that no message can name.
  before("confirmations").wrap(hearNow, (newer, m, live, hearing) => {
    if ((hearing.jury?.attempt ?? 0) <= ATTEMPTS_MAX) newer(m, live, hearing);
  }),
  before("longTasks").never(isLongTask),
  before("judgeRoll").skip(updateJudgeRoll),

  // A result does not name its branch.
  before("resultsNameBlock").replace(withAssigningBlock, (_live, found) => found),

  // A task goes to any idle cluster, and timeouts end in a dead letter.
  before("homeClusters").replace(clusterToAssign, (_m, { ledger }, task) => untriedCluster(ledger, task.id, task)),
  before("homeClusters").replace(clusterAfterDecline, (_m, { ledger }, task) => untriedCluster(ledger, task.id, task)),
  before("homeClusters").replace(membersToAsk, (_live, view, task) => askingOrder(view, task)),
  before("homeClusters").replace(attemptTimeoutMs, ({ timing }) => timing.assignmentMs),
  before("homeClusters").replace(reassignAgainMs, ({ timing }) => timing.assignmentMs),
  before("homeClusters").never(isStillJudged),
  before("homeClusters").wrap(abstain, (newer, m, job, reason) => newer(m, job, reason)),
  before("homeClusters").replace(proofOfDecline, () => undefined),
  before("homeClusters").replace(withProof, (_live, _submission, entry) => entry),

  // The sages do not judge, so the only cluster is filled up instead.
  before("fallback").wrap(
    needsCluster,
    (newer, live, submission) => submission.phase === "assigned" && newer(live, submission),
  ),
  before("fallback").wrap(reportShortages, (newer, m, live) => {
    const isShort = newer(m, live);
    if (isShort) refillCluster(m, live);
    return isShort;
  }),
];
