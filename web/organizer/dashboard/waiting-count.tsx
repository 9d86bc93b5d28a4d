/** The number of pending requests behind a tab. Balloons are not urgent, so they are not counted. */
import { status } from "../../state/contest.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { deadLetters, devicesReply, unanswered, waitingPrints } from "./state.ts";

function countOf(tab: string): number {
  if (tab === "people") return devicesReply.value?.counts?.turnedAway ?? 0;
  const [prints, questions, errors] = [waitingPrints.value.length, unanswered.value.length, deadLetters.value.length];
  // A contestant who organizes has their own submissions and questions under those tabs.
  if (status.value?.role !== "sage") return tab === "dashboard" ? prints + questions + errors : 0;
  return { dashboard: prints, questions, submissions: errors }[tab] ?? 0;
}

export function WaitingCount({ tab }: { readonly tab: string }) {
  const count = countOf(tab);
  if (count === 0) return null;
  return (
    <span class="count" title={dashboardTexts().waits}>
      {count}
      <span class="visually-hidden"> {dashboardTexts().waits}</span>
    </span>
  );
}
