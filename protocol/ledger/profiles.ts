/**
 * Which sandbox a task is judged with, while machines are upgraded one at a time (administration.md, "Upgrades"). The
 * log decides that. If an evaluator could name any profile, a liar would invent one and never be convicted.
 */
import { type Hash, rule, type Statement } from "../model/index.ts";
import { profileFor, profilesOfManifest, type SandboxProfiles } from "../model/judge-profile.ts";
import { isDecidedAlone } from "./secrecy/route.ts";
import type { Ledger } from "./state.ts";
import type { LedgerSubmission } from "./submission.ts";

/** Each one is a release of dikast during the contest. */
export const UPGRADES_MAX = 100;

/** The profiles for a task that the block `index` assigned, or for a new one. */
export function profilesAt({ administration, basis }: Ledger, index = Number.POSITIVE_INFINITY): SandboxProfiles {
  return administration.upgrades.findLast((each) => each.index < index) ?? profilesOfManifest(basis.manifest);
}

function assignedProfiles(ledger: Ledger, { assignments }: LedgerSubmission, { attempt }: Statement): SandboxProfiles {
  return profilesAt(ledger, assignments[attempt - 1]?.index);
}

/** A result that names no profile claims the one of its task. */
function hasAssignedProfile(ledger: Ledger, submission: LedgerSubmission, result: Statement): boolean {
  return (
    result.profile === undefined ||
    result.profile === profileFor(assignedProfiles(ledger, submission, result), submission.language)
  );
}

/** A trusted judge may use any sandbox, so that a contest is judged whichever machines have been upgraded. */
export const hasAllowedProfile = rule((ledger: Ledger, submission: LedgerSubmission, result: Statement): boolean => {
  return isDecidedAlone(ledger, result.cluster) || hasAssignedProfile(ledger, submission, result);
});

/**
 * Whether a difference between two results proves one of them wrong. That is never so across an upgrade, even if the
 * submission's language is unchanged, because the problem's checker may be in another one.
 */
export function areComparable(ledger: Ledger, submission: LedgerSubmission, one: Statement, two: Statement): boolean {
  const [first, second] = [one, two].map((result): readonly Hash[] => {
    const assigned = assignedProfiles(ledger, submission, result);
    return [assigned.judgeProfile, result.profile ?? profileFor(assigned, submission.language)];
  });
  return String(first) === String(second);
}
