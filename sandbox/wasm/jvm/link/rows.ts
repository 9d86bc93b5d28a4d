/**
 * The table of all classes by all supertypes and interface methods is almost empty, so its rows are shifted until they
 * fit into each other's gaps (row displacement). No two rows start at the same place: then the mark of a supertype can
 * only be found by the class that it belongs to.
 */
export interface Row {
  readonly columns: readonly number[];
  readonly values: readonly number[];
}

export interface PackedRows {
  readonly table: Int32Array;
  /** Where each row starts in the table. */
  readonly starts: readonly number[];
}

export function packRows(rows: readonly Row[], columnCount: number): PackedRows {
  let table = new Int32Array(2 * columnCount + 1024);
  const taken = new Set<number>();
  const starts = rows.map(() => 0);
  const fullestFirst = rows.map((_, i) => i).sort((a, b) => rows[b]!.columns.length - rows[a]!.columns.length || a - b);
  let [start, last, sizeAtRestart] = [0, 0, Infinity];
  for (const index of fullestFirst) {
    const { columns, values } = rows[index]!;
    // Smaller rows fit where the larger ones did not. Going back only now and then keeps the time nearly linear.
    if (columns.length * 1.5 < sizeAtRestart) [start, sizeAtRestart] = [0, columns.length];
    for (; ; start++) {
      if (start + columnCount > table.length) {
        const grown = new Int32Array(table.length * 2);
        grown.set(table);
        table = grown;
      }
      if (fits(table, start, columns) && !taken.has(start)) break;
    }
    for (let i = 0; i < columns.length; i++) table[start + columns[i]!] = values[i]!;
    taken.add(start);
    starts[index] = start;
    last = Math.max(last, start);
  }
  return { table: table.subarray(0, last + columnCount), starts };
}

function fits(table: Int32Array, start: number, columns: readonly number[]): boolean {
  for (const column of columns) if (table[start + column] !== 0) return false;
  return true;
}
