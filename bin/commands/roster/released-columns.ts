/** What `dikast team import --json` calls a list's columns. */
import type { RosterColumn } from "../../../src/classroom/rules/roster/index.ts";

interface ReleasedColumns {
  readonly columns: readonly RosterColumn[];
  /** The position of the public id, from 0. */
  readonly icpcIdColumn?: number;
  /** The positions of the columns that say how to reach people by mail. */
  readonly mailColumns?: readonly number[];
}

const FOR_MAIL: ReadonlySet<RosterColumn> = new Set(["email", "language", "unsubscribed"]);

/** Scripts for 0.10.0 know the columns for mail as `ignore`. A script that names the columns gets its own names. */
export function releasedColumns(columns: readonly RosterColumn[], areNamed: boolean): ReleasedColumns {
  const mailColumns = columns.flatMap((column, index) => (FOR_MAIL.has(column) ? [index] : []));
  const known = areNamed ? columns : columns.map((column) => (FOR_MAIL.has(column) ? "ignore" : column));
  return { ...withReleasedId(known, areNamed), ...(mailColumns.length > 0 && { mailColumns }) };
}

/** Scripts for 0.7.0 find a list's only id under `external-id`. */
function withReleasedId(columns: readonly RosterColumn[], areNamed: boolean): ReleasedColumns {
  const icpcIdColumn = columns.indexOf("icpc-id");
  if (icpcIdColumn === -1) return { columns };
  if (areNamed || columns.includes("external-id")) return { columns, icpcIdColumn };
  return { columns: columns.with(icpcIdColumn, "external-id"), icpcIdColumn };
}
