/** Rounds points to the precision of the contest or of a problem. */

const MICRO_DECIMALS = 6;
/** A cell's points are rounded to millionths once by the judge and once by scaling. */
const ERROR_PER_CELL_MICROS = 2;

/**
 * Rounds half up. `cells` is the number of problems whose points were summed.
 *
 * Those points were cut to millionths, so a sum can fall just short of a half that another team reaches exactly: 1/24
 * and 1/12 give 0.124999, but 1/8 is 0.125. Both must become 0.13, so the sum gets the benefit of that doubt.
 */
export function roundedPoints(micros: number, decimals: number | undefined, cells = 0): number {
  if (decimals === undefined) return micros;
  const unit = 10 ** (MICRO_DECIMALS - decimals);
  const doubt = Math.min(cells * ERROR_PER_CELL_MICROS, Math.floor(unit / 20));
  return Math.floor((micros + doubt + Math.floor(unit / 2)) / unit) * unit;
}
