/** Reads tar archives: the one in which `@yowasp/clang` ships its headers, and the packages of language packs. */

const BLOCK_BYTES = 512;
const TYPES: Readonly<Record<string, TarEntry["type"]>> = { "0": "file", "": "file", "1": "hard link", "2": "link" };

export interface TarEntry {
  readonly type: "file" | "link" | "hard link";
  readonly path: string;
  readonly mode: number;
  readonly bytes: Uint8Array;
  /** The target of a link. */
  readonly link: string;
}

const decoder = new TextDecoder();

function text(block: Uint8Array, offset: number, length: number): string {
  const field = block.subarray(offset, offset + length);
  const end = field.indexOf(0);
  return decoder.decode(end < 0 ? field : field.subarray(0, end));
}

/** Leaves out directories. @throws RangeError when the archive is cut short. */
export function* tarEntries(archive: Uint8Array): Generator<TarEntry> {
  // GNU and pax archives put long names into an entry of their own, before the one that they belong to.
  let long: Record<string, string> = {};
  for (let at = 0; at + BLOCK_BYTES <= archive.length; ) {
    const header = archive.subarray(at, at + BLOCK_BYTES);
    const name = text(header, 0, 100);
    if (name === "") return;
    const size = Number.parseInt(text(header, 124, 12).trim() || "0", 8);
    const start = at + BLOCK_BYTES;
    if (!(size >= 0) || start + size > archive.length) throw new RangeError(`tar: ${name} is cut short`);
    const bytes = archive.subarray(start, start + size);
    at = start + Math.ceil(size / BLOCK_BYTES) * BLOCK_BYTES;

    const flag = text(header, 156, 1);
    if (flag === "L" || flag === "K") long[flag === "L" ? "path" : "linkpath"] = text(bytes, 0, size);
    else if (flag === "x") {
      for (const [, key = "", value = ""] of decoder.decode(bytes).matchAll(/^\d+ (\w+)=(.*)$/gm)) long[key] = value;
    } else {
      const prefix = text(header, 345, 155);
      const path = long["path"] ?? (prefix === "" ? name : `${prefix}/${name}`);
      const link = long["linkpath"] ?? text(header, 157, 100);
      const type = TYPES[flag];
      long = {};
      if (type !== undefined) yield { type, path, mode: Number.parseInt(text(header, 100, 8), 8) & 0o777, bytes, link };
    }
  }
}

/** @throws RangeError if the archive is truncated. */
export function* tarFiles(archive: Uint8Array): Generator<{ readonly path: string; readonly bytes: Uint8Array }> {
  for (const { type, path, bytes } of tarEntries(archive)) if (type === "file") yield { path, bytes };
}
