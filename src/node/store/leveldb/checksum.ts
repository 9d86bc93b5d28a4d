/** LevelDB's checksum is a masked CRC-32C (util/crc32c.h). */

const POLYNOMIAL = 0x82f63b78;
const MASK_DELTA = 0xa282ead8;
/** Up to this length, other damage looks like one changed bit less than once in 8,000 times. */
const CORRECTED_BYTES_MAX = 64 * 1024;

const shifted = (crc: number): number => (crc >>> 1) ^ (crc & 1 ? POLYNOMIAL : 0);
const TABLE = Int32Array.from({ length: 256 }, (_, byte) => Array.from({ length: 8 }).reduce<number>(shifted, byte));
const extended = (crc: number, byte: number): number => (TABLE[(crc ^ byte) & 0xff] as number) ^ (crc >>> 8);
const masked = (crc: number): number => (((crc >>> 15) | (crc << 17)) + MASK_DELTA) >>> 0;

function crcOf(bytes: Buffer): number {
  let crc = -1;
  for (let at = 0; at < bytes.length; at += 1) crc = extended(crc, bytes[at] as number);
  return ~crc;
}

export const checksumOf = (bytes: Buffer): number => masked(crcOf(bytes));

export function matches(bytes: Buffer, checksum: number): boolean {
  return checksumOf(bytes) === checksum;
}

/**
 * Undoes one changed bit in `bytes`, and returns false if no single bit explains the mismatch. A CRC is linear, so the
 * difference between the two checksums depends only on the bit's distance from the end.
 */
export function correctBit(bytes: Buffer, checksum: number): boolean {
  const crc = crcOf(bytes);
  const inChecksum = masked(crc) ^ checksum;
  if ((inChecksum & (inChecksum - 1)) === 0) return true;
  if (bytes.length > CORRECTED_BYTES_MAX) return false;
  const rotated = checksum - MASK_DELTA;
  const difference = crc ^ ((rotated >>> 17) | (rotated << 15));
  for (let bit = bytes.length * 8 - 1, effect = shifted(1); bit >= 0; bit -= 1, effect = shifted(effect)) {
    if (effect !== difference) continue;
    bytes.writeUInt8(bytes.readUInt8(bit >> 3) ^ (1 << (bit & 7)), bit >> 3);
    return true;
  }
  return false;
}

/** The length of the shortest start of `bytes` that is followed by its checksum. */
export function checkedLength(bytes: Buffer): number | undefined {
  for (let length = 1, crc = -1; length + 4 <= bytes.length; length += 1) {
    crc = extended(crc, bytes[length - 1] as number);
    if (masked(~crc) === bytes.readUInt32LE(length)) return length;
  }
  return undefined;
}
