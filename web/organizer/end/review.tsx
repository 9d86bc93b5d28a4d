/** What the organizer should know about the results of a protocol 7 contest, each with the action that settles it. */
import type { AdminCommandView, Listed, ResultsReview, ReviewedSubmission } from "../../../sessions/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { call } from "../../node.ts";
import { usePolled } from "../../parts/polled.ts";
import { ContestTime, duration, wallTime } from "../../parts/time.tsx";
import { resource } from "../../resource.ts";
import { labelOf } from "../../state/contest.ts";
import { reviewTexts } from "../../texts/en/organizer/review.ts";
import { t } from "../../texts/index.ts";
import { ActionButton } from "../action-button.tsx";
import { order } from "../commands.ts";
import { aboutOf, wordsOf } from "../dashboard/audit-log.tsx";
import { doubtsReply } from "../dashboard/guard.tsx";
import { HeldCommands } from "../dashboard/held.tsx";
import { juryPath } from "../jury/paths.ts";

export const reviewReply = resource("results-review", {});

/** Longer lists are folded. */
const OPEN_MAX = 5;

export function hasLateWork(): boolean {
  const late = reviewReply.value?.review?.late;
  return late !== undefined && late.submissions.total + late.decisions.length > 0;
}

function hasLateArrivals(): boolean {
  return hasLateWork() || (reviewReply.value?.claims.length ?? 0) > 0;
}

export function hasReviewWarning(): boolean {
  const { conflicts = [], held = [] } = reviewReply.value?.review ?? {};
  return hasLateArrivals() || conflicts.length + held.length > 0;
}

function machineName(machine: NodeId): string {
  return reviewReply.value?.machines.find(({ node }) => node === machine)?.name || machine.slice(-6);
}

/** For the dashboard, which has only what needs a decision. */
export function ReviewWarnings() {
  const words = reviewTexts();
  const review = usePolled(reviewReply)?.review;
  if (review == null || !hasReviewWarning()) return null;
  return (
    <ul class="caveats">
      {hasLateArrivals() && (
        <li class="message tone-slow">
          <span>{words.lateArrived}</span>
          <a class="button compact" href="/results">
            {words.toResults}
          </a>
        </li>
      )}
      <Decisions review={review} />
    </ul>
  );
}

/** For the step of finalizing. */
export function Review() {
  const words = reviewTexts();
  const review = usePolled(reviewReply)?.review;
  if (review == null) return null;
  const { late } = review;
  return (
    <ul class="caveats review">
      {hasLateWork() && (
        <li class="message tone-slow">
          <div>
            {words.late}
            <Submissions listed={late.submissions} />
            {late.decisions.map((each) => (
              <Decision key={each.id} command={each} />
            ))}
          </div>
        </li>
      )}
      <Claims />
      {review.unheard.total > 0 && (
        <li class="message">
          <span>{unheardText()}</span>
        </li>
      )}
      <Decisions review={review} />
      <Times review={review} />
    </ul>
  );
}

function Claims() {
  const words = reviewTexts();
  const items = reviewReply.value?.claims ?? [];
  if (items.length === 0) return null;
  const include = async (): Promise<unknown> => {
    for (const { submission, at } of items) await order({ type: "accept-time", submission, at, reason: "" });
    return await order({ type: "finalize", withholdKeys: false });
  };
  return (
    <li class="message tone-slow">
      <div>
        {words.claims}
        <Submissions listed={{ total: items.length, items }} />
      </div>
      <ActionButton
        class="compact"
        confirm={{ title: words.includeClaims, text: words.finalizeAgainMore, yes: words.includeClaims }}
        onAction={include}
      >
        {words.includeClaims}
      </ActionButton>
    </li>
  );
}

/** Empty if everyone has been heard. */
export function unheardText(): string {
  const words = reviewTexts();
  const { total = 0, items = [] } = reviewReply.value?.review?.unheard ?? {};
  if (total === 0) return "";
  const names = items.map(({ displayName }) => displayName).join(", ");
  const more = total > items.length ? ` ${words.more(total - items.length)}` : "";
  return `${words.unheard(names + more)} ${words.canRevise}`;
}

async function decide(commands: readonly AdminCommandView[], decision: "confirm" | "discard"): Promise<void> {
  for (const { id } of commands) await call("decide-held", { command: id, decision });
}

function Decisions({ review: { conflicts, held } }: { readonly review: ResultsReview }) {
  const words = reviewTexts();
  return (
    <>
      {conflicts.map(({ inForce, overruled }) => {
        const other = overruled.filter(({ canConfirm }) => canConfirm).slice(-1);
        return (
          <li key={inForce.id} class="message tone-slow">
            <div>
              {words.conflict}
              <Decision command={inForce} label={words.inForce} />
              {overruled.map((each) => (
                <Decision key={each.id} command={each} label={each.canConfirm ? words.overruled : words.alsoGiven} />
              ))}
            </div>
            <ActionButton class="compact" onAction={async () => await decide(overruled, "discard")}>
              {words.keep}
            </ActionButton>
            {other.length > 0 && (
              <ActionButton class="compact" onAction={async () => await decide(other, "confirm")}>
                {words.useOther}
              </ActionButton>
            )}
          </li>
        );
      })}
      {/* Until the results are final, the warning about irreversible steps lists them. */}
      {held.length > 0 && doubtsReply.value?.doubts.some(({ type }) => type === "held") !== true && (
        <>
          <li class="message tone-slow">
            <span>{words.held}</span>
          </li>
          <HeldCommands />
        </>
      )}
    </>
  );
}

function Decision({ command, label }: { readonly command: AdminCommandView; readonly label?: string }) {
  const parts = [wordsOf(command), aboutOf(command), machineName(command.by), wallTime(command.at)];
  return (
    <p class="review-line">
      {label !== undefined && <strong>{label}: </strong>}
      {parts.filter((part) => part !== "").join(" · ")}
    </p>
  );
}

function Times({ review: { outages, disagreements, corrections } }: { readonly review: ResultsReview }) {
  const words = reviewTexts();
  const reason = "";
  return (
    <>
      {outages.map(({ id, machine, from, until, isRejected, submissions }) => (
        <li key={id} class="message">
          <div>
            {(isRejected ? words.rejected : words.outage)(machineName(machine), wallTime(from), wallTime(until))}
            <Submissions listed={submissions} />
          </div>
          <ActionButton
            class="compact"
            {...(!isRejected && { confirm: { title: words.reject, text: words.rejectMore, yes: words.reject } })}
            onAction={async () => await order({ type: "reject-outage", machine, from, out: !isRejected, reason })}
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
            onAction={async () => await order({ type: "correct-clock", machine, from, until, byMs, reason })}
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
            onAction={async () => await order({ type: "correct-clock", machine, from, until, byMs: 0, reason })}
          >
            {words.undo}
          </ActionButton>
        </li>
      ))}
    </>
  );
}

type Changed = ReviewedSubmission & { readonly change?: "added" | "removed" | "moved" };

function Submissions({ listed: { total, items } }: { readonly listed: Listed<Changed> }) {
  const words = reviewTexts();
  const lines = items.map(({ submission, displayName, problem, at, change }) => (
    <p key={submission} class="review-line">
      <a href={juryPath(submission)}>
        {displayName} · {t().questions.problem(labelOf(problem))}
      </a>{" "}
      · <ContestTime at={at} />
      {change !== undefined && ` · ${words.changes[change]}`}
    </p>
  ));
  if (total <= OPEN_MAX) return <>{lines}</>;
  return (
    <details>
      <summary>{words.submissions(total)}</summary>
      {lines}
      {total > items.length && <p class="review-line">{words.more(total - items.length)}</p>}
    </details>
  );
}
