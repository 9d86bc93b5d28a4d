/** The name of a zip entry, refused where readers could disagree about it. */
import { type Entry, getFileNameLowLevel } from "yauzl";
import { utf8In } from "../../../protocol/model/decoding.ts";

const UTF8_FLAG = 0x800;
const UNICODE_PATH_FIELD = 0x7075;

export type EntryName = { readonly name: string } | { readonly fault: string };

/**
 * Decodes as UTF-8 if the entry says so or the bytes allow it, and otherwise as CP437. A second name in an extra field
 * must match.
 */
export function entryNameOf(entry: Entry): EntryName {
  const raw = entry.fileNameRaw;
  const asUtf8 = utf8In(raw, { keepsBom: true });
  const flagged = (entry.generalPurposeBitFlag & UTF8_FLAG) !== 0;
  if (flagged && asUtf8 === undefined) return { fault: "has a name that is not UTF-8" };
  const name = asUtf8 ?? getFileNameLowLevel(entry.generalPurposeBitFlag, raw, [], true);
  for (const field of entry.extraFields) {
    if (field.id !== UNICODE_PATH_FIELD) continue;
    if (utf8In(field.data.subarray(5), { keepsBom: true }) !== name) return { fault: "has two different names" };
  }
  return { name };
}
