/**
 * Makes the codes `l` and `L` of the modules `array` and `struct` 64 bits wide, as on other judges. Each module has a
 * table of codes in CPython's static data. Before CPython starts, the entries of `q` and `Q` are copied over them.
 */

/** Each entry starts with the code and the size in bytes, as two 32-bit words. */
const TABLES = [
  // `descriptors` in Modules/arraymodule.c: l, L, q, Q.
  { entryBytes: 32, distance: 2 },
  // `native_table` in Modules/_struct.c: l, L, n, N, q, Q.
  { entryBytes: 20, distance: 4 },
] as const;

/** The address of the entry for `n` in the second table. */
const STRUCT_TABLE = 3_612_640;

const entryStart = (code: string, size: number): Buffer => Buffer.from([code.charCodeAt(0), 0, 0, 0, size, 0, 0, 0]);

/** @throws RangeError unless each table is found exactly once. */
export function widenLong(memory: Uint8Array): void {
  const bytes = Buffer.from(memory.buffer, memory.byteOffset, memory.length);
  const isAt = (at: number, start: Buffer): boolean => bytes.subarray(at, at + start.length).equals(start);
  const long = entryStart("l", 4);
  for (const { entryBytes, distance } of TABLES) {
    const wide = distance * entryBytes;
    const found: number[] = [];
    for (let at = bytes.indexOf(long); at >= 0; at = bytes.indexOf(long, at + 1))
      if (isAt(at + entryBytes, entryStart("L", 4)) && isAt(at + wide, entryStart("q", 8))) found.push(at);
    if (found.length !== 1)
      throw new RangeError(`CPython has ${found.length} tables of type codes where one is expected`);
    for (const at of found.flatMap((first) => [first, first + entryBytes]))
      bytes.copyWithin(at + 4, at + wide + 4, at + wide + entryBytes);
  }
}

/** Does the same for the codes `n`, `N` and `P`, which only `struct` has. */
export function widenSizes(memory: Uint8Array): void {
  const bytes = Buffer.from(memory.buffer, memory.byteOffset, memory.length);
  const { entryBytes } = TABLES[1];
  const find = (code: string, size: number): number => bytes.indexOf(entryStart(code, size), STRUCT_TABLE);
  for (const [code, wide] of Object.entries({ n: "q", N: "Q", P: "Q" }))
    bytes.copyWithin(find(code, 4) + 4, find(wide, 8) + 4, find(wide, 8) + entryBytes);
}
