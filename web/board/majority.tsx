/** How many verdicts a majority of contestants has confirmed, and those for which it found another result. */
import {
  hasMajority,
  type MajorityCounts,
  type RerunDifference,
  resultsOf,
} from "../../protocol/model/majority-counts.ts";
import { labelOf } from "../state/contest.ts";
import { boardTexts } from "../texts/en/board.ts";

export function Majority({ counts }: { readonly counts: MajorityCounts | undefined }) {
  const words = boardTexts().majority;
  if (counts === undefined || !hasMajority(counts)) return null;
  const { verdicts, confirmed, differing, split, differences, judges, rest } = counts;
  const decided = differences.filter(({ agreeing }) => agreeing === 0);
  const undecided = differences.filter(({ agreeing }) => agreeing > 0);
  return (
    <>
      <p class="muted small results-age">
        {words[judges](confirmed, verdicts)} {(rest === "running" || rest === "secret") && words.rest}
      </p>
      {differing > 0 && <Differences heading={words.differing(differing)} listed={decided} />}
      {split > 0 && <Differences heading={words.split(split)} listed={undecided} />}
    </>
  );
}

function Differences({ heading, listed }: { readonly heading: string; readonly listed: readonly RerunDifference[] }) {
  return (
    <div class="message tone-bad" role="status">
      <p>{heading}</p>
      <ul>
        {listed.map((difference) => (
          <li key={difference.submission}>
            {difference.displayName}, {labelOf(difference.problem)} ({difference.submission.slice(0, 8)}):{" "}
            {resultsOf(difference).join(" → ")}
          </li>
        ))}
      </ul>
    </div>
  );
}
