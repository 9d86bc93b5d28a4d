/**
 * Shortcuts that are possible because all simulated nodes share a process: decoding returns the value that was encoded,
 * and an ideal signature's digest need not be SHA-256. Nodes cannot observe the difference, and a test checks that.
 */
import { codec, useSigningDigest } from "../../protocol/model/index.ts";
import { idealDigest } from "./ideal.ts";

export interface ShortCutOptions {
  /** Given when signatures are not ideal. */
  readonly keys?: unknown;
  readonly isPlain?: boolean;
}

/** The shortcuts apply only during `run`. */
export function withShortCuts<T>(options: ShortCutOptions, run: () => T): T {
  if (options.isPlain === true) return run();
  codec.shareEncodings(true);
  if (options.keys === undefined) useSigningDigest(idealDigest);
  try {
    return run();
  } finally {
    codec.shareEncodings(false);
    useSigningDigest(undefined);
  }
}
