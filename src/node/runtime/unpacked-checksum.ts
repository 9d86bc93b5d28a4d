/** An unpacked problem outlives the process, and a changed bit in one of its tests would give wrong verdicts. */
import { createHash } from "node:crypto";
import { createReadStream, writeFileSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import type { Checksums } from "../../../sandbox/index.ts";
import { ifUnreadable, KnownHashes } from "../../../system/files/index.ts";
import { toHex } from "../../../protocol/model/index.ts";
import { jsonIn } from "../../../protocol/model/decoding.ts";

const CHECKSUM_FILE = ".dikast/checksum";
const KNOWN_FILE = ".dikast/known-hashes.json";
/** A judge checks each of these whenever it reads it, so a start need only read those that have changed. */
const HIDDEN_TESTS = "data/secret/";
/** 0.5.0 stored one hash of the whole folder without this prefix, and verified it only at startup. */
const PREFIX = "files ";

export type Inspection =
  | { readonly state: "intact"; readonly checksums: Checksums }
  /** Nothing was recorded, as by 0.4.0 and earlier, or the record has an older format. */
  | { readonly state: "outdated" }
  /** `mayHaveBeenUsed` if it was unpacked by a release that did not verify the tests as it read them. */
  | { readonly state: "damaged"; readonly mayHaveBeenUsed: boolean };

/** The hashes come from the bundle and not from the disk, which could already have changed the files. */
export function noteChecksum(
  folder: string,
  files: readonly { readonly path: string; readonly sha256: Uint8Array }[],
): Checksums {
  const checksums = Object.fromEntries(files.map((file) => [file.path, toHex(file.sha256)]));
  writeFileSync(path.join(folder, CHECKSUM_FILE), PREFIX + JSON.stringify(checksums));
  const known = new KnownHashes(path.join(folder, KNOWN_FILE));
  for (const [name, hash] of Object.entries(checksums))
    if (name.startsWith(HIDDEN_TESTS)) known.note(path.join(folder, name), hash);
  known.save();
  return checksums;
}

/** Compares a folder that an earlier process unpacked with the record inside it. */
export async function inspectUnpacked(folder: string): Promise<Inspection> {
  const record = await readFile(path.join(folder, CHECKSUM_FILE), "utf8").catch(ifUnreadable(""));
  if (/^[0-9a-f]{64}$/.test(record)) {
    const isIntact = record === (await hashOfFolder(folder).catch(ifUnreadable("")));
    return isIntact ? { state: "outdated" } : { state: "damaged", mayHaveBeenUsed: true };
  }
  const checksums = parseRecord(record);
  if (checksums === undefined) return { state: "outdated" };
  const known = new KnownHashes(path.join(folder, KNOWN_FILE));
  if (!(await isUnchanged(folder, checksums, known))) return { state: "damaged", mayHaveBeenUsed: false };
  known.save();
  return { state: "intact", checksums };
}

/** Additional files, such as the `.DS_Store` of macOS, are never read and do no harm. */
export async function isUnchanged(folder: string, checksums: Checksums, known?: KnownHashes): Promise<boolean> {
  for (const [name, expected] of Object.entries(checksums)) {
    const file = path.join(folder, name);
    const read = async (): Promise<string | undefined> => await hashOfFile(file).catch(ifUnreadable(undefined));
    const actual = known !== undefined && name.startsWith(HIDDEN_TESTS) ? await known.of(file, read) : await read();
    if (actual !== expected) return false;
  }
  return true;
}

function parseRecord(record: string): Checksums | undefined {
  if (!record.startsWith(`${PREFIX}{`)) return undefined;
  return jsonIn(record.slice(PREFIX.length)) as Checksums | undefined;
}

async function hashOfFile(file: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(file)) hash.update(chunk as Buffer);
  return hash.digest("hex");
}

async function hashOfFolder(folder: string): Promise<string> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries.flatMap((entry) => (entry.isFile() ? path.join(entry.parentPath, entry.name) : []));
  const hash = createHash("sha256");
  for (const file of files.filter((each) => each !== path.join(folder, CHECKSUM_FILE)).sort()) {
    hash.update(`\0${path.relative(folder, file)}\0`);
    for await (const chunk of createReadStream(file)) hash.update(chunk as Buffer);
  }
  return hash.digest("hex");
}
