/**
 * Many small files in one file of a pack. Each entry is a name with a 16-bit length, then contents with a 32-bit
 * length, both big-endian. Class files are named without their extension.
 */
import { SandboxError } from "../../../sandbox.ts";

export type ClassArchive = ReadonlyMap<string, Uint8Array>;

/** The JDK has 28,000 classes, and Kotlin's compiler has fewer. */
const ENTRIES_MAX = 100_000;

/** The contents share their memory with `bytes`. @throws SandboxError if the archive is damaged. */
export function readArchive(bytes: Uint8Array): ClassArchive {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const files = new Map<string, Uint8Array>();
  for (let at = 0, count = 0; at < buffer.length; count++) {
    if (count === ENTRIES_MAX || at + 2 > buffer.length) damaged();
    const start = at + 2 + buffer.readUInt16BE(at) + 4;
    if (start > buffer.length) damaged();
    const end = start + buffer.readUInt32BE(start - 4);
    if (end > buffer.length) damaged();
    files.set(buffer.toString("utf8", at + 2, start - 4), buffer.subarray(start, end));
    at = end;
  }
  return files;
}

export function writeArchive(files: Iterable<readonly [string, Uint8Array]>): Uint8Array {
  const sorted = [...files].toSorted(([a], [b]) => (a < b ? -1 : 1));
  return Buffer.concat(
    sorted.flatMap(([name, bytes]) => {
      const nameLength = Buffer.byteLength(name);
      const header = Buffer.alloc(2 + nameLength + 4);
      header.writeUInt16BE(nameLength);
      header.write(name, 2);
      header.writeUInt32BE(bytes.length, 2 + nameLength);
      return [header, bytes];
    }),
  );
}

function damaged(): never {
  throw new SandboxError("DIKAST_SANDBOX_PACK", "the language pack holds a damaged archive of classes");
}
