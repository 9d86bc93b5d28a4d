/** An evaluator reveals its results once their commitments are frozen (protocol.md §6.5). */
import { type BodyOf, DISPUTE_PANEL, type NodeId, PANEL, RESULT_KIND } from "../../protocol/model/index.ts";
import type { FrozenCommitment } from "../../protocol/model/messages/evaluation.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { addToBatch } from "../batching/lists.ts";
import { onChallenge } from "../disputes/challenge.ts";
import { ACCEPT, handleEach, ignore, reject, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { onResult } from "./coordinator.ts";
import { awaitVerdict, onDeputyResult } from "./deputy.ts";
import { mayAskPanelMember } from "./evaluator.ts";
import { openReveal, type RevealedResult } from "./signing.ts";
import { votingRuleFor } from "./study-voting.ts";
import { taskId } from "./task.ts";

/** Only the task's leader may have a result revealed. */
export function onRevealRequest(m: Machine, live: Live, frozen: FrozenCommitment, signer: NodeId): Validity {
  const { submission, attempt, session, cluster } = frozen;
  if (cluster === DISPUTE_PANEL) return onDisputeRevealRequest(m, live, frozen, signer);
  const assigned = live.ledger.submissions.get(submission)?.assignments[attempt - 1];
  if (cluster === PANEL) {
    if (!assigned?.jury || live.leader?.leader !== signer) return ignore("not-the-leader");
    reveal(m, live, frozen, majorityOf(assigned.jury.length), signer);
    return ACCEPT;
  }
  const view = live.sessions.find((each) => each.session === session);
  const members = assigned?.members;
  if (view?.cluster !== cluster || view.leaders.get(cluster)?.leader !== signer) {
    // A late result counts even when its cluster is no more.
    if (members === undefined || live.evaluator.done.get(taskId(frozen))?.leader !== signer)
      return ignore("not-the-leader");
    reveal(m, live, frozen, majorityOf(members.length), signer);
    return ACCEPT;
  }
  // After a new draw, the same node may lead a larger cluster with the same number.
  if (reveal(m, live, frozen, majorityOf((members ?? view.members).length), signer))
    awaitVerdict(m, live, taskId(frozen));
  return ACCEPT;
}

function onDisputeRevealRequest(m: Machine, live: Live, frozen: FrozenCommitment, signer: NodeId): Validity {
  const wrong = mayAskPanelMember(m, live, frozen, signer);
  if (wrong !== undefined) return wrong;
  const { jury: disputePanel } = live.ledger.disputes.open.get(frozen.submission) ?? {};
  if (disputePanel) reveal(m, live, frozen, disputePanel.quorum, signer);
  return ACCEPT;
}

/** Returns whether the result is revealed. With too few commitments for a verdict, that would only leak it. */
function reveal(m: Machine, live: Live, frozen: FrozenCommitment, needed: number, to: NodeId): boolean {
  const done = live.evaluator.done.get(taskId(frozen));
  if (done?.commitment !== frozen.commitment) return false;
  if (frozen.count < needed && votingRuleFor(live, frozen) === undefined) return false;
  addToBatch(m, to, "results", done);
  return true;
}

/** At a leader or a deputy: an evaluator has revealed these results. */
export function onResults(m: Machine, live: Live, body: BodyOf<"results">, signer: NodeId): Validity {
  const results = openReveal(m, body, signer);
  if (typeof results === "string") return reject(results);
  return handleEach(results, (result) => onRevealed(m, live, result, signer));
}

function onRevealed(m: Machine, live: Live, result: RevealedResult, signer: NodeId): Validity {
  const { statement, body, signature } = result;
  if (live.tasks.has(taskId(statement))) return onResult(m, live, result, signer);
  if (onDeputyResult(m, live, result, signer)) return ACCEPT;
  if (!live.ledger.submissions.get(statement.submission)?.verdict) return ignore("unknown-task");
  // The result is too late to count, but may contradict the verdict (§7).
  return onChallenge(m, live, { kind: RESULT_KIND, signer, body, signature });
}
