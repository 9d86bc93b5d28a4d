/**
 * In protocol 6, a branch with a `finalize` wins a fork. But a submission or an extension can overtake that command,
 * which is then logged but void. Only a fold of the other branch shows that.
 */
import type { Chain } from "../../../protocol/ledger/chain.ts";
import { chooseBranch } from "../../../protocol/ledger/fork-choice.ts";
import { type Branch, branchOf, type Fork, type LogHistory } from "../../../protocol/ledger/forks.ts";
import { finalizeCommandsOf, resultsOn } from "../../../protocol/ledger/legacy/fork-choice.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import type { Hash, NodeId } from "../../../protocol/model/index.ts";
import { isInFuture } from "../../clock/doubt.ts";
import type { Live, Machine, Replay, Rival } from "../../state.ts";
import { concludeFork, forkAt } from "../forks.ts";
import { beginReview, foldRival } from "../review.ts";

export function decideByValidFinalizations(m: Machine, live: Live, rival: Rival, peer: NodeId): void {
  const switches = losesTo(m, live, rival, new Set());
  const unchecked = finalizeCommandsOf(forkAt(m, live, rival.index), rival.history);
  const needsFold =
    unchecked.length > 1 || (unchecked.length === 1 && losesTo(m, live, rival, new Set(unchecked)) !== switches);
  if (needsFold) checkFinality(m, live, rival, peer);
  else concludeFork(m, live, rival, peer, switches);
}

function checkFinality(m: Machine, live: Live, rival: Rival, claimant: NodeId): void {
  const { forks } = live;
  if (forks.review === null && forks.replay === null) forks.review = { ...beginReview(m, live, rival), claimant };
}

export function decideAfterFold(m: Machine, live: Live, { rival, fresh }: Replay, peer: NodeId): void {
  foldRival(m, fresh, rival);
  const voids = voidFinalizationsIn(forkAt(m, live, rival.index), fresh.ledger);
  concludeFork(m, live, rival, peer, losesTo(m, live, rival, voids));
}

function voidFinalizationsIn(fork: Fork, { history, administration }: Ledger): ReadonlySet<Hash> {
  const applied = new Set(administration.orders.map(({ id }) => id));
  return new Set(finalizeCommandsOf(fork, history).filter((id) => !applied.has(id)));
}

function losesTo(m: Machine, live: Live, rival: Rival, theirVoids: ReadonlySet<Hash>): boolean {
  const fork = forkAt(m, live, rival.index);
  const describe = (history: LogHistory, { committed }: Chain, voids: ReadonlySet<Hash>): Branch => ({
    ...branchOf(fork, history, committed.head),
    ...resultsOn(fork, history, committed.head, voids),
    isMisdated: isInFuture(m, committed.at),
  });
  const ours = describe(live.ledger.history, live.chain, voidFinalizationsIn(fork, live.ledger));
  return chooseBranch(fork, ours, describe(rival.history, rival.chain, theirVoids)) === "theirs";
}
