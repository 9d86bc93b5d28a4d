/** The times that the organizer's machines do not vouch for, where an earlier answer can be changed. */
import type { Listed, ResultsReview, ReviewedSubmission } from "../../../sessions/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { usePolled } from "../../parts/polled.ts";
import { ContestTime, duration, wallTime } from "../../parts/time.tsx";
import { resource } from "../../resource.ts";
import { labelOf } from "../../state/contest.ts";
import { reviewTexts } from "../../texts/en/organizer/review.ts";
import { t } from "../../texts/index.ts";
import { ActionButton } from "../action-button.tsx";
import { issueCommand } from "../commands.ts";
import { juryPath } from "../jury/paths.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";

export const timeRecords = resource("time-records", {});

/** Longer lists are folded. */
const OPEN_MAX = 5;

function machineName(machine: NodeId): string {
  return timeRecords.value?.machines.find(({ node }) => node === machine)?.name || machine.slice(-6);
}

export function TimeRecords() {
  const review = usePolled(timeRecords)?.records;
  if (review == null || review.outages.length + review.disagreements.length + review.corrections.length === 0)
    return null;
  return (
    <details>
      <summary>{reviewTexts().times}</summary>
      <ul class="caveats">
        <Times review={review} />
      </ul>
    </details>
  );
}

function Times({
  review: { outages, disagreements, corrections },
}: {
  readonly review: Pick<ResultsReview, "outages" | "disagreements" | "corrections">;
}) {
  const words = reviewTexts();
  const reason = "";
  return (
    <>
      {outages.map(({ id, machine, from, until, isRejected, lockedOut, submissions }) => (
        <li key={id} class="message">
          <div>
            {lockedOut
              ? words.lockedOut(machineName(machine), isRejected)
              : (isRejected ? words.rejected : words.outage)(machineName(machine), wallTime(from), wallTime(until))}
            <Submissions listed={submissions} />
          </div>
          <ActionButton
            class="compact"
            {...(!isRejected && { confirm: { title: words.reject, text: words.rejectMore, yes: words.reject } })}
            onAction={async () =>
              await issueCommand({ type: "reject-outage", machine, from, out: !isRejected, reason })
            }
          >
            {isRejected ? words.undo : words.reject}
          </ActionButton>
        </li>
      ))}
      {disagreements.map(({ id, machine, from, until, byMs, submissions }) => (
        <li key={`disagreement/${id}`} class="message">
          <div>
            {words.disagreement(machineName(machine), duration(Math.abs(byMs), true), byMs < 0)}
            <Submissions listed={submissions} />
          </div>
          <ActionButton
            class="compact"
            confirm={{ title: words.correct, text: words.correctMore, yes: words.correct }}
            onAction={async () => await issueCommand({ type: "correct-clock", machine, from, until, byMs, reason })}
          >
            {words.correct}
          </ActionButton>
        </li>
      ))}
      {corrections.map(({ id, machine, from, until, byMs }) => (
        <li key={id} class="message">
          <span>{words.corrected(machineName(machine), duration(Math.abs(byMs), true), byMs < 0)}</span>
          <ActionButton
            class="compact"
            onAction={async () => await issueCommand({ type: "correct-clock", machine, from, until, byMs: 0, reason })}
          >
            {words.undo}
          </ActionButton>
        </li>
      ))}
    </>
  );
}

function Submissions({ listed: { total, items } }: { readonly listed: Listed<ReviewedSubmission> }) {
  const words = reviewTexts();
  const lines = items.map(({ submission, displayName, problem, at }) => (
    <p key={submission} class="review-line">
      <a href={juryPath(submission)}>
        {displayName} · {t().questions.problem(labelOf(problem))}
      </a>{" "}
      · <ContestTime at={at} />
    </p>
  ));
  if (total <= OPEN_MAX) return <>{lines}</>;
  return (
    <details>
      <summary>{words.submissions(total)}</summary>
      {lines}
      {total > items.length && <p class="review-line">{dashboardTexts().more(total - items.length)}</p>}
    </details>
  );
}
