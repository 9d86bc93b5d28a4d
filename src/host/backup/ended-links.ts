/** Ends the helpers' links of a restored contest, because any of them may have been revoked after the backup. */
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import path from "node:path";
import { SPARE, writeAtomic } from "../../../system/files/index.ts";
import type { LwwMap } from "../../node/desk/index.ts";

const LINKS_FILE = "helpers.json";
/** The desk has copies of the links, and cannot change while the contest is read-only. */
const PENDING_FILE = `${LINKS_FILE}.ended`;

export async function endLinks(directory: string): Promise<void> {
  await writeAtomic(path.join(directory, PENDING_FILE), "This contest's links end when it continues.\n");
  for (const name of [LINKS_FILE + SPARE, LINKS_FILE]) await rm(path.join(directory, name), { force: true });
}

/** Call this when the contest runs again, before its links are served. Standbys then learn of it too. */
export async function revokeEndedLinks(directory: string, desk: LwwMap): Promise<void> {
  if (!existsSync(path.join(directory, PENDING_FILE))) return;
  const ids = desk.section("helper-link").ids();
  await desk.commit(ids.map((id) => desk.section("revoked-link").change(id, true)));
  await rm(path.join(directory, PENDING_FILE));
}
