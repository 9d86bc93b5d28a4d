/** SHA-256 in hex, for cache keys and the parts of the judge profile. */
import { createSha256, derived } from "./host/index.ts";

export const sha256 = (data: string | Uint8Array): string => createSha256().update(data).digest("hex");

/** A zero byte follows each part, so that moving a boundary changes the hash. */
export function sha256OfParts(...parts: readonly (string | Uint8Array)[]): string {
  const whole = createSha256();
  for (const part of parts) whole.update(part).update("\0");
  return whole.digest("hex");
}

/** The hash of an installed file, which a browser knows without downloading the file. */
export function installedHash(name: string, compute: () => string): string {
  return Buffer.from(derived(`${name}.sha256`, () => Buffer.from(compute()))).toString();
}
