/** Switches to the other branch of a fork, and continues as after a restart (protocol.md §5, "Forks"). */
import { encodeCertificate } from "../../protocol/ledger/certificates/member-list.ts";
import { hasCouncilOf, hasRecovery, isFresh } from "../../protocol/ledger/forks.ts";
import { parseBlocks } from "../../protocol/ledger/linked-block.ts";
import { STORED, type StoredRecord } from "../../protocol/model/index.ts";
import type { Fact } from "../../protocol/model/messages/merge.ts";
import { mayMerge } from "../administration/transfers.ts";
import { dropFuturePromise } from "../clock/stepping.ts";
import { standDown } from "../council/leading.ts";
import { emit, notify } from "../effects.ts";
import { accuseForkers } from "../evidence/forkers.ts";
import { continueJoining } from "../joining/joining.ts";
import type { Live, Machine, Replay, Rival } from "../state.ts";
import { onCommitted, tailKey } from "./following.ts";
import { forkAt } from "./forks.ts";
import type { LostBranch } from "./lost-branch.ts";
import { beginReplay, continueReplay } from "./replay.ts";
import { salvage } from "./salvage.ts";
import { markReviewed } from "./review.ts";
import { keepDropped, keepDroppedLog } from "./dropped.ts";
import { carryPromise, storeAcknowledged } from "../election/promise.ts";
import { replaceLive, replaceMemberList } from "../joining/new-contest.ts";
import { carryUncollected } from "../administration/collecting.ts";
import { carryWithheld } from "../confirmation/withheld.ts";
import { carryEvidence } from "../evidence/accusation.ts";
import { carryRecovery } from "../recovery/state.ts";
import { carryAttested } from "../submissions/changes.ts";
import { restoreBody } from "../council/bodies.ts";

export function beginSwitch(m: Machine, live: Live, rival: Rival): void {
  standDown(m, live);
  live.forks.review = null;
  live.forks.replay = beginReplay(m, live, "switch", rival, rival.index);
}

export function onSwitchRead(m: Machine, live: Live, read: string, records: readonly StoredRecord[]): void {
  const { replay } = live.forks;
  const progress = continueReplay(m, replay, read, records);
  if (replay !== null && progress === "done") finishSwitch(m, live, replay);
}

function finishSwitch(m: Machine, old: Live, { fresh, rival, own, ownKeys, certificate }: Replay): void {
  for (const task of [...old.evaluator.running.keys(), ...old.evaluator.idle.keys()])
    m.effects.push({ type: "cancel-evaluation", task });
  // Without a rival, no one has the first blocks of the group that holds the fork.
  const index = rival.groups.length === 0 ? fresh.chain.committed.head.index + 1 : rival.index;
  const blocks = own
    .flatMap((group) => parseBlocks(group.blocks) ?? [])
    .flatMap(({ block }) => (block.index >= index ? [block] : []));
  const isBelieved =
    certificate !== undefined ||
    // The sages or a majority of the members stood behind the branch, so the length of the outage does not matter.
    hasRecovery(old.ledger.history, index) ||
    hasCouncilOf(old.ledger.history, index, (node) => mayMerge(m, old, node)) ||
    isFresh(forkAt(m, old, index), rival.history, rival.chain.committed.head, m.now);
  carryOver(old, fresh);
  dropFuturePromise(m, fresh);
  markReviewed(fresh, old.ledger.history, old.chain.committed.head.hash);
  const branch = { index, ledger: old.ledger, blocks, isBelieved, isOwn: true };
  const facts = leaveBranch(m, old, fresh, branch);
  const left = { old, fork: index, groups: own, facts };
  if (certificate === undefined) keepDropped(m, left);
  else keepDroppedLog(m, left);
  const keys = [...ownKeys, ...[...old.storedTail].map(tailKey)];
  const list = certificate === undefined ? [] : [{ key: STORED.roster, value: encodeCertificate(certificate) }];
  if (certificate !== undefined) replaceMemberList(m, certificate);
  m.effects.push({ type: "store", writes: [...keys.map((key) => ({ key, value: undefined })), ...list] });
  emit(m, { type: "roster-known" });
  for (const group of [...(rival.common ?? []), ...rival.groups]) onCommitted(m, fresh, group, m.self, null);
  carryUncollected(old, fresh);
  carryWithheld(old, fresh);
  accuseForkers(m, fresh, [own, rival.groups], old.chain.tail);
  notify(m, { type: "log-replaced", from: index });
  notify(m, { type: "board-changed", index: fresh.chain.committed.head.index });
  continueJoining(m);
}

/** What matters in the dropped blocks is stored before they are deleted. Returns the facts that the log lacks. */
function leaveBranch(m: Machine, old: Live, fresh: Live, branch: LostBranch): readonly Fact[] {
  replaceLive(m, old, fresh);
  storeAcknowledged(m, fresh);
  return salvage(m, fresh, branch);
}

/** Each module says what it keeps from the old branch. */
function carryOver(old: Live, fresh: Live): void {
  carryPromise(old, fresh);
  carryEvidence(old, fresh);
  carryRecovery(old, fresh);
  carryAttested(old, fresh);
  fresh.forks.seen.push(...old.forks.seen);
  for (const [id, body] of old.bodies) restoreBody(fresh, id, body);
}
