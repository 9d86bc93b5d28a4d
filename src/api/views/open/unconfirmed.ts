/** Verdicts that only contestants' machines vouch for, and that none of the organizer's machines can confirm. */
import { confirmationProgress, isWithheld } from "../../../../sessions/index.ts";
import { isOverForAll } from "../../../../protocol/contest/index.ts";
import { isRuledOn } from "../../../../protocol/ledger/administration/settling.ts";
import {
  awaitsConfirmation,
  createRelevanceTest,
  isConfirmed,
} from "../../../../protocol/ledger/confirmation/status.ts";
import { mayCount } from "../../../../protocol/ledger/facts/finalizing.ts";
import { say } from "../index.ts";
import { type Item, leaving, namesOf, reachOf } from "./item.ts";
import type { Situation } from "./situation.ts";

export function unconfirmedItems({ state, live, lookup }: Situation): readonly Item[] {
  const { ledger } = live;
  const { timeline, finalized } = ledger.administration;
  if (finalized !== null || !isOverForAll(timeline, state.now)) return [];
  const { waiting, stuck } = confirmationProgress(state, live);
  // Finalizing waits for the others, and one of those may yet make these irrelevant.
  if (waiting > 0 || stuck[0] === undefined) return [];
  const isRelevant = createRelevanceTest(ledger);
  const submissions = [...ledger.submissions.values()]
    .filter((each) => mayCount(each) && !isConfirmed(each) && awaitsConfirmation(ledger, each))
    .filter((each) => isRelevant(each) && !isRuledOn(ledger, each))
    // Each of these has an item of its own.
    .filter(({ id }) => !isWithheld(live, id));
  if (submissions.length === 0) return [];
  const reach = reachOf(submissions);
  return [
    {
      kind: "unconfirmed",
      subject: submissions.map(({ id }) => id).join(),
      ...reach,
      text: say("unconfirmed", submissions.length, namesOf(lookup, reach.teams)),
      advice: say("cannotConfirm", stuck[0].reason),
      isWaiting: true,
      suggested: "decline",
      decline: leaving(say("keepVerdicts")),
    },
  ];
}
