/**
 * Marks a copy of a contest that must not sign, because another copy has the same key and may have signed more. The
 * other nodes would take two signatures for one decision as proof of cheating.
 */
import { existsSync } from "node:fs";
import path from "node:path";

export const READ_ONLY_FILE = "read-only";

export const RESTORED =
  "this contest is open only for reading, because it was restored from a backup or moved to another machine; to run it here, use `dikast restore --continue`";

export function isRestored(directory: string): boolean {
  return existsSync(path.join(directory, READ_ONLY_FILE));
}
