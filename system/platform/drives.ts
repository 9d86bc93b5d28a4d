/** Where each system shows a drive that was plugged in. */
import { readdir, stat } from "node:fs/promises";
import path from "node:path";

/** The drives besides the system's own, as suggestions for a person who chooses a folder. */
export async function otherDrives(platform: NodeJS.Platform, user: string): Promise<readonly string[]> {
  const letters = Array.from("DEFGHIJKLMNOPQRSTUVWXYZ", (letter) => `${letter}:\\`);
  const parents = platform === "darwin" ? ["/Volumes"] : [`/media/${user}`, `/run/media/${user}`];
  const found = await Promise.allSettled(
    platform === "win32" ? letters.map(async (drive) => await stat(drive).then(() => [drive])) : parents.map(foldersIn),
  );
  return found.flatMap((each) => (each.status === "fulfilled" ? each.value : []));
}

/** macOS lists its own disk as a link, which this leaves out. */
async function foldersIn(parent: string): Promise<readonly string[]> {
  const entries = await readdir(parent, { withFileTypes: true });
  return entries
    .filter((entry) => entry.isDirectory() && !entry.name.startsWith("."))
    .map(({ name }) => path.posix.join(parent, name));
}
