/** How older contests deal with forks: by a merge in protocols 4 to 6, by sending again in 3, and not at all before. */
import { loggedStart } from "../../protocol/ledger/administration/windows.ts";
import { missingFacts } from "../../protocol/ledger/legacy/merge/facts.ts";
import { keepsSecrets } from "../../protocol/ledger/secrecy/judges.ts";
import type { Ledger, LedgerChange } from "../../protocol/ledger/state.ts";
import { requestIdOf, type SignedMessage, supports, type Validity } from "../../protocol/model/index.ts";
import { before, type Difference } from "../../protocol/model/legacy/differences.ts";
import { START_KIND } from "../../protocol/model/messages/jury.ts";
import { type Fact, MERGE_KIND } from "../../protocol/model/messages/merge.ts";
import { collects } from "../administration/collecting.ts";
import { holdsCarriedFacts } from "../administration/finishing.ts";
import { signDecision } from "../administration/held.ts";
import { mergeDecided } from "../administration/legacy/held.ts";
import { mergeSummary } from "../administration/legacy/merge-view.ts";
import { onRequest } from "../administration/requests.ts";
import { logTransfers, mayMerge } from "../administration/transfers.ts";
import { extendByLostTime, heardAtOf } from "../administration/unheard-resume.ts";
import { requestStatements } from "../administration/windows.ts";
import { mayBringFreeze } from "../council/build-block.ts";
import { enqueueOnce, passRivalTerm } from "../council/leading.ts";
import { awaitBody, forgetRequest } from "../council/state.ts";
import { notify } from "../effects.ts";
import { noteAcknowledged } from "../election/promise.ts";
import { rememberDroppedResults } from "../evaluation/legacy/dropped-results.ts";
import { isDecided } from "../guard/queued.ts";
import { isMerging } from "../guard/reports.ts";
import { isFromRemovedSage } from "../guests/taking-back.ts";
import { lacks, takesVouchers } from "../guests/vouchers.ts";
import { greetSagesOnReturn, greetUnheardSages } from "../internal-events.ts";
import { showOwnList } from "../joining/own-list.ts";
import { followsRemovedMachine, hasTrustedSigner, openRivalList } from "../joining/rival-list.ts";
import { onLedgerChange } from "../ledger-changes.ts";
import { followReportedHead } from "../liveness/heartbeats.ts";
import { expectHead, knowsRemoval } from "../log/catch-up.ts";
import { awaitedOf, endsInOpenTerm, GROUPS_MAX, inParts, splitBranch } from "../log/dropped.ts";
import { decideFork, onDroppedBlocks, suspectFork } from "../log/forks.ts";
import { isFutureTerm } from "../log/future.ts";
import { awaitsMerge, nextMergePart, noteMerged, signMerge } from "../log/legacy/merging.ts";
import { isPremature } from "../log/legacy/resending.ts";
import { repairFork } from "../log/legacy/salvage.ts";
import { decideAfterFold, decideByValidFinalizations } from "../log/legacy/void-finalizations.ts";
import { readSource } from "../log/lost-branch.ts";
import { isBeingMerged } from "../log/merging.ts";
import { finishReview } from "../log/review.ts";
import { salvage } from "../log/salvage.ts";
import { leaveBranch } from "../log/switching.ts";
import { ACCEPT, ignore } from "../routing.ts";
import { mayLackCommands } from "../secrecy/automatic-orders.ts";
import { mayAskDirectly } from "../secrecy/judging.ts";
import { followEnd } from "../session.ts";
import type { Live, Machine, SessionRulebook } from "../state.ts";
import { isDoubted, isKeptOut, lacksFacts } from "../unlogged/branches.ts";
import { deliverFactsAtOnce } from "../unlogged/delivery.ts";
import { statusOfValid, validateAuthority } from "../unlogged/requests.ts";
import { dropFact, keepFact } from "../unlogged/set.ts";
import type { DroppedBranch } from "../unlogged/state.ts";
import { mustWaitForLog, takeReturned } from "../unlogged/vouchers.ts";
import { retryDeadLetters } from "../confirmation/retrying.ts";

export const FORKS: readonly Difference<SessionRulebook>[] = [
  // A sage merges what was valid on the losing branch.
  before("facts").skip(retryDeadLetters),
  before("facts").replace(salvage, repairFork),
  before("facts").replace(signDecision, mergeDecided),
  before("facts").wrap(onRequest, (newer, m, live, message, signer, from) => {
    const validity = newer(m, live, message, signer, from);
    // The leader has got as far as refusing it for being a merge.
    const isRefused = message.kind === MERGE_KIND && validity.code === "not-entitled";
    return isRefused ? queueMerge(m, live, message) : validity;
  }),
  before("facts").wrap(validateAuthority, (newer, m, live, message) => {
    if (message.kind !== MERGE_KIND) return newer(m, live, message);
    return mayMerge(m, live, message.signer) ? undefined : "not-an-organizer";
  }),
  before("facts").wrap(statusOfValid, (newer, m, live, fact) => {
    if (fact.message.kind !== MERGE_KIND) return newer(m, live, fact);
    return requestIdOf(fact.message) === nextMergePart(m) ? "due" : "held";
  }),
  before("facts").replace(mayBringFreeze, (_live, { type }) => type === "merge"),
  before("facts").wrap(onLedgerChange, (newer, m, live, change, index) =>
    change.type === "merged" ? onMerged(m, live, change, index) : newer(m, live, change, index),
  ),
  before("facts").replace(lacksFacts, lacksMerge),
  before("facts").never(isDoubted),
  before("facts").wrap(decideFork, (newer, m, live, rival, peer) =>
    (supports(live.basis.manifest, "fullerFinal") ? decideByValidFinalizations : newer)(m, live, rival, peer),
  ),
  before("facts").wrap(
    suspectFork,
    (newer, m, live, peer, index) => live.forks.review?.claimant !== undefined || newer(m, live, peer, index),
  ),
  before("facts").wrap(finishReview, (newer, m, live, review) =>
    review.claimant === undefined ? newer(m, live, review) : decideAfterFold(m, live, review, review.claimant),
  ),
  before("facts").never(isFutureTerm),

  // Whatever a merge could change has to wait for it.
  before("facts").replace(holdsCarriedFacts, (m) => nextMergePart(m) !== undefined),
  before("facts").replace(mayLackCommands, awaitsMerge),
  before("facts").wrap(isMerging, (newer, m, live) => newer(m, live) || awaitsMerge(m, live)),
  before("facts").wrap(mayAskDirectly, (newer, m, live, task, signer) => {
    const mayLackFreeze = keepsSecrets(live.ledger) && awaitsMerge(m, live);
    return newer(m, live, task, signer) ?? (mayLackFreeze ? ignore("not-pending") : undefined);
  }),
  // Sent now, the submission would get a late time until the merge, and might be judged without its freeze.
  before("facts").replace(
    isBeingMerged,
    ({ now }, { forks: { expected } }, id) => expected !== null && now < expected.until && expected.submissions.has(id),
  ),
  before("facts").wrap(extendByLostTime, (newer, m, live, unheard) => {
    if (nextMergePart(m) === undefined) newer(m, live, unheard);
  }),
  // If the other side kept the log going, it heard of a `resume` with the merge.
  before("facts").wrap(heardAtOf, (newer, m, live, resume, pausedAt) => {
    const merge = live.ledger.administration.merges.find(({ commands }) => commands.some(({ id }) => id === resume.id));
    if (merge === undefined) return newer(m, live, resume, pausedAt);
    return pausedAt <= merge.forkedAt ? merge.at : undefined;
  }),

  // Guests' vouchers come back in a merge too.
  before("facts").replace(takeReturned, mergeReturned),
  before("facts").wrap(mustWaitForLog, (newer, m, live) => newer(m, live) || nextMergePart(m) !== undefined),
  before("facts").never(isFromRemovedSage),
  before("facts").replace(lacks, ({ ledger, basis }, id, at) => {
    const logged = ledger.submissions.get(id);
    if (logged === undefined) return true;
    return at !== null && ledger.administration.finalized === null && logged.at > Math.max(at, basis.startsAt);
  }),

  // A removal does not end a machine's authority.
  before("removals").never(knowsRemoval),
  before("removals").never(followsRemovedMachine),
  before("removals").wrap(openRivalList, (newer, m, live, certificate) => {
    const rival = newer(m, live, certificate);
    return typeof rival === "string" || hasTrustedSigner(m, certificate) ? rival : "bad-roster";
  }),
  before("longBranches").replace(splitBranch, (_m, groups, bytesMax) =>
    inParts(groups, GROUPS_MAX, bytesMax).slice(0, 1),
  ),
  before("droppedTerms").never(endsInOpenTerm),

  // There is only one member list, because a start needs a majority of the sages.
  before("standbys").replace(openRivalList, () => "known" as const),
  before("standbys").skip(showOwnList),
  before("standbys").skip(greetUnheardSages),

  // The commands of a losing branch are sent again, in their order.
  before("merge").wrap(statusOfValid, (newer, m, live, fact) =>
    isPremature(m, live, fact) ? "held" : newer(m, live, fact),
  ),
  before("merge").wrap(isDecided, (newer, live, fact, step) => fact.heldUntil !== undefined || newer(live, fact, step)),
  // An election now would change that order.
  before("merge").skip(passRivalTerm),
  before("merge").never(isKeptOut),
  before("merge").replace(awaitedOf, () => []),
  before("merge").never(takesVouchers),
  before("resultsNameBlock").wrap(leaveBranch, (newer, m, old, fresh, branch) => {
    rememberDroppedResults(m, old, fresh, branch.blocks);
    return newer(m, old, fresh, branch);
  }),

  // A fork is permanent.
  before("forkRepair").never(suspectFork),
  before("forkRepair").replace(onDroppedBlocks, () => ignore("no-fork")),
  before("forkRepair").skip(noteAcknowledged),
  before("forkRepair").skip(greetSagesOnReturn),
  before("forkRepair").replace(followReportedHead, expectHead),
];

function queueMerge(m: Machine, live: Live, message: SignedMessage): Validity {
  if (!supports(live.basis.manifest, "merge") || !mayMerge(m, live, message.signer)) return ignore("not-entitled");
  logTransfers(m, live);
  enqueueOnce(m, live, requestIdOf(message), { type: "entry", entry: { type: "merge", message } });
  return ACCEPT;
}

function onMerged(
  m: Machine,
  live: Live,
  { request, merge }: Extract<LedgerChange, { readonly type: "merged" }>,
  index: number,
): void {
  // Only a decision about a held command has someone waiting for it.
  const body = { type: "ordered", id: request, at: m.now, action: "decide-held" } as const;
  for (const waiting of dropFact(m, request)) m.effects.push({ type: "reply", request: waiting, body, final: true });
  deliverFactsAtOnce(m);
  noteMerged(live);
  if (collects(m))
    for (const id of merge.submissions) if (live.ledger.submissions.get(id)?.block === index) readSource(m, id);
  notify(m, { type: "fork-merged", ...mergeSummary(m, live, merge) });
  notify(m, { type: "board-changed", index });
  followEnd(m, live);
  requestStatements(m, live);
  const { leading, ledger } = live;
  if (leading === null) return;
  forgetRequest(leading, request);
  for (const id of ledger.pending.keys())
    if (!live.bodies.has(id) && !ledger.administration.waiting.has(id)) awaitBody(leading, id);
}

function mergeReturned(m: Machine, { ledger }: Live, facts: readonly Fact[]): void {
  if (facts.length === 0) return;
  const earliest = Math.min(...facts.map(({ at }) => at));
  const fork = ledger.history.times.findLastIndex((at) => at <= earliest) + 1;
  for (const part of signMerge(m, fork, facts, null)) keepFact(m, part, { isAutomatic: true });
}

function lacksMerge({ ledger }: Live, { fork, awaited }: DroppedBranch): boolean {
  const missing = missingFacts(ledger, awaited);
  const isMerged = ledger.administration.merges.some((merge) => merge.fork === fork);
  if (!isMerged) return missing.length > 0;
  // A sage has ruled on this fork, so a command that failed stays failed, and a later time stays. But it may have seen
  // only the beginning of the branch.
  return missing.some((fact) => !hasDealtWith(ledger, fact));
}

function hasDealtWith({ submissions, administration }: Ledger, fact: Fact): boolean {
  if (fact.type === "receipt") return submissions.has(fact.submission);
  if (administration.finalized !== null) return true;
  const { message, at } = fact;
  if (message.kind === START_KIND) return loggedStart(administration.timeline, message, at) !== undefined;
  if (message.kind === "authority") return !administration.seats.awaits(message);
  return administration.requests.has(requestIdOf(message));
}
