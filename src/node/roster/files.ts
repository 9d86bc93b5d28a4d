/** The roster's files in a sage's data directory. Both can hold passwords. */
import { readFile, rm } from "node:fs/promises";
import path from "node:path";
import { ROSTER_FILE, type RosterRow } from "../../contest/roster/index.ts";
import { writeAtomic } from "../../files/index.ts";

/** The rows of the contest folder's roster, until the new sage has imported them. */
const INITIAL_FILE = "initial-roster.json";

/** Call this before the contest is created, so that a faulty list stops it. @throws RosterError */
export async function keepInitialRoster(contestFolder: string | null, dataDirectory: string): Promise<void> {
  const bytes =
    contestFolder === null ? undefined : await readFile(path.join(contestFolder, ROSTER_FILE)).catch(() => undefined);
  if (bytes === undefined) return await dropInitialRoster(dataDirectory);
  const { readRoster, RosterError } = await import("../../packages/roster/index.ts");
  const { rows } = await readRoster([{ name: ROSTER_FILE, bytes }]);
  if (rows.length === 0) throw new RosterError(`${ROSTER_FILE} has no column of names; give it the heading "Name"`);
  await writeAtomic(path.join(dataDirectory, INITIAL_FILE), JSON.stringify(rows), { mode: 0o600 });
}

export async function initialRoster(dataDirectory: string): Promise<readonly RosterRow[] | undefined> {
  const text = await readFile(path.join(dataDirectory, INITIAL_FILE), "utf8").catch(() => undefined);
  return text === undefined ? undefined : (JSON.parse(text) as readonly RosterRow[]);
}

export async function dropInitialRoster(dataDirectory: string): Promise<void> {
  await rm(path.join(dataDirectory, INITIAL_FILE), { force: true });
}

/** This copy lets the next contest take over the roster while this node is stopped. Null removes it. */
export async function keepRosterCopy(dataDirectory: string, text: string | null): Promise<void> {
  const file = path.join(dataDirectory, ROSTER_FILE);
  await (text === null ? rm(file, { force: true }) : writeAtomic(file, text, { mode: 0o600 }));
}
