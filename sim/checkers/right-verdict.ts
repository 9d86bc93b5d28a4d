/**
 * No honest evaluator signs a false verdict. And while one honest machine of the organizer's works, no false verdict
 * lasts and no honest evaluator stays excluded, however many contestants lie. Both hold in the final results.
 */
import type { Ledger, LedgerSubmission } from "../../protocol/ledger/state.ts";
import { type Hash, type NodeId, supports } from "../../protocol/model/index.ts";
import { certificatesIn } from "../../protocol/model/messages/confirmation.ts";
import { openedStatement } from "../contest/secrets.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "4-right-verdict";

export const rightVerdict: CheckerMaker = ({ contest, isHonest, model }) => {
  const { scenario, nodeOf, plannedOf, world } = contest;
  const isTruthful = (id: NodeId): boolean => {
    const role = scenario.evaluatorRoles[nodeOf.get(id) as number];
    return role === undefined || role === "honest" || role === "silent" || role === "abstaining";
  };
  let hasLies = false;

  /** The log at a sage that confirms. There is none if the promise's conditions do not hold in this world. */
  const confirmedLedger = (): Ledger | undefined => {
    if (scenario.reruns !== undefined) return undefined;
    for (const host of world.hosts.slice(0, scenario.sages)) {
      const state = host.status === "up" && isHonest(host.index) ? contest.stateOf(host) : undefined;
      if (state?.live == null || state.config.capabilities.slots === 0 || host.index in scenario.evaluatorRoles)
        continue;
      const { ledger } = state.live;
      const isSage = ledger.administration.seats.isHolder(host.id);
      const areJudgesTruthful = [...ledger.secrecy.judges.keys()].every(isTruthful);
      if (isSage && areJudgesTruthful && supports(ledger.basis.manifest, "confirmations")) return ledger;
    }
    return undefined;
  };

  /** Finalizing does not wait for a verdict that the final scoreboard would not show, whatever it was. */
  const isOffFinalBoard = ({ administration, standings, submissions }: Ledger, id: Hash): boolean => {
    if (administration.finalized === null) return false;
    const { submitter, problem, at, override } = submissions.get(id) as LedgerSubmission;
    if (administration.disqualified.has(submitter) || override !== undefined) return true;
    if (standings.rules.withdrawn?.includes(problem) === true) return true;
    const earlier = standings.submissions.get(submitter)?.filter((each) => each.id !== id && each.at <= at) ?? [];
    const isSolved = earlier.some((each) => each.problem === problem && plannedOf.get(each.id)?.verdict === "AC");
    return isSolved && standings.rules.scoreMode !== "last";
  };

  const injustice = (): string | undefined => {
    const ledger = hasLies ? confirmedLedger() : undefined;
    if (ledger === undefined) return undefined;
    for (const { id, verdict, practice } of ledger.submissions.values()) {
      const [truth, known] = [plannedOf.get(id)?.verdict, model.submissions.get(id)];
      if (verdict === null || practice || truth === undefined || known === undefined) continue;
      const inForce = openedStatement(contest, known, verdict.statement).verdict;
      if (inForce !== truth && !isOffFinalBoard(ledger, id)) return `${inForce} for ${truth} is still in force`;
    }
    for (const id of ledger.excluded) {
      const node = nodeOf.get(id) as number;
      if (isTruthful(id) && isHonest(node) && !ledger.attendance.barred.has(id))
        return `node ${node} is honest, and is still excluded`;
    }
    return undefined;
  };

  return {
    name: NAME,
    committed({ block }) {
      for (const { votes, statement: signed } of block.entries.flatMap(certificatesIn)) {
        const known = model.submissions.get(signed.submission);
        const { verdict } = known === undefined ? signed : openedStatement(contest, known, signed);
        const planned = plannedOf.get(signed.submission);
        if (planned === undefined || verdict === planned.verdict) continue;
        hasLies = true;
        if (votes.some(({ evaluator }) => isTruthful(evaluator)))
          throw new Violation(NAME, `${verdict} for ${planned.verdict}, signed by an honest evaluator`);
      }
    },
    // Nothing is corrected after finalizing, so a false verdict in the final results is still there when the run ends.
    awaited: injustice,
    settled() {
      const what = injustice();
      if (what !== undefined) throw new Violation(NAME, what);
    },
  };
};
