/** Zip archives in memory, as contestants upload their answers. It runs in judges and in browsers alike. */
import { inflate } from "./inflate.ts";

export interface ZipEntry {
  /** With `/` between folders. */
  readonly name: string;
  /** As the archive states it. Check it before calling `read`. */
  readonly size: number;
  /** Undefined if the content is damaged. */
  readonly read: () => Uint8Array | undefined;
}

const LOCAL = 0x04034b50;
const CENTRAL = 0x02014b50;
const END = 0x06054b50;

const LOCAL_BYTES = 30;
const CENTRAL_BYTES = 46;
const END_BYTES = 22;

const STORED = 0;
const DEFLATED = 8;
const IN_ZIP64 = 0xffffffff;
const ENTRIES_MAX = 5_000;
const DAMAGED = "is damaged or incomplete";

export function isZip(bytes: Uint8Array): boolean {
  return bytes.length >= END_BYTES && [LOCAL, END].includes(viewOf(bytes).getUint32(0, true));
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** The files of an archive, or why it cannot be read, as the end of a sentence that begins with its name. */
export function zipEntries(zip: Uint8Array, decompress = inflate): readonly ZipEntry[] | string {
  try {
    return entriesOf(zip, decompress);
  } catch (error) {
    if (error instanceof RangeError) return DAMAGED;
    throw error;
  }
}

/** @throws RangeError if an offset points outside the archive. */
function entriesOf(zip: Uint8Array, decompress: typeof inflate): readonly ZipEntry[] | string {
  const view = viewOf(zip);
  const u16 = (at: number) => view.getUint16(at, true);
  const u32 = (at: number) => view.getUint32(at, true);
  let end = zip.length - END_BYTES;
  while (u32(end) !== END) end -= 1;
  // In Zip64, the locator before the end points to a longer record.
  const isWide = u32(end + 16) === IN_ZIP64 || u16(end + 10) === 0xffff;
  const count = isWide ? u32(u32(end - 12) + 32) : u16(end + 10);
  if (count > ENTRIES_MAX) return `has more than ${ENTRIES_MAX} files`;
  const entries: ZipEntry[] = [];
  let at = isWide ? u32(u32(end - 12) + 48) : u32(end + 16);
  for (let left = count; left > 0; left--) {
    if (u32(at) !== CENTRAL) return DAMAGED;
    const method = u16(at + 10);
    const checksum = u32(at + 16);
    const extra = at + CENTRAL_BYTES + u16(at + 28);
    const name = new TextDecoder().decode(zip.subarray(at + CENTRAL_BYTES, extra)).replaceAll("\\", "/");
    if ((u16(at + 8) & 1) === 1) return "is protected by a password";
    if (method !== STORED && method !== DEFLATED) return 'uses an unusual compression method; choose "Deflate"';
    let wide = extra;
    while (wide < extra + u16(at + 30) && u16(wide) !== 1) wide += 4 + u16(wide + 2);
    const [size = 0, packedSize = 0, local = 0] = [u32(at + 24), u32(at + 20), u32(at + 42)].map((value) =>
      value === IN_ZIP64 ? Number(view.getBigUint64((wide += 8) - 4, true)) : value,
    );
    const from = local + LOCAL_BYTES + u16(local + 26) + u16(local + 28);
    const packed = zip.subarray(from, from + packedSize);
    const read = (): Uint8Array | undefined => {
      const bytes = method === STORED ? packed : decompress(packed, size);
      return bytes?.length === size && crc32(bytes) === checksum ? bytes : undefined;
    };
    if (!name.endsWith("/")) entries.push({ name, size, read });
    at = extra + u16(at + 30) + u16(at + 32);
  }
  return entries;
}

/** `deflated` is `bytes` after raw DEFLATE, which each platform does in its own way. */
export function zipOf(
  files: readonly { readonly name: string; readonly bytes: Uint8Array; readonly deflated: Uint8Array }[],
): Uint8Array<ArrayBuffer> {
  const named = files.map((file) => ({ ...file, name: new TextEncoder().encode(file.name) }));
  const start = named.reduce((sum, { name, deflated }) => sum + LOCAL_BYTES + name.length + deflated.length, 0);
  const end = named.reduce((sum, { name }) => sum + CENTRAL_BYTES + name.length, start);
  const zip = new Uint8Array(end + END_BYTES);
  const view = viewOf(zip);
  const write = (at: number, bytes: 2 | 4, values: readonly number[]): void => {
    for (const [index, value] of values.entries())
      view[bytes === 2 ? "setUint16" : "setUint32"](at + bytes * index, value, true);
  };
  let local = 0;
  let central = start;
  for (const { name, bytes, deflated } of named) {
    // Version 2.0, names in UTF-8, the method, and midnight on 1 January 2000.
    write(local + 4, 2, [20, 0x800, DEFLATED, 0, 0x2821]);
    write(local + 14, 4, [crc32(bytes), deflated.length, bytes.length, name.length]);
    write(local, 4, [LOCAL]);
    zip.set(name, local + LOCAL_BYTES);
    zip.set(deflated, local + LOCAL_BYTES + name.length);
    write(central, 4, [CENTRAL, 20]);
    zip.copyWithin(central + 6, local + 4, local + LOCAL_BYTES);
    write(central + 42, 4, [local]);
    zip.set(name, central + CENTRAL_BYTES);
    local += LOCAL_BYTES + name.length + deflated.length;
    central += CENTRAL_BYTES + name.length;
  }
  write(end, 4, [END]);
  write(end + 8, 2, [named.length, named.length]);
  write(end + 12, 4, [end - start, start]);
  return zip;
}

let crcTable: Uint32Array | undefined;

function crc32(bytes: Uint8Array): number {
  const table = (crcTable ??= Uint32Array.from({ length: 256 }, (_, byte) => {
    let value = byte;
    for (let bit = 0; bit < 8; bit++) value = (value & 1) === 1 ? 0xedb88320 ^ (value >>> 1) : value >>> 1;
    return value;
  }));
  let crc = -1;
  for (let at = 0; at < bytes.length; at++) crc = (table[(crc ^ (bytes[at] as number)) & 0xff] as number) ^ (crc >>> 8);
  return ~crc >>> 0;
}
