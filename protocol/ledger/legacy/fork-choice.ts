/**
 * Before protocol 7 the log decides the result, so a fork must not undo a removal or a finalization. These rows come
 * before those of today's choice (older-contests.md).
 */
import type { Branch } from "../forks.ts";
import { higher, type Side } from "../sides.ts";

export function chooseByResults(ours: Branch, theirs: Branch): Side | undefined {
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
function isRepudiated({ isUnauthorized, wasFinalizedInCharge }: Branch): boolean {
  return isUnauthorized === true && wasFinalizedInCharge !== true;
}

function yieldsToSuccessor(branch: Branch, successor: Branch): boolean {
  if (branch.isSuperseded !== true || successor.isSuperseded === true) return false;
  const { finality = 0, finalizedReceipts = 0 } = branch;
  // A merge brings its work along.
  if (finality === 0) return true;
  // The results were final before anyone continued the backup.
  if (branch.wasFinalizedInCharge === true) return false;
  // The laptop could not know of its successor, so its results stand, unless the contest had moved to the successor.
  return finalizedReceipts < (successor.receipts ?? 0);
}
