/** Who has started, and who has extra time. Nothing is shown in a contest where everyone has the same time. */
import { LIST_ROWS_MAX } from "../../../src/api/views/index.ts";
import { Table } from "../../parts/table.tsx";
import { duration, wallTime } from "../../parts/time.tsx";
import { now } from "../../state/time.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { ExtraTimeButton } from "../jury/extra-time.tsx";
import { teamPath } from "../jury/paths.ts";
import { useReply } from "../jury/reply.ts";
import { juryTexts } from "../../texts/en/organizer/jury.ts";
import { teamLabel } from "../team-label.ts";

export function TeamTimes() {
  const { windowMs = null, teams = [], counts } = useReply("team-times", { limit: LIST_ROWS_MAX }).value ?? {};
  if (teams.length === 0 || counts === undefined) return null;
  const title = windowMs === null ? juryTexts().extraTime : juryTexts().haveStarted(counts.started, counts.teams);
  return (
    <>
      <h2>{title}</h2>
      <div class="card">
        <Table
          caption={title}
          columns={[
            ...[teamLabel(), juryTexts().started, juryTexts().timeLeft].map((label) => ({ label })),
            { label: dashboardTexts().teams.actions, isQuiet: true },
          ]}
        >
          {teams.map((each) => (
            <tr key={each.team}>
              <td>
                <a href={teamPath(each.team)}>{each.displayName}</a>
              </td>
              <td class="muted">{each.startedAt === null ? juryTexts().notStarted : wallTime(each.startedAt)}</td>
              <td>
                {each.endsAt !== null && <TimeLeft endsAt={each.endsAt} />}{" "}
                {each.extraMs > 0 && <span class="muted">(+{duration(each.extraMs)})</span>}
              </td>
              <td class="number">
                <ExtraTimeButton of={each} />
              </td>
            </tr>
          ))}
        </Table>
        {counts.teams > teams.length && (
          <p class="muted padded">{dashboardTexts().more(counts.teams - teams.length)}</p>
        )}
      </div>
    </>
  );
}

function TimeLeft({ endsAt }: { readonly endsAt: number }) {
  return <>{endsAt > now.value ? duration(endsAt - now.value) : juryTexts().finished}</>;
}
