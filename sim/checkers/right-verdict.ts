/** The purpose of certificates: unless liars are a majority of a cluster, the verdict is correct. */
import type { NodeId } from "../../src/model/index.ts";
import { type CheckerMaker, Violation } from "./checker.ts";
import { openedStatement } from "../contest/secrets.ts";

const NAME = "4-right-verdict";

export const rightVerdict: CheckerMaker = ({ contest, model }) => {
  const honest = (id: NodeId): boolean => {
    const role = contest.scenario.evaluatorRoles[contest.nodeOf.get(id) as number];
    return role === undefined || role === "honest" || role === "silent" || role === "abstaining";
  };
  return {
    name: NAME,
    committed({ block }) {
      for (const entry of block.entries) {
        if (entry.type !== "verdict") continue;
        const { votes, statement: signed } = entry.certificate;
        const known = model.submissions.get(signed.submission);
        const statement = known === undefined ? signed : openedStatement(contest, known, signed);
        const planned = contest.plannedOf.get(statement.submission);
        if (planned === undefined || !votes.some((vote) => honest(vote.evaluator))) continue;
        if (statement.verdict !== planned.verdict) {
          throw new Violation(NAME, `${statement.verdict} for ${planned.verdict}, signed by an honest evaluator`);
        }
      }
    },
  };
};
