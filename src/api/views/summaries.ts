/** What a guest's page is sent in lists and events. It reads the details when it shows them. */
import type { ScoringRules } from "../../../protocol/contest/index.ts";
import { DETAIL_ID_BYTES } from "../../../protocol/model/detail-id.ts";
import type { SubmissionView } from "../../../sessions/index.ts";

/** An encrypted detail is padded to 20 KiB, whatever the verdict. */
export function submissionSummary({ sealedDetail, ...view }: SubmissionView): SubmissionView {
  return sealedDetail === undefined ? view : { ...view, detailId: sealedDetail.slice(0, 2 * DETAIL_ID_BYTES) };
}

/** The ledger's rules carry each problem's whole manifest entry, with its hashes and keys. */
export function rulesSummary(rules: ScoringRules): ScoringRules {
  const problems = rules.problems.map((problem) => {
    const { id, label, name, pointsMicros, fullScoreMicros, scorePrecision, outputOnly, optimization } = problem;
    const worst = problem.worstScoreMicros !== undefined && { worstScoreMicros: problem.worstScoreMicros };
    return { id, label, name, pointsMicros, fullScoreMicros, scorePrecision, outputOnly, optimization, ...worst };
  });
  return { ...rules, problems };
}
