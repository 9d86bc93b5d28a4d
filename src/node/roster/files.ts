/** The roster's files in a sage's data directory. They can hold generated passwords. */
import { readdir, readFile, rm } from "node:fs/promises";
import path from "node:path";
import * as v from "valibot";
import { disclosureOf, ROSTER_FILE, rosterCsv, type RosterRow } from "../../classroom/rules/roster/index.ts";
import { ifMissing, ifUnreadable, stateFile, writeAtomic } from "../../../system/files/index.ts";
import { keepCopy } from "../../../system/files/replaced/index.ts";
import { rootOf } from "../config/index.ts";
import type { ImportPlan } from "./editing/index.ts";
import type { TeamRecord } from "./records.ts";
import { prepareVerifiers, withVerifiers } from "./verifiers.ts";

/** The export of the largest roster is larger than an upload may be. */
const FOLDER_FILE_BYTES_MAX = 8_000_000;

const row = v.custom<RosterRow>((value) => v.is(v.object({ name: v.string() }), value));
/** The rows of the contest folder's roster, until the new sage has imported them. */
const INITIAL_FILE = stateFile("initial-roster.json", v.array(row));
const record = v.custom<TeamRecord>((value) => v.is(v.object({ id: v.string(), name: v.string() }), value));
const change = v.object({ before: v.nullable(record), after: v.nullable(record) });
/** The teams that the last import added or changed, for undoing it. */
export const LAST_IMPORT_FILE = stateFile("last-import.json", v.array(change), { hasSpare: false });

/**
 * Call this before the contest is created, so that a faulty list stops it. No one has seen a preview of this list, so
 * show the notes that it returns.
 * @throws RosterError
 */
export async function keepInitialRoster(
  contestFolder: string | null,
  dataDirectory: string,
): Promise<readonly string[]> {
  const read = contestFolder === null ? undefined : await readFolderRoster(contestFolder);
  await prepareVerifiers(read?.rows ?? []);
  if (read === undefined) await dropInitialRoster(dataDirectory);
  else await INITIAL_FILE.write(dataDirectory, withVerifiers(read.rows));
  return read === undefined ? [] : [...read.notes, `${ROSTER_FILE}: ${disclosureOf(read.rows).join(" ")}`];
}

/** Undefined if the folder has no roster.csv. `notes` says what was guessed or skipped. @throws RosterError */
export async function readFolderRoster(
  folder: string,
): Promise<{ readonly rows: readonly RosterRow[]; readonly notes: readonly string[] } | undefined> {
  // Windows finds Roster.CSV under this name too, so the folder must work the same elsewhere.
  const names = await readdir(folder).catch(ifMissing<string[]>([]));
  const name = names.includes(ROSTER_FILE) ? ROSTER_FILE : names.find((each) => each.toLowerCase() === ROSTER_FILE);
  if (name === undefined) return undefined;
  const { readRoster, RosterError } = await import("../../classroom/lists/index.ts");
  const { rows, notes } = await readRoster([{ name, bytes: await readFile(path.join(folder, name)) }], {
    bytesMax: FOLDER_FILE_BYTES_MAX,
  });
  if (rows.length === 0) throw new RosterError(`${name} has no column of names; give it the heading "Name"`);
  return { rows, notes: [...notes, ...(await planNewRoster(rows)).notes.map((note) => `${name}: ${note}`)] };
}

/** What importing these rows into a contest without teams would do. @throws TeamError */
export async function planNewRoster(rows: readonly RosterRow[]): Promise<ImportPlan> {
  const { planImport, TeamList } = await import("./editing/index.ts");
  return planImport(new TeamList([]), rows);
}

export async function initialRoster(dataDirectory: string): Promise<readonly RosterRow[] | undefined> {
  return INITIAL_FILE.read(dataDirectory);
}

export async function dropInitialRoster(dataDirectory: string): Promise<void> {
  INITIAL_FILE.remove(dataDirectory);
}

/** Keeps a roster.csv that the user has put there or edited. `written` is dikast's last text, if that is known. */
export async function keepUsersRoster(dataDirectory: string, written?: string | null): Promise<void> {
  const file = path.join(dataDirectory, ROSTER_FILE);
  const text = await readFile(file, "utf8").catch(ifUnreadable(undefined));
  if (text === undefined) return;
  const isOurs = written === undefined ? text.startsWith(rosterCsv([]).trimEnd()) : text === written;
  if (!isOurs) await keepCopy(rootOf(dataDirectory), file);
}

/** This copy lets the next contest take over the roster while this node is stopped. Null removes it. */
export async function keepRosterCopy(dataDirectory: string, text: string | null): Promise<void> {
  const file = path.join(dataDirectory, ROSTER_FILE);
  await (text === null ? rm(file, { force: true }) : writeAtomic(file, text, { mode: 0o600 }));
}
