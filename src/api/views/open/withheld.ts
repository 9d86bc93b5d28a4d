/** Verdicts that the organizer's machines cannot check, because no one hands them the source. */
import { isWithheldByTeam, readableSubmission, withheldSubmissions } from "../../../../sessions/index.ts";
import { pointsOf } from "../../../../protocol/contest/index.ts";
import { SOURCE_WITHHELD } from "../../../../protocol/ledger/administration/settling.ts";
import { mayCount } from "../../../../protocol/ledger/facts/finalizing.ts";
import { problemOf } from "../../../../protocol/ledger/secrecy/tests.ts";
import { judged, type LedgerSubmission } from "../../../../protocol/ledger/submission.ts";
import { say } from "../index.ts";
import { type Item, labelOf, namesOf, order } from "./item.ts";
import type { Situation } from "./situation.ts";

/** One that never had a verdict is listed as unjudged. Late work matters only to a grade or a rejudging. */
export function withheldItems(situation: Situation): readonly Item[] {
  if (situation.ledger.administration.finalized !== null) return [];
  return withheldSubmissions(situation.live)
    .filter((each) => each.verdict !== null || each.lacksSource === true)
    .filter((each) => mayCount(each) || situation.isClass || each.rejudging !== null)
    .map((each) => withheldItem(situation, each));
}

function withheldItem({ lookup, ledger, state, live }: Situation, logged: LedgerSubmission): Item {
  const { id: submission, submitter } = logged;
  const ruling = { type: "override", submission, reason: SOURCE_WITHHELD } as const;
  const result = judged({ ...readableSubmission(state, logged), lacksSource: false });
  const problem = problemOf(ledger, logged.problem);
  const item = {
    kind: "withheld",
    subject: submission,
    submission,
    teams: [submitter],
    text: say("withheld", namesOf(lookup, [submitter]), labelOf(ledger, logged.problem)),
    advice: say("askToConnect"),
    problems: [logged.problem],
    // Any other answer would let the team hide a wrong attempt. But one that is out of reach may be the victim.
    ...(isWithheldByTeam(live, submission) && { suggested: "decline" as const }),
    decline: {
      label: say("countAsWrong"),
      text: say("untilSourceArrives"),
      steps: [order({ ...ruling, verdict: "WA" })],
    },
  } as const;
  const { verdict } = result;
  // Relative points change with the other teams' values, so a ruling cannot keep them.
  if (verdict === undefined || verdict === "JE" || problem === undefined || problem.optimization !== undefined)
    return item;
  const pointsMicros = ledger.basis.manifest.rules.type === "icpc" ? null : pointsOf(problem, result);
  const steps = [order({ ...ruling, verdict, pointsMicros })];
  return { ...item, accept: { label: say("countUnchecked", verdict), text: say("untilSourceArrives"), steps } };
}
