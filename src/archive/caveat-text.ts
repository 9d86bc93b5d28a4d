/** Says why results may still change, for the command line and for `warnings` in a spreadsheet's reply. */
import type { Caveat } from "../../protocol/ledger/administration/caveats.ts";
import { LATE_FACTS_TEXT } from "../../protocol/model/results-age.ts";
import { counted } from "../../protocol/model/words.ts";

export function caveatText(
  caveat: Caveat,
  problems: readonly { readonly id: string; readonly label: string }[],
): string {
  const label = (problem: string): string => problems.find(({ id }) => id === problem)?.label ?? problem;
  switch (caveat.type) {
    case "running":
      return "the contest has not ended yet";
    case "late-facts":
      return LATE_FACTS_TEXT;
    case "unjudged":
      return `${counted(caveat.count, "submission has", "submissions have")} no verdict yet`;
    case "judge-errors":
      return `${counted(caveat.count, "submission")} could not be judged`;
    case "delayed":
      return `${counted(caveat.count, "delayed submission")} would count earlier if you accepted the claimed time`;
    case "disputes":
      return `${counted(caveat.count, "dispute is", "disputes are")} still open`;
    case "rejudging":
      return `a rejudging of ${counted(caveat.count, "submission")} has not been applied`;
    case "replaced-tests":
      return `${counted(caveat.count, "verdict")} of problem ${label(caveat.problem)} came from tests that were replaced`;
    case "stale-late-work":
      return `${counted(caveat.count, "late submission")} to problem ${label(caveat.problem)} cannot be judged on the current tests; give a mark instead`;
    case "final-tests":
      return `the final tests of problem ${label(caveat.problem)} have not finished`;
  }
}
