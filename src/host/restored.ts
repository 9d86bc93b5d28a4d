/**
 * Marks a copy of a contest that must not sign, because another copy has the same key and may have signed more. The
 * other nodes would take two signatures for one decision as proof of cheating.
 */
import { existsSync } from "node:fs";
import path from "node:path";
import { writeAtomic } from "../../system/files/index.ts";

export const READ_ONLY_FILE = "read-only";
export { RESTORED_FOLDER } from "../node/config/index.ts";

export const RESTORED =
  "this contest is open only for reading, because it was restored from a backup or moved to another machine; to run it here, use `dikast restore --continue`";

export function isRestored(directory: string): boolean {
  return existsSync(path.join(directory, READ_ONLY_FILE));
}

/** A contest that was read-only when it was saved is as old as it was then, so its file stays. */
export async function markRestored(directory: string, savedAt: number | undefined): Promise<void> {
  if (isRestored(directory)) return;
  const time = savedAt === undefined ? "" : ` of ${new Date(savedAt).toISOString()}`;
  await writeAtomic(path.join(directory, READ_ONLY_FILE), `This contest was restored from a backup${time}.\n`);
}
