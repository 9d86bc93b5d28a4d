/**
 * A compressed bundle. Encrypted data does not compress, so a bundle is compressed before it is sealed.
 *
 * | bytes | what |
 * |---|---|
 * | 8 | `DKZSTD`, 0 and the version, 1 |
 * | 4 | length of the next block, big-endian |
 * | … | one Zstandard frame (RFC 8878) that holds up to `BLOCK_BYTES` of the bundle; then the next length |
 *
 * Independent blocks bound the memory that a hostile bundle can claim, and the time for which one call blocks the node.
 */
import { promisify } from "node:util";
import { constants, zstdCompress, zstdDecompressSync } from "node:zlib";
import { ByteSource } from "./byte-source.ts";
import { BundleError } from "./errors.ts";

const MAGIC = Buffer.from("DKZSTD\0\x01", "latin1");
/** The window of level 3, so larger blocks would not compress better. */
const BLOCK_BYTES = 2 * 1024 * 1024;
/** Incompressible data grows by less than 1/256 (`ZSTD_COMPRESSBOUND`). */
const FRAME_BYTES_MAX = BLOCK_BYTES + BLOCK_BYTES / 128;
const LENGTH_BYTES = 4;
const COMPRESS_OPTIONS = { chunkSize: 256 * 1024, params: { [constants.ZSTD_c_compressionLevel]: 3 } };
const DECOMPRESS_OPTIONS = { chunkSize: 256 * 1024, maxOutputLength: BLOCK_BYTES };

const compress = promisify(zstdCompress);

/** The output depends only on the bytes and on the version of Zstandard, not on how the source is cut into pieces. */
export async function* compressBundle(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const bytes = new ByteSource(source);
  try {
    yield MAGIC;
    while (!(await bytes.atEnd())) {
      const frame = await compress(await bytes.readUpTo(BLOCK_BYTES), COMPRESS_OPTIONS);
      const length = Buffer.alloc(LENGTH_BYTES);
      length.writeUInt32BE(frame.length);
      yield length;
      yield frame;
    }
  } finally {
    await bytes.stop();
  }
}

/**
 * The bundle inside a compressed bundle. Any other stream passes through unchanged, because dikast 0.1 did not
 * compress.
 * @throws BundleError if a block is damaged or too large.
 */
export async function* decompressBundle(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const bytes = new ByteSource(source);
  try {
    const start = await bytes.readUpTo(MAGIC.length);
    const isCompressed = MAGIC.equals(start);
    if (!isCompressed) yield start;
    while (!(await bytes.atEnd())) yield isCompressed ? await readBlock(bytes) : await bytes.readUpTo(BLOCK_BYTES);
  } finally {
    await bytes.stop();
  }
}

async function readBlock(bytes: ByteSource): Promise<Uint8Array> {
  const length = Buffer.from(await bytes.read(LENGTH_BYTES)).readUInt32BE();
  if (length > FRAME_BYTES_MAX) throw new BundleError("DIKAST_BUNDLE_TOO_LARGE", "has a block that is too large");
  const frame = await bytes.read(length);
  let block: Uint8Array;
  try {
    // Synchronous, because it takes about as long as a turn through the thread pool of a busy node.
    block = zstdDecompressSync(frame, DECOMPRESS_OPTIONS);
  } catch (error) {
    throw new BundleError("DIKAST_BUNDLE_DAMAGED", "has a block that cannot be decompressed", { cause: error });
  }
  if (block.length === 0) throw new BundleError("DIKAST_BUNDLE_DAMAGED", "has an empty block");
  return block;
}
