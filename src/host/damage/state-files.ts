/** Repairs the key and the state files from their spare copies, or from the backup. */
import { existsSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { decodeState, encodeState, ifMissing, readStateText, SPARE, writeAtomic } from "../../../system/files/index.ts";
import { toHex } from "../../../protocol/model/index.ts";
import { isIntactJournal, withRegistryLocked } from "../../classroom/store/index.ts";
import { PEOPLE_FILE } from "../../node/config/index.ts";
import { loadKey } from "../../node/identity/index.ts";
import type { Checkup } from "./checkup.ts";

/** The files that earlier releases wrote without a checksum or a spare copy. They get both here. */
const RELEASED = /^(membership|contest|resume|guests|helpers|login|classroom|appearance|initial-roster)\.json$/;
const GRANTS_ACCESS = /^(tokens|helpers|login)\.json$/;
/** These belong to the data directory, and not to its first contest. */
const OF_ROOT = /^(tokens|preferences|made|sage-card|deleted|classes|backup-folder)\.json$/;
const FOLDERS = ["editor", "guest-drafts", "upsolving"];

const problemWith = (text: string | undefined): string => (text === undefined ? "is missing" : "is damaged");

export async function checkKey(checkup: Checkup): Promise<void> {
  const file = path.join(checkup.root, "key");
  const [key, text] = [await loadKey(checkup.root), readStateText(file)];
  if (key === undefined || text?.trim() === toHex(key)) return;
  await checkup.report({ file, problem: problemWith(text), outcome: "repaired" });
  await checkup.keep(file);
  await writeAtomic(file, `${toHex(key)}\n`, { mode: 0o600 });
}

export async function checkStateFiles(checkup: Checkup): Promise<void> {
  const { root, directory } = checkup;
  for (const folder of new Set([directory, root, ...FOLDERS.map((name) => path.join(directory, name))])) {
    const entries = await readdir(folder).catch(ifMissing<string[]>([]));
    const withSpare = entries.flatMap((name) => (name.endsWith(`.json${SPARE}`) ? path.basename(name, SPARE) : []));
    const released = entries.includes("store") ? entries.filter((name) => RELEASED.test(name)) : [];
    // The root's first contest may be running, and writing its own files.
    const isShared = folder === root && root !== directory;
    for (const name of new Set([...withSpare, ...released]))
      if (!isShared || OF_ROOT.test(name)) await checkFile(checkup, path.join(folder, name));
  }
}

/** A copy that only lacks the last edit is left from a crash, and the next edit fixes it. */
export async function checkPeople(checkup: Checkup): Promise<void> {
  const file = path.join(checkup.root, PEOPLE_FILE);
  const spare = file + SPARE;
  const isSound = (): boolean => isIntactJournal(file) ?? !existsSync(spare);
  if (isSound()) return;
  await withRegistryLocked(checkup.root, async () => {
    if (isSound()) return;
    const problem = problemWith(readStateText(file));
    const copies = isIntactJournal(spare) ? [spare] : [await checkup.inBackup(file), await checkup.inBackup(spare)];
    const source = copies.find((copy) => copy !== undefined && isIntactJournal(copy));
    const content = source === undefined ? undefined : await readFile(source);
    await checkup.keep(file);
    if (source !== spare) await checkup.keep(spare);
    if (content !== undefined) for (const copy of [file, spare]) await writeAtomic(copy, content, { mode: 0o600 });
    await checkup.report({ file, problem, outcome: source === spare ? "repaired" : source ? "from-backup" : "lost" });
  });
}

async function checkFile(checkup: Checkup, file: string): Promise<void> {
  const own = valueIn(file);
  if (own !== undefined) return await writeBothCopies(file, own);
  const text = readStateText(file);
  const isMissing = text === undefined;
  const { outcome, value } = await replacementFor(checkup, file, isMissing);
  // If this file were moved away, the sage would start without the problems' keys. Left here, it stops the start.
  if (outcome === "lost" && !isMissing && path.basename(file) === "contest.json") return;
  await checkup.keep(file);
  if (outcome !== "repaired") await checkup.keep(file + SPARE);
  if (outcome !== "lost") await writeBothCopies(file, value);
  await checkup.report({ file, problem: problemWith(text), outcome });
}

interface Replacement {
  readonly outcome: "repaired" | "from-backup" | "lost";
  readonly value?: unknown;
}

async function replacementFor(checkup: Checkup, file: string, isMissing: boolean): Promise<Replacement> {
  const grantsAccess = GRANTS_ACCESS.test(path.basename(file));
  // Its owner may have deleted it to lock someone out.
  if (grantsAccess && isMissing) return { outcome: "lost" };
  const spare = valueIn(file + SPARE);
  if (spare !== undefined) return { outcome: "repaired", value: spare };
  // The backup could give back access that has been revoked since.
  if (grantsAccess) return { outcome: "lost" };
  // A backup counts as good if either copy is intact.
  for (const copy of [file, file + SPARE]) {
    const saved = await checkup.inBackup(copy);
    const value = saved && valueIn(saved);
    if (value !== undefined) return { outcome: "from-backup", value };
  }
  return { outcome: "lost" };
}

/** Undefined if the file is missing or damaged. */
function valueIn(file: string): unknown {
  return decodeState(readStateText(file) ?? "", file);
}

async function writeBothCopies(file: string, value: unknown): Promise<void> {
  const text = encodeState(value);
  for (const copy of [file, file + SPARE])
    if (readStateText(copy) !== text) await writeAtomic(copy, text, { mode: 0o600 });
}
