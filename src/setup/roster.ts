/** The roster of a contest that is being set up: `roster.csv` in its folder, which the sage imports. */
import { rm } from "node:fs/promises";
import path from "node:path";
import { ifError } from "../../system/errors/index.ts";
import { previewOf, readFolderRoster, readUpload, type RosterUpload, rowsToImport } from "../api/service/index.ts";
import {
  type Disclosed,
  disclosedBy,
  disclosureOf,
  loginKeysOf,
  matchPeople,
  ROSTER_FILE,
  rosterCsv,
  type RosterRow,
} from "../classroom/rules/roster/index.ts";
import { writeAtomic } from "../../system/files/index.ts";
import type { ContestSetup } from "./contest-setup.ts";
import { SetupError } from "./errors.ts";
import { keepCopyOf } from "./replaced.ts";
import { planNewRoster, prepareVerifiers, withVerifier } from "../node/roster/index.ts";

/** @throws SetupError */
export async function folderOf(setup: ContestSetup): Promise<string> {
  const draft = await setup.view();
  if (draft === null) throw new SetupError("DIKAST_NOTHING_MADE", "create a contest or open a folder first");
  return draft.folder;
}

/** @throws RosterError */
export async function draftRosterOf(folder: string): Promise<{
  count: number;
  notes: readonly string[];
  disclosure: readonly string[];
  disclosed?: Disclosed | undefined;
}> {
  const read = await readFolderRoster(folder);
  return {
    count: read?.rows.length ?? 0,
    notes: read?.notes ?? [],
    disclosure: disclosureOf(read?.rows ?? []),
    ...(read && { disclosed: disclosedBy(read.rows) }),
  };
}

/** @throws RosterError */
export async function previewDraftRoster(upload: RosterUpload, folder?: string): Promise<ReturnType<typeof previewOf>> {
  const read = await readUpload(upload);
  return previewOf(
    read,
    await planNewRoster(folder === undefined ? read.rows : await withKeptLogins(folder, read.rows)),
  );
}

/** Those who were on the list that is being replaced keep their login, because their cards may be printed. */
async function withKeptLogins(folder: string, rows: readonly RosterRow[]): Promise<readonly RosterRow[]> {
  // A list that cannot be read must still be replaceable.
  const before = (await readFolderRoster(folder).catch(ifError(["RosterError"])))?.rows ?? [];
  await prepareVerifiers([...before, ...rows]);
  const [known = [], given = []] = [before, rows].map((list) =>
    list.map((row) => ({ ...row, keys: loginKeysOf(withVerifier(row)) })),
  );
  const matches = matchPeople(known, given, (one, other) => one.organization === other.organization);
  return rows.map((row, index) => {
    const { username = "", password = "" } = matches[index]?.known ?? {};
    return { ...row, username: row.username || username, password: row.password || password };
  });
}

/** Replaces the file. It may contain passwords, so only its owner can read it. @throws RosterError */
export async function saveDraftRoster(folder: string, upload: RosterUpload): Promise<void> {
  const rows = await withKeptLogins(folder, rowsToImport(await readUpload(upload)));
  await keepCopyOf(folder, ROSTER_FILE);
  await writeAtomic(path.join(folder, ROSTER_FILE), rosterCsv(rows.map(withVerifier)), { mode: 0o600 });
}

export async function removeDraftRoster(folder: string): Promise<void> {
  await keepCopyOf(folder, ROSTER_FILE);
  await rm(path.join(folder, ROSTER_FILE), { force: true });
}
