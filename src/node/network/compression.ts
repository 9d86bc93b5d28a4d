/** Deflate for the parts of long messages. It runs on the main thread, so megabytes get the fastest level. */
import { constants, deflateRawSync, inflateRawSync } from "node:zlib";
import type { Compression } from "../../../sessions/sending/index.ts";
import { unlessMalformed } from "../../../protocol/model/decoding.ts";

const THOROUGH_BYTES_MAX = 128 * 1024;

/** The results are copied, because zlib returns views of larger buffers. */
export const DEFLATE: Compression = {
  compress(bytes) {
    const level = bytes.length <= THOROUGH_BYTES_MAX ? constants.Z_DEFAULT_COMPRESSION : constants.Z_BEST_SPEED;
    return new Uint8Array(deflateRawSync(bytes, { level }));
  },
  decompress(packed, bytesMax) {
    return unlessMalformed(() => new Uint8Array(inflateRawSync(packed, { maxOutputLength: bytesMax })));
  },
};
