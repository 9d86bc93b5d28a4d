/** Which grades the open items could change. */
import { leftOpenIn } from "../../../../protocol/ledger/administration/left-open.ts";
import type { Ledger } from "../../../../protocol/ledger/state.ts";
import { isEarlierProtocol } from "../../../../protocol/model/protocol-versions.ts";
import type { GradeDoubt } from "../../../classroom/rules/grades/index.ts";
import type { OpenItem, OpenKind } from "../index.ts";

/**
 * A grade says itself that its time is not over, and an answer to a question earns no points. Those whose work a
 * missing machine may hold are unheard, and have an item of their own.
 */
const OF_NO_GRADE: ReadonlySet<OpenKind> = new Set(["running", "extra-time", "questions", "machines"]);

/** These were there before the finalization, which settled them unless it says otherwise. */
const SETTLED_BY_FINALIZING: ReadonlySet<OpenKind> = new Set(["unheard", "absent"]);

const EFFECTS: Partial<Record<OpenKind, GradeDoubt["effect"]>> = {
  "lost-time": "adds-time",
  unheard: "adds-work",
  delivering: "adds-work",
  "claimed-times": "adds-work",
  drafts: "adds-work",
  unjudged: "adds-verdicts",
  "judge-errors": "adds-verdicts",
  "late-work": "changes-verdicts",
  disputes: "changes-verdicts",
  unconfirmed: "changes-verdicts",
  withheld: "changes-verdicts",
  reruns: "changes-verdicts",
  rejudgings: "changes-verdicts",
  "new-verdicts": "changes-verdicts",
  "replaced-tests": "changes-verdicts",
  "final-tests-due": "changes-verdicts",
  "final-tests-running": "changes-verdicts",
  "final-test-errors": "changes-verdicts",
  marks: "changes-marks",
};

export function gradeDoubtsOf(ledger: Ledger, items: readonly OpenItem[]): readonly GradeDoubt[] {
  // Such a contest opens only for reading, so its grades would be pending forever.
  if (isEarlierProtocol(ledger.basis.manifest)) return [];
  const isSettled = ledger.administration.finalized !== null && leftOpenIn(ledger) === undefined;
  return items
    .filter(({ kind }) => !isSettled || !SETTLED_BY_FINALIZING.has(kind))
    .filter(
      ({ kind, blocksFinalizing }) => (blocksFinalizing === true || kind === "late-facts") && !OF_NO_GRADE.has(kind),
    )
    .map(({ kind, teams, problems }) => ({
      ...(teams.length > 0 && { teams }),
      ...(problems && { problems }),
      effect: EFFECTS[kind] ?? "any",
    }));
}
