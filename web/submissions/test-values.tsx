/** What each test of an output-only or optimization problem has given. */
import type { SubmissionView } from "../../sessions/index.ts";
import { pointsOf } from "../../protocol/contest/index.ts";
import { points } from "../parts/quantity.ts";
import { nodeInfo } from "../state/contest.ts";
import { kindsTexts } from "../texts/en/kinds.ts";
import { t } from "../texts/index.ts";

/** The checker's value, an answer's points, or a tick where a test has no points of its own. */
export function valueText(problem: string, value: number | null): string {
  const scored = nodeInfo.value?.points?.find(({ id }) => id === problem);
  if (value === null) return "–";
  if (scored === undefined || value === scored.fullScoreMicros) return "✓";
  return points(pointsOf(scored, { verdict: "AC", scoreMicros: value }));
}

export function TestValues({ submission }: { readonly submission: SubmissionView }) {
  const { problem, testValues = [], override } = submission;
  const words = kindsTexts();
  if (testValues.length < 2 || override !== undefined) return null;
  const isRelative = nodeInfo.value?.points?.some(({ id, optimization }) => id === problem && optimization) === true;
  return (
    <section class="card padded facts" aria-label={words.byTest}>
      <dl>
        {testValues.map((value, index) => (
          <div key={index}>
            <dt>
              {t().submissions.test} {index + 1}
            </dt>
            <dd>{valueText(problem, value)}</dd>
          </div>
        ))}
      </dl>
      {isRelative && <p class="muted small">{words.average}</p>}
    </section>
  );
}
