/**
 * `/dikast/bundle/2`: a peer sends any number of requests on one stream. The first answer carries the index. Each
 * answer lists the chunks that the sender has, and the wanted chunks that follow, one per frame.
 */
import { codec } from "../../../protocol/model/index.ts";
import { BUNDLE_CHUNKS_MAX } from "../network/limits.ts";
import { BUNDLE_INDEX_BYTES_MAX } from "./bundle-files.ts";

export const BUNDLE_PROTOCOL = "/dikast/bundle/2";
/** The number of chunks per reply, which is 1 MiB. */
export const CHUNKS_PER_ANSWER = 4;
/** The number of chunks that a request may offer the other side to choose from. */
export const CHUNKS_WANTED_MAX = 64;

export const question = codec.struct({
  bundle: codec.hash,
  /** Whether the reply should include the index. */
  index: codec.boolean,
  wanted: codec.list(codec.integer(0, BUNDLE_CHUNKS_MAX), CHUNKS_WANTED_MAX),
  /** True if no other peer supplied any of them, so the other side must not redirect this request. */
  insist: codec.boolean,
});
export const QUESTION_BYTES_MAX = 1024;

export const answer = codec.struct({
  /** Empty unless it was asked for. */
  index: codec.bytes(BUNDLE_INDEX_BYTES_MAX),
  /** One bit per chunk, most significant first. Empty if the peer has none of this bundle. */
  have: codec.bytes(Math.ceil((BUNDLE_CHUNKS_MAX + 8) / 8)),
  /** Chunks that follow, in this order. */
  chunks: codec.list(codec.integer(0, BUNDLE_CHUNKS_MAX), CHUNKS_PER_ANSWER),
});
export const ANSWER_BYTES_MAX = BUNDLE_INDEX_BYTES_MAX + Math.ceil(BUNDLE_CHUNKS_MAX / 8) + 256;

export function bitsOf(count: number, has: (chunk: number) => boolean): Uint8Array {
  const bits = new Uint8Array(Math.ceil(count / 8));
  for (let chunk = 0; chunk < count; chunk += 1) {
    if (has(chunk)) bits[chunk >> 3] = (bits[chunk >> 3] ?? 0) | (0x80 >> (chunk & 7));
  }
  return bits;
}

export function hasBit(bits: Uint8Array, chunk: number): boolean {
  return ((bits[chunk >> 3] ?? 0) & (0x80 >> (chunk & 7))) !== 0;
}
