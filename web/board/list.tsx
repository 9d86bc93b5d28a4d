/**
 * A virtual list: only visible rows are rendered, so 2,000 teams cost as much as 30. Rows are positioned with
 * `transform` and animate when their rank changes.
 */
import { useLayoutEffect, useRef } from "preact/hooks";
import { type BoardPart, type BoardRow, lineOfPlace } from "../../protocol/contest/index.ts";
import { sideOutOfView, useVisibleRows } from "../parts/visible-rows.ts";
import { favourites, isWhole, ownTeam, showRows } from "./state.ts";
import { useUpsolved } from "./upsolved.ts";
import { Row } from "./row.tsx";
import { boardTexts } from "../texts/en/board.ts";

const GLIDE_MS = 700;

interface ListProps {
  readonly part: BoardPart;
  readonly rowHeight: number;
  readonly onOpen: (row: BoardRow, problem?: string) => void;
}

export function List({ part, rowHeight, onOpen }: ListProps) {
  const { board, from, total, divisions = [] } = part;
  const { rows } = board;
  const element = useRef<HTMLDivElement>(null);
  const lines = total + divisions.length;
  const [firstLine, lastLine] = useVisibleRows(element, rowHeight, lines);
  const placeAt = (line: number): number => line - divisions.filter(({ place }, index) => place + index < line).length;
  const [first, last] = [placeAt(firstLine), placeAt(lastLine)];
  useLayoutEffect(() => showRows(first, last), [first, last]);
  const places = useRef<ReadonlyMap<string, number>>(new Map());
  const shownRows = useRef(rows);
  // The rows' previous positions. Empty if only the scroll position changed.
  const before = shownRows.current === rows ? NOWHERE : places.current;
  useLayoutEffect(() => {
    if (shownRows.current === rows && places.current.size > 0) return;
    shownRows.current = rows;
    places.current = new Map(rows.map(({ team }, index) => [team, lineOfPlace(divisions, from + index)]));
  }, [rows]);
  const own = ownTeam.value;
  const marked = favourites.value;
  const { place: ownAt = -1, row: ownRow } = part.own ?? {};
  // The top rows alone do not show who leads the other divisions.
  const [overallRanks, ownOverallRank] = isWhole.value ? [part.overallRanks, part.own?.overallRank] : [];
  const start = Math.max(first, from);
  const shown = rows.slice(start - from, Math.max(0, last - from));
  const upsolved = useUpsolved((ownRow === undefined ? shown : [ownRow, ...shown]).filter((row) => !row.isGhost));
  const common = {
    type: board.rules,
    problems: board.problems,
    precision: board.scorePrecision,
    measure: board.measure?.of,
    onOpen,
  };
  const side = sideOutOfView(ownAt, first, last);
  const isOwnAway = ownAt >= 0 && side !== null && total > last - first;
  const isAbove = side === "above";
  const pinned = isOwnAway && ownRow !== undefined && (
    <div class={`board-row own pinned ${isAbove ? "above" : "below"}`} aria-hidden="true" inert>
      <Row
        {...common}
        row={ownRow}
        upsolved={upsolved.get(ownRow.team)}
        overallRank={ownOverallRank}
        isOwn
        isFavourite={marked.includes(ownRow.team)}
      />
    </div>
  );
  return (
    <>
      {isAbove && pinned}
      <div class="board-rows" role="rowgroup" ref={element} style={{ height: `${lines * rowHeight}px` }}>
        {shown.flatMap((row, index) => [
          divisions.some(({ place }) => place === start + index) && (
            <Heading
              key={`division ${row.division}`}
              division={row.division}
              line={lineOfPlace(divisions, start + index) - 1}
              rowHeight={rowHeight}
            />
          ),
          <Placed
            key={row.team}
            place={lineOfPlace(divisions, start + index)}
            before={before.get(row.team)}
            window={[firstLine, lastLine]}
            rowHeight={rowHeight}
            isOwn={row.team === own}
            isGhost={row.isGhost === true}
          >
            <Row
              {...common}
              row={row}
              upsolved={upsolved.get(row.team)}
              overallRank={overallRanks?.[start - from + index]}
              isOwn={row.team === own}
              isFavourite={marked.includes(row.team)}
            />
          </Placed>,
        ])}
      </div>
      {!isAbove && pinned}
    </>
  );
}

interface HeadingProps {
  readonly division: string | undefined;
  readonly line: number;
  readonly rowHeight: number;
}

function Heading({ division, line, rowHeight }: HeadingProps) {
  return (
    <div role="row" aria-rowindex={line + 2} class="board-division" style={{ top: `${line * rowHeight}px` }}>
      <bdi role="rowheader">{division ?? boardTexts().teams.noDivision}</bdi>
    </div>
  );
}

const NOWHERE: ReadonlyMap<string, number> = new Map();

interface PlacedProps {
  readonly place: number;
  readonly before: number | undefined;
  readonly window: readonly [number, number];
  readonly rowHeight: number;
  readonly isOwn: boolean;
  readonly isGhost: boolean;
  readonly children: preact.ComponentChildren;
}

function Placed({ place, before, window: [first, last], rowHeight, isOwn, isGhost, children }: PlacedProps) {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (before === undefined || before === place || matchMedia("(prefers-reduced-motion: reduce)").matches) return;
    // A row from far away enters at the edge of the viewport.
    const from = Math.min(last + 1, Math.max(first - 1, before));
    element.current?.animate(
      [{ transform: `translateY(${from * rowHeight}px)` }, { transform: `translateY(${place * rowHeight}px)` }],
      { duration: GLIDE_MS, easing: "cubic-bezier(0.3, 0, 0.2, 1)" },
    );
  }, [place]);
  const moved = before === undefined || before === place ? "" : before > place ? " rising" : " falling";
  return (
    <div
      ref={element}
      role="row"
      aria-rowindex={place + 2}
      class={`board-row${isOwn ? " own" : ""}${isGhost ? " ghost" : ""}${place % 2 === 1 ? " odd" : ""}${moved}`}
      style={{ transform: `translateY(${place * rowHeight}px)` }}
    >
      {children}
    </div>
  );
}
