/** Lists the commands that failed after the page had reported them as saved. */
import { wallTime } from "../../parts/time.tsx";
import { life } from "../../state/contest.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";

export function FailedCommands() {
  const failures = life.value?.failedCommands;
  if (failures === undefined) return null;
  const { auditLog, clock } = dashboardTexts();
  return (
    <ul class="caveats">
      {failures.map(({ id, command, at, reason }) => (
        <li key={id} class="message tone-slow">
          {clock.commandFailed(auditLog.orders[command], wallTime(at), reason)}
        </li>
      ))}
    </ul>
  );
}
