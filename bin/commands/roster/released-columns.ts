/** What `dikast team import --json` calls a list's columns. */
import type { RosterColumn } from "../../../src/classroom/rules/roster/index.ts";

interface ReleasedColumns {
  readonly columns: readonly RosterColumn[];
  /** The position of the public id, from 0. */
  readonly icpcIdColumn?: number;
}

/** Scripts for 0.7.0 find a list's only id under `external-id`. A script that names the columns gets its own names. */
export function releasedColumns(columns: readonly RosterColumn[], areNamed: boolean): ReleasedColumns {
  const icpcIdColumn = columns.indexOf("icpc-id");
  if (icpcIdColumn === -1) return { columns };
  if (areNamed || columns.includes("external-id")) return { columns, icpcIdColumn };
  return { columns: columns.with(icpcIdColumn, "external-id"), icpcIdColumn };
}
