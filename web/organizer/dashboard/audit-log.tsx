/** The audit log: every admin command and its author. */
import type { AdminCommandView } from "../../../sessions/index.ts";
import { Table } from "../../parts/table.tsx";
import { ContestTime } from "../../parts/time.tsx";
import { labelOf } from "../../state/contest.ts";
import { t } from "../../texts/index.ts";
import { ordersReply, organizerName } from "./state.ts";

const MINUTE_MS = 60_000;

export function AuditLogTab() {
  const words = t().dashboard.auditLog;
  const orders = ordersReply.value?.orders ?? [];
  if (orders.length === 0) return <p class="muted">{words.none}</p>;
  return (
    <div class="card">
      <Table
        caption={t().dashboard.tabs.orders}
        columns={[t().submissions.columns.time, words.by, words.order, words.about].map((label) => ({ label }))}
      >
        {orders.map((each) => (
          <tr key={each.id}>
            <td>
              <ContestTime at={each.at} />
            </td>
            <td>{organizerName(each.by)}</td>
            <td>{wordsOf(each)}</td>
            <td class="said">{aboutOf(each)}</td>
          </tr>
        ))}
      </Table>
    </div>
  );
}

function wordsOf({ order, flag, byMs }: AdminCommandView): string {
  const words = t().dashboard.auditLog;
  if (order === "disqualify" && !flag) return words.disqualifyBack;
  if (order === "judge" && !flag) return words.judgeRemoved;
  if (order === "extend") return t().dashboard.clock.minutes(Math.round((byMs ?? 0) / MINUTE_MS));
  return words.orders[order];
}

function aboutOf({ team, problem, text }: AdminCommandView): string {
  return [team, problem === null ? null : t().questions.problem(labelOf(problem)), text]
    .filter((part) => part !== null && part !== "")
    .join(" · ");
}
