/**
 * Runtime functions that stand for one or a few instructions of x86-64. The meter charges each call what those take,
 * instead of the much longer code that WebAssembly needs. It knows the functions by the hashes of their bodies, so a
 * program cannot get the price for code of its own.
 */
import { SECTION, sectionsOf } from "../binary/module.ts";
import type { Reader } from "../binary/reader.ts";
import type { FixedPrice } from "../meter/index.ts";
import { createSha256, installedFile } from "../host/index.ts";

/** The objects whose functions all have a fixed price. */
const OBJECTS = ["x87.o", "int128.o"];

/** Cost units (0.01 ns) by function name; the first match counts. The call itself costs about 50 more. */
const PRICES: readonly (readonly [RegExp, number])[] = [
  [/^__u?(?:div|mod)ti3$/, 500],
  [/^ll(?:round|rint)|^round/, 600],
  [/^sqrt/, 300],
  [/^__divtf|^__float(?:un)?ti/, 150],
  [/^__(?:add|sub|mul)tf|^__fix|^(?:fmin|fmax|trunc|floor|ceil|rint|nearbyint)/, 75],
  [/./, 50],
];

export const PRICES_FILE = "clang/prebuilt/prices.json";
const SYMBOL_TABLE = 8;
const FUNCTION_SYMBOL = 0;

let shipped: readonly FixedPrice[] | undefined;

/** The prices of the runtime that the repository ships. */
export function fixedPrices(): readonly FixedPrice[] {
  return (shipped ??= JSON.parse(installedFile(PRICES_FILE).toString()) as FixedPrice[]);
}

/** @throws RangeError if a function refers to anything else, because the linker would then change its bytes. */
export function pricesOf(runtime: ReadonlyMap<string, Uint8Array>): FixedPrice[] {
  return OBJECTS.flatMap((file) => {
    const sections = sectionsOf(runtime.get(file) ?? new Uint8Array(0));
    const custom = new Map(
      sections.filter(({ id }) => id === SECTION.custom).map(({ reader }) => [reader.name(), reader]),
    );
    const [code, linking] = [sections.find(({ id }) => id === SECTION.code)?.reader, custom.get("linking")];
    if (code === undefined || linking === undefined || custom.has("reloc.CODE"))
      throw new RangeError(`the functions of ${file} must call nothing and use no memory`);
    const names = functionNames(linking);
    return Array.from({ length: code.count() }, (_, index) => {
      const body = code.take(code.u32());
      const name = names.get(index) ?? "";
      const cost = PRICES.find(([pattern]) => pattern.test(name))?.[1] ?? 0;
      return { name, bytes: body.length, hash: createSha256().update(body).digest("hex"), cost };
    });
  });
}

/** Reads a symbol table that has only defined functions (tool-conventions, Linking.md). */
function functionNames(linking: Reader): ReadonlyMap<number, string> {
  const names = new Map<number, string>();
  linking.skipLeb();
  while (linking.byte() !== SYMBOL_TABLE) linking.skipBytes();
  linking.skipLeb();
  for (let left = linking.count(); left > 0 && linking.byte() === FUNCTION_SYMBOL; left -= 1) {
    linking.skipLeb();
    names.set(linking.u32(), linking.name());
  }
  return names;
}
