/**
 * "Once the tests are public, the clusters rerun what an organizer's machine has judged alone" (protocol.md §7). What
 * honest members decide is the truth, it takes several of them, and none of them is the submitter.
 */
import { teamOf } from "../../protocol/ledger/clusters/history.ts";
import { majorityCounts } from "../../protocol/ledger/confirmation/majority.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "majority-reruns";

export const majorityReruns: CheckerMaker = ({ contest, folded, isHonest }) => {
  const { scenario, nodeOf, plannedOf } = contest;
  const isTruthful = (id: NodeId): boolean => {
    const node = nodeOf.get(id);
    return node !== undefined && isHonest(node) && scenario.evaluatorRoles[node] === undefined;
  };

  const faultIn = (ledger: Ledger, { id, submitter, verdict, reruns }: LedgerSubmission): string | undefined => {
    if (reruns?.isDecided !== true || reruns.attempt !== verdict?.statement.attempt) return undefined;
    const voters = reruns.votes.map(({ node }) => node);
    if (new Set(voters).size < 2) return "one member has decided";
    if (voters.some((node) => teamOf(ledger.maps, node) === submitter)) return "the submitter has voted";
    const truth = plannedOf.get(id)?.verdict;
    if (truth === undefined || !voters.every(isTruthful)) return undefined;
    const found = reruns.votes[0]?.found?.verdict ?? verdict.statement.verdict;
    return found === truth ? undefined : `the majority says ${found}, and the truth is ${truth}`;
  };

  const check = (): void => {
    const { ledger } = folded;
    for (const submission of ledger?.submissions.values() ?? []) {
      const fault = faultIn(ledger as Ledger, submission);
      if (fault !== undefined) throw new Violation(NAME, `${submission.id.slice(0, 8)}: ${fault}`);
    }
  };

  const awaited = (): string | undefined => {
    if (scenario.reruns !== "awaited") return undefined;
    const counts = folded.ledger && majorityCounts(folded.ledger);
    const isComplete = counts !== undefined && counts.verdicts > 0 && counts.rest === undefined;
    return isComplete ? undefined : "no majority has run some of the verdicts";
  };

  const settled = (): void => {
    check();
    const missing = awaited();
    if (missing !== undefined) throw new Violation(NAME, missing);
  };

  return { name: NAME, kinds: [], checkpoint: check, settled, awaited };
};
