/** Keeps a file to its owner, on the systems where a file's mode decides that. */
import { chmod, stat } from "node:fs/promises";

export async function restrictToOwner(file: string, platform: NodeJS.Platform = process.platform): Promise<void> {
  // Windows reports every file as open to all. Changing its mode would only make the backup see a changed file.
  if (platform === "win32") return;
  if (((await stat(file)).mode & 0o077) !== 0) await chmod(file, 0o600);
}
