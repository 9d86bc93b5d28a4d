/** The number of pending requests in the navigation. Balloons are not urgent, so they are not counted. */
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
