/**
 * Gives a program the `long double` of x86-64 (`runtime/x87.cc`). WebAssembly's has 113 bits, which makes it slow and
 * gives other results. The C library depends on those bits, so only the calls in the program's own objects change.
 */
import { EXTERNAL, SECTION, sectionsOf } from "../binary/module.ts";
import type { Reader } from "../binary/reader.ts";

const BUILTINS = `addtf3 subtf3 multf3 divtf3 lttf2 letf2 eqtf2 netf2 gttf2 getf2 unordtf2 extenddftf2 extendsftf2
  trunctfdf2 trunctfsf2 floatsitf floatditf floattitf floatunsitf floatunditf floatuntitf fixtfsi fixtfdi fixtfti
  fixunstfsi fixunstfdi fixunstfti`;
const MATH = `sqrt fmin fmax trunc floor ceil round rint nearbyint llround llrint sin cos sincos tan asin acos atan atan2
  hypot cbrt exp exp2 expm1 log log2 log10 log1p pow sinh cosh tanh lgamma fmod`;

/** The runtime has each of these functions under a name whose last character is `$`. */
export const X87_FUNCTIONS: readonly string[] = [
  ...BUILTINS.split(/\s+/).map((name) => `__${name}`),
  ...MATH.split(/\s+/).map((name) => `${name}l`),
];
const REDIRECTED = new Set(X87_FUNCTIONS);
const MARK = "$".charCodeAt(0);

/** Renames an object's imports in place. The names keep their length, because an object can be very large. */
export function redirectToX87(object: Uint8Array): void {
  const reader = sectionsOf(object).find(({ id }) => id === SECTION.import)?.reader;
  if (reader === undefined) return;
  for (let left = reader.count(); left > 0; left -= 1) {
    reader.skipBytes();
    const name = Buffer.from(reader.take(reader.u32())).toString("latin1");
    const last = reader.offset - 1;
    const kind = reader.byte();
    if (kind === EXTERNAL.function && REDIRECTED.has(name)) object[last] = MARK;
    skipImportType(reader, kind);
  }
}

function skipImportType(reader: Reader, kind: number): void {
  if (kind === EXTERNAL.table || kind === EXTERNAL.global || kind === EXTERNAL.tag) reader.skipLeb();
  const hasLimits = kind === EXTERNAL.table || kind === EXTERNAL.memory;
  if (hasLimits && (reader.byte() & 1) === 1) reader.skipLeb();
  reader.skipLeb();
}
