/**
 * Exclusions for wrong results (protocol.md §9). A panel can consist of liars, so its convictions
 * are provisional: the log remembers who signed what, until an organizer's machine has run the submission too.
 */
import { type Hash, type NodeId, rule, type Statement } from "../../model/index.ts";
import { isForWithheldSource, isRuledOn } from "../administration/settling.ts";
import { hasFallback } from "../clusters/attendance.ts";
import { teamOf } from "../clusters/history.ts";
import { keepsSecrets, wasTrustedJudge } from "../secrecy/judges.ts";
import type { Ledger, LedgerChange } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";
import { suspendVotes } from "./quarantine.ts";

/** Remembers each node's first result for an attempt. A second one would be evidence of its own. */
export const recordTestimony = rule(
  (_ledger: Ledger, submission: LedgerSubmission, nodes: readonly NodeId[], statement: Statement): void => {
    const known = submission.testimony ?? [];
    const recorded = new Set(
      known.filter((each) => each.statement.attempt === statement.attempt).map(({ node }) => node),
    );
    submission.testimony = [
      ...known,
      ...nodes.filter((node) => !recorded.has(node)).map((node) => ({ node, statement })),
    ];
  },
);

/** Excludes the nodes whose results differ from a dispute panel's. */
export const convictByPanel = rule(
  (ledger: Ledger, nodes: readonly NodeId[], submission: Hash, index: number): readonly LedgerChange[] => {
    // At a secret level the panel is a trusted judge.
    if (keepsSecrets(ledger)) return convict(ledger, nodes, index);
    const { provisional } = ledger.disputes;
    for (const node of nodes) {
      const cases = provisional.get(node);
      if (cases !== undefined) provisional.set(node, [...new Set([...cases, submission])]);
      else if (mayExclude(ledger, node)) provisional.set(node, [submission]);
    }
    return exclude(ledger, nodes, index);
  },
);

/** Excludes the nodes for good. */
export function convict(ledger: Ledger, nodes: readonly NodeId[], index: number): readonly LedgerChange[] {
  for (const node of nodes) ledger.disputes.provisional.delete(node);
  return exclude(ledger, nodes, index);
}

/** Withdraws a panel's conviction over this submission. The node returns once it has no other. */
export function acquit(ledger: Ledger, node: NodeId, submission: Hash, index: number): readonly LedgerChange[] {
  const { provisional } = ledger.disputes;
  const remaining = provisional.get(node)?.filter((each) => each !== submission);
  if (remaining === undefined) return [];
  if (remaining.length > 0) {
    provisional.set(node, remaining);
    return [];
  }
  provisional.delete(node);
  // The organizer disqualified it meanwhile, so it stays out until that is undone.
  if (ledger.administration.disqualified.has(teamOf(ledger.maps, node))) {
    ledger.attendance.barred.add(node);
    return [];
  }
  ledger.excluded.delete(node);
  ledger.quarantine.suspended.delete(node);
  return [{ type: "released", node, index, acquitted: true }];
}

/**
 * Liars can show a source to honest members of a panel, outvote them, and keep it from the organizer's machines. No
 * confirmation clears those members then, so finalizing does, if the jury has set that panel's verdict aside. The
 * jury is not asked about late submissions, so there it is enough that it has not upheld the verdict.
 */
export function acquitAtFinalization(ledger: Ledger, index: number): readonly LedgerChange[] {
  if (ledger.administration.finalized === null) return [];
  const changes: LedgerChange[] = [];
  for (const [node, cases] of ledger.disputes.provisional) {
    for (const id of cases) {
      const submission = ledger.submissions.get(id) as LedgerSubmission;
      const { override, verdict } = submission;
      const juryAgrees = !isForWithheldSource(override) && override?.verdict === verdict?.statement.verdict;
      const isUnproven = submission.practice || isRuledOn(ledger, submission);
      if (isUnproven && !juryAgrees) changes.push(...acquit(ledger, node, id, index));
    }
  }
  return changes;
}

function mayExclude(ledger: Ledger, node: NodeId): boolean {
  if (ledger.excluded.has(node)) return false;
  // Two trusted judges that disagree are for the organizer to sort out.
  if (keepsSecrets(ledger) && wasTrustedJudge(ledger, node)) return false;
  // An excluded sage could no longer rescue the contest. Its verdict is replaced all the same.
  return !(hasFallback(ledger.basis.manifest) && ledger.administration.seats.wasSage(node));
}

/** The proof is in the log, where anyone can check and rerun it: two certificates, or a result and a certificate. */
function exclude(ledger: Ledger, nodes: readonly NodeId[], index: number): readonly LedgerChange[] {
  return nodes
    .filter((node) => mayExclude(ledger, node))
    .map((node) => {
      ledger.excluded.add(node);
      suspendVotes(ledger, node, index);
      return { type: "excluded", node, offence: "wrong-result" } as const;
    });
}
