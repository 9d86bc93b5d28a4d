/** How older contests choose, watch and replace their leaders and councils, and who takes part in that. */
import { endOf } from "../../protocol/ledger/chain.ts";
import type { Instant } from "../../protocol/model/index.ts";
import { before, type Difference } from "../../protocol/model/legacy/differences.ts";
import { fitsBatch, isBatch } from "../batching/cycle.ts";
import { lastBlockTime, nextBlockTime } from "../council/block-time.ts";
import { isRedraw } from "../council/build-block.ts";
import { watchLot, watchVerdicts } from "../council/distrust.ts";
import { watchRequest } from "../council/ignored.ts";
import { councilOfNewTerm, isTooOldToCommit, leadersInFirstBlock } from "../council/leading.ts";
import { composeCouncil } from "../council/legacy/composition.ts";
import { replaceDeadMembers } from "../council/legacy/upkeep.ts";
import { objectionToAppend, onOtherBranch, refusesLeader } from "../council/member.ts";
import { keepUp } from "../council/upkeep.ts";
import { objectionTo } from "../council/validate-block.ts";
import { isLeftToBatch } from "../effects.ts";
import { continuesTenure } from "../election/central-election.ts";
import { isJustGivenUp, standsAsSage } from "../election/central-scope.ts";
import { signsAfterCycle } from "../evaluation/signing-results.ts";
import { namedDead } from "../evaluation/legacy/stand-ins.ts";
import { ledgerToProve } from "../guests/checkpoints.ts";
import { admissionToRenew } from "../joining/late-joiner.ts";
import { mandateStatus, onMandateClaim, teamProofOf } from "../joining/mandate.ts";
import { deadNodes } from "../liveness/dead-nodes.ts";
import { scheduleMemberPoll } from "../recovery/by-members.ts";
import { isOverruling } from "../recovery/councils.ts";
import { isCouncilLost, olderCheckIntervalMs, replaceLostCouncil } from "../recovery/legacy/sages.ts";
import { agrees, lookAtCouncil, mayRecoverAgainAtOnce, watchIntervalMs } from "../recovery/recovery.ts";
import { takesOverAlone } from "../recovery/takeover.ts";
import { mayServe } from "../routes.ts";
import { ignore, reject } from "../routing.ts";
import { mapEntry } from "../session.ts";
import type { SessionRulebook } from "../state.ts";
import { owesGoodbye } from "../stopping/hand-over.ts";
import { closesContest } from "../recovery/closing.ts";

export const COUNCIL: readonly Difference<SessionRulebook>[] = [
  // A block's time decides when things count, so it never goes back.
  before("facts").replace(nextBlockTime, ({ now }, { chain }) => Math.max(now, endOf(chain).at) as Instant),
  before("facts").replace(lastBlockTime, (_m, { chain }) => chain.committed.at),

  // A fork can cost such a contest its results, so a sage waits as long after the end as before it.
  before("facts").never(closesContest),

  // A failing council can put off a takeover by committing further blocks.
  before("facts").never(isOverruling),
  before("facts").never(takesOverAlone),

  before("departures").never(owesGoodbye),
  before("delayedAdmissions").replace(admissionToRenew, () => undefined),
  before("memberRecovery").skip(scheduleMemberPoll),
  before("standbys").never(mayRecoverAgainAtOnce),
  before("checkpoints").replace(ledgerToProve, () => undefined),

  // The messages stay separate, but the network still writes them together.
  before("batches").never(isLeftToBatch),
  before("batches").never(fitsBatch),
  before("batches").never(isBatch),
  before("batches").never(signsAfterCycle),

  // A team of the roster is always a guest.
  before("mandates").replace(teamProofOf, () => null),
  before("mandates").replace(mandateStatus, ({ joining }) => (joining.teamProof == null ? null : "no-seats")),
  before("mandates").replace(onMandateClaim, () => ignore("old-protocol")),

  // The council takes the leader's word for clocks and sources, and replaces it only for not committing.
  before("leaderChecks").replace(objectionTo, () => undefined),
  before("leaderChecks").replace(objectionToAppend, () => undefined),
  before("leaderChecks").replace(onOtherBranch, () => reject("wrong-previous")),
  before("leaderChecks").never(refusesLeader),
  before("leaderChecks").never(isTooOldToCommit),
  before("leaderChecks").never(continuesTenure),
  before("leaderChecks").never(isJustGivenUp),
  before("leaderChecks").skip(watchLot),
  before("leaderChecks").skip(watchVerdicts),
  before("leaderChecks").skip(watchRequest),

  // The leader names the council and the dead.
  before("councilByLot").replace(councilOfNewTerm, (m, live, view) =>
    composeCouncil(m, live, view, deadNodes(m, live)),
  ),
  before("councilByLot").replace(keepUp, replaceDeadMembers),
  before("councilByLot").wrap(mapEntry, (newer, m, live, session) => ({
    ...newer(m, live, session),
    dead: namedDead(m, live, session),
  })),
  before("councilByLot").wrap(leadersInFirstBlock, (newer, live, _isRecovery, votesEach) =>
    newer(live, false, votesEach),
  ),
  before("councilByLot").never(isRedraw),

  // The sages never serve themselves. They name other members if the council is lost.
  before("fallback").replace(mayServe, (_m, { ledger }, node) => ledger.maps.members.has(node)),
  before("fallback").never(standsAsSage),
  before("fallback").replace(watchIntervalMs, olderCheckIntervalMs),
  before("fallback").replace(lookAtCouncil, replaceLostCouncil),
  before("fallback").replace(agrees, isCouncilLost),
];
