/** How many verdicts a majority of contestants has confirmed, and those for which it found another result. */
import { hasMajority, type MajorityCounts, resultsOf } from "../../protocol/model/majority-counts.ts";
import { labelOf } from "../state/contest.ts";
import { boardTexts } from "../texts/en/board.ts";

export function Majority({ counts }: { readonly counts: MajorityCounts | undefined }) {
  const words = boardTexts().majority;
  if (counts === undefined || !hasMajority(counts)) return null;
  const { verdicts, confirmed, differing, differences, judges, rest } = counts;
  return (
    <>
      <p class="muted small results-age">
        {words[judges](confirmed, verdicts)} {(rest === "running" || rest === "secret") && words.rest}
      </p>
      {differing > 0 && (
        <div class="message tone-bad" role="status">
          <p>{words.differing(differing)}</p>
          <ul>
            {differences.map((difference) => (
              <li key={difference.submission}>
                {difference.displayName}, {labelOf(difference.problem)} ({difference.submission.slice(0, 8)}):{" "}
                {resultsOf(difference).join(" → ")}
              </li>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}
