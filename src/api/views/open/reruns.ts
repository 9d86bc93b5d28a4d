/** Verdicts of the organizer's machines for which the contestants' reruns have found another result. */
import { majorityCounts } from "../../../../protocol/ledger/confirmation/majority.ts";
import { resultsOf } from "../../../../protocol/model/majority-counts.ts";
import { say } from "../index.ts";
import { type Item, labelOf, leaving, namesOf } from "./item.ts";
import type { Situation } from "./situation.ts";

export function rerunItems({ live: { ledger }, lookup }: Situation): readonly Item[] {
  const isFinal = ledger.administration.finalized !== null;
  return (majorityCounts(ledger)?.differences ?? []).map((difference): Item => {
    const { submission, attempt, team, problem, agreeing } = difference;
    const words = agreeing === 0 ? "rerunDiffers" : "rerunSplit";
    return {
      kind: "reruns",
      subject: `${submission}/${attempt}`,
      submission,
      teams: [team],
      problems: [problem],
      text: say(words, namesOf(lookup, [team]), labelOf(ledger, problem), ...resultsOf(difference)),
      advice: say(isFinal ? "rerunAfterFinalizing" : "rerunBeforeFinalizing"),
      isHarmless: isFinal,
      decline: leaving(say("keepVerdicts")),
    };
  });
}
