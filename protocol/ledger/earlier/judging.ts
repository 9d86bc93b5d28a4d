/** How older contests schedule tasks, and fold verdicts, disputes and confirmations. */
import { EVALUATORS_MAX, type Hash, supports, TRUSTED } from "../../model/index.ts";
import { before, type Difference } from "../../model/earlier/differences.ts";
import { isOutOfAttempts, mayAssignAgain } from "../attempts.ts";
import { applyPart, isEffective } from "../confirmation/fold.ts";
import { awaitsConfirmation } from "../confirmation/status.ts";
import { convict, convictByPanel, recordTestimony } from "../disputes/convictions.ts";
import { unknownLeadMs } from "../disputes/fold.ts";
import { panelCandidates, panelSize } from "../disputes/panel.ts";
import { lastTrustedBlock, widenedElectorate } from "../disputes/quarantine.ts";
import { taintedVerdicts } from "../disputes/reopening.ts";
import { awaitsPanel } from "../disputes/spot-checks.ts";
import { assignedMembers, deservesRetry } from "../fold.ts";
import { namesItsBlock } from "../forks.ts";
import { hasAllowedProfile } from "../profiles.ts";
import { requiredPlacement } from "../scheduling/biased-assignments.ts";
import { type Placed, placesByLoad, wasHeldUp } from "../scheduling/placement.ts";
import { recordWork } from "../scheduling/work.ts";
import { keepsSecrets } from "../secrecy/judges.ts";
import { mayMakeSolver, revokeSolve } from "../secrecy/solvers.ts";
import { currentRevision, revisionFor } from "../secrecy/tests.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";
import { amend, mayAmend } from "./amendment.ts";
import { chooseByHash, chooseCluster } from "./scheduler.ts";

/** Sages reveal the next session's randomness a few seconds early. */
const UNKNOWN_LEAD_MS = 30_000;

export const JUDGING: readonly Difference<Ledger["rulebook"]>[] = [
  before("deferredChecks").never(awaitsPanel),

  // In protocol 6, a confirmation can amend a false receipt.
  before("facts").wrap(isEffective, (newer, ledger, signer, { amendment, ...checked }) => {
    if (amendment === undefined) return newer(ledger, signer, checked);
    if (checked.correction !== undefined || !newer(ledger, signer, checked)) return false;
    return mayAmend(ledger, ledger.submissions.get(checked.submission) as LedgerSubmission, amendment);
  }),
  before("facts").wrap(applyPart, (newer, ledger, checked, signer, block, verifier) => {
    const { amendment } = checked;
    if (amendment === undefined) return newer(ledger, checked, signer, block, verifier);
    const submission = ledger.submissions.get(checked.submission) as LedgerSubmission;
    // An earlier part may have taken the team's last try at that problem.
    if (mayAmend(ledger, submission, amendment)) amend(ledger, submission, amendment, block);
    return { isSettled: false, changes: [] };
  }),

  // No one confirms verdicts, so a panel's conviction is final and no attempt is kept for a correction.
  before("confirmations").never(awaitsConfirmation),
  before("confirmations").never(isOutOfAttempts),
  before("confirmations").replace(mayAssignAgain, () => true),
  before("confirmations").skip(recordTestimony),
  before("confirmations").replace(convictByPanel, (ledger, nodes, _submission, index) => convict(ledger, nodes, index)),
  before("confirmations").replace(taintedVerdicts, () => []),

  // Whose results count, and what they must name.
  before("strictExclusions").replace(widenedElectorate, ({ attendance }, others) =>
    others.filter((member) => !attendance.barred.has(member)),
  ),
  before("strictExclusions").replace(lastTrustedBlock, (_ledger, excludedIn) => excludedIn),
  before("profiles").replace(hasAllowedProfile, (_ledger, _submission, { profile }) => profile === undefined),
  before("resultsNameBlock").replace(namesItsBlock, (_ledger, { block }) => block === undefined),

  // Dispute panels.
  before("openPanels").replace(panelCandidates, ({ basis }) => basis.roster.members),
  before("openPanels").replace(panelSize, (_ledger, judges) => Math.min(EVALUATORS_MAX, 2 * judges + 1)),
  before("councilByLot").replace(unknownLeadMs, ({ basis }) => Math.min(UNKNOWN_LEAD_MS, basis.manifest.sessionMs / 2)),

  // Secret tests.
  before("exams").replace(revisionFor, (ledger, { problem }) => currentRevision(ledger, problem)),
  before("revokedSolves").skip(revokeSolve),
  before("mandates").wrap(
    mayMakeSolver,
    (newer, ledger, submission) => ledger.maps.members.has(submission.submitter) && newer(ledger, submission),
  ),

  // Scheduling.
  before("leastLoaded").never(placesByLoad),
  before("homeClusters").replace(requiredPlacement, (ledger, { submission }, task) => ({
    cluster: keepsSecrets(ledger) ? TRUSTED : untriedCluster(ledger, submission, task),
  })),
  before("homeClusters").never(wasHeldUp),
  before("homeClusters").skip(recordWork),
  before("homeClusters").never(deservesRetry),
  before("councilByLot").replace(assignedMembers, () => undefined),
];

/** Before protocol 3, a task goes to the least-loaded cluster, if possible one that has not had it in this session. */
export function untriedCluster(
  { scheduler, basis }: Ledger,
  id: Hash,
  { language, assignments = [] }: Placed,
): number | undefined {
  const tried = assignments.filter(({ session }) => session === scheduler.session).map(({ cluster }) => cluster);
  const choose = supports(basis.manifest, "placedTies") ? chooseCluster : chooseByHash;
  return choose(scheduler, id, language, tried);
}
