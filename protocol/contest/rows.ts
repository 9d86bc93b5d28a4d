/**
 * A scoreboard's rows: their totals, their order and their ranks.
 *
 * A row has a *cell* for each problem. A *division* is a group of teams with its own ranks, and an *unofficial* team is
 * shown without a rank. Points are in *micros*, millionths of a point. An `adjustment` is the jury's correction of a
 * team's totals. Some contests also compare the solutions' time or memory: `measure` says which, and `measured` is the
 * amount. It counts before the penalty if `measure.ranks`, and otherwise only breaks ties.
 */
import type { Board, BoardCell, BoardRow } from "./board.ts";
import { roundedPoints } from "./precision.ts";
import type { ScoringRules, Team } from "./rules.ts";
import { type Compare, compareText } from "./sorted.ts";
import { teamDetailsOf } from "./team-details.ts";

/** What decides the totals and the order of the rows. */
export type Order = Pick<Board, "rules" | "measure" | "scorePrecision" | "penaltyRounding" | "sharedRanks">;

export interface UnrankedRow extends Omit<BoardRow, "rank"> {
  /** When the last problem was solved: the ICPC tie-break. It has a fraction if the penalty is not rounded. */
  readonly lastMinutes: number;
}

/** The sorted rows, without and with their ranks. */
export interface Places {
  readonly rows: readonly UnrankedRow[];
  readonly board: Pick<Board, "rows">;
}

export function orderOf({ type, rankBy, tieBreak, scorePrecision, penaltyRounding, sharedRanks }: ScoringRules): Order {
  const quantity = rankBy ?? tieBreak;
  return {
    rules: type,
    ...(quantity && { measure: { of: quantity, ranks: rankBy !== undefined } }),
    ...(type === "ioi" && scorePrecision !== undefined && { scorePrecision }),
    ...(type === "icpc" && penaltyRounding !== undefined && { penaltyRounding }),
    ...(type === "icpc" && sharedRanks === true && { sharedRanks }),
  };
}

/** The order in which the rows are shown. */
export function rowOrderOf(order: Order): Compare<UnrankedRow> {
  const overall = overallOrderOf(order);
  return (a, b) => compareDivisions(a, b) || overall(a, b);
}

/** The order that the rows would have without their divisions. */
export function overallOrderOf(order: Order): Compare<UnrankedRow> {
  return (a, b) => compareRows(order, a, b) || compareText(a.displayName, b.displayName) || compareText(a.team, b.team);
}

export function compareDivisions(a: Pick<Team, "division">, b: Pick<Team, "division">): number {
  return compareText(a.division ?? "", b.division ?? "");
}

/** Sorts the rows as the rules require. */
export function placesOf(order: Order, rows: readonly UnrankedRow[]): Places {
  const sorted = rows.toSorted(rowOrderOf(order));
  return { rows: sorted, board: { rows: withRanks(order, sorted) } };
}

/** Ranks all rows of a scoreboard, which are sorted. */
export function withRanks(order: Order, rows: readonly UnrankedRow[]): BoardRow[] {
  // `above` is the previous official row. Counting starts again in each division, and a tie keeps the rank above.
  let above: UnrankedRow | undefined;
  let officialCount = 0;
  let rank = 0;
  return rows.map((row) => {
    if (row.unofficial) return withRank(row, 0);
    if (above?.division !== row.division) [above, officialCount] = [undefined, 0];
    officialCount += 1;
    if (above === undefined || compareRows(order, above, row) !== 0) rank = officialCount;
    above = row;
    return withRank(row, rank);
  });
}

/** The last result of {@link withRank} for each row. */
const rankedRows = new WeakMap<UnrankedRow, BoardRow>();

/** A row keeps its identity while its rank stays the same, so that views can skip it. */
export function withRank(unranked: UnrankedRow, rank: number): BoardRow {
  const last = rankedRows.get(unranked);
  if (last?.rank === rank) return last;
  const { lastMinutes: _, ...row } = unranked;
  const ranked = { ...row, rank };
  rankedRows.set(unranked, ranked);
  return ranked;
}

/** Sums a team's cells into its row. */
export function summed(
  team: Team & Pick<BoardRow, "adjustment">,
  cells: readonly BoardCell[],
  { scorePrecision, penaltyRounding }: Partial<Order> = {},
): UnrankedRow {
  const { id, displayName, adjustment } = team;
  const row = { team: id, displayName, solved: 0, penaltyMinutes: 0, pointsMicros: 0, lastMinutes: 0 };
  let measured: number | undefined;
  let penaltySeconds = 60 * (adjustment?.penaltyMinutes ?? 0);
  for (const cell of cells) {
    if (cell.measured !== undefined) measured = (measured ?? 0) + cell.measured;
    penaltySeconds += cell.penaltySeconds ?? 60 * cell.penaltyMinutes;
    row.pointsMicros += cell.pointsMicros;
    if (!cell.solved) continue;
    row.solved += 1;
    const minutes = penaltyRounding === "none" ? (cell.seconds ?? 0) / 60 : (cell.minutes ?? 0);
    row.lastMinutes = Math.max(row.lastMinutes, minutes);
  }

  // An adjustment can be negative, but a total cannot.
  penaltySeconds = Math.max(0, penaltySeconds);
  row.penaltyMinutes = Math.floor(penaltySeconds / 60);
  const adjustedMicros = Math.max(0, row.pointsMicros + (adjustment?.pointsMicros ?? 0));
  row.pointsMicros = roundedPoints(adjustedMicros, scorePrecision, cells.length);
  return {
    ...row,
    ...(penaltyRounding === "none" && { penaltySeconds }),
    ...(adjustment && { adjustment }),
    ...(measured === undefined ? {} : { measured }),
    ...teamDetailsOf(team),
    cells,
  };
}

/**
 * ICPC ranks by problems solved, then penalty, then the time of the last solve. IOI ranks by points.
 * A contest's `measure` is compared too. Equal rows share a rank; names only decide the display order.
 */
export function compareRows({ rules, measure, sharedRanks }: Order, a: UnrankedRow, b: UnrankedRow): number {
  if (rules === "ioi") return b.pointsMicros - a.pointsMicros || (measure === undefined ? 0 : compareMeasured(a, b));
  return (
    b.solved - a.solved ||
    (measure?.ranks === true ? compareMeasured(a, b) : 0) ||
    a.penaltyMinutes - b.penaltyMinutes ||
    (a.penaltySeconds ?? 0) - (b.penaltySeconds ?? 0) ||
    (measure?.ranks === false ? compareMeasured(a, b) : 0) ||
    (sharedRanks === true ? 0 : a.lastMinutes - b.lastMinutes)
  );
}

/** A sum over fewer problems would be smaller, so the number of measured solutions comes first. */
function compareMeasured(a: UnrankedRow, b: UnrankedRow): number {
  return measuredCount(b) - measuredCount(a) || (a.measured ?? 0) - (b.measured ?? 0);
}

function measuredCount({ cells }: UnrankedRow): number {
  return cells.reduce((count, { measured }) => count + (measured === undefined ? 0 : 1), 0);
}
