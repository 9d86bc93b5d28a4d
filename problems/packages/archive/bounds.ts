/** How much a zip archive may hold, checked in its directory before anything is unpacked and again while it is. */
export interface ZipBounds {
  readonly files: number;
  /** The unpacked size of one file, and of all together. */
  readonly fileBytes: number;
  readonly bytes: number;
}

const MIB = 1024 * 1024;

/** For a problem package or a whole contest. */
export const PACKAGE_ZIP: ZipBounds = { files: 20_000, fileBytes: 512 * MIB, bytes: 1024 * MIB };
/** One contestant's submission. */
export const SUBMISSION_ZIP: ZipBounds = { files: 32, fileBytes: MIB, bytes: 2 * MIB };

/**
 * Test data compresses well, but zip bombs approach deflate's maximum of 1,032. The ratio is checked only above
 * `RATIO_FREE_BYTES`, because a smaller bomb is harmless.
 */
export const RATIO_MAX = 200;
export const RATIO_FREE_BYTES = 64 * MIB;
