/**
 * `/board`: the scoreboard, live or at a past time, with layouts for phones and projectors. `moment` is that past time,
 * or null. A `part` has the rows that are in view, and the totals. "On the wall" is full screen, for a projector.
 *
 * A *cell* is a team's result on one problem. `icpc` rules rank by solved problems and penalty, and the others by
 * points. A board with a `measure` has a column for exact time or memory.
 */
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Board, BoardPart, BoardRow } from "../../protocol/contest/index.ts";
import { HiddenBoard, isHiddenFromViewer } from "../board/hidden.tsx";
import { GhostsBar, showsGhosts, useGhosts } from "../board/ghosts.tsx";
import { List } from "../board/list.tsx";
import { FinalResults, LeftOut } from "../board/final.tsx";
import { ResultNotes } from "../board/result-notes.tsx";
import { BoardStatus } from "../board/status.tsx";
import { TimeSlider } from "../board/time-slider.tsx";
import { hasPainted, isOnlyFavourites, isWhole, moment, search, useRows } from "../board/state.ts";
import { Team } from "../board/team.tsx";
import { Icon } from "../parts/icon.tsx";
import { duration } from "../parts/time.tsx";
import { isClass } from "../state/classroom.ts";
import { status } from "../state/contest.ts";
import { clock } from "../state/time.ts";
import { boardTexts } from "../texts/en/board.ts";
import { t } from "../texts/index.ts";
import { Filters } from "../board/filters.tsx";
import { Placeholder } from "../parts/lazy.tsx";
import { showsUpsolved } from "../board/upsolved.ts";

/** Sizes in em: the columns before the cells, a cell that includes its time, and a row's height. */
const HEAD_EM = 24;
const CELL_EM = 3.2;
const ROW_EM = { wide: 3, narrow: 4.25 };
/** On a phone, up to this many cells have room for a result next to the letter. */
const FEW_PROBLEMS_MAX = 7;
/** Each page scrolls by this fraction of the height, so that consecutive pages overlap. */
const PAGE_PART = 0.8;

export function BoardView() {
  const words = boardTexts();
  const [opened, setOpened] = useState<{ readonly row: BoardRow; readonly problem: string | undefined } | null>(null);
  // The rows are rendered again whenever this changes.
  const open = useCallback((row: BoardRow, problem?: string) => setOpened({ row, problem }), []);
  const container = useRef<HTMLDivElement>(null);
  const isOnWall = useFullScreen(container);
  const ownPart = useRows();
  const ghosts = useGhosts(ownPart);
  const part = ghosts !== null && showsGhosts.value ? ghosts.part : ownPart;
  useEffect(() => () => (moment.value = null), []);

  const isShown = part !== null;
  useEffect(() => {
    // The full standings can be megabytes, so they load only once `hasPainted` is set.
    if (isShown) requestAnimationFrame(() => setTimeout(() => (hasPainted.value = true), 0));
  }, [isShown]);
  usePaging(container, isOnWall);

  if (isHiddenFromViewer.value) return <HiddenBoard />;
  if (part === null && status.value?.phase !== "waiting" && status.value?.phase !== "joining")
    return (
      <div class="sheet wide board">
        <div class="sheet-head">
          <h1>{words.title}</h1>
        </div>
        <Placeholder />
      </div>
    );
  if (part === null) return <div class="empty">{t().clock.unknown}</div>;

  const board = part.board;
  return (
    <div
      class={isOnWall ? "sheet wide board on-wall" : "sheet wide board"}
      style={{ "--problems": board.problems.length }}
      ref={container}
    >
      <div class="sheet-head">
        <h1>{isOnWall ? (status.value?.name ?? words.title) : words.title}</h1>
        {isOnWall && "leftMs" in clock.value && <strong class="wall-clock">{duration(clock.value.leftMs)}</strong>}
        {!isOnWall && (
          <>
            <label class="search">
              <Icon name="search" />
              <span class="visually-hidden">{isClass.value ? words.searchName : t().board.search}</span>
              <input
                class="input"
                type="search"
                placeholder={isClass.value ? words.searchName : t().board.search}
                value={search.value}
                onInput={(event) => (search.value = event.currentTarget.value)}
              />
            </label>
            <button
              type="button"
              class="button"
              aria-pressed={isOnlyFavourites.value}
              onClick={() => (isOnlyFavourites.value = !isOnlyFavourites.value)}
            >
              <Icon name="star" />
              <span class="unless-narrow">{words.favourites}</span>
            </button>
            <button type="button" class="button to-wall" onClick={() => void container.current?.requestFullscreen()}>
              {words.wall}
            </button>
          </>
        )}
      </div>
      {!isOnWall && <Filters />}
      {(!isOnWall || moment.value !== null) && <TimeSlider />}
      <FinalResults />
      {moment.value === null && <BoardStatus isFrozen={board.frozen} isOnWall={isOnWall} />}
      {ghosts !== null && !isOnWall && <GhostsBar ghosts={ghosts} />}
      <Standing part={part} onOpen={open} isOnWall={isOnWall} />
      <Legend board={board} />
      {moment.value === null && <ResultNotes />}
      {opened !== null && <Team {...opened} board={board} onClose={() => setOpened(null)} />}
    </div>
  );
}

interface StandingProps {
  readonly part: BoardPart;
  readonly isOnWall: boolean;
  readonly onOpen: (row: BoardRow, problem?: string) => void;
}

function Standing({ part, onOpen, isOnWall }: StandingProps) {
  const board = part.board;
  const words = boardTexts();
  const element = useRef<HTMLDivElement>(null);
  const { isNarrow, em } = useLayout(element, board.problems.length + (board.measure ? 2 : 0), isOnWall);
  // The counts would be wrong while only the top rows are loaded.
  const solvedBy = isWhole.value ? part.solvedBy : [];
  const rowHeight = Math.round((isNarrow ? ROW_EM.narrow : ROW_EM.wide) * em);
  return (
    <div
      class={`standing ${board.rules} ${board.measure ? "measured" : ""} ${isNarrow ? "narrow" : ""} ${board.problems.length <= FEW_PROBLEMS_MAX ? "few" : ""}`}
      role="table"
      aria-label={words.title}
      aria-rowcount={part.total + (part.divisions?.length ?? 0) + 1}
      ref={element}
      style={{ "--row": `${rowHeight}px` }}
    >
      <div class="board-row board-head" role="row" aria-rowindex={1}>
        <span role="columnheader" class="rank">
          <span class="visually-hidden">{words.rank}</span>#
          {part.overallRanks && <small class="overall">({words.teams.overallShort})</small>}
        </span>
        <span role="columnheader" class="team">
          {isClass.value ? words.name : t().board.team}
        </span>
        <span role="columnheader" class="score">
          {board.rules === "icpc" ? words.solved : words.points}
        </span>
        {board.rules === "icpc" && (
          <span role="columnheader" class="penalty">
            {words.penalty}
          </span>
        )}
        {board.measure !== undefined && (
          <span role="columnheader" class="penalty">
            {t().submissions.columns[board.measure.of === "time" ? "cost" : "memory"]}
          </span>
        )}
        <span role="none" class="cells">
          {board.problems.map(({ id, label, name }, index) => (
            <span role="columnheader" key={id} class="cell">
              <a
                href={`/problems/${encodeURIComponent(label)}`}
                title={isWhole.value ? `${name} · ${t().problems.solvedBy(solvedBy[index] ?? 0)}` : name}
              >
                {label}
              </a>
              <small>{solvedBy[index]}</small>
            </span>
          ))}
        </span>
      </div>
      {moment.value === null && <LeftOut board={board} />}
      {part.total === 0 ? (
        <p class="empty">{words.nobody}</p>
      ) : (
        <List part={part} rowHeight={rowHeight} onOpen={onOpen} />
      )}
    </div>
  );
}

function Legend({ board: { rules } }: { readonly board: Board }) {
  const words = boardTexts();
  return (
    <ul class="legend">
      <li>
        <b class="cell first">{rules === "icpc" ? "+" : "100"}</b> {words.first}
      </li>
      <li>
        <b class="cell solved">{rules === "icpc" ? "+1" : "100"}</b>{" "}
        {rules === "icpc" ? words.legendSolved : words.solved}
      </li>
      <li>
        <b class="cell tried">{rules === "icpc" ? "−2" : "0"}</b>{" "}
        {rules === "icpc" ? words.legendTried : words.legendNoPoints}
      </li>
      <li>
        <b class="cell pending">?</b> {words.legendPending}
      </li>
      {showsUpsolved.value && (
        <li>
          <b class="cell upsolved">✓</b> {t().problems.results.upsolved}
        </li>
      )}
    </ul>
  );
}

/** Measures whether the wide layout fits, and the size of an em. */
function useLayout(element: { readonly current: HTMLElement | null }, problems: number, isOnWall: boolean) {
  const [layout, setLayout] = useState({ isNarrow: innerWidth < 700, em: 15 });
  useLayoutEffect(() => {
    const { current } = element;
    if (current === null) return;
    const update = (): void => {
      const em = Number.parseFloat(getComputedStyle(current).fontSize);
      const isNarrow = current.clientWidth < (HEAD_EM + problems * CELL_EM) * em;
      setLayout((previous) => (previous.isNarrow === isNarrow && previous.em === em ? previous : { isNarrow, em }));
    };
    update();
    const observer = new ResizeObserver(update);
    observer.observe(current);
    return () => observer.disconnect();
  }, [problems, isOnWall]);
  return layout;
}

const PAGE_MS = 12_000;

/** In projector mode, the scoreboard pages automatically and then starts over. */
function usePaging(element: { readonly current: HTMLElement | null }, isOnWall: boolean): void {
  useEffect(() => {
    if (!isOnWall) return;
    const timer = setInterval(() => {
      const container = element.current;
      if (container === null) return;
      const isLast = container.scrollTop + container.clientHeight >= container.scrollHeight - 2;
      container.scrollTo({
        top: isLast ? 0 : container.scrollTop + container.clientHeight * PAGE_PART,
        behavior: "smooth",
      });
    }, PAGE_MS);
    return () => clearInterval(timer);
  }, [isOnWall]);
}

function useFullScreen(element: { readonly current: HTMLElement | null }): boolean {
  const [isFull, setFull] = useState(false);
  useEffect(() => {
    const update = (): void =>
      setFull(document.fullscreenElement !== null && document.fullscreenElement === element.current);
    document.addEventListener("fullscreenchange", update);
    return () => document.removeEventListener("fullscreenchange", update);
  }, []);
  return isFull;
}
