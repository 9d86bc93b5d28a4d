/**
 * The content of a toolchain's file: the length of an index, the index as JSON, and the entries. Each part starts at a
 * multiple of eight bytes. Its hash is checked before it is read, so it is trusted.
 */
const LENGTH_BYTES = 4;

const aligned = (offset: number): number => Math.ceil(offset / 8) * 8;

export function encodeArchive(entries: ReadonlyMap<string, Uint8Array>): Uint8Array {
  const index = new TextEncoder().encode(JSON.stringify(Array.from(entries, ([name, { length }]) => [name, length])));
  let at = aligned(LENGTH_BYTES + index.length);
  const archive = new Uint8Array([...entries.values()].reduce((sum, { length }) => sum + aligned(length), at));
  new DataView(archive.buffer).setUint32(0, index.length, true);
  archive.set(index, LENGTH_BYTES);
  for (const bytes of entries.values()) {
    archive.set(bytes, at);
    at += aligned(bytes.length);
  }
  return archive;
}

/** The entries share the archive's memory. */
export function decodeArchive(archive: ArrayBuffer): ReadonlyMap<string, Uint8Array> {
  const indexBytes = new DataView(archive).getUint32(0, true);
  const index = new TextDecoder().decode(new Uint8Array(archive, LENGTH_BYTES, indexBytes));
  const entries = new Map<string, Uint8Array>();
  let at = aligned(LENGTH_BYTES + indexBytes);
  for (const [name, length] of JSON.parse(index) as [string, number][]) {
    entries.set(name, new Uint8Array(archive, at, length));
    at += aligned(length);
  }
  return entries;
}
