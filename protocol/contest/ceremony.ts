/**
 * The ceremony after a contest, as the ICPC's resolver holds it: from the last row up, what the freeze has hidden is
 * revealed, one problem of one team at a time. A team that has solved it moves up, and the row is the next one's that
 * stands there; a row without anything hidden is final. Its end is the whole board.
 *
 * ```ts
 * const ceremony = ceremonyOf(boardOf(fold, hiddenFrom), boardOf(fold, null), awardsOf(boardOf(fold, null), medals));
 * for (let stage = firstStage(ceremony); stage !== null; stage = nextStage(ceremony, stage)) show(stage.rows);
 * ```
 *
 * Stages share what is equal in them and are never changed: the way back is the list of those that were shown.
 */
import type { NodeId } from "../model/index.ts";
import type { Award } from "./awards.ts";
import type { Board, BoardCell, BoardRow } from "./board.ts";
import { type Places, placesOf, summed } from "./rows.ts";

export interface Ceremony {
  readonly type: Board["rules"];
  readonly frozen: Board;
  /** Each team's final rank. Before the end, a team may be tied with one that will still move up. */
  readonly ranks: ReadonlyMap<NodeId, number>;
  readonly awards: ReadonlyMap<NodeId, readonly Award[]>;
  /** Each team's cells from the unfrozen scoreboard. All other cells are those of the frozen one. */
  readonly hidden: ReadonlyMap<NodeId, ReadonlyMap<number, BoardCell>>;
  /** The number of stages after the first. */
  readonly steps: number;
}

export interface Stage {
  readonly rows: readonly BoardRow[];
  /** The index of the current row; all rows below it are final. It starts at the number of rows and ends at −1. */
  readonly place: number;
  readonly happened: Happened;
  /** The cell that is revealed next, if the current row has one. */
  readonly next: number | null;
  readonly places: Places;
}

export type Happened =
  | { readonly type: "begun" }
  /** Moves to the next row. */
  | { readonly type: "turn" }
  | {
      readonly type: "revealed";
      readonly team: NodeId;
      readonly problem: number;
      /** The team's current position. */
      readonly place: number;
    }
  | { readonly type: "honoured"; readonly team: NodeId }
  | { readonly type: "over" };

/** `frozen` and `whole` must have the same teams and problems. */
export function ceremonyOf(frozen: Board, whole: Board, awards: ReadonlyMap<NodeId, readonly Award[]>): Ceremony {
  const hidden = new Map<NodeId, ReadonlyMap<number, BoardCell>>();
  const shown = new Map(frozen.rows.map((row) => [row.team, row]));
  let steps = 1 + whole.rows.length;
  for (const { team, cells } of whole.rows) {
    const before = shown.get(team)?.cells ?? [];
    // Submissions without a verdict stay unrevealed.
    const revealed = cells.flatMap((cell, problem) =>
      (before[problem]?.pending ?? 0) > cell.pending ? [[problem, cell] as const] : [],
    );
    if (revealed.length > 0) hidden.set(team, new Map(revealed));
    steps += revealed.length + (awards.has(team) ? 1 : 0);
  }
  const ranks = new Map(whole.rows.map(({ team, rank }) => [team, rank]));
  return { type: whole.rules, frozen: withFinalBests(frozen, whole, hidden), ranks, awards, hidden, steps };
}

/**
 * Rows may only move up, but hidden values can lower everyone's relative points, and a last submission its own team's.
 * So these start as they will end, or at 0 where something is still to be revealed.
 */
function withFinalBests(frozen: Board, whole: Board, hidden: Ceremony["hidden"]): Board {
  if (!whole.problems.some(({ isRelative, countsLast }) => isRelative ?? countsLast)) return frozen;
  const final = new Map(whole.rows.map(({ team, cells }) => [team, cells]));
  const rows = frozen.rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell, problem) => {
      if (whole.problems[problem]?.countsLast === true && hidden.get(row.team)?.has(problem) === true) {
        const { measured: _measured, ...unmeasured } = cell;
        return { ...unmeasured, solved: false, first: false, minutes: null, pointsMicros: 0 };
      }
      if (whole.problems[problem]?.isRelative !== true) return cell;
      return hidden.get(row.team)?.has(problem)
        ? { ...cell, pointsMicros: 0 }
        : (final.get(row.team)?.[problem] ?? cell);
    }),
  }));
  return { ...frozen, rows };
}

export function firstStage({ frozen }: Ceremony): Stage {
  const places = placesOf(
    frozen,
    frozen.rows.map((row) => summed({ ...row, id: row.team }, row.cells, frozen)),
  );
  const { rows } = places.board;
  return { rows, place: rows.length, happened: { type: "begun" }, next: null, places };
}

/** Null after the last one. */
export function nextStage(ceremony: Ceremony, stage: Stage): Stage | null {
  const { place, next, happened } = stage;
  if (happened.type === "over") return null;
  const row = stage.rows[place];
  if (row !== undefined && next !== null) return revealed(ceremony, stage, row, next);
  const isHonoured = happened.type === "honoured" || row === undefined || !ceremony.awards.has(row.team);
  if (!isHonoured) return { ...stage, happened: { type: "honoured", team: row.team } };
  if (place === 0) return { ...stage, place: -1, happened: { type: "over" } };
  return inTurn(ceremony, { ...stage, place: place - 1, happened: { type: "turn" } });
}

function revealed(ceremony: Ceremony, stage: Stage, row: BoardRow, problem: number): Stage {
  const { team, cells } = row;
  const cell = ceremony.hidden.get(team)?.get(problem);
  if (cell === undefined) return stage;
  const changed = summed({ ...row, id: team }, cells.with(problem, cell), ceremony.frozen);
  const before = stage.places;
  const places = placesOf(
    ceremony.frozen,
    before.rows.map((each) => (each.team === team ? changed : each)),
  );
  const { rows } = places.board;
  const to = rows.findIndex((each) => each.team === team);
  const happened = { type: "revealed", team, problem, place: to } as const;
  return inTurn(ceremony, { ...stage, rows, places, happened });
}

/** Selects the current row's leftmost hidden cell. */
function inTurn({ hidden }: Ceremony, stage: Omit<Stage, "next">): Stage {
  const row = stage.rows[stage.place];
  const whole = row === undefined ? undefined : hidden.get(row.team);
  const next = row?.cells.findIndex((cell, problem) => {
    const later = whole?.get(problem);
    return later !== undefined && later !== cell;
  });
  return { ...stage, next: next === undefined || next < 0 ? null : next };
}
