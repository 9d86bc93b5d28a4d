/**
 * Measured round trips between places, as the King data set has them: a square of numbers in microseconds, a row a
 * line; or a line `1,2 40120` for each pair, as p2psim reads them. Zero or less off the diagonal: not measured.
 */

export interface LatencyMatrix {
  /** One way, by place. */
  readonly micros: readonly (readonly number[])[];
}

const PLACES_MAX = 5000;
/** Within one place: as on a local network. */
const SAME_PLACE_MICROS = 250;

/** @throws RangeError with a sentence that says what is wrong */
export function readMatrix(text: string, unit = "us"): LatencyMatrix {
  const lines = text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "" && !line.startsWith("#"));
  const hasPairs = lines.some((line) => /^\d+,\d+\s/.test(line));
  const factor = unit === "s" ? 1_000_000 : unit === "ms" ? 1000 : 1;
  const trips = (hasPairs ? fromPairs(lines) : fromRows(lines)).map((row) => row.map((trip) => trip * factor));
  const measured = trips
    .flatMap((row, from) => row.filter((trip, to) => from !== to && trip > 0))
    .sort((a, b) => a - b);
  const median = measured[measured.length >> 1];
  if (median === undefined) throw new RangeError("it contains no measured pair");
  const micros = trips.map((row, from) =>
    row.map((trip, to) => (from === to ? SAME_PLACE_MICROS : (trip > 0 ? trip : median) / 2)),
  );
  return { micros };
}

function fromRows(lines: readonly string[]): number[][] {
  const rows = lines.map((line) => line.split(/[\s,;]+/).map(Number));
  checkSize(rows.length);
  for (const [index, row] of rows.entries()) {
    if (row.length !== rows.length)
      throw new RangeError(`row ${index + 1} has ${row.length} numbers, and there are ${rows.length} rows`);
    if (row.some((trip) => !Number.isFinite(trip))) throw new RangeError(`row ${index + 1} holds a word`);
  }
  return rows;
}

function fromPairs(lines: readonly string[]): number[][] {
  const pairs = lines.flatMap((line) => {
    const [, from, to, trip] = /^(\d+),(\d+)\s+(-?\d+(?:\.\d+)?)$/.exec(line) ?? [];
    return from === undefined ? [] : [[Number(from), Number(to), Number(trip)] as const];
  });
  const places = pairs.reduce((most, [from, to]) => Math.max(most, from, to), 0);
  checkSize(places);
  if (pairs.some(([from, to]) => from === 0 || to === 0)) throw new RangeError("places are counted from 1");
  const trips = Array.from({ length: places }, () => Array.from({ length: places }, () => 0));
  // One direction is enough.
  for (const [from, to, trip] of pairs) (trips[to - 1] as number[])[from - 1] ||= trip;
  for (const [from, to, trip] of pairs) (trips[from - 1] as number[])[to - 1] = trip;
  return trips;
}

function checkSize(places: number): void {
  if (places < 2 || places > PLACES_MAX)
    throw new RangeError(`it has ${places} places; from 2 to ${PLACES_MAX} can be read`);
}

/** The median round trip between two different places. */
export function medianRoundTripMs({ micros }: LatencyMatrix): number {
  const trips = micros.flatMap((row, from) => row.filter((_, to) => from !== to)).sort((a, b) => a - b);
  return (2 * (trips[trips.length >> 1] ?? 0)) / 1000;
}
