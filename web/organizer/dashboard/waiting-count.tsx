/** Beside the evening's name in the navigation: how much waits for an answer, for paper, for a decision. Balloons can wait. */
import { t } from "../../texts/index.ts";
import { deadLetters, unanswered, waitingPrints } from "./state.ts";

export function WaitingCount() {
  const count = unanswered.value.length + waitingPrints.value.length + deadLetters.value.length;
  if (count === 0) return null;
  return (
    <span class="count" title={t().dashboard.waits}>
      {count}
      <span class="visually-hidden"> {t().dashboard.waits}</span>
    </span>
  );
}
