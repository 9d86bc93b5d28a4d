/** A team's attempts. */
import { type Board, type BoardRow, formatPenalty } from "../../protocol/contest/index.ts";
import { Dialog } from "../parts/dialog.tsx";
import { totalPoints } from "../parts/quantity.ts";
import { Table } from "../parts/table.tsx";
import { ContestTime } from "../parts/time.tsx";
import { ResultBadge } from "../submissions/badge.tsx";
import { ownStandings } from "../state/standings.ts";
import { publishedIds } from "../site/addresses.ts";
import { isArchived, status } from "../state/contest.ts";
import { boardTexts } from "../texts/en/board.ts";
import { t } from "../texts/index.ts";
import { useAttempts } from "./state.ts";
import { affiliationOf } from "./affiliation.ts";

interface TeamProps {
  readonly row: BoardRow;
  readonly board: Board;
  readonly onClose: () => void;
}

export function Team({ row, board, onClose }: TeamProps) {
  const words = t();
  const attempts = useAttempts(row);
  const labels = new Map(board.problems.map(({ id, label, name }) => [id, { label, name }]));
  const columns = words.submissions.columns;
  const hiddenFrom = ownStandings.value?.hiddenFrom ?? null;
  const summary =
    board.rules === "icpc"
      ? boardTexts().summary(row.rank, row.solved, formatPenalty(row))
      : boardTexts().summaryPoints(row.rank, totalPoints(row.pointsMicros, board.scorePrecision));
  return (
    <Dialog title={row.displayName} onClose={onClose}>
      {affiliationOf(row) !== "" && <p>{[affiliationOf(row), row.country].filter(Boolean).join(" · ")}</p>}
      {row.members !== undefined && <p>{row.members.join(", ")}</p>}
      {/* The summary begins with the rank. */}
      <p class="muted">{row.unofficial ? summary.slice(summary.indexOf("·") + 1) : summary}</p>
      {attempts === null ? (
        <p aria-busy="true" />
      ) : attempts.length === 0 ? (
        <p>{boardTexts().noAttempts}</p>
      ) : (
        <Table
          caption={boardTexts().attempts}
          columns={[
            { label: columns.time },
            { label: columns.problem },
            { label: columns.verdict },
            { label: boardTexts().proof, isQuiet: true },
          ]}
        >
          {attempts.map(({ id, at, problem, verdict, scoreMicros }) => (
            <tr key={id}>
              <td>
                <ContestTime at={at} team={row.team} />
              </td>
              <td title={labels.get(problem)?.name}>{labels.get(problem)?.label ?? problem}</td>
              <td>
                {verdict === undefined && hiddenFrom !== null && at >= hiddenFrom ? (
                  <span class="muted">{words.board.hidden}</span>
                ) : (
                  <ResultBadge judged={{ problem, verdict: verdict ?? null, scoreMicros: scoreMicros ?? 0 }} />
                )}
              </td>
              <td class="number">
                {import.meta.site && publishedIds.has(id) && status.value?.phase !== "running" && (
                  <a href={`/practice/${encodeURIComponent(problem)}/${id}`} onClick={onClose}>
                    {words.submissions.source}
                  </a>
                )}
                {!isArchived.value && (
                  <a href={`/network/${id}`} onClick={onClose}>
                    {boardTexts().proof}
                  </a>
                )}
              </td>
            </tr>
          ))}
        </Table>
      )}
    </Dialog>
  );
}
