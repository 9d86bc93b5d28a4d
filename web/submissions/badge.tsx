/** The badge that shows a submission's state or verdict. */
import type { SubmissionView } from "../../sessions/index.ts";
import { VerdictBadge } from "../parts/verdict.tsx";
import { describeResult, type Judged } from "../state/results.ts";
import { now } from "../state/time.ts";
import { t } from "../texts/index.ts";

/** A submission that is undelivered for longer than this is waiting for a leader. */
const DELIVERY_MS = 3000;

export function ResultBadge({ judged }: { readonly judged: Judged }) {
  if (judged.verdict == null) return <VerdictBadge verdict={null} />;
  const { text, tone } = describeResult(judged);
  return <span class={`verdict tone-${tone}`}>{text}</span>;
}

export function SubmissionBadge({ submission }: { readonly submission: SubmissionView }) {
  return (
    <>
      <State submission={submission} />
      {submission.practice && <span class="verdict tone-quiet practice-badge">{t().submissions.practice}</span>}
    </>
  );
}

function State({ submission }: { readonly submission: SubmissionView }) {
  const { phase, verdict, progress } = submission;
  const words = t().submissions;
  if (verdict !== null) return <ResultBadge judged={submission} />;
  if (phase === "dead-letter") return <VerdictBadge verdict="JE" />;
  if (progress !== null) return <VerdictBadge verdict={null} more={`${progress.done}/${progress.total}`} />;
  if (isUndelivered(submission)) return <span class="verdict tone-slow">{words.kept}</span>;
  return (
    <span class="verdict tone-pending">
      <span class="spinner" />
      {{ queued: words.sending, assigned: words.assigned }[phase as string] ?? words.received}
    </span>
  );
}

function isUndelivered({ phase, sentAt }: SubmissionView): boolean {
  return phase === "queued" && now.value - (sentAt ?? 0) > DELIVERY_MS;
}

/** Explains why a submission has no verdict yet. Returns null while it is making normal progress. */
export function delayOf(submission: SubmissionView): string | null {
  const words = t().submissions;
  const { phase, verdict, refusal, waits } = submission;
  if (phase === "dead-letter") return words.deadLetter;
  if (verdict !== null) return null;
  if (phase === "queued" && refusal !== null) return words.refused(refusal);
  const cause = waits === undefined ? null : words.cause(waits);
  return isUndelivered(submission) ? `${words.undeliveredMore} ${cause ?? ""}` : cause;
}
