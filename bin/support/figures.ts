/** Tables with fixed column widths, whose rows can be printed as they arrive. */

export interface Column {
  readonly title: string;
  readonly width: number;
  readonly align?: "right";
}

/** One row of a table, without trailing spaces. */
export function formatRow(columns: readonly Column[], cells: readonly string[]): string {
  return columns
    .map(({ width, align }, index) =>
      align === "right" ? (cells[index] ?? "").padStart(width) : (cells[index] ?? "").padEnd(width),
    )
    .join("  ")
    .trimEnd();
}

export function formatHeader(columns: readonly Column[]): string {
  return formatRow(
    columns,
    columns.map((column) => column.title),
  );
}
