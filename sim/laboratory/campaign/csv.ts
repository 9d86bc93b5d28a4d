/** Writes CSV as in RFC 4180, but with LF line endings. An unknown value is an empty field. */
import { escapeCsv } from "../../../protocol/model/index.ts";

export function csvLine(cells: readonly (string | number | boolean | null)[]): string {
  return cells
    .map((cell) =>
      cell === null || (typeof cell === "number" && !Number.isFinite(cell)) ? "" : escapeCsv(String(cell)),
    )
    .join(",");
}
