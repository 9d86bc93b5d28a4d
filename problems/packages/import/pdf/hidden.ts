/**
 * Checks a copy of some pages for what they do not show, because pdf.js copies everything that a page refers to.
 * It reads only pdf.js's own output, whose spacing is regular.
 */
import { constants, inflateSync } from "node:zlib";

/** A page with a detailed drawing has a few megabytes of commands. */
const STREAM_BYTES_MAX = 64 * 2 ** 20;
const OBJECT = /^(\d+) 0 obj\n(.*?)(?: stream\n(.*?)\nendstream)?\nendobj$/gms;

interface PdfObject {
  readonly value: string;
  readonly stream: string | undefined;
}

/** Names the first hidden thing, if there is one. @throws if a stream is damaged or too large */
export function hiddenIn(copy: Uint8Array, pageCount: number): string | undefined {
  const objects = objectsOf(copy);
  const values = [...objects.values()].map(({ value }) => value).join("\n");
  if (values.match(/\/Type \/Page\b/g)?.length !== pageCount) return "other pages";
  if (/\/(?:EF|AF|Private) /.test(values)) return "attached files";
  // The copy does not say which layers were switched off.
  if (/\/Type \/OCG\b/.test(values)) return "layers";
  // Every annotation has a rectangle.
  if (values.split("/Rect ").length > values.split("/Subtype /Link").length) return "comments or form fields";
  return hasUndrawnFigure(objects, values) ? "figures that they do not show" : undefined;
}

function objectsOf(copy: Uint8Array): Map<string, PdfObject> {
  const objects = new Map<string, PdfObject>();
  for (const [, id = "", value = "", stream] of Buffer.from(copy).toString("latin1").matchAll(OBJECT)) {
    objects.set(id, { value, stream });
    if (!value.includes("/Type /ObjStm")) continue;
    // It begins with the number and the offset of each object that is packed in it.
    const packed = textOf({ value, stream });
    const first = Number(/\/First (\d+)/.exec(value)?.[1]);
    const entries = [...packed.slice(0, first).matchAll(/(\d+) (\d+)/g)];
    for (const [index, [, member = "", offset]] of entries.entries()) {
      const end = Number(entries[index + 1]?.[2] ?? Infinity);
      objects.set(member, { value: packed.slice(first + Number(offset), first + end), stream: undefined });
    }
  }
  return objects;
}

/** Some programs give all pages one list of figures, so a copy of one page would contain those of every problem. */
function hasUndrawnFigure(objects: ReadonlyMap<string, PdfObject>, values: string): boolean {
  const undrawn = new Set<string>();
  for (const [, list, id = ""] of values.matchAll(/\/XObject (?:<<([^>]*)|(\d+) 0 R)/g))
    for (const [name] of (list ?? objects.get(id)?.value ?? "").matchAll(/\/\S+/g)) undrawn.add(name);
  for (const object of objects.values()) {
    if (undrawn.size === 0) break;
    for (const [, name = ""] of textOf(object).matchAll(/(\/[^\s/]+)\s+Do\b/g)) undrawn.delete(name);
  }
  return undrawn.size > 0;
}

function textOf({ value, stream }: PdfObject): string {
  if (stream === undefined || value.includes("/Subtype /Image")) return "";
  if (!/\/Filter \[?\/FlateDecode/.test(value)) return stream;
  const limits = { maxOutputLength: STREAM_BYTES_MAX, finishFlush: constants.Z_SYNC_FLUSH };
  return inflateSync(Buffer.from(stream, "latin1"), limits).toString("latin1");
}
