/** Scoring data for a reader who may know neither who else had extra time, nor why another total was adjusted. */
import type { NodeId } from "../model/index.ts";
import type { JudgedSubmission, ScoringRules } from "./rules.ts";
import { isScored } from "./windows.ts";

/** @param reader null for the public */
export function rulesShownTo({ extraMs, adjustments, ...rules }: ScoringRules, reader: NodeId | null): ScoringRules {
  const ownTime = Object.entries(extraMs ?? {}).filter(([team]) => team === reader);
  const amounts = Object.entries(adjustments ?? {}).map(
    ([team, each]) => [team, team === reader ? each : { ...each, reason: "" }] as const,
  );
  return {
    ...rules,
    ...(extraMs && { extraMs: Object.fromEntries(ownTime) }),
    ...(adjustments && { adjustments: Object.fromEntries(amounts) }),
  };
}

/** Marks a submission from its team's extra time, so that it still counts under {@link rulesShownTo}. */
export function withOvertimeMark(rules: ScoringRules, submission: JudgedSubmission): JudgedSubmission {
  if (rules.extraMs?.[submission.submitter] === undefined) return submission;
  const needsExtraTime = isScored(rules, submission) && !isScored({ ...rules, extraMs: {} }, submission);
  return needsExtraTime ? { ...submission, afterEnd: true } : submission;
}
