/**
 * The node's copy of what its owner has typed into the page. A browser's storage belongs to a port, and this does not.
 * Drafts and custom tests are in the contest's folder, and preferences in the data directory, for all contests.
 */
import { createHash } from "node:crypto";
import { mkdir, readdir } from "node:fs/promises";
import path from "node:path";
import Mutex from "p-mutex";
import * as v from "valibot";
import { ifMissing, stateFile, writeIn } from "../../../system/files/index.ts";
import { PREFERENCES } from "../../../protocol/model/page-storage.ts";
import { rootOf } from "../../node/config/index.ts";
import { ApiError } from "../client/errors.ts";

const FOLDER = "editor";
const ENTRIES = v.array(v.object({ key: v.string(), text: v.string(), at: v.number() }));
const PREFERENCES_FILE = stateFile("preferences.json", ENTRIES);
/** A hundred problems, each with a draft in every language, its earlier versions and its custom tests. */
const ENTRIES_MAX = 2_000;

export interface StoredEntry {
  readonly key: string;
  readonly text: string;
  /** When it was typed. The later of two entries is kept. */
  readonly at: number;
}

/** The contests of a process share the preferences, so changes take turns. */
const writeLock = new Mutex();

export async function storedEntries(directory: string): Promise<readonly StoredEntry[]> {
  await writeLock.withLock(() => undefined);
  const drafts = (await namesIn(directory)).flatMap((name) => draftFile(name).read(directory) ?? []);
  return [...(PREFERENCES_FILE.read(rootOf(directory)) ?? []), ...drafts];
}

/** Resolves when the entry is on disk. @throws ApiError */
export async function storeEntry(directory: string, entry: StoredEntry): Promise<void> {
  const store = async (): Promise<void> => {
    const name = `${createHash("sha256").update(entry.key).digest("hex").slice(0, 32)}.json`;
    const isPreference = PREFERENCES.includes(entry.key);
    const [file, folder] = isPreference ? [PREFERENCES_FILE, rootOf(directory)] : [draftFile(name), directory];
    const known = file.read(folder) ?? [];
    if (known.some(({ key, at }) => key === entry.key && at > entry.at)) return;
    if (!isPreference && known.length === 0 && (await namesIn(directory)).length >= ENTRIES_MAX)
      throw new ApiError("DIKAST_TOO_MANY", `a contest keeps at most ${ENTRIES_MAX} drafts`);
    await mkdir(path.join(folder, path.dirname(file.name)), { recursive: true });
    await file.write(folder, [...known.filter(({ key }) => key !== entry.key), entry]);
  };
  await writeIn(directory, async () => await writeLock.withLock(store));
}

function draftFile(name: string): typeof PREFERENCES_FILE {
  return stateFile(path.join(FOLDER, name), ENTRIES);
}

async function namesIn(directory: string): Promise<readonly string[]> {
  return (await readdir(path.join(directory, FOLDER)).catch(ifMissing([]))).filter((name) => name.endsWith(".json"));
}
