/**
 * Which branch counts when the log has forked. Every node applies this to the same two branches, so both sides reach
 * the same answer. The rows are those of the table in protocol.md §5, "Forks".
 */
import { invariant, type Manifest, supports } from "../model/index.ts";
import { type Branch, forkWindowMs, type LoggedRecovery } from "./forks.ts";
import { compareHeads } from "./linked-block.ts";

export type Side = "ours" | "theirs";

/** The first row that tells the branches apart decides. */
export function chooseBranch(manifest: Manifest, ours: Branch, theirs: Branch): Side {
  invariant(ours.times.length > 0 && theirs.times.length > 0, "each branch of a fork has a block");
  const windowMs = forkWindowMs(manifest);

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
  if (ours.isMisdated !== theirs.isMisdated) return ours.isMisdated ? "theirs" : "ours";

  const ourTakeover = ours.recoveries.at(-1);
  const theirTakeover = theirs.recoveries.at(-1);
  if (ourTakeover !== undefined && theirTakeover !== undefined) {
    // 6. The laptop and the standby each took their room over. If the takeover is the same, it explains no fork.
    const later = laterTakeover(manifest, ourTakeover, theirTakeover);
    if (later !== undefined) return later;
  } else if (ourTakeover !== undefined) {
    // 7. A sage gave the council up. Either the council was dead, or the sage was cut off.
    return outlivesTakeover(theirs, ours, windowMs) ? "theirs" : "ours";
  } else if (theirTakeover !== undefined) {
    return outlivesTakeover(ours, theirs, windowMs) ? "ours" : "theirs";
  }

  // 8. The members gave the council up, which they may do only if it has stopped.
  const replacer = higher(ours.replacement?.attempt, theirs.replacement?.attempt);
  if (replacer === "theirs") return outlivesReplacement(ours, theirs, windowMs) ? "ours" : "theirs";
  if (replacer === "ours") {
    if (hasFollowedForLong(ours, ours.replacement?.councilBackAt, windowMs)) return "ours";
    return outlivesReplacement(theirs, ours, windowMs) ? "theirs" : "ours";
  }

  // 9. No outage explains the fork, so someone signed twice. An old council must not be able to rewrite history.
  if (durationOf(ours) > windowMs) return "ours";
  if (durationOf(theirs) > windowMs) return "theirs";

  // 10. Both branches are short. Any rule will do on which both sides agree.
  const higherEnd = higher(compareHeads(ours.head, theirs.head), 0);
  return higherEnd ?? (theirs.head.hash < ours.head.hash ? "theirs" : "ours");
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

function higher(ours = 0, theirs = 0): Side | undefined {
  if (ours === theirs) return undefined;
  return ours > theirs ? "ours" : "theirs";
}

function laterTakeover(manifest: Manifest, ours: LoggedRecovery, theirs: LoggedRecovery): Side | undefined {
  if (ours.attempt !== theirs.attempt) return higher(ours.attempt, theirs.attempt);
  // Without standbys a takeover needs a majority of the sages, so no two have the same number.
  if (!supports(manifest, "standbys")) return undefined;
  if (ours.at !== theirs.at) return higher(ours.at, theirs.at);
  const ourRoom = String(ours.living);
  const theirRoom = String(theirs.living);
  if (ourRoom === theirRoom) return undefined;
  return ourRoom > theirRoom ? "ours" : "theirs";
}

function outlivesTakeover(council: Branch, sages: Branch, windowMs: number): boolean {
  const [takeover] = sages.recoveries;
  invariant(takeover !== undefined, "the sages' branch has a takeover");
  // The sages could hear that council, and deposed it for not doing its job.
  if (takeover.overrules) return false;
  if (hasFollowedForLong(sages, sages.councilBackAt, windowMs)) return false;
  // It committed a block soon after the takeover, so it was alive.
  return council.times.some((time) => time > takeover.at && time <= takeover.at + windowMs);
}

function outlivesReplacement(council: Branch, { replacement }: Branch, windowMs: number): boolean {
  invariant(replacement !== undefined, "the members' branch begins with a replacement");
  if (lastTimeOf(council) > replacement.at) return true;
  // Members could sign a replacement today for a block of an hour ago, to undo that hour.
  return durationOf(council) > windowMs;
}

/** A replaced council that came back long ago would have shown its branch then. One that it shows now is invented. */
function hasFollowedForLong(branch: Branch, councilBackAt: number | undefined, windowMs: number): boolean {
  return councilBackAt !== undefined && lastTimeOf(branch) - councilBackAt > windowMs;
}

function lastTimeOf({ times }: Branch): number {
  return times.at(-1) as number;
}

function durationOf(branch: Branch): number {
  return lastTimeOf(branch) - (branch.times[0] as number);
}
