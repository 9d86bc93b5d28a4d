/** Repairs the key and the state files from their spare copies, or from the backup. */
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { decodeState, encodeState, ifMissing, readStateText, SPARE, writeAtomic } from "../../files/index.ts";
import { toHex } from "../../model/index.ts";
import { loadKey } from "../../node/identity/index.ts";
import type { Checkup } from "./checkup.ts";

/** The files that earlier releases wrote without a checksum or a spare copy. They get both here. */
const RELEASED = /^(membership|contest|resume|guests|helpers|login|classroom|appearance|initial-roster)\.json$/;
/** Deleting one of these takes access away, and an old copy could give back access that was revoked. */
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
    for (const name of new Set([...withSpare, ...released]))
      if (folder !== root || root === directory || OF_ROOT.test(name))
        await checkFile(checkup, path.join(folder, name));
  }
}

async function checkFile(checkup: Checkup, file: string): Promise<void> {
  const [text, spareText] = [readStateText(file), readStateText(file + SPARE)];
  let value = decodeState(text ?? "", file);
  if (value === undefined) {
    const grantsAccess = GRANTS_ACCESS.test(path.basename(file));
    value = grantsAccess && text === undefined ? undefined : decodeState(spareText ?? "", file);
    const saved = value === undefined && !grantsAccess ? await checkup.inBackup(file) : undefined;
    if (saved !== undefined) value = decodeState(await readFile(saved, "utf8"), file);
    // Without the problems' keys a sage must not start, and reading this file says so.
    if (value === undefined && text !== undefined && path.basename(file) === "contest.json") return;
    const outcome = value === undefined ? "lost" : saved === undefined ? "repaired" : "from-backup";
    await checkup.keep(file);
    if (outcome !== "repaired") await checkup.keep(file + SPARE);
    else await writeAtomic(file, encodeState(value), { mode: 0o600 });
    await checkup.report({ file, problem: problemWith(text), outcome });
    if (outcome !== "from-backup") return;
  }
  const right = encodeState(value);
  if (text !== right) await writeAtomic(file, right, { mode: 0o600 });
  if (spareText !== right) await writeAtomic(file + SPARE, right, { mode: 0o600 });
}
