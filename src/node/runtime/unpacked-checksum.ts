/** An unpacked problem outlives the process, and a changed bit in one of its tests would give wrong verdicts. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { readdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { ifUnreadable } from "../../files/index.ts";

const fileIn = (folder: string): string => path.join(folder, ".dikast", "checksum");

export async function noteChecksum(folder: string, signal: AbortSignal): Promise<void> {
  await writeFile(fileIn(folder), await checksumOf(folder), { signal });
}

/** False also if no checksum was noted, as by 0.4.0 and earlier. */
export async function isUnchanged(folder: string): Promise<boolean> {
  const compared = readFile(fileIn(folder), "utf8").then(async (noted) => noted === (await checksumOf(folder)));
  return await compared.catch(ifUnreadable(false));
}

async function checksumOf(folder: string): Promise<string> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries.flatMap((entry) => (entry.isFile() ? path.join(entry.parentPath, entry.name) : []));
  const hash = createHash("sha256");
  for (const file of files.filter((each) => each !== fileIn(folder)).sort()) {
    hash.update(`\0${path.relative(folder, file)}\0`);
    for await (const chunk of createReadStream(file)) hash.update(chunk as Buffer);
  }
  return hash.digest("hex");
}
