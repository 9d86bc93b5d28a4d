/**
 * A saved linear memory. It holds only the pages that are not zero, so restoring touches no more than needed, and the
 * few numbers needed to continue.
 *
 * Format: u32 length of a JSON header, the header `{state, memoryBytes, runs: [[page, pages], …]}`, then the pages.
 */
import { isZero } from "../host/index.ts";

/** The host's page size, not WebAssembly's. An untouched page costs nothing. */
const PAGE_BYTES = 4_096;

export interface Snapshot {
  readonly memoryBytes: number;
  /** Numbers by name: stack pointer, addresses. */
  readonly state: Readonly<Record<string, number>>;
  readonly runs: readonly { readonly offset: number; readonly bytes: Uint8Array }[];
}

export function takeSnapshot(memory: Uint8Array, state: Readonly<Record<string, number>>): Snapshot {
  const runs: { offset: number; bytes: Uint8Array }[] = [];
  let start: number | undefined;
  for (let offset = 0; offset <= memory.length; offset += PAGE_BYTES) {
    const used = offset < memory.length && !isZero(memory.subarray(offset, offset + PAGE_BYTES));
    if (used) start ??= offset;
    else if (start !== undefined) {
      runs.push({ offset: start, bytes: memory.slice(start, offset) });
      start = undefined;
    }
  }
  return { memoryBytes: memory.length, state, runs };
}

/** The memory must be fresh (all zero) and at least as large as the snapshot. */
export function restoreSnapshot(memory: Uint8Array, snapshot: Snapshot): void {
  for (const { offset, bytes } of snapshot.runs) memory.set(bytes, offset);
}

/** As `restoreSnapshot`, for a memory of the snapshot's size that was used. */
export function resetToSnapshot(memory: Uint8Array, { runs }: Snapshot): void {
  let end = 0;
  for (const { offset, bytes } of runs) {
    clear(memory, end, offset);
    memory.set(bytes, offset);
    end = offset + bytes.length;
  }
  clear(memory, end, memory.length);
}

const CLEARED_BYTES = 16 * PAGE_BYTES;

/**
 * Most pages were never written. Reading them uses the host's shared zero page, whereas writing would allocate them.
 */
function clear(memory: Uint8Array, from: number, to: number): void {
  for (let at = from; at < to; at += CLEARED_BYTES) {
    const end = Math.min(to, at + CLEARED_BYTES);
    if (!isZero(memory.subarray(at, end))) memory.fill(0, at, end);
  }
}

export function encodeSnapshot(snapshot: Snapshot): Uint8Array {
  const header = Buffer.from(
    JSON.stringify({
      state: snapshot.state,
      memoryBytes: snapshot.memoryBytes,
      runs: snapshot.runs.map(({ offset, bytes }) => [offset, bytes.length]),
    }),
  );
  const length = Buffer.alloc(4);
  length.writeUInt32LE(header.length);
  return Buffer.concat([length, header, ...snapshot.runs.map(({ bytes }) => bytes)]);
}

/** Only for bytes whose integrity is known (`DiskCache`). */
export function decodeSnapshot(encoded: Uint8Array): Snapshot {
  const headerBytes = new DataView(encoded.buffer, encoded.byteOffset, 4).getUint32(0, true);
  const header = JSON.parse(new TextDecoder().decode(encoded.subarray(4, 4 + headerBytes))) as {
    readonly state: Record<string, number>;
    readonly memoryBytes: number;
    readonly runs: readonly (readonly [number, number])[];
  };
  let at = 4 + headerBytes;
  const runs = header.runs.map(([offset, length]) => {
    const bytes = encoded.subarray(at, at + length);
    at += length;
    return { offset, bytes };
  });
  return { memoryBytes: header.memoryBytes, state: header.state, runs };
}
