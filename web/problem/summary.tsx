/** A contestant's result once their time is over. The list of problems below it has each problem's outcome. */
import type { SubmissionView } from "../../sessions/index.ts";
import { isClass } from "../state/classroom.ts";
import { problems as listed, resultOf, status, submissions } from "../state/contest.ts";
import { loginTexts } from "../texts/en/login.ts";
import { outcomeTexts } from "../texts/en/outcome.ts";
import { t } from "../texts/index.ts";

interface SummaryProps {
  /** The points with their maximum. Null in a contest that counts solved problems. */
  readonly total: string | null;
  readonly solved: number;
  readonly problems: number;
  /** Null if the contestant has no rank, or the scoreboard does not show the true one. */
  readonly rank: number | null;
  readonly arePointsUnknown: boolean;
}

export function Summary({ total, solved, problems, rank, arePointsUnknown }: SummaryProps) {
  const words = outcomeTexts().summary;
  const upsolved = isClass.value ? 0 : (listed.value ?? []).filter(({ id }) => resultOf(id) === "upsolved").length;
  const figures = [
    ...(rank === null ? [] : [words.rank(rank)]),
    total === null ? words.solved(solved, problems) : t().problems.total(total),
    ...(upsolved === 0 ? [] : [loginTexts().upsolved(upsolved)]),
  ];
  return (
    <section class="card padded summary" aria-label={words.title}>
      <h2>{words.title}</h2>
      {!arePointsUnknown && <strong>{figures.join(" · ")}</strong>}
      <p>{words[stateOf(arePointsUnknown)]}</p>
      <p class="muted">{isClass.value ? words.practiceInClass : words.practice}</p>
    </section>
  );
}

function awaitsAcceptance({ claimedAt, practice, isPunctual }: SubmissionView): boolean {
  return claimedAt !== undefined && practice && isPunctual !== true;
}

function stateOf(arePointsUnknown: boolean) {
  const waiting = submissions.value?.filter(
    ({ verdict, practice, refusal }) => verdict === null && !practice && refusal === null,
  );
  if (waiting?.some(({ receivedAt }) => receivedAt === null)) return "undelivered";
  if (submissions.value?.some(awaitsAcceptance)) return "claimed";
  if (arePointsUnknown || (status.value?.secrecy?.pretests.length ?? 0) > 0) return "hiddenTests";
  // A teacher can give marks even after finalizing.
  if (isClass.value) return "teacher";
  return status.value?.final === true ? "final" : "provisional";
}
