/**
 * Textbooks have students write `strlen` and its relatives, often with another meaning or other types. glibc never
 * calls those, but the C library here is linked statically and would.
 */
import { SECTION, sectionsOf } from "../binary/module.ts";
import type { Reader } from "../binary/reader.ts";

/** The names that C reserves for <string.h>. */
const STRING_FUNCTION = /^(?:str|mem)[a-z]+$/;

/** See Linking.md in WebAssembly's tool conventions. */
const SYMBOL_TABLE = 8;
const KIND = { function: 0, data: 1, section: 3 } as const;
const FLAG = { weak: 1, local: 2, undefined: 0x10, explicitName: 0x40 } as const;

/** Changes a program's objects in place, as if its string functions were `static`, unless another of them calls one. */
export function hideStringFunctions(objects: readonly Uint8Array[]): void {
  const imports = objects.map((object) => sectionsOf(object).find(({ id }) => id === SECTION.import)?.whole);
  const importText = Buffer.concat(imports.filter((section) => section !== undefined)).toString("latin1");
  for (const object of objects)
    for (const { name, flagsOffset } of definedFunctions(object))
      if (STRING_FUNCTION.test(name) && !importText.includes(String.fromCharCode(name.length) + name))
        object[flagsOffset] = (object[flagsOffset]! & ~FLAG.weak) | FLAG.local;
}

function* definedFunctions(object: Uint8Array): Generator<{ readonly name: string; readonly flagsOffset: number }> {
  const table = symbolTableOf(object);
  if (table === undefined) return;
  for (let left = table.count(); left > 0; left -= 1) {
    const kind = table.byte();
    const flagsOffset = table.offset;
    const flags = table.u32();
    const isDefined = (flags & FLAG.undefined) === 0;
    if (kind === KIND.data) {
      table.skipBytes();
      // Its segment, offset and size.
      if (isDefined) for (let field = 0; field < 3; field += 1) table.skipLeb();
      continue;
    }

    table.skipLeb();
    if (kind === KIND.section || (!isDefined && (flags & FLAG.explicitName) === 0)) continue;
    const name = nameIn(table);
    if (kind === KIND.function && isDefined) yield { name, flagsOffset };
  }
}

function symbolTableOf(object: Uint8Array): Reader | undefined {
  const linking = sectionsOf(object).find(({ id, reader }) => id === SECTION.custom && nameIn(reader) === "linking");
  if (linking === undefined) return undefined;
  const { reader } = linking;
  // The format's version.
  reader.skipLeb();
  for (; !reader.done; reader.skipBytes()) {
    if (reader.byte() !== SYMBOL_TABLE) continue;
    reader.skipLeb();
    return reader;
  }
  return undefined;
}

/** An object may be stored in a resizable buffer, which a browser's `TextDecoder` refuses. */
function nameIn(reader: Reader): string {
  return Buffer.from(reader.take(reader.u32())).toString("latin1");
}
