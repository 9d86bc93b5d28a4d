/**
 * Before protocol 7 the log decides the result, so a fork must not undo a removal or a finalization. These rows come
 * before those of today's choice (older-contests.md).
 */
import {
  decodeBody,
  type Hash,
  type LogHead,
  type NodeId,
  ORDER_KIND,
  requestIdOf,
  supports,
  verifyMessage,
} from "../../model/index.ts";
import { before, type Difference } from "../../model/legacy/differences.ts";
import { chooseByStanding, laterTakeover } from "../fork-choice.ts";
import {
  type AuthorityCheck,
  authorityCheck,
  blocksAfterFork,
  type Branch,
  branchOf,
  commandsOnBranch,
  type Fork,
  hashesOn,
  headsOfFinalCommands,
  isRunWithoutAuthority,
  type LogHistory,
  signedAt,
} from "../forks.ts";
import { higher, type Side } from "../sides.ts";
import type { Ledger } from "../state.ts";

export interface OlderBranch extends Branch {
  /**
   * 2: it has an irreversible command whose signer was on this branch. 1: it has one that was signed before the fork.
   * 0: it has none.
   */
  readonly finality?: number;
  /** In protocol 6: the submissions after the fork that the signer of that command had seen. */
  readonly finalizedReceipts?: number;
  /** All submissions after the fork. */
  readonly receipts?: number;
  /** In protocol 6: a machine that was removed or had handed over runs this branch, or has given a command on it. */
  readonly isUnauthorized?: boolean;
  /** In protocol 6: the same, but also counting machines that a recovery or a continued backup had replaced. */
  readonly isSuperseded?: boolean;
}

export const FORK_CHOICE: readonly Difference<Ledger["rulebook"]>[] = [
  before("facts").replace(chooseByStanding, (_contest, ours, theirs) => chooseByResults(ours, theirs)),
  before("facts").wrap(branchOf, (newer, fork, history, head) => ({
    ...newer(fork, history, head),
    ...resultsOn(fork, history, head),
  })),
  before("removals").replace(authorityCheck, () => () => false),
  // Without standbys a takeover needs a majority of the sages, so no two have the same number.
  before("standbys").replace(laterTakeover, (_contest, ours, theirs) => higher(ours.attempt, theirs.attempt)),
  before("merge").replace(branchOf, blocksAfterFork),
];

function chooseByResults(ours: OlderBranch, theirs: OlderBranch): Side | undefined {
  // 1. A standby was removed while it was offline, and someone has ended the contest there.
  if (isRepudiated(ours) !== isRepudiated(theirs)) return isRepudiated(ours) ? "theirs" : "ours";

  // 2. A backup was continued while the laptop was only out of reach, and both have run the contest.
  if (yieldsToSuccessor(ours, theirs)) return "theirs";
  if (yieldsToSuccessor(theirs, ours)) return "ours";

  // 3. The results were announced as final, or the keys are public. Neither can be taken back.
  const moreFinal = higher(ours.finality, theirs.finality);
  if (moreFinal !== undefined) return moreFinal;

  // 4. Both rooms were finalized. The loser's submissions become practice, so the emptier room has to lose.
  const fuller = higher(ours.finalizedReceipts, theirs.finalizedReceipts);
  if (fuller !== undefined) return fuller;

  // 5. A wrong clock has dated one branch in the future. No council would add a block to it.
  return higher(Number(theirs.isMisdated === true), Number(ours.isMisdated === true));
}

/** The hall logged a command of the standby before it heard of the removal, and the organizer has finalized there. */
function isRepudiated({ isUnauthorized, wasFinalizedInCharge }: OlderBranch): boolean {
  return isUnauthorized === true && wasFinalizedInCharge !== true;
}

function yieldsToSuccessor(branch: OlderBranch, successor: OlderBranch): boolean {
  if (branch.isSuperseded !== true || successor.isSuperseded === true) return false;
  const { finality = 0, finalizedReceipts = 0 } = branch;
  // A merge brings its work along.
  if (finality === 0) return true;
  // The results were final before anyone continued the backup.
  if (branch.wasFinalizedInCharge === true) return false;
  // The laptop could not know of its successor, so its results stand, unless the contest had moved to the successor.
  return finalizedReceipts < (successor.receipts ?? 0);
}

/** @param voids the `finalize` commands that the side's fold has refused */
export function resultsOn(
  fork: Fork,
  history: LogHistory,
  head: LogHead,
  voids: ReadonlySet<Hash> = new Set(),
): Omit<OlderBranch, "head" | "times" | "recoveries"> {
  const hashes = hashesOn(fork, history, head);
  const lacksAuthority = authorityCheck(fork, hashes);
  const isReplaced = (node: NodeId): boolean => fork.seats.departureOf(node)?.isReplaced === true;
  const wasRemoved: AuthorityCheck = (node, at) => lacksAuthority(node, at) && !isReplaced(node);
  const commands = commandsOnBranch(fork, history).filter((message) => !voids.has(requestIdOf(message)));
  const named = headsOfFinalCommands(fork, commands, hashes, wasRemoved);
  const receipts = history.receipts.slice(fork.index - head.index - 1);
  const seen = receipts.filter((_, offset) => fork.index + offset <= (named[0]?.index ?? -1));
  return {
    finality: Math.max(0, ...named.map(({ index }) => (index >= fork.index ? 2 : 1))),
    finalizedReceipts: supports(fork.manifest, "fullerFinal") ? seen.reduce((sum, count) => sum + count, 0) : 0,
    receipts: receipts.reduce((sum, count) => sum + count, 0),
    isUnauthorized: isUnauthorized(fork, history, wasRemoved),
    isSuperseded: isUnauthorized(fork, history, lacksAuthority),
    wasFinalizedInCharge: headsOfFinalCommands(fork, commands, hashes, lacksAuthority).length > 0,
  };
}

/** The ids of the branch's `finalize` commands, valid or not. */
export function finalizeCommandsOf({ index: from }: Fork, { commands }: LogHistory): readonly Hash[] {
  return commands.flatMap(({ index, message }) => {
    const order = index >= from && message.kind === ORDER_KIND ? decodeBody(ORDER_KIND, message.body) : undefined;
    return order?.action.type === "finalize" ? [requestIdOf(message)] : [];
  });
}

function isUnauthorized(fork: Fork, history: LogHistory, lacksAuthority: AuthorityCheck): boolean {
  if (isRunWithoutAuthority(fork, history, lacksAuthority)) return true;
  // Contestants' nodes that have not heard of the removal still log that machine's commands.
  return commandsOnBranch(fork, history).some(
    (message) =>
      lacksAuthority(message.signer, signedAt(message)) && verifyMessage(fork.verifier, fork.contest, message),
  );
}
