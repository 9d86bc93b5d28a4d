/** The badge that shows a submission's state or verdict. */
import type { SubmissionView } from "../../sessions/index.ts";
import { VerdictBadge } from "../parts/verdict.tsx";
import { points } from "../parts/quantity.ts";
import { nodeInfo } from "../state/contest.ts";
import { now } from "../state/time.ts";
import { t } from "../texts/index.ts";

/** A submission that is undelivered for longer than this is waiting for a leader. */
const DELIVERY_MS = 3000;

export function SubmissionBadge({ submission }: { readonly submission: SubmissionView }) {
  const { phase, verdict, progress, scoreMicros } = submission;
  const words = t().submissions;
  if (verdict !== null) {
    const worth = nodeInfo.value?.points?.find(({ id }) => id === submission.problem);
    if (worth === undefined || scoreMicros === null) return <VerdictBadge verdict={verdict} />;
    const { pointsMicros, fullScoreMicros } = worth;
    const shown = fullScoreMicros === null ? scoreMicros : (pointsMicros / fullScoreMicros) * scoreMicros;
    return <VerdictBadge verdict={verdict} more={`· ${points(shown)}`} />;
  }
  if (progress !== null) return <VerdictBadge verdict={null} more={`${progress.done}/${progress.total}`} />;
  if (phase === "queued" && now.value - (submission.sentAt ?? 0) > DELIVERY_MS) {
    return <span class="verdict tone-slow">{words.kept}</span>;
  }
  return (
    <span class="verdict tone-pending">
      <span class="spinner" />
      {{ queued: words.sending, assigned: words.assigned }[phase as string] ?? words.received}
    </span>
  );
}
