/** A submission's result below the editor and on its own page: the reason, the next step, and the failed run. */
import type { SubmissionView } from "../../sessions/index.ts";
import { isFull } from "../../protocol/contest/scoring/index.ts";
import { points } from "../parts/quantity.ts";
import { Results } from "../run/results.tsx";
import { classroom } from "../state/classroom.ts";
import { nodeInfo, status } from "../state/contest.ts";
import { useOwnGrade } from "../state/own-grade.ts";
import { outcomeTexts } from "../texts/en/outcome.ts";
import { FailedHiddenTest, FailedSample } from "./failure.tsx";
import { type Reason, reasonOf } from "./reason.ts";
import { withDetail } from "./detail.ts";

interface OutcomeProps {
  readonly submission: SubmissionView;
  /** False where the page shows the failed test in its own list of tests. */
  readonly showsSample?: boolean;
}

export function Outcome({ submission: listed, showsSample = true }: OutcomeProps) {
  const submission = withDetail(listed);
  const words = outcomeTexts();
  const mark = useOwnGrade()?.adjusted?.find(
    ({ problem, source }) => problem === submission.problem && source === "mark",
  );
  const reason = reasonFor(submission);
  const { compileLog } = submission;
  if (reason === null) return null;
  // The jury's own reason replaces that of the tests.
  const [why, next] = submission.override === undefined ? sentencesOf(reason) : [];
  return (
    <div class="outcome-view">
      {why !== undefined && (
        <p>
          <strong>{why}</strong> {next}
        </p>
      )}
      {mark && <p class="message tone-pending">{words.marked(points(mark.points * 1e6))}</p>}
      {reason.type === "compile-error" && compileLog !== null && (
        <Results state={{ type: "done", verdict: "CE", compileLog, runs: [] }} scrolls={false} hasHead={false} />
      )}
      {reason.type === "sample" && showsSample && <FailedSample submission={submission} />}
      {reason.type === "hidden" && submission.local !== true && <FailedHiddenTest submission={submission} />}
    </div>
  );
}

function reasonFor(submission: SubmissionView): Reason | null {
  const { problem, verdict, scoreMicros, language } = submission;
  const scored = nodeInfo.value?.points?.find(({ id }) => id === problem);
  // Answer files and relative points have a table of their own, with a value for each test.
  if (language === "text" || (scored?.optimization !== undefined && verdict === "AC")) return null;
  const { pretests = [], samplesOnly } = status.value?.secrecy ?? {};
  const result = { verdict: verdict ?? "JE", scoreMicros: scoreMicros ?? 0 };
  const hasMaximum = scored !== undefined && scored.fullScoreMicros !== null;
  return reasonOf(submission, {
    isFull: hasMaximum ? isFull({ type: "ioi" }, scored, result) : verdict === "AC",
    partlyTested: pretests.includes(problem) ? (samplesOnly === true ? "samples-only" : "pretests") : undefined,
    sharedScoreMicros: classroom.value?.pointsPerTest?.includes(problem)
      ? (scored?.fullScoreMicros ?? undefined)
      : undefined,
  });
}

function sentencesOf(reason: Reason): readonly [why: string, next?: string] {
  const { why, next } = outcomeTexts();
  switch (reason.type) {
    case "compile-error":
      return [why.compileError, next.compileError];
    case "sample":
      return [why.sample, next.sample];
    case "samples-only":
      return [why.samplesOnly, next.ownTests];
    case "pretests":
      return [why.pretests, next.ownTests];
    case "passed":
      return [why.passed];
    case "hidden":
      return [reason.count ? why.counted(reason.count.passed, reason.count.total) : why.hidden, next[reason.failure]];
  }
}
