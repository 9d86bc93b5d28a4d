/** Reads the parts of the compiler's own module that counting and pausing need. */
import { SECTION, sectionsOf } from "../binary/module.ts";
import type { Reader } from "../binary/reader.ts";

export type SectionName = keyof typeof SECTION;

const IMPORTED_FUNCTION = 0;
/** For table 0, at an offset, by indexes. */
const PLAIN_SEGMENT = 0;
const END = 0x0b;

/** @throws RangeError when there is no such section. */
export function readerAt(module: Uint8Array, section: SectionName): Reader {
  const found = sectionsOf(module).find(({ id }) => id === SECTION[section]);
  if (found === undefined) throw new RangeError(`module without a section of ${section}s`);
  return found.reader;
}

/** @throws RangeError when anything else is imported. */
export function importedFunctions(module: Uint8Array): number {
  const reader = readerAt(module, "import");
  const count = reader.u32();
  for (let i = 0; i < count; i++) {
    reader.skipBytes();
    reader.skipBytes();
    if (reader.byte() !== IMPORTED_FUNCTION) throw new RangeError("module that imports more than functions");
    reader.skipLeb();
  }
  return count;
}

/**
 * Indexes of functions that the table begins with, and so may be called through it. @throws RangeError on other
 * segments.
 */
export function tableFunctions(module: Uint8Array): ReadonlySet<number> {
  const found = new Set<number>();
  if (!sectionsOf(module).some(({ id }) => id === SECTION.element)) return found;
  const reader = readerAt(module, "element");
  for (let segments = reader.u32(); segments > 0; segments--) {
    if (reader.u32() !== PLAIN_SEGMENT) throw new RangeError("module with unusual element segments");
    // i32.const, offset
    reader.skip(1);
    reader.skipLeb();
    if (reader.byte() !== END) throw new RangeError("module with a computed place in its table");
    for (let count = reader.u32(); count > 0; count--) found.add(reader.u32());
  }
  return found;
}
