import assert from "node:assert/strict";
import { stat } from "node:fs/promises";

/** Windows has no such modes. There, the user's folder keeps other users out. */
export async function assertOwnerOnly(file: string): Promise<void> {
  if (process.platform !== "win32") assert.equal((await stat(file)).mode & 0o777, 0o600);
}
