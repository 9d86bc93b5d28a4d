/**
 * The cache on disk. An entry is written to a temporary file and renamed, so readers see all of it or nothing. It
 * carries its own hash, and a damaged entry counts as absent.
 */
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { replaceFileSync } from "../../../../system/files/index.ts";
import type { Host } from "../host.ts";
import { expectSystemError } from "../../../../system/errors/index.ts";

const HASH_BYTES = 32;
/** Keys have the form `kind-hash`. This many of the newest entries of each kind are kept. */
const ENTRIES_OF_A_KIND_MAX = 4;

export const readCached: Host["readCached"] = (directory, key) => {
  let stored: Buffer;
  try {
    stored = readFileSync(pathOf(directory, key));
  } catch (error) {
    expectSystemError(error);
    return undefined;
  }
  const content = stored.subarray(HASH_BYTES);
  const intact = stored.length >= HASH_BYTES && sha256(key, content).equals(stored.subarray(0, HASH_BYTES));
  return intact ? content : undefined;
};

export const writeCached: Host["writeCached"] = (directory, key, content) => {
  const path = pathOf(directory, key);
  const aside = `${path}.${process.pid}.${Math.random().toString(36).slice(2)}`;
  try {
    mkdirSync(directory, { recursive: true });
    writeFileSync(aside, Buffer.concat([sha256(key, content), content]), { flag: "wx" });
    replaceFileSync(aside, path);
    prune(directory, key);
  } catch (error) {
    expectSystemError(error);
    discard(aside);
  }
};

/** Removes old versions' entries, but keeps a few, because two installations may share the directory. */
function prune(directory: string, key: string): void {
  const kind = key.slice(0, key.lastIndexOf("-") + 1);
  if (kind === "") return;
  const all = readdirSync(directory)
    .filter((name) => name.startsWith(kind))
    .map((name) => join(directory, name));
  const paths = all.filter((path) => path.endsWith(".bin"));
  // A process that was killed while writing leaves its temporary file behind.
  for (const path of all) if (path.startsWith(`${pathOf(directory, key)}.`)) discard(path);
  const byAge = paths.map((path) => ({ path, at: statSync(path).mtimeMs })).sort((a, b) => b.at - a.at);
  for (const { path } of byAge.slice(ENTRIES_OF_A_KIND_MAX)) discard(path);
}

function pathOf(directory: string, key: string): string {
  return join(directory, `${key}.bin`);
}

function discard(path: string): void {
  try {
    rmSync(path, { force: true });
  } catch (error) {
    // The next caller tries again.
    expectSystemError(error);
  }
}

function sha256(key: string, content: Uint8Array): Buffer {
  return createHash("sha256").update(key).update("\0").update(content).digest();
}
