/** How far the organizer's machines are with confirming the verdicts, and what they have corrected. */
import { usePolled } from "../../parts/polled.ts";
import { duration } from "../../parts/time.tsx";
import { resource } from "../../resource.ts";
import { labelOf } from "../../state/contest.ts";
import { confirmationTexts } from "../../texts/en/organizer/confirmations.ts";
import { t } from "../../texts/index.ts";
import { juryPath } from "../jury/paths.ts";

export const confirmations = resource("confirmations", {});
const disputes = resource("disputes", {});

export function ConfirmationProgress() {
  const words = confirmationTexts();
  const progress = usePolled(confirmations);
  if (progress === null || progress.verdicts === 0) return null;
  const { verdicts, confirmed, corrected, waiting, remainingMs, stuck, waitsFor = "runs" } = progress;
  return (
    <div class="confirmations">
      <p>
        {words.count(confirmed, verdicts)} {corrected > 0 && <a href={juryPath()}>{words.corrected(corrected)}</a>}{" "}
        {waiting > 0 && words.waiting[waitsFor](duration(Math.max(1000, remainingMs)))}{" "}
        {stuck.length > 0 && words.stuck}
      </p>
      {waiting > 0 && <progress class="progress" value={confirmed} max={verdicts} aria-label={words.progress} />}
      {progress.checking && <p>{words.checking(progress.checking.done, progress.checking.total)}</p>}
      {stuck.length > 0 && (
        <ul>
          {stuck.map(({ submission, reason }) => (
            <li key={submission}>
              <a href={`/jury/${submission}`}>{submission.slice(0, 8)}</a>: {reason}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

export function Corrections() {
  const words = confirmationTexts();
  const all = disputes.value?.disputes ?? [];
  const corrections = all.filter(({ state, confirmedBy }) => state === "overturned" && confirmedBy !== undefined);
  if (corrections.length === 0) return null;
  return (
    <>
      <h2>{words.corrections}</h2>
      <p class="muted">{words.correctionsMore}</p>
      <ol class="entries">
        {corrections.map(({ submission, endedAt, displayName, problem, before, after, liarNames = [] }) => (
          <li key={`${submission}/${endedAt}`} class="card entry">
            <p class="entry-head">
              <strong>{displayName}</strong>
              <a href={`/jury/${submission}`}>{t().questions.problem(labelOf(problem))}</a>
              <span>
                {t().verdicts[before ?? "pending"]} → {t().verdicts[after ?? "pending"]}
              </span>
            </p>
            <p>{liarNames.length === 0 ? words.noLiars : words.signedBy(liarNames.join(", "))}</p>
          </li>
        ))}
      </ol>
    </>
  );
}
