/** A team's attempts. */
import { useState } from "preact/hooks";
import { type Board, type BoardRow, formatPenalty } from "../../protocol/contest/index.ts";
import type { Hash } from "../../protocol/model/index.ts";
import { Dialog } from "../parts/dialog.tsx";
import { lazy } from "../parts/lazy.tsx";
import { totalPoints } from "../parts/quantity.ts";
import { Table } from "../parts/table.tsx";
import { ContestTime } from "../parts/time.tsx";
import { ResultBadge } from "../submissions/badge.tsx";
import { ownStandings } from "../state/standings.ts";
import { publishedIds } from "../site/addresses.ts";
import { isArchived, status } from "../state/contest.ts";
import { boardTexts } from "../texts/en/board.ts";
import { t } from "../texts/index.ts";
import { areProgramsPublished, useAttempts } from "./state.ts";
import { affiliationOf } from "./affiliation.ts";

const Program = lazy(async () => (await import("./program.tsx")).Program);

interface TeamProps {
  readonly row: BoardRow;
  readonly board: Board;
  /** The team's best program for this problem is shown first. */
  readonly problem: string | undefined;
  readonly onClose: () => void;
}

export function Team({ row, board, problem: wanted, onClose }: TeamProps) {
  const words = t();
  const attempts = useAttempts(row);
  const [chosen, setChosen] = useState<Hash | null>(null);
  // The attempts come newest first. The first accepted one counts, and otherwise the last with the highest score.
  const tried = attempts?.filter(({ problem }) => problem === wanted) ?? [];
  const best =
    tried.findLast(({ verdict }) => verdict === "AC") ??
    tried.toSorted((a, b) => (b.scoreMicros ?? 0) - (a.scoreMicros ?? 0))[0];
  const shown = chosen ?? best?.id;
  const labels = new Map(board.problems.map(({ id, label, name }) => [id, { label, name }]));
  const columns = words.submissions.columns;
  const hiddenFrom = ownStandings.value?.hiddenFrom ?? null;
  const summary =
    board.rules === "icpc"
      ? boardTexts().summary(row.rank, row.solved, formatPenalty(row))
      : boardTexts().summaryPoints(row.rank, totalPoints(row.pointsMicros, board.scorePrecision));
  return (
    <Dialog title={row.displayName} onClose={onClose} isWide={shown !== undefined}>
      {affiliationOf(row) !== "" && <p>{[affiliationOf(row), row.country].filter(Boolean).join(" · ")}</p>}
      {row.members !== undefined && <p>{row.members.join(", ")}</p>}
      {/* The summary begins with the rank. */}
      <p class="muted">{row.unofficial ? summary.slice(summary.indexOf("·") + 1) : summary}</p>
      {shown !== undefined && <Program key={shown} submission={shown} />}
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
                {areProgramsPublished.value && (
                  <button
                    type="button"
                    class="button plain compact"
                    aria-pressed={id === shown}
                    onClick={() => setChosen(id)}
                  >
                    {words.submissions.source}
                  </button>
                )}{" "}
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
