/** What a team is told about the organizers' decisions. The page has these sentences in each of its languages. */
import { formatDuration } from "../model/format.ts";
import type { Action, Hash, Instant } from "../model/index.ts";
import { formatAdjustment } from "./row-text.ts";

type Concerning = "disqualify" | "extra-time" | "restart-window" | "adjust" | "withdraw";
/** How the roster puts a team on the scoreboard. */
export type Placement = "ranked" | "unofficial" | "hidden";
type RosterDecision =
  | { readonly type: "roster"; readonly placement: Placement }
  | { readonly type: "division"; readonly division: string | null };
export type TeamDecision = (Extract<Action, { type: Concerning }> | RosterDecision) & {
  readonly at: Instant;
  /** A guest's host cannot read an encrypted reason, so the browser fills in `reason` from this. */
  readonly sealedReason?: { readonly text: string | null; readonly hash: Hash };
};

export const DECISION_TEXTS = {
  disqualified: "You have been disqualified. You cannot submit, and your results do not count.",
  reinstated: "Your disqualification was lifted.",
  extraTime: (length: string): string => `You have ${length} of extra time.`,
  noExtraTime: "Your extra time was removed.",
  restarted: "The organizers have let you start again.",
  adjusted: (amount: string): string => `Your result was adjusted by ${amount}.`,
  notAdjusted: "The adjustment of your result was removed.",
  withdrawn: (problem: string): string => `Problem ${problem} was withdrawn, and does not count.`,
  restored: (problem: string): string => `Problem ${problem} counts again.`,
  hidden: "The organizers have hidden you from the scoreboard, so you have no rank.",
  unofficial: "You are entered out of competition, so you have no rank.",
  ranked: "You are ranked on the scoreboard again.",
  division: (division: string): string => `The organizers have moved you to the division ${division}.`,
  noDivision: "The organizers have taken you out of your division.",
  because: (sentence: string, reason: string): string => `${sentence} Reason: ${reason}`,
};

type Words = typeof DECISION_TEXTS;
type LabelOf = (problem: string) => string;

/** It contains the organizers' own words, which the caller must escape. */
export function decisionText(decision: TeamDecision, labelOf: LabelOf, words: Words = DECISION_TEXTS): string {
  const sentence = sentenceOf(decision, labelOf, words);
  return "reason" in decision && decision.reason !== "" ? words.because(sentence, decision.reason) : sentence;
}

function sentenceOf(decision: TeamDecision, labelOf: LabelOf, words: Words): string {
  switch (decision.type) {
    case "disqualify":
      return decision.out ? words.disqualified : words.reinstated;
    case "extra-time":
      return decision.extraMs === 0 ? words.noExtraTime : words.extraTime(formatDuration(decision.extraMs));
    case "restart-window":
      return words.restarted;
    case "adjust": {
      const isRemoved = decision.pointsMicros === 0 && decision.penaltyMinutes === 0;
      return isRemoved ? words.notAdjusted : words.adjusted(formatAdjustment(decision));
    }
    case "roster":
      return words[decision.placement];
    case "division":
      return decision.division === null ? words.noDivision : words.division(decision.division);
    case "withdraw":
      return (decision.out ? words.withdrawn : words.restored)(labelOf(decision.problem));
  }
}

export function isDisqualification(decision: TeamDecision): boolean {
  return decision.type === "disqualify" && decision.out;
}
