/** One team's row, and its cells. */
import { memo } from "../parts/memo.ts";
import {
  type Board,
  type BoardCell,
  type BoardRow,
  rankText,
  formatPenalty,
  hasScored,
} from "../../protocol/contest/index.ts";
import { Icon } from "../parts/icon.tsx";
import { measured, points, totalPoints } from "../parts/quantity.ts";
import { boardTexts } from "../texts/en/board.ts";
import { t } from "../texts/index.ts";
import { areProgramsPublished, toggleFavourite } from "./state.ts";
import { affiliationOf } from "./affiliation.ts";
import { ExcludedMark } from "../network/excluded-mark.tsx";

type Measure = NonNullable<Board["measure"]>["of"] | undefined;

interface RowProps {
  readonly row: BoardRow;
  /** The rank among all divisions together. */
  readonly overallRank?: number | undefined;
  /** Shown below the name, instead of the team's details. */
  readonly note?: string;
  readonly type: Board["rules"];
  readonly problems: Board["problems"];
  readonly precision: number | undefined;
  readonly measure: Measure;
  /** The problems that it has solved in practice. */
  readonly upsolved?: readonly string[] | undefined;
  readonly isOwn: boolean;
  readonly isFavourite: boolean;
  readonly onOpen: (row: BoardRow, problem?: string) => void;
}

export const Row = memo((props: RowProps) => {
  const { row, overallRank = 0, note, type, problems, precision, measure, isOwn, isFavourite, onOpen } = props;
  const words = boardTexts();
  const affiliation = note ?? (row.isGhost ? words.ghosts.ghost : affiliationOf(row));
  return (
    <>
      <span role="cell" class="rank">
        {hasScored(row) ? rankText(row) : ""}
        {hasScored(row) && overallRank > 0 && (
          <small class="overall" title={words.teams.overall}>
            <span class="visually-hidden">{words.teams.overall} </span>({overallRank})
          </small>
        )}
      </span>
      <span role="cell" class="team">
        <button
          type="button"
          class="team-name"
          title={`${row.displayName}\n${affiliation}`.trim()}
          disabled={row.isGhost}
          onClick={() => onOpen(row)}
        >
          {row.displayName}
          {affiliation !== "" && <small>{affiliation}</small>}
        </button>
        <ExcludedMark team={row.team} />
        {isOwn && <span class="you">{t().common.you}</span>}
        <button
          type="button"
          class={isFavourite ? "favourite chosen" : "favourite"}
          aria-pressed={isFavourite}
          aria-label={words.favourite(row.displayName)}
          onClick={() => toggleFavourite(row.team)}
        >
          <Icon name="star" />
        </button>
      </span>
      <span role="cell" class="score">
        <strong>{type === "icpc" ? row.solved : totalPoints(row.pointsMicros, precision)}</strong>
      </span>
      {type === "icpc" && (
        <span role="cell" class="penalty">
          {formatPenalty(row)}
        </span>
      )}
      {measure !== undefined && (
        <span role="cell" class="penalty">
          {row.measured !== undefined && measured(row.measured, measure)}
        </span>
      )}
      <span role="none" class="cells">
        {row.cells.map((cell, index) => (
          <Cell
            key={cell.problem}
            cell={cell}
            type={type}
            measure={measure}
            label={problems[index]?.label ?? ""}
            isUpsolved={!cell.solved && props.upsolved?.includes(cell.problem) === true}
            onOpen={areProgramsPublished.value && !row.isGhost ? () => onOpen(row, cell.problem) : undefined}
          />
        ))}
      </span>
    </>
  );
});

interface CellProps {
  readonly cell: BoardCell;
  readonly type: Board["rules"];
  readonly measure: Measure;
  readonly label: string;
  readonly isUpsolved: boolean;
  /** Opens the team's program. */
  readonly onOpen: (() => void) | undefined;
}

/** Colour is never the only signal: `+1` is solved after one rejection, `−2` is two rejections, and `?` is pending. */
function Cell({ cell, type, measure, label, isUpsolved, onOpen }: CellProps) {
  const fate = resultOf(cell);
  const remark = isUpsolved ? t().problems.results.upsolved : "";
  if (fate === "none" && isUpsolved)
    return (
      <span role="cell" class="cell upsolved" data-label={label} title={`${label}: ${remark}`}>
        <b aria-hidden="true">✓</b>
        <small aria-hidden="true">{boardTexts().upsolved}</small>
        <span class="visually-hidden">{`${label}: ${remark}`}</span>
      </span>
    );
  if (fate === "none") return <span role="cell" class="cell none" data-label={label} />;
  const wrong = cell.attempts - (cell.solved ? 1 : 0);
  const isScored = type === "ioi" && (cell.pending === 0 || cell.pointsMicros > 0);
  const result = isScored
    ? points(cell.pointsMicros)
    : cell.solved
      ? `+${wrong === 0 ? "" : wrong}`
      : cell.pending > 0
        ? "?"
        : `−${wrong}`;
  const isImprovable = cell.solved && cell.pending > 0 && (measure !== undefined || cell.valueMicros !== undefined);
  const figure = measure !== undefined && cell.measured ? measured(cell.measured, measure) : undefined;
  const below = figure ?? (cell.solved || (type === "ioi" && cell.minutes !== null) ? clockOf(cell.minutes ?? 0) : "");
  const value = cell.valueMicros === undefined ? undefined : t().submissions.value(points(cell.valueMicros));
  const words = [wordsOf(cell, type, label), figure ?? value, remark].filter(Boolean).join(" ");
  return (
    <span role="cell" class={`cell ${isUpsolved ? "upsolved" : fate}`} data-label={label} title={words}>
      <b aria-hidden="true">
        {result}
        {isImprovable && "?"}
      </b>
      <small aria-hidden="true">{isUpsolved ? boardTexts().upsolved : below}</small>
      <span class="visually-hidden">{words}</span>
      {onOpen && (
        <button type="button" class="cell-link" aria-label={`${label}: ${t().submissions.source}`} onClick={onOpen} />
      )}
    </span>
  );
}

type CellResult = "none" | "first" | "solved" | "partial" | "tried" | "pending";

function resultOf({ solved, first, pending, attempts, pointsMicros }: BoardCell): CellResult {
  if (solved) return first ? "first" : "solved";
  if (pending > 0) return "pending";
  if (pointsMicros > 0) return "partial";
  return attempts > 0 ? "tried" : "none";
}

function wordsOf(cell: BoardCell, type: Board["rules"], label: string): string {
  const words = boardTexts();
  const parts = [`${label}:`];
  if (cell.first) parts.push(words.first);
  else if (cell.solved) parts.push(words.solved);
  if (type === "ioi") parts.push(t().problems.points(points(cell.pointsMicros)));
  if (cell.minutes !== null) parts.push(words.after(clockOf(cell.minutes)));
  if (cell.attempts > 0) parts.push(words.tries(cell.attempts));
  if (cell.pending > 0) parts.push(words.pending(cell.pending));
  return parts.join(" ");
}

/** `1:42` */
export function clockOf(minutes: number): string {
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, "0")}`;
}
