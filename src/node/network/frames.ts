/** Length-prefixed frames on a stream. The length is a varint. */
import type { Stream } from "@libp2p/interface";
import { InvalidDataLengthLengthError, type LengthPrefixedStream, lpStream } from "@libp2p/utils";

export type Frames = LengthPrefixedStream<Stream>;

export interface FrameLimits {
  /** The largest frame in bytes. */
  readonly maxDataLength: number;
  /** Bytes that may wait unread. */
  readonly maxBufferSize?: number;
}

/** Enough for 32 GiB. */
const LENGTH_BYTES_MAX = 5;
/**
 * Makes libp2p wait for another byte. It is created once, because stack traces are expensive and most frames need it.
 */
const INCOMPLETE = new RangeError("the frame's length is not complete");

export function framesOf(stream: Stream, limits: FrameLimits): Frames {
  return lpStream(stream, { ...limits, lengthDecoder: decodeLength });
}

/** What precedes a frame of this length, for writers that send the frame in slices. */
export function framePrefix(length: number): Uint8Array {
  const bytes: number[] = [];
  let rest = length;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes.push(0x80 | (rest % 0x80));
  return Uint8Array.of(...bytes, rest);
}

/** libp2p's own decoder would buffer an endless length prefix without limit. */
function decodeLength(bytes: { readonly byteLength: number; get(index: number): number }): number {
  let length = 0;
  for (let index = 0; index < LENGTH_BYTES_MAX; index += 1) {
    if (index === bytes.byteLength) throw INCOMPLETE;
    const byte = bytes.get(index);
    length += (byte & 0x7f) * 2 ** (7 * index);
    if (byte < 0x80) return length;
  }
  throw new InvalidDataLengthLengthError(`a frame's length has more than ${LENGTH_BYTES_MAX} bytes`);
}
